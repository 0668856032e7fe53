package dev.outrigger.task;

import dev.outrigger.internal.text.Bounds;
import java.time.Duration;

/**
 * How a queue runs the tasks of one type. Immutable: each setter returns a copy.
 *
 * @param concurrency how many tasks of the type run at the same time in this process, at least 1; further ones wait
 *     without blocking other types
 * @param cleanupOnCancel whether the handler runs to clean up when a waiting task is canceled
 * @param maxWait how long a task waits in total for {@linkplain TaskFailure#waiting something outside of this process};
 *     0 or more
 */
public record TaskOptions(int concurrency, boolean cleanupOnCancel, Duration maxWait) {

    private static final TaskOptions DEFAULT = new TaskOptions(1, false, Duration.ofDays(1));

    public TaskOptions {
        Bounds.requireAtLeast(1, "concurrency", concurrency);
        if (maxWait.isNegative()) {
            throw new IllegalArgumentException("maximum wait: " + maxWait + " (expected: >= 0)");
        }
    }

    /**
     * Returns the default options: one task runs at a time, a task waits for at most one day, and a waiting task is
     * canceled without a cleanup.
     */
    public static TaskOptions defaults() {
        return DEFAULT;
    }

    /**
     * Sets how many tasks of the type run at the same time in this process. Each running task needs a thread. Further
     * tasks wait, and do not delay the tasks of other types. Raise it only if the handler is thread-safe.
     *
     * <p>Default: 1.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    public TaskOptions concurrency(int newConcurrency) {
        return new TaskOptions(newConcurrency, cleanupOnCancel, maxWait);
    }

    /**
     * Runs the handler once more when a waiting task is canceled. Use this for a handler that leaves data between two
     * attempts, or before the first.
     *
     * <p>Default: a waiting task is canceled at once, and its handler is not called.
     *
     * <p>The handler starts at once, whatever the concurrency, and {@link TaskContext#throwIfStopping()} throws from
     * the beginning. The task is canceled when the handler ends. The same happens if the handler of a running task
     * fails before it knows that the task is canceled.
     */
    public TaskOptions withCleanupOnCancel() {
        return new TaskOptions(concurrency, true, maxWait);
    }

    /**
     * Sets how long a task waits in total for {@linkplain TaskFailure#waiting something outside of this process}.
     * Shorten it if a late result is of no use.
     *
     * <p>Default: 1 day.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    public TaskOptions maxWait(Duration newMaxWait) {
        return new TaskOptions(concurrency, cleanupOnCancel, newMaxWait);
    }
}
