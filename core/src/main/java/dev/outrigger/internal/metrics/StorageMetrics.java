package dev.outrigger.internal.metrics;

import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.metrics.StorageSpace;
import dev.outrigger.metrics.StorageUsage;
import java.util.ArrayList;
import java.util.List;

/** Provides the storage usage of the host as {@code …_storage_bytes{state,tenant,bucket}}. */
public final class StorageMetrics {

    private StorageMetrics() {}

    private record Sample(Labels labels, long bytes) {}

    /**
     * Returns a source. Safe for use by any thread.
     *
     * @param prefix the start of the name, such as {@code outrigger}
     */
    public static MetricsSource of(String prefix, StorageUsage usage) {
        return MetricsSource.named("storage", () -> List.of(family(prefix + "_storage_bytes", usage)));
    }

    private static MetricFamily family(String name, StorageUsage usage) throws Exception {
        List<Sample> samples = new ArrayList<>();
        for (StorageSpace space : usage.spaces()) {
            space.capacityBytes().ifPresent(bytes -> samples.add(sample("capacity", space, bytes)));
            samples.add(sample("used", space, space.usedBytes()));
        }
        return MetricFamily.ofEach(
                        MetricType.GAUGE,
                        name,
                        "Used storage and capacity of the host.",
                        () -> samples,
                        Sample::labels,
                        Sample::bytes)
                .withUnit("bytes");
    }

    private static Sample sample(String state, StorageSpace space, long bytes) {
        return new Sample(Labels.of("state", state, "tenant", space.tenant(), "bucket", space.bucket()), bytes);
    }
}
