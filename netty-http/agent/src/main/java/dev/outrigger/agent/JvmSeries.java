package dev.outrigger.agent;

import dev.outrigger.metrics.MetricsSource;
import java.util.List;

/** The series {@code jvm_*} and {@code process_*} of jmx_exporter. */
final class JvmSeries {

    private JvmSeries() {}

    static MetricsSource source(boolean namesOf020) {
        return MetricsSource.of("jvm", List.of());
    }
}
