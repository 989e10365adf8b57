import java.lang.reflect.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** Runs with the jars of the recorded release. What not every release since 0.10.2 has is called by name. */
public final class ReleaseTools implements Tools {
    @Override
    public Writer producer(Properties settings, List<String> topics) {
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        topics.forEach(producer::partitionsFor);
        if (settings.containsKey("transactional.id")) call(producer, "initTransactions", List.of()).orElseThrow();
        return new Writer() {
            public void send(String topic, Integer partition, String key, String value, BiConsumer<Place, Exception> done) {
                producer.send(new ProducerRecord<>(topic, partition, key, value), (place, error) -> done.accept(error == null ? new Place(place.partition(), place.offset()) : null, error));
            }
            public void flush() { producer.flush(); }
            public void transact(String method) { call(producer, method, List.of()).orElseThrow(); }
            public void close() {
                if (call(producer, "close", List.of(Duration.class), Duration.ZERO).isEmpty())
                    call(producer, "close", List.of(long.class, TimeUnit.class), 0L, TimeUnit.SECONDS);
            }
        };
    }

    @Override
    public Reader consumer(Properties settings, String topic, int partition) {
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        TopicPartition own = new TopicPartition(topic, partition);
        consumer.assign(List.of(own));
        return new Reader() {
            public void seek(long offset) { consumer.seek(own, offset); }
            public List<Read> poll(long ms) {
                Object records = call(consumer, "poll", List.of(Duration.class), Duration.ofMillis(ms))
                    .or(() -> call(consumer, "poll", List.of(long.class), ms)).orElseThrow();
                List<Read> read = new ArrayList<>();
                for (ConsumerRecord<?, ?> record : (ConsumerRecords<?, ?>) records) {
                    Object epoch = call(record, "leaderEpoch", List.of()).flatMap(it -> (Optional<?>) it).orElse(null);
                    read.add(new Read(record.offset(), (Integer) epoch, ((String) record.value()).trim()));
                }
                return read;
            }
            public void close() { consumer.close(); }
        };
    }

    @Override
    public int storage(List<String> arguments) { return Storage.run(arguments.toArray(String[]::new)); }

    /** The method's result, `target` if it has none, or nothing if the release lacks the method. */
    private static Optional<Object> call(Object target, String method, List<Class<?>> types, Object... arguments) {
        try {
            Object result = target.getClass().getMethod(method, types.toArray(Class<?>[]::new)).invoke(target, arguments);
            return Optional.of(result == null ? target : result);
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        }
    }

    /** Formats in this process, which saves the start of a JVM for each node. */
    private static final class Storage {
        private static int status;

        static synchronized int run(String[] arguments) {
            try {
                Class<?> tool = Class.forName("kafka.tools.StorageTool");
                for (Method method : tool.getMethods())
                    if (method.getName().equals("execute") && method.getParameterCount() == 2) return (int) method.invoke(null, arguments, System.out);
                // Older releases have only `main`, which ends the process unless it is stopped.
                Class<?> exit = Class.forName("org.apache.kafka.common.utils.Exit"), procedure = Class.forName(exit.getName() + "$Procedure");
                InvocationHandler stop = (self, method, given) -> { status = (int) given[0]; throw new CancellationException(); };
                exit.getMethod("setExitProcedure", procedure).invoke(null, java.lang.reflect.Proxy.newProxyInstance(exit.getClassLoader(), new Class<?>[] {procedure}, stop));
                tool.getMethod("main", String[].class).invoke(null, (Object) arguments);
                return 0;
            } catch (ReflectiveOperationException e) {
                if (e.getCause() instanceof CancellationException) return status;
                throw new IllegalStateException("kafka-storage", e);
            }
        }
    }
}
