package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.BackgroundCall;
import dev.outrigger.backup.internal.disk.Leftovers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Reports the leftovers of the node, and repeats their removal in the background. Safe for use by many threads. */
final class LeftoverMonitor {

    /** Each attempt visits all files that stay. */
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final Leftovers leftovers;
    private final LongSupplier nanoTime;
    private final BackgroundCall<Boolean> call = new BackgroundCall<>("outrigger-leftovers", true);

    /** Guarded by this. */
    private long lastNanos;

    LeftoverMonitor(Leftovers leftovers, LongSupplier nanoTime) {
        this.leftovers = leftovers;
        this.nanoTime = nanoTime;
        this.lastNanos = nanoTime.getAsLong();
    }

    synchronized void retryIfDue() {
        long now = nanoTime.getAsLong();
        if (now - lastNanos >= INTERVAL.toNanos() && problem().isPresent() && call.tryStart(this::retry)) {
            lastNanos = now;
        }
    }

    private boolean retry() {
        leftovers.retry();
        return true;
    }

    Optional<UpkeepProblem> problem() {
        return leftovers.summary().map(summary -> new UpkeepProblem(summary.cause(), summary.remedy()));
    }

    BackgroundCall<?> call() {
        return call;
    }
}
