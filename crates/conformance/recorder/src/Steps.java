import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.IsolationLevel;

/** Carries out the scenario's steps, each at its time. */
final class Steps {
    private final Recorder recorder;
    private final ExecutorService side = Executors.newCachedThreadPool();
    private final List<Future<?>> pending = new ArrayList<>();
    /** The nodes that the last step has started, each with what the next step waits for. */
    private final Map<Integer, BooleanSupplier> starting = new TreeMap<>();
    /** How far the schedule has moved, in ms. */
    private long slip;
    final List<Map<String, Object>> snapshots = new ArrayList<>();
    final List<Map<String, Object>> adminResults = Collections.synchronizedList(new ArrayList<>());
    final List<Map<String, Object>> stableOffsets = Collections.synchronizedList(new ArrayList<>());

    Steps(Recorder recorder) { this.recorder = recorder; }

    void play() throws Exception {
        JsonNode steps = recorder.sc.get("steps");
        for (int i = 0; i < steps.size(); i++) {
            JsonNode s = steps.get(i);
            long wait = s.get("at_ms").asLong() + slip - recorder.now();
            if (wait > 0) Thread.sleep(wait);
            hold(i);
            slip = Math.max(slip, recorder.now() - s.get("at_ms").asLong() - 50);
            snapshots.add(recorder.observer.snapshot(i));
            recorder.stepTimes.add(new long[] {i, recorder.now()});
            recorder.stepNow = i;
            recorder.trace("kind", "step", "step", i, "action", s.get("action").asText());
            act(i, s);
        }
        for (Future<?> f : pending) {
            if (f.isDone()) f.get();
            else recorder.warnings.add("an operation was still under way at the end");
        }
        Thread.sleep(50);
    }

    /** A restarted node takes as long as the machine makes it: the schedule waits until it is back. */
    private void hold(int step) throws InterruptedException {
        long until = System.currentTimeMillis() + 40000;
        for (int n : starting.keySet()) {
            while (!starting.get(n).getAsBoolean()) {
                if (System.currentTimeMillis() > until || !recorder.cluster.alive(n) && !starting.get(n).getAsBoolean()) {
                    recorder.warnings.add("step " + step + ": node " + n + " did not come back");
                    break;
                }
                Thread.sleep(20);
            }
        }
        starting.clear();
    }

    /** Whether a node that starts now has got as far as a step's `wait_for` says. */
    private BooleanSupplier hasReached(int n, String stage) {
        long started = System.currentTimeMillis();
        return switch (stage) {
            case "unfenced" -> () -> recorder.meta.isBack(n, started);
            case "registered" -> () -> recorder.meta.hasRegistered(n, started);
            case "exit" -> () -> !recorder.cluster.alive(n);
            default -> throw new IllegalArgumentException("wait_for is unfenced, registered or exit, not " + stage);
        };
    }

    private void act(int i, JsonNode s) throws Exception {
        String action = s.get("action").asText();
        if (s.has("member")) recorder.members.act(action, s.get("member").asText());
        else if (s.has("node")) onNode(action, s.get("node").asInt(), s);
        else if (s.has("links")) for (JsonNode l : s.get("links")) onLink(action, recorder.cluster.proxy.link(l.get(0).asInt(), l.get(1).asInt()), s);
        else byClient(action, i, s);
    }

    private void onNode(String action, int n, JsonNode s) throws Exception {
        Cluster cluster = recorder.cluster;
        switch (action) {
            case "crash" -> cluster.kill(n);
            case "shutdown" -> cluster.signal(n, "TERM");
            case "pause" -> cluster.signal(n, "STOP");
            case "resume" -> cluster.signal(n, "CONT");
            case "restart" -> {
                cluster.awaitEnd(n);
                cluster.start(n);
                if (cluster.brokers.contains(n) || cluster.controllers.size() > 1) starting.put(n, hasReached(n, s.path("wait_for").asText("unfenced")));
            }
            case "wipe" -> {
                cluster.awaitEnd(n);
                cluster.disks.wipe(n);
            }
            case "truncate_log" -> {
                cluster.awaitEnd(n);
                Disk.truncate(cluster.disks.replica(n, s.get("topic").asText() + "-" + s.get("partition").asInt()).orElseThrow(), s.get("offset").asLong());
            }
            case "fail_log_dir" -> cluster.disks.fail(n, s.get("dir").asText());
            case "replace_log_dir" -> cluster.disks.replace(n, s.get("dir").asText());
            case "fill_disk", "free_disk" -> cluster.disks.setFull(n, action.equals("fill_disk"));
            case "slow_disk" -> cluster.disks.slow(n, s.get("write_ms").asLong(), s.path("flush_ms").asLong(0));
            case "slow_broker" -> cluster.slowProcess(n, s.get("by").asInt());
            default -> throw new IllegalArgumentException("action " + action + " on a node");
        }
    }

    private static void onLink(String action, Proxy.Link link, JsonNode s) {
        switch (action) {
            case "cut", "heal" -> {
                if (s.path("responses_only").asBoolean(false)) link.cutResponses = action.equals("cut");
                else link.cut = action.equals("cut");
                if (action.equals("heal")) link.latencyMs = 0;
            }
            case "slow" -> link.latencyMs = s.get("latency_ms").asLong();
            case "delay" -> link.delayMs = s.get("delay_ms").asLong();
            default -> throw new IllegalArgumentException("action " + action + " on a link");
        }
    }

    private void byClient(String action, int i, JsonNode s) {
        Operator operator = recorder.operator;
        String topic = s.path("topic").asText();
        int partition = s.path("partition").asInt();
        switch (action) {
            case "look", "end" -> { }
            case "describe_groups" -> pending.add(side.submit(() -> recorder.groups.describe(operator.admin(), recorder.sc.get("members"), i)));
            case "produce", "stream" -> pending.add(recorder.producers.submit(i, s, action.equals("stream")));
            case "begin_transaction", "commit_transaction", "abort_transaction" -> pending.add(recorder.producers.transact(i, s.get("producer").asText(), action.split("_")[0]));
            case "last_stable_offset" -> pending.add(side.submit(() -> askStableOffset(i, topic + "-" + partition)));
            case "consume" -> pending.add(side.submit(() -> recorder.consumers.consume(i, s)));
            case "create_topic" -> adminCall(i, s, () -> operator.createTopic(s.get("topic_spec")));
            case "alter_topic_config" -> adminCall(i, s, () -> operator.configure(topic, Recorder.texts(s.get("config"))));
            case "elect_leader" -> adminCall(i, s, () -> operator.elect(topic, partition, s.get("election").asText().equals("unclean")));
            case "reassign" -> adminCall(i, s, () -> {
                List<Integer> replicas = s.get("replicas").isNull() ? null : Recorder.ints(s.get("replicas"));
                if (s.has("throttle")) operator.throttle(topic, partition, replicas, s.get("throttle").asLong());
                operator.reassign(topic, partition, replicas);
            });
            default -> throw new IllegalArgumentException("action " + action);
        }
    }

    private void askStableOffset(int i, String partition) {
        String offset = ((AdminOperator) recorder.operator).endOffset(partition, IsolationLevel.READ_COMMITTED, 1500);
        stableOffsets.add(Recorder.map("step", i, "partition", partition, "offset", offset.matches("\\d+") ? (Object) Long.valueOf(offset) : offset));
    }

    private void adminCall(int i, JsonNode s, Task call) {
        pending.add(side.submit(() -> {
            String r = "ok";
            try {
                call.run();
            } catch (UnsupportedOperationException e) {
                throw e;
            } catch (Exception e) {
                Throwable t = e;
                while (t instanceof ExecutionException && t.getCause() != null) t = t.getCause();
                r = t.getClass().getSimpleName();
                recorder.trace("kind", "admin_error", "step", i, "message", "" + t.getMessage());
            }
            adminResults.add(Recorder.map("step", i, "action", s.get("action").asText(), "result", r, "_ms", recorder.now()));
            recorder.trace("kind", "admin_result", "step", i, "result", r);
        }));
    }
}
