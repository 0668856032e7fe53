package dev.outrigger.netty.internal.server;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the periodic tasks of a server: every two seconds, and four times a second while one of them needs that. The slow timer always runs,
 * since there may be no memory to start the fast one. Confined to the event loop.
 */
final class PeriodicTasks {

    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long FAST_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The most time that counts between two ticks. What is longer than the interval and a fast one was a pause of the JVM. */
    static final long MAX_STEP_NANOS = SLOW_NANOS + FAST_NANOS;

    private final EventLoop eventLoop;
    private final CachedClock clock;
    private final List<LongPredicate> tasks;
    private @Nullable ScheduledFuture<?> slowTimer;
    private @Nullable ScheduledFuture<?> fastTimer;
    private long lastTickNanos;

    /**
     * @param tasks each gets the nanoseconds since the last tick, at most {@link #MAX_STEP_NANOS}, and returns whether it needs fast ticks
     */
    PeriodicTasks(EventLoop eventLoop, CachedClock clock, List<LongPredicate> tasks) {
        this.eventLoop = eventLoop;
        this.clock = clock;
        this.tasks = tasks;
    }

    /** Starts the ticks, or starts them again. Netty may lose a timer if it has no memory to put it into its queue. */
    void start() {
        stop();
        slowTimer = repeat(SLOW_NANOS);
        speedUp();
    }

    /** Makes the next tick a fast one. */
    void speedUp() {
        if (fastTimer == null && slowTimer != null) {
            clock.refresh();
            fastTimer = repeat(FAST_NANOS);
            clock.limitStep(2 * FAST_NANOS);
        }
    }

    void stop() {
        slowDown();
        if (slowTimer != null) {
            slowTimer.cancel(false);
            slowTimer = null;
        }
    }

    /** The delay is fixed, so that after a pause of the JVM there is one tick, and not one for each missed interval. */
    private ScheduledFuture<?> repeat(long nanos) {
        return eventLoop.scheduleWithFixedDelay(new GuardedTask(this::tick), nanos, nanos, TimeUnit.NANOSECONDS);
    }

    private void tick() {
        clock.refresh();
        // Requests refresh the clock too, so it may have counted several pauses.
        long step = Math.min(clock.nanos() - lastTickNanos, MAX_STEP_NANOS);
        lastTickNanos = clock.nanos();
        boolean fast = false;
        for (int i = 0; i < tasks.size(); i++) { // There may be no memory for an iterator.
            fast |= run(tasks.get(i), step);
        }
        if (fast) {
            speedUp();
        } else {
            slowDown();
        }
    }

    private static boolean run(LongPredicate task, long step) {
        try {
            return task.test(step);
        } catch (Throwable e) { // The other tasks must run also without memory.
            GuardedTask.report(e);
            return true;
        }
    }

    private void slowDown() {
        ScheduledFuture<?> timer = fastTimer;
        if (timer != null) {
            fastTimer = null;
            clock.limitStep(MAX_STEP_NANOS);
            timer.cancel(false);
        }
    }
}
