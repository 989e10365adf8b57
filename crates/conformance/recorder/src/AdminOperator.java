import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;

/** Administers with Kafka's admin client, which can do everything from 2.4 on. */
final class AdminOperator implements Operator {
    private final Admin admin;
    /** Changes settings: at the controllers where the release allows it, since the broker that a client picks may be cut off from them. */
    private final Admin direct;

    AdminOperator(Cluster cluster) {
        admin = open("bootstrap.servers", cluster.bootstrap());
        String controllers = String.join(",", cluster.controllers.stream().map(n -> "127.0.0.1:" + cluster.controllerPort(n, 1)).toList());
        direct = cluster.hasZooKeeper() || !cluster.release.isAtLeast(3, 7) ? admin : open("bootstrap.controllers", controllers);
    }

    private static Admin open(String key, String addresses) {
        return Admin.create(Recorder.map(key, addresses, "request.timeout.ms", 4000, "default.api.timeout.ms", 8000, "retry.backoff.ms", 100, "metadata.max.age.ms", 1000));
    }

    public Admin admin() { return admin; }

    public void createTopic(JsonNode t) throws Exception {
        String name = t.get("name").asText();
        NewTopic topic = t.has("assignment") ? new NewTopic(name, Operator.assignment(t))
            : new NewTopic(name, t.get("partitions").asInt(), t.get("replication_factor").shortValue());
        admin.createTopics(List.of(topic.configs(Recorder.texts(t.path("config"))))).all().get();
    }

    public void configure(String topic, Map<String, String> config) throws Exception {
        set(direct, new ConfigResource(ConfigResource.Type.TOPIC, topic), config);
    }

    public void throttle(String topic, int partition, List<Integer> target, long rate) throws Exception {
        Set<Integer> sources = new TreeSet<>(), destinations = new TreeSet<>(target);
        admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(partition).replicas().forEach(node -> sources.add(node.id()));
        PartitionReassignment underWay = admin.listPartitionReassignments().reassignments().get().get(new TopicPartition(topic, partition));
        if (underWay != null) sources.removeAll(underWay.addingReplicas());
        destinations.removeAll(sources);
        configure(topic, Map.of("leader.replication.throttled.replicas", replicaList(partition, sources)));
        configure(topic, Map.of("follower.replication.throttled.replicas", replicaList(partition, destinations)));
        Set<Integer> brokers = new TreeSet<>(sources);
        brokers.addAll(destinations);
        for (int broker : brokers)
            set(admin, new ConfigResource(ConfigResource.Type.BROKER, "" + broker), Map.of("leader.replication.throttled.rate", "" + rate, "follower.replication.throttled.rate", "" + rate));
    }

    private static String replicaList(int partition, Set<Integer> brokers) { return String.join(",", brokers.stream().map(broker -> partition + ":" + broker).toList()); }

    private static void set(Admin client, ConfigResource resource, Map<String, String> config) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        config.forEach((key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        client.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
    }

    public void elect(String topic, int partition, boolean unclean) throws Exception {
        admin.electLeaders(unclean ? ElectionType.UNCLEAN : ElectionType.PREFERRED, Set.of(new TopicPartition(topic, partition))).all().get();
    }

    public void reassign(String topic, int partition, List<Integer> replicas) throws Exception {
        admin.alterPartitionReassignments(Map.of(new TopicPartition(topic, partition), Optional.ofNullable(replicas).map(NewPartitionReassignment::new))).all().get();
    }

    public void close() {
        admin.close(Duration.ZERO);
        direct.close(Duration.ZERO);
    }

    String endOffset(String s, IsolationLevel isolation, int timeout) {
        try {
            ListOffsetsOptions o = new ListOffsetsOptions(isolation);
            o.timeoutMs(timeout);
            return "" + admin.listOffsets(Map.of(tp(s), OffsetSpec.latest()), o).partitionResult(tp(s)).get(timeout + 500, TimeUnit.MILLISECONDS).offset();
        } catch (ExecutionException e) {
            return e.getCause().getClass().getSimpleName();
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    private static TopicPartition tp(String s) {
        int i = s.lastIndexOf('-');
        return new TopicPartition(s.substring(0, i), Integer.parseInt(s.substring(i + 1)));
    }
}
