import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import org.apache.kafka.clients.admin.Admin;

/** What an administrator does to a cluster. What the release can't do throws UnsupportedOperationException. */
interface Operator {
    void createTopic(JsonNode topic) throws Exception;
    void configure(String topic, Map<String, String> config) throws Exception;
    void elect(String topic, int partition, boolean unclean) throws Exception;
    /** Null cancels. */
    void reassign(String topic, int partition, List<Integer> replicas) throws Exception;
    /** Sets what `kafka-reassign-partitions --throttle` sets for a move of one partition. The rate is in bytes per second. */
    void throttle(String topic, int partition, List<Integer> target, long rate) throws Exception;
    Admin admin();
    void close();

    static Map<Integer, List<Integer>> assignment(JsonNode topic) {
        Map<Integer, List<Integer>> replicas = new TreeMap<>();
        for (JsonNode list : topic.get("assignment")) replicas.put(replicas.size(), Recorder.ints(list));
        return replicas;
    }
}
