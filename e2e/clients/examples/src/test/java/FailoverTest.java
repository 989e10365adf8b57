// Run with: highwater cluster -- mvn -q test
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.*;
import java.util.Map;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class FailoverTest {
  static final String SERVERS = System.getenv("KAFKA_BOOTSTRAP_SERVERS");
  static final URI HIGHWATER = URI.create(System.getenv("HIGHWATER_URL"));

  @Test
  void noOrderIsLostWhenTheLeaderCrashes() throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", SERVERS, "acks", "all");
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < 100; i++) producer.send(new ProducerRecord<>("orders", "order " + i)).get();

      script("crash broker " + producer.partitionsFor("orders").get(0).leader().id());

      // These wait until another broker is elected.
      for (int i = 100; i < 200; i++) producer.send(new ProducerRecord<>("orders", "order " + i)).get();
    }
    var report = new ObjectMapper().readTree(HIGHWATER.resolve("report").toURL().openStream());
    assertEquals(200, report.get("acknowledged").asInt());
    assertEquals(0, report.get("lost").asInt() + report.get("at_risk").asInt());
  }

  static void script(String line) throws Exception {
    var request = HttpRequest.newBuilder(HIGHWATER.resolve("script"))
        .POST(HttpRequest.BodyPublishers.ofString(line)).build();
    var response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response.body());
  }
}
