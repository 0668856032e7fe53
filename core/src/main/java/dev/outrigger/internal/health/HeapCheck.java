package dev.outrigger.internal.health;

import dev.outrigger.health.HealthResult;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds a heap that garbage collections no longer empty. Its reading is the share that the last collection has left in use.
 *
 * <p>It fails if the heap has been over the limit at each call, from one collection to another that is at least the given time later. Time
 * alone proves nothing, because an idle process keeps its garbage. For the same reason, the check passes again if collections stop.
 */
public final class HeapCheck extends JvmFaultCheck {

    public static final int DEFAULT_MAX_PERCENT = 90;
    public static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);

    /** How long the result of a collection counts if no other follows. */
    public static final Duration RECENT = Duration.ofMinutes(2);

    public static final Duration INTERVAL = Duration.ofSeconds(15);
    public static final Duration INTERVAL_WHILE_FULL = Duration.ofSeconds(5);

    private static final long MEBIBYTE = 1024 * 1024;

    private final double maxRatio;
    private final Duration duration;
    private final LongSupplier nanoTime;
    private final Supplier<Optional<HeapUsage>> source;

    /** Whether the heap has been over the limit since {@link #firstFullAt}. */
    private volatile boolean full;

    /** Guarded by this, as are the next fields. */
    private long collections;

    private long firstFullAt;
    private long lastFullAt;

    public HeapCheck(double maxRatio, Duration duration, LongSupplier nanoTime) {
        this(maxRatio, duration, nanoTime, new HeapUsageReader());
    }

    HeapCheck(double maxRatio, Duration duration, LongSupplier nanoTime, Supplier<Optional<HeapUsage>> source) {
        this.maxRatio = maxRatio;
        this.duration = duration;
        this.nanoTime = nanoTime;
        this.source = source;
    }

    @Override
    public Duration interval() {
        return full ? INTERVAL_WHILE_FULL : INTERVAL;
    }

    @Override
    HealthResult examine() {
        HeapUsage usage = source.get().orElse(null);
        if (usage == null) {
            return HealthResult.healthy();
        }
        long now = nanoTime.getAsLong();
        setReading(usage.ratio());
        if (usage.ratio() <= maxRatio) {
            full = false;
        } else if (usage.collections() != collections) {
            firstFullAt = full ? firstFullAt : now;
            lastFullAt = now;
            full = true;
        } else if (hasPassed(RECENT, lastFullAt, now)) {
            full = false;
        }
        collections = usage.collections();
        boolean proven = full && lastFullAt != firstFullAt && hasPassed(duration, firstFullAt, lastFullAt);
        return proven ? describe(usage) : HealthResult.healthy();
    }

    // The first use of + initialises classes of the JDK, which would stay broken if that failed for lack of memory.
    @SuppressWarnings("UnnecessaryStringBuilder")
    private static HealthResult describe(HeapUsage usage) {
        boolean isOld = usage.part() == HeapUsage.Part.OLD_GENERATION;
        String message = new StringBuilder(isOld ? "The old generation of the heap" : "The heap")
                .append(" is still ")
                .append(Math.round(usage.ratio() * 100))
                .append("% full after garbage collections, with ")
                .append(usage.usedBytes() / MEBIBYTE)
                .append(" of ")
                .append(usage.maxBytes() / MEBIBYTE)
                .append(" MiB in use.")
                .append(usage.part() == HeapUsage.Part.USABLE ? " Gaps between large objects take the rest." : "")
                .toString();
        return HealthResult.unhealthy(message)
                .withDetail("used_after_gc_bytes", usage.usedBytes())
                .withDetail("max_bytes", usage.maxBytes())
                .withAction(BuiltInProblem.HEAP.action());
    }
}
