import dev.outrigger.metrics.JmxRule;
import dev.outrigger.metrics.JmxRules;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricType;

class CollectorMetrics {

    static final JmxSource SOURCE = JmxSource.of("java.lang:*").withRules(JmxRules.builder()
            .rule(JmxRule.builder()
                    .pattern("java.lang<name=(.+), type=GarbageCollector><>CollectionCount")
                    .name("gc_runs").label("gc", "$1").type(MetricType.COUNTER)
                    .build())
            .build());
}
