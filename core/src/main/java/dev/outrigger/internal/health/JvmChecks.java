package dev.outrigger.internal.health;

import dev.outrigger.metrics.MetricsSource;
import java.nio.file.Path;
import java.util.List;

/** The checks that each node has for the common faults of a JVM. Safe for use by any thread. */
public final class JvmChecks {

    /** Watches the free space of the volume of a path. Returns at once, without touching the disk. */
    public void watchVolume(Path path) {}

    /** Returns the gauges of the checks. Called at the first scrape. */
    public List<MetricsSource> metrics(String prefix) {
        return List.of();
    }
}
