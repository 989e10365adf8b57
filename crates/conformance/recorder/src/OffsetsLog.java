import java.nio.file.Path;
import java.util.*;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorRecordSerde;
import org.apache.kafka.coordinator.group.generated.*;

/** Reads a replica of __consumer_offsets from disk: the commits, and the generations or epochs of the groups. */
final class OffsetsLog {
    static boolean holds(String partition) { return partition.startsWith("__consumer_offsets-"); }

    static List<Map<String, Object>> read(Path partitionDir, long t0) {
        List<Map<String, Object>> out = new ArrayList<>();
        GroupCoordinatorRecordSerde serde = new GroupCoordinatorRecordSerde();
        for (RecordBatch batch : Disk.batches(partitionDir)) {
            if (batch.isControlBatch()) continue;
            for (var record : batch) {
                Map<String, Object> content = content(serde.deserialize(record.key(), record.value()));
                if (content.isEmpty()) continue;
                Map<String, Object> entry = Recorder.map("t_ms", record.timestamp() - t0, "at", List.of(record.offset(), batch.partitionLeaderEpoch()));
                entry.putAll(content);
                out.add(entry);
            }
        }
        return out;
    }

    private static Map<String, Object> content(CoordinatorRecord record) {
        Object value = record.value() == null ? null : record.value().message();
        if (record.key() instanceof OffsetCommitKey key && value instanceof OffsetCommitValue commit)
            return Recorder.map("group", key.group(), "partition", key.topic() + "-" + key.partition(), "offset", commit.offset(), "leader_epoch", commit.leaderEpoch());
        if (record.key() instanceof GroupMetadataKey key && value instanceof GroupMetadataValue group)
            return Recorder.map("group", key.group(), "generation", group.generation(), "members", group.members().stream().map(it -> it.clientId()).sorted().toList());
        if (record.key() instanceof ConsumerGroupMetadataKey key && value instanceof ConsumerGroupMetadataValue group)
            return Recorder.map("group", key.groupId(), "group_epoch", group.epoch());
        return Map.of();
    }
}
