import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** The usual loop of a Java consumer. It goes on after a commit has failed, and closes when a poll throws. */
final class PollLoop {
    static void consume(Map<String, Object> settings, CountDownLatch stop) {
        Duration timeout = Duration.ofMillis(Long.parseLong((String) settings.getOrDefault("poll.timeout", "100")));
        Object commit = settings.getOrDefault("commit", "never");
        boolean withEpoch = settings.getOrDefault("commit.epoch", "true").equals("true");
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings); Output output = Output.isWanted(settings) ? new Output(settings) : null) {
            if (output != null) output.initialize();
            consumer.subscribe(List.of((String) settings.get("topic")), new Driver.Rebalances());
            while (stop.getCount() > 0) {
                ConsumerRecords<String, String> records = consumer.poll(timeout);
                if (records.isEmpty()) continue;
                if (commit.equals("before")) commit(consumer, records, withEpoch);
                if (output != null) output.process(consumer, records);
                else for (ConsumerRecord<String, String> record : records) Driver.process(record, settings);
                if (commit.equals("after")) commit(consumer, records, withEpoch);
            }
        } catch (KafkaException e) {
            Driver.say("error " + Driver.describe(e));
        }
    }

    private static void commit(KafkaConsumer<String, String> consumer, ConsumerRecords<String, String> records, boolean withEpoch) {
        try {
            if (withEpoch) {
                consumer.commitSync();
                return;
            }
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            records.nextOffsets().forEach((partition, next) -> offsets.put(partition, new OffsetAndMetadata(next.offset())));
            consumer.commitSync(offsets);
        } catch (KafkaException e) {
            Driver.say("commit_failed " + Driver.describe(e));
        }
    }
}
