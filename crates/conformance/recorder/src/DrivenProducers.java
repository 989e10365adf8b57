import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** The producers that name a `client`: each is a process of its own. Their results join those of the recorder's producers. */
final class DrivenProducers {
    private record Sent(int step, String producer, int seq, int partition, long ms) { }

    private final Recorder recorder;
    private final Map<String, DriverProcess> processes = new ConcurrentHashMap<>();
    private final Map<String, Sent> unanswered = new ConcurrentHashMap<>();

    DrivenProducers(Recorder recorder) { this.recorder = recorder; }

    void open() throws Exception {
        for (var e : recorder.sc.get("producers").properties())
            if (e.getValue().has("client") && !e.getValue().has("input")) processes.put(e.getKey(), new DriverProcess(recorder, "producer", e.getKey(), e.getValue(), this::heard));
        for (DriverProcess process : processes.values()) process.awaitReady();
    }

    boolean has(String name) { return processes.containsKey(name); }

    /** A `produce` step hands over its records at once, a `stream` one by one. */
    void produce(int step, JsonNode s, boolean stream) {
        String name = s.get("producer").asText();
        if (recorder.sc.get("producers").get(name).has("keys")) throw new IllegalArgumentException("producer " + name + ": `keys` needs a producer without a `client`");
        int count = s.get("count").asInt(), atOnce = stream ? 1 : count;
        try {
            for (int done = 0; done < count && !recorder.stopping; done += atOnce) {
                StringBuilder command = new StringBuilder("send " + s.get("topic").asText() + " " + s.get("partition").asInt());
                for (int i = 0; i < atOnce; i++) {
                    int seq = recorder.producers.seqs.merge(name, 1, Integer::sum) - 1;
                    unanswered.put(name + "-" + seq, new Sent(step, name, seq, s.get("partition").asInt(), recorder.now()));
                    command.append(" " + name + "-" + seq);
                }
                processes.get(name).tell(command.toString());
                if (stream) Thread.sleep(s.get("interval_ms").asLong());
            }
        } catch (IOException | InterruptedException e) {
            if (!recorder.stopping) recorder.warnings.add("step " + step + ": " + e);
        }
    }

    void killAll() {
        processes.values().forEach(DriverProcess::kill);
        for (String value : new TreeSet<>(unanswered.keySet())) answer(value, "unanswered", null, null);
    }

    private void heard(String[] words) {
        if (words[0].equals("acked")) answer(words[1], "ok", Long.valueOf(words[2]), null);
        else answer(words[1], words[2], null, DriverProcess.rest(words, 3));
    }

    private void answer(String value, String result, Long offset, String message) {
        Sent sent = unanswered.remove(value);
        if (sent != null) recorder.producers.produced(sent.step, sent.producer, sent.seq, sent.ms, result, offset == null ? null : new Tools.Place(sent.partition, offset), message);
    }
}
