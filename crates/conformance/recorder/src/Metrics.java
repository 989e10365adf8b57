import java.util.*;

/** Asks the brokers for their metrics over JMX. */
final class Metrics {
    private final Recorder recorder;

    Metrics(Recorder recorder) { this.recorder = recorder; }

    /** What the brokers' own metrics say, once a second. A broker that is down leaves a gap. */
    void followMetrics() {
        List<String> names = List.of("kafka.server:type=ReplicaManager,name=UnderMinIsrPartitionCount", "kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions",
            "kafka.server:type=ReplicaManager,name=IsrShrinksPerSec", "kafka.server:type=ReplicaManager,name=IsrExpandsPerSec",
            "kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent", "kafka.network:type=RequestChannel,name=RequestQueueSize",
            "kafka.network:type=RequestMetrics,name=RequestQueueTimeMs,request=Produce", "kafka.network:type=RequestMetrics,name=LocalTimeMs,request=Produce",
            "kafka.network:type=RequestMetrics,name=RemoteTimeMs,request=Produce", "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce",
            "kafka.network:type=RequestMetrics,name=RequestQueueTimeMs,request=FetchFollower", "kafka.network:type=RequestMetrics,name=LocalTimeMs,request=FetchFollower");
        for (int b : recorder.cluster.brokers) Proxy.daemon("metrics-" + b, () -> {
            while (!recorder.stopping) try (var c = javax.management.remote.JMXConnectorFactory.connect(new javax.management.remote.JMXServiceURL(
                    "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + recorder.cluster.port(b, 4) + "/jmxrmi"))) {
                var beans = c.getMBeanServerConnection();
                while (!recorder.stopping) {
                    Map<String, Object> m = Recorder.map("t_ms", recorder.now(), "kind", "metrics", "broker", b);
                    for (String n : names) {
                        var name = new javax.management.ObjectName(n);
                        if (!beans.isRegistered(name)) continue;
                        String key = name.getKeyProperty("name") + (name.getKeyProperty("request") == null ? "" : " " + name.getKeyProperty("request"));
                        if (n.contains("RequestMetrics"))
                            m.put(key, List.of(beans.getAttribute(name, "Count"), Math.round((double) beans.getAttribute(name, "Mean")), Math.round((double) beans.getAttribute(name, "99thPercentile"))));
                        else m.put(key, beans.getAttribute(name, n.contains("PerSec") || n.contains("AvgIdle") ? n.contains("AvgIdle") ? "OneMinuteRate" : "Count" : "Value"));
                    }
                    recorder.trace.add(m);
                    Thread.sleep(1000);
                }
            } catch (Exception e) {
                if (!recorder.stopping) recorder.trace("kind", "metrics_end", "broker", b, "error", e.getClass().getName());
                java.util.concurrent.locks.LockSupport.parkNanos(1_000_000_000L);
            }
        });
    }
}
