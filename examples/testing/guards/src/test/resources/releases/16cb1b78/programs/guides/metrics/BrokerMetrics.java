import dev.outrigger.metrics.JmxSource;

class BrokerMetrics {

    static final JmxSource SOURCE = JmxSource.of("java.lang:*", "kafka.*:*")
            .excluding("kafka.log:type=Log,*")
            .excludingAttributes("kafka.*:*", "*Percentile", "*MinuteRate");
}
