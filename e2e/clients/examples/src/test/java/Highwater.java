import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.net.http.*;

class Highwater implements AutoCloseable {
  final Process tool = new ProcessBuilder("highwater", "cluster", "--until-stdin-closes").start();
  final String servers = tool.inputReader().readLine(), url = tool.inputReader().readLine();

  Highwater() throws Exception {
    if (url == null) close();
  }

  void fault(String line) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(url + "script")).POST(HttpRequest.BodyPublishers.ofString(line));
    var response = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response.body());
  }

  public void close() throws Exception {
    tool.getOutputStream().close();
    var verdict = new String(tool.getErrorStream().readAllBytes());
    assertEquals(0, tool.waitFor(), verdict);
  }
}
