import java.nio.file.Path;
import java.util.*;

/** What is on the brokers' disks at the end. */
final class FinalLogs {
    final List<Object> topics = new ArrayList<>(), offsets = new ArrayList<>();

    FinalLogs(Cluster cluster, Set<String> partitions, long t0, boolean withBatches) {
        for (String tp : partitions) {
            for (int b : cluster.brokers) {
                Path d = cluster.disks.replica(b, tp).orElse(null);
                if (d == null || Disk.leo(d) < 0) continue;
                if (OffsetsLog.holds(tp)) offsets.add(Recorder.map("partition", tp, "broker", b, "records", OffsetsLog.read(d, t0)));
                else if (!Disk.isInternal(tp)) topics.add(log(tp, b, d, withBatches));
            }
        }
    }

    private static Map<String, Object> log(String tp, int b, Path d, boolean withBatches) {
        List<Object> segs = new ArrayList<>();
        List<String> values = new ArrayList<>();
        long first = -1, last = -1;
        int epoch = -1;
        for (Disk.Rec r : Disk.records(d)) {
            values.add(r.value());
            if (first >= 0 && epoch == r.epoch()) { last = r.offset(); continue; }
            if (first >= 0) segs.add(List.of(first, last, epoch));
            first = last = r.offset();
            epoch = r.epoch();
        }
        if (first >= 0) segs.add(List.of(first, last, epoch));
        Map<String, Object> log = Recorder.map("partition", tp, "broker", b, "leo", Disk.leo(d), "hw_checkpoint", Disk.highWatermarks(d.getParent()).get(tp),
            "segments", segs, "values", values, "epoch_checkpoint", Disk.epochs(d));
        if (Disk.rolled(d)) log.put("segment_files", Disk.baseOffsets(d));
        if (withBatches) log.put("batches", Disk.batches(d).stream().map(batch -> batch.nextOffset() - batch.baseOffset()).toList());
        return log;
    }
}
