import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** Runs the Java client or Spring Kafka for the recorder. ../README.md has the commands and reports. */
public final class Driver {
    interface Sender { void send(ProducerRecord<String, String> record, Callback done); }

    public static void main(String[] args) throws Exception {
        boolean spring = args[0].equals("spring");
        Map<String, Object> settings = new HashMap<>();
        for (int i = 2; i < args.length; i++) {
            String[] pair = args[i].split("=", 2);
            settings.put(pair[0], pair[1]);
        }
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in));
        if (args[1].equals("producer")) produce(spring, settings, commands);
        else consume(spring, settings, commands);
        System.exit(0);
    }

    static void produce(boolean spring, Map<String, Object> settings, BufferedReader commands) throws Exception {
        settings.put("key.serializer", StringSerializer.class);
        settings.put("value.serializer", StringSerializer.class);
        Sender sender = spring ? Spring.sender(settings) : new KafkaProducer<String, String>(settings)::send;
        say("ready");
        for (String line; (line = commands.readLine()) != null; ) {
            String[] words = line.split(" ");
            for (int i = 3; i < words.length; i++) {
                String value = words[i];
                sender.send(new ProducerRecord<>(words[1], Integer.valueOf(words[2]), null, value), (where, error) -> {
                    if (error == null) say("acked " + value + " " + where.offset());
                    else say("failed " + value + " " + describe(error));
                });
            }
        }
    }

    static void consume(boolean spring, Map<String, Object> settings, BufferedReader commands) throws Exception {
        settings.put("key.deserializer", StringDeserializer.class);
        settings.put("value.deserializer", StringDeserializer.class);
        settings.put("interceptor.classes", Commits.class.getName());
        // Loads the classes now, so that a start takes no longer than it must.
        new KafkaConsumer<String, String>(settings).close();
        if (Output.isWanted(settings)) new Output(settings).close();
        say("ready");
        CountDownLatch stop = null;
        Thread member = null;
        for (String line; (line = commands.readLine()) != null; ) {
            if (line.equals("start")) {
                CountDownLatch until = stop = new CountDownLatch(1);
                member = new Thread(() -> {
                    if (spring) Spring.consume(settings, until);
                    else PollLoop.consume(settings, until);
                    say("stopped");
                });
                member.start();
            } else {
                stop.countDown();
                member.join();
            }
        }
    }

    static void process(ConsumerRecord<String, String> record, Map<String, Object> settings) {
        String which = record.partition() + " " + record.offset() + " " + record.value().trim();
        say("began " + which);
        long ms = Long.parseLong((String) settings.getOrDefault("process.time", "0"));
        try {
            // A sleep of 0 gives up the processor, and on a busy machine that takes milliseconds.
            if (ms > 0) Thread.sleep(ms);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        say("processed " + which);
    }

    static void say(String report) { System.out.println(report.replace('\n', ' ')); }

    static String describe(Throwable error) { return error.getClass().getSimpleName() + " " + error.getMessage(); }

    static final class Rebalances implements ConsumerRebalanceListener {
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) { tell("assigned", partitions); }
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) { tell("revoked", partitions); }
        public void onPartitionsLost(Collection<TopicPartition> partitions) { tell("lost", partitions); }

        private static void tell(String what, Collection<TopicPartition> partitions) {
            say(what + partitions.stream().map(p -> " " + p.partition()).collect(Collectors.joining()));
        }
    }

    /** Hears of every commit that succeeded, automatic ones too. */
    public static final class Commits implements ConsumerInterceptor<String, String> {
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {
            offsets.forEach((p, o) -> say("committed " + p.partition() + " " + o.offset() + " " + o.leaderEpoch().orElse(-1)));
        }
        public ConsumerRecords<String, String> onConsume(ConsumerRecords<String, String> records) { return records; }
        public void configure(Map<String, ?> settings) { }
        public void close() { }
    }
}
