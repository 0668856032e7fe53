package dev.outrigger.agent;

import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.PrometheusSource;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmNativeMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricFamilyDescriptor;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The series {@code jvm_*} and {@code process_*} of jmx_exporter, from the collectors of client_java. They are registered one by one, since
 * {@code JvmMetrics} would create the platform's MBean server.
 *
 * <p>The help and the unit of some series differ from the exporter's, as do those of some {@code jmx_*} series. The
 * series {@code jvm_threads_*} also count the threads of the agent.
 */
final class JvmSeries {

    /** A search for deadlocks stops all threads, for a time that grows with their number. A deadlock lasts, so a later search finds it too. */
    static final Duration DEADLOCK_SEARCH_INTERVAL = Duration.ofMinutes(1);

    private static final Pattern MEMORY =
            Pattern.compile("(jvm_memory|jvm_memory_pool)_(used|committed|max|init)_bytes");

    private JvmSeries() {}

    /** Returns a new source. It counts the allocations of the JVM from now until the process ends, so call this once. */
    static MetricsSource source(boolean namesOf020) {
        return source(namesOf020, System::nanoTime);
    }

    static MetricsSource source(boolean namesOf020, LongSupplier nanoTime) {
        PrometheusRegistry served = PrometheusSource.newRegistry();
        PrometheusRegistry adapting = new PrometheusRegistry() {
            @Override
            public void register(Collector collector) {
                MetricFamilyDescriptor family = collector.getMetricFamilyDescriptor();
                if (family != null && family.getPrometheusName().startsWith("jvm_threads_deadlocked")) {
                    served.register(new DeadlockSearch(collector, nanoTime));
                } else {
                    served.register(namesOf020 ? () -> as020(collector.collect()) : collector);
                }
            }
        };
        JvmBufferPoolMetrics.builder().register(adapting);
        JvmClassLoadingMetrics.builder().register(adapting);
        JvmGarbageCollectorMetrics.builder().register(adapting);
        JvmMemoryMetrics.builder().register(adapting);
        JvmRuntimeInfoMetric.builder().register(adapting);
        JvmThreadsMetrics.builder().register(adapting);
        Agent.ifPermitted(() -> ProcessMetrics.builder().register(adapting), "The series process_* are missing");
        if (ModuleLayer.boot().findModule("jdk.management").isPresent()) {
            served.register(MemoryPoolAllocations.listening());
        }
        if (!namesOf020) {
            JvmCompilationMetrics.builder().register(adapting);
            Agent.ifPermitted(() -> addNativeMemoryIfTracked(served), "The series jvm_native_memory_* are missing");
        }
        return MetricsSource.named("jvm", PrometheusSource.of(served));
    }

    private static MetricSnapshot as020(MetricSnapshot snapshot) {
        String help = snapshot.getMetadata().getHelp();
        Matcher memory = MEMORY.matcher(snapshot.getMetadata().getName());
        if (snapshot instanceof GaugeSnapshot gauge && memory.matches()) {
            return new GaugeSnapshot(
                    new MetricMetadata(memory.replaceFirst("$1_bytes_$2"), help), gauge.getDataPoints());
        }
        return snapshot instanceof InfoSnapshot runtime
                ? new InfoSnapshot(new MetricMetadata("jvm", help), runtime.getDataPoints())
                : snapshot;
    }

    /** Adds these metrics only if the JVM tracks native memory. They invoke an MBean operation, which a product may refuse and record. */
    private static void addNativeMemoryIfTracked(PrometheusRegistry served) {
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.matches("(-XX:)?NativeMemoryTracking=(summary|detail)"))) {
            served.register(new NativeMemory());
        }
    }

    /** Repeats the result of a search until the next one is due. */
    private static final class DeadlockSearch implements Collector {

        private final Collector search;
        private final LongSupplier nanoTime;

        /** Both guarded by this. */
        private @Nullable MetricSnapshot result;

        private long searchedAt;

        DeadlockSearch(Collector search, LongSupplier nanoTime) {
            this.search = search;
            this.nanoTime = nanoTime;
        }

        @Override
        public synchronized MetricSnapshot collect() {
            long now = nanoTime.getAsLong();
            if (result == null || now - searchedAt >= DEADLOCK_SEARCH_INTERVAL.toNanos()) {
                result = search.collect();
                searchedAt = now;
            }
            return result;
        }
    }

    /** Collects the metrics of native memory once the host has created the platform's MBean server. Only that server has their MBean. */
    private static final class NativeMemory implements MultiCollector {

        /** Guarded by this. */
        private @Nullable PrometheusRegistry registry;

        @Override
        public synchronized MetricSnapshots collect() {
            if (registry == null && PlatformMBeanView.exists()) {
                registry = new PrometheusRegistry();
                JvmNativeMemoryMetrics.builder().register(registry);
            }
            return registry == null ? MetricSnapshots.of() : registry.scrape();
        }
    }
}
