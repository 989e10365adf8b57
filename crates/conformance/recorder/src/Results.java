import java.io.*;
import java.nio.file.*;
import java.util.*;

/** Writes what a run has seen, for aggregate.py. */
final class Results {
    private final Recorder recorder;
    private static final String WORDS = "(?:Completed transition to |Becoming the active controller|Renouncing|from now on will use node|Fencing broker).*";

    Results(Recorder recorder) { this.recorder = recorder; }

    void write() throws Exception {
        Path out = recorder.out;
        int run = recorder.run;
        List<Object> events = new ArrayList<>();
        List<Map<String, Object>> metaEvents = new ArrayList<>(recorder.meta.events);
        int lastBatch = -1, group = -1;
        for (Map<String, Object> e : metaEvents) {
            long t = (long) e.get("_ms") - recorder.t0;
            e.put("after_step", recorder.stepAt(t));
            e.put("_t_ms", t);
            Map<String, Object> m = Recorder.map("t_ms", t, "kind", "metadata");
            e.forEach((k, v) -> { if (!k.equals("_ms") && !k.equals("_t_ms") && !k.equals("after_step") && !k.startsWith("_chg")) m.put(k.startsWith("_") ? k.substring(1) : k, v); });
            recorder.trace.add(m);
            if ((int) e.get("_batch") != lastBatch) { group++; lastBatch = (int) e.get("_batch"); }
            Map<String, Object> clean = new LinkedHashMap<>();
            clean.put("after_step", e.get("after_step"));
            clean.put("group", group);
            e.forEach((k, v) -> { if (!k.startsWith("_") && !k.equals("after_step")) clean.put(k, v); });
            clean.put("_t_ms", t);
            events.add(clean);
        }
        FinalLogs logs = new FinalLogs(recorder.cluster, recorder.meta.partitionNames(), recorder.t0, recorder.sc.path("recorder").path("batches").asBoolean(false));
        List<Map<String, Object>> pr = new ArrayList<>(recorder.producers.results);
        pr.sort(Comparator.comparing((Map<String, Object> m) -> (String) m.get("producer")).thenComparing(m -> (Integer) m.get("seq")));
        List<Map<String, Object>> ar = new ArrayList<>(recorder.steps.adminResults);
        ar.sort(Comparator.comparing(m -> (Integer) m.get("step")));
        List<Map<String, Object>> cr = new ArrayList<>(recorder.consumers.results);
        cr.sort(Comparator.comparing(m -> (Integer) m.get("step")));
        Object quorum = recorder.cluster.controllers.size() != 1 ? quorum() : null;
        recorder.trace.sort(Comparator.comparing(m -> ((Number) m.get("t_ms")).longValue()));
        Map<String, Object> res = Recorder.map("scenario", recorder.sc.get("id").asText(), "run", run, "t0_ms", recorder.t0, "features", recorder.meta.features, "warnings", recorder.warnings, "stall_ms", recorder.observer.stall,
            "step_times", recorder.stepTimes, "metadata_events", events, "snapshots", recorder.steps.snapshots, "produce_results", pr, "consume_results", cr,
            "admin_results", ar, "final_logs", logs.topics);
        if (recorder.sc.has("members")) res.putAll(Recorder.map("member_events", recorder.members.events, "group_results", recorder.groups.results, "offsets_logs", logs.offsets));
        if (!recorder.sc.get("producers").findValues("transactional.id").isEmpty())
            res.putAll(Recorder.map("transaction_results", recorder.producers.transactionResults, "stable_offsets", recorder.steps.stableOffsets));
        if (recorder.cluster.spec.has("disk_read_rate")) res.put("recovery_events", recoveryEvents());
        if (recorder.cluster.controllers.size() != 1) res.put("quorum", quorum);
        if (!recorder.sc.path("recorder").path("watch").isEmpty()) res.put("client_connections", recorder.connections.clientConnections());
        Recorder.JSON.writerWithDefaultPrettyPrinter().writeValue(out.resolve("run-" + run + ".json").toFile(), res);
        try (BufferedWriter w = Files.newBufferedWriter(out.resolve("run-" + run + ".trace.jsonl"))) {
            for (Map<String, Object> m : new ArrayList<>(recorder.trace)) { w.write(Recorder.JSON.writeValueAsString(m)); w.write("\n"); }
        }
    }

    /** When the brokers' logs say that a recovery began and ended. */
    private List<Object> recoveryEvents() {
        List<Object> events = new ArrayList<>();
        for (int n : recorder.cluster.brokers)
            for (String[] w : recorder.cluster.said(n, "Recovering \\d+ logs from|Loaded \\d+ logs in .*unclean log dirs"))
                events.add(Recorder.map("t_ms", timeOf(w[0]), "kind", "recovery", "broker", n, "stage", w[1].startsWith("Loaded") ? "recovered" : "recovering"));
        return events;
    }

    /** Who took over when, by the committed log and by the voters' own words. */
    Map<String, Object> quorum() {
        List<Object> leaders = new ArrayList<>();
        List<Map<String, Object>> told = new ArrayList<>();
        for (long[] l : recorder.meta.leaders) leaders.add(Recorder.map("t_ms", l[2] - recorder.t0, "after_step", recorder.stepAt(l[2] - recorder.t0), "epoch", l[1], "leader", l[0]));
        for (int n : recorder.cluster.nodes()) {
            String last = "";
            for (String[] w : recorder.cluster.said(n, WORDS)) {
                String what = w[1].replaceAll("Completed transition to (\\w+?)(State)?\\(.*?epoch=(\\d+).*", "$1 $3")
                    .replaceAll("from now on will use node .*id: (\\d+).*", "Finds $1").replaceAll("Becoming the active controller at epoch (\\d+).*", "Active $1")
                    .replaceAll("Fencing broker (\\d+).*", "Fences $1").replaceAll("Renouncing.*", "Renounces").toLowerCase();
                if (what.equals(last) || (what.startsWith("finds") && what.equals(told.stream().filter(m -> m.get("node").equals(n) && m.get("what").toString().startsWith("finds")).map(m -> m.get("what")).reduce((x, y) -> y).orElse("")))) continue;
                last = what;
                told.add(Recorder.map("t_ms", timeOf(w[0]), "node", n, "what", what));
            }
        }
        told.sort(Comparator.comparing(m -> (Long) m.get("t_ms")));
        for (Map<String, Object> m : told) if ((Long) m.get("t_ms") >= 0) recorder.trace.add(Recorder.map("t_ms", m.get("t_ms"), "kind", "quorum", "node", m.get("node"), "what", m.get("what")));
        return Recorder.map("leaders", leaders, "told", told);
    }

    /** Milliseconds since time 0 of a log line's time of day. */
    long timeOf(String clock) {
        long day = 86400000, t = java.time.LocalTime.parse(clock).toNanoOfDay() / 1000000;
        long zone = TimeZone.getDefault().getOffset(recorder.t0);
        return Math.floorMod(t - (recorder.t0 + zone) + day / 2, day) - day / 2;
    }
}
