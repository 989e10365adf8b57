import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.BiConsumer;

/** The scenario's producers, and what became of their records. */
final class Producers {
    private final Recorder recorder;
    private final Map<String, ExecutorService> threads = new TreeMap<>();
    private final Map<String, Tools.Writer> producers = new ConcurrentHashMap<>();
    final Map<String, Integer> seqs = new ConcurrentHashMap<>();
    final DrivenProducers driven;
    final List<Map<String, Object>> results = Collections.synchronizedList(new ArrayList<>());
    final List<Map<String, Object>> transactionResults = Collections.synchronizedList(new ArrayList<>());

    Producers(Recorder recorder) {
        this.recorder = recorder;
        driven = new DrivenProducers(recorder);
    }

    void open() throws Exception {
        driven.open();
        recorder.sc.get("producers").fieldNames().forEachRemaining(name -> {
            if (recorder.sc.get("producers").get(name).has("input")) return; // it runs in its member's process
            threads.put(name, Executors.newSingleThreadExecutor());
            if (!recorder.named("open_late", name) && !driven.has(name)) openProducer(name);
        });
    }

    private void openProducer(String name) {
        List<String> topics = recorder.sc.get("topics").findValuesAsText("name");
        producers.put(name, recorder.cluster.release.withTools(tools -> tools.producer(recorder.settings("producers", name), topics)));
    }

    /** The steps of one producer queue behind each other. */
    Future<?> submit(int step, JsonNode s, boolean stream) {
        return threads.get(s.get("producer").asText()).submit(() -> produce(step, s, stream));
    }

    /** Begins, commits or aborts, after the producer's earlier steps. */
    Future<?> transact(int step, String name, String verb) {
        return threads.get(name).submit(() -> {
            if (!producers.containsKey(name)) openProducer(name);
            String result = "ok";
            try {
                producers.get(name).transact(verb + "Transaction");
            } catch (RuntimeException e) {
                result = reason(e).getClass().getSimpleName();
            }
            if (!verb.equals("begin")) transactionResults.add(Recorder.map("step", step, "producer", name, "result", result));
            recorder.trace("kind", "transaction_result", "step", step, "result", result);
        });
    }

    /** A producer in an error state wraps the error that put it there. */
    private static Exception reason(Exception error) {
        return error.getClass().getSimpleName().equals("KafkaException") && error.getCause() instanceof Exception cause ? reason(cause) : error;
    }

    private void produce(int step, JsonNode s, boolean stream) {
        String name = s.get("producer").asText();
        if (driven.has(name)) { driven.produce(step, s, stream); return; }
        if (!producers.containsKey(name)) openProducer(name);
        Tools.Writer k = producers.get(name);
        int count = s.get("count").asInt();
        int keys = recorder.sc.get("producers").get(name).path("keys").asInt(0);
        Integer partition = keys > 0 && !s.has("partition") ? null : Integer.valueOf(s.get("partition").asInt());
        boolean sync = s.path("mode").asText("batch").equals("sync");
        for (int i = 0; i < count && !recorder.stopping; i++) {
            int seq = seqs.merge(name, 1, Integer::sum) - 1;
            String value = String.format("%-" + s.path("size").asInt(1) + "s", name + "-" + seq);
            long sent = recorder.now();
            CompletableFuture<Void> done = new CompletableFuture<>();
            BiConsumer<Tools.Place, Exception> answered = (place, ex) -> {
                if (ex == null) produced(step, name, seq, sent, "ok", place, null);
                else produced(step, name, seq, sent, ex.getClass().getSimpleName(), null, ex.getMessage());
                done.complete(null);
            };
            try {
                k.send(s.get("topic").asText(), partition, keys > 0 ? "key-" + seq % keys : null, value, answered);
            } catch (RuntimeException e) {
                if (!done.isDone()) answered.accept(null, reason(e));
            }
            try {
                if (sync) done.get(60, TimeUnit.SECONDS);
                if (stream) Thread.sleep(s.get("interval_ms").asLong());
            } catch (Exception e) {
                return;
            }
        }
        if (!sync) k.flush();
    }

    void produced(int step, String name, int seq, long sent, String result, Tools.Place place, String message) {
        Long offset = place == null ? null : place.offset();
        results.add(Recorder.map("step", step, "producer", name, "seq", seq, "result", result, "offset", offset,
            "partition", place == null ? null : place.partition(), "_sent_ms", sent, "_done_ms", recorder.now()));
        recorder.trace("kind", "produce_result", "step", step, "value", name + "-" + seq, "result", result, "offset", offset, "sent_ms", sent, "message", message);
    }

    void close() {
        threads.values().forEach(ExecutorService::shutdownNow);
        producers.values().forEach(Tools.Writer::close);
    }
}
