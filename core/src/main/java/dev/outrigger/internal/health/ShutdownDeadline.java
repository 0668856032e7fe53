package dev.outrigger.internal.health;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.Permitted;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Limits how long a node that stops stays live. Its checks are no longer called then, and if the host has begun the exit itself, only a
 * failing liveness probe gets the hanging process killed.
 *
 * <p>Guarded by the lock of the monitor.
 */
final class ShutdownDeadline {

    static final Duration LIMIT = Duration.ofMinutes(30);
    static final String CHECK = "outrigger-shutdown";

    private static final Log LOG = Log.of("outrigger.health");

    private final PauseAwareClock clock;

    /** The thread that stops the host; null before it does. */
    private @Nullable Thread stopper;

    /** Elapsed time. */
    private long beganAt;

    private boolean passed;

    ShutdownDeadline(PauseAwareClock clock) {
        this.clock = clock;
    }

    /** Notes that a thread goes on to stop the host. The time runs from the first call. */
    void watch(Thread thread) {
        if (stopper == null) {
            beganAt = clock.elapsedNanos();
        }
        stopper = thread;
    }

    /** Returns a liveness check that always fails, once, when the time is over. Logs where the shutdown waits. */
    Optional<ScheduledCheck> checkIfJustPassed() {
        if (passed || stopper == null || clock.elapsedNanos() - beganAt < LIMIT.toNanos()) {
            return Optional.empty();
        }
        passed = true;
        String problem = "The node has been shutting down for " + LIMIT.toMinutes() + " minutes";
        Exception where = new Exception("The thread " + stopper.getName() + " began the shutdown, and is here now");
        where.setStackTrace(Permitted.stackOf(stopper));
        LOG.error("{}, so it is no longer live.", problem, where);
        HealthResult result = HealthResult.unhealthy(problem + ".").withAction(BuiltInProblem.SHUTDOWN.action());
        return Optional.of(new ScheduledCheck(CHECK, CheckOptions.liveness().fall(1), () -> result, clock));
    }
}
