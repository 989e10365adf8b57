import java.util.*;
import java.util.function.BiConsumer;

/** A release's own clients and storage tool, in types that don't depend on the release. */
public interface Tools {
    record Place(int partition, long offset) { }

    interface Writer extends AutoCloseable {
        /** Partition and key may be null. `done` gets the record's place or the error. */
        void send(String topic, Integer partition, String key, String value, BiConsumer<Place, Exception> done);
        void flush();
        /** Calls a method without arguments, such as `commitTransaction`. */
        void transact(String method);
        @Override void close();
    }

    /** Releases before 2.1 tell no leader epoch. */
    record Read(long offset, Integer leaderEpoch, String value) { }

    interface Reader extends AutoCloseable {
        void seek(long offset);
        List<Read> poll(long ms);
        @Override void close();
    }

    /** A producer that has the metadata of the topics. */
    Writer producer(Properties settings, List<String> topics);

    Reader consumer(Properties settings, String topic, int partition);

    /** Runs kafka-storage, and returns its exit status. */
    int storage(List<String> arguments);
}
