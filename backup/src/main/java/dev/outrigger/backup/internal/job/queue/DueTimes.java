package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.task.TaskId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * When waiting tasks are due. Stored tasks have times of the wall clock, which may jump. So this class converts the time of a task once, when
 * the task is changed or loaded, and then measures with the monotonic clock. Safe for use by many threads.
 */
final class DueTimes {

    /** Longer times could overflow. */
    private static final long MAX_WAIT_NANOS = TimeUnit.DAYS.toNanos(36_525);

    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private final Map<TaskId, Long> dueNanos = new ConcurrentHashMap<>();
    private volatile long pausedUntilNanos;
    private volatile Delay delay;

    private record Delay(Set<String> types, long untilNanos) {}

    DueTimes(InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.pausedUntilNanos = nanoTime.getAsLong();
        this.delay = new Delay(Set.of(), pausedUntilNanos);
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Updates the due time from a new version of a task. */
    void update(Job task) {
        if (task.state() == TaskState.PENDING) {
            dueNanos.put(task.id(), nanoTime.getAsLong() + waitNanos(task, clock.instant()));
        } else {
            dueNanos.remove(task.id());
        }
    }

    /** If the clock was set back since the task was stored, the task waits for as long as was intended then, and not longer. */
    private static long waitNanos(Job task, Instant now) {
        Instant from = task.updatedAt().isAfter(now) ? task.updatedAt() : now;
        return Math.min(TimeUnit.NANOSECONDS.convert(Duration.between(from, task.due())), MAX_WAIT_NANOS);
    }

    /** Converts the time of a waiting task again, and tells whether it is now due sooner by a second or more. */
    boolean followWallClock(Job task) {
        long wait = TimeUnit.NANOSECONDS.convert(Duration.between(clock.instant(), task.due()));
        long due = nanoTime.getAsLong() + Math.max(0, Math.min(wait, MAX_WAIT_NANOS));
        Long before = dueNanos.replace(task.id(), due);
        return before != null && before - due >= TimeUnit.SECONDS.toNanos(1);
    }

    /** Makes a task due now, if it waits. */
    void makeDue(TaskId id) {
        dueNanos.replace(id, nanoTime.getAsLong());
    }

    void remove(TaskId id) {
        dueNanos.remove(id);
    }

    /** Returns whether a task waits and is due. */
    boolean isDue(TaskId id) {
        Long due = dueNanos.get(id);
        return due != null && due - nanoTime.getAsLong() <= 0;
    }

    /** Starts no tasks for some time, because the last start failed. */
    void pause(Duration duration) {
        pausedUntilNanos = nanoTime.getAsLong() + duration.toNanos();
    }

    boolean isPaused() {
        return pausedUntilNanos - nanoTime.getAsLong() > 0;
    }

    /** Starts no tasks of some types for some time. Replaces an earlier delay. */
    void delay(Set<String> types, Duration duration) {
        delay = new Delay(Set.copyOf(types), nanoTime.getAsLong() + duration.toNanos());
    }

    boolean isDelayed(String type) {
        Delay current = delay;
        return current.types.contains(type) && current.untilNanos - nanoTime.getAsLong() > 0;
    }

    /** Returns the time until the pause or the delay ends, or until the next task is due that is not due yet. */
    Optional<Duration> untilNext() {
        long now = nanoTime.getAsLong();
        return Stream.concat(dueNanos.values().stream(), Stream.of(pausedUntilNanos, delay.untilNanos))
                .map(due -> due - now)
                .filter(wait -> wait > 0)
                .min(Long::compare)
                .map(Duration::ofNanos);
    }
}
