package dev.outrigger.internal.metrics;

import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Limits the memory of scrapers that read slowly. Each response needs the snapshot of its collection until it is sent. If there are
 * more than four snapshots, the responses with the oldest one are aborted.
 *
 * <p>Thread-safe.
 */
final class ScrapeMemoryLimit {

    /** Simultaneous scrapes share a snapshot, and Prometheus reads it in milliseconds, so even two snapshots are rare. */
    static final int MAX_SNAPSHOTS = 4;

    /** An exposition up to this length counts as small. It is faster to write it completely before it is sent. */
    private static final int SMALL_BYTES = 1024 * 1024;

    private volatile boolean latestSmall = true;

    private final Map<MetricsSnapshot, Set<ExpositionBody>> bodies = new LinkedHashMap<>();

    final MemoryWarning memory;

    ScrapeMemoryLimit(MemoryWarning memory) {
        this.memory = memory;
    }

    /** Returns whether the latest exposition was small, so that the next one probably is. */
    boolean isLatestSmall() {
        return latestSmall;
    }

    /** Records the length of an exposition so far. */
    void written(long bytes, boolean ended) {
        if (bytes > SMALL_BYTES) {
            latestSmall = false;
        } else if (ended) {
            latestSmall = true;
        }
        if (ended) {
            memory.scrapeCompleted();
        }
    }

    synchronized void add(MetricsSnapshot snapshot, ExpositionBody body) {
        bodies.computeIfAbsent(snapshot, s -> new HashSet<>()).add(body);
        if (bodies.size() > MAX_SNAPSHOTS) {
            Iterator<Set<ExpositionBody>> oldestFirst = bodies.values().iterator();
            oldestFirst.next().forEach(ExpositionBody::abort);
            oldestFirst.remove();
        }
    }

    synchronized void remove(ExpositionBody body) {
        bodies.values().removeIf(sameSnapshot -> sameSnapshot.remove(body) && sameSnapshot.isEmpty());
    }
}
