package dev.outrigger.backup.internal.job.queue;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.text.Bounds;
import dev.outrigger.task.TaskOptions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Configures a {@link TaskQueue}. Each method checks its arguments at once. The store is read by {@link #build()}, and threads start with
 * {@link TaskQueue#start()}.
 *
 * <p>Used by one thread, for one queue.
 */
public final class TaskQueueBuilder {

    final TaskStore store;
    final TaskTypes types = new TaskTypes();
    int workers = 1;
    int maxPending = 10_000;
    int historyLimit = 1_000;
    TaskDigest digest = TaskDigest.NONE;
    Function<Job, Optional<String>> savedOnRetry = Job::saved;
    Duration closeTimeout = Duration.ofSeconds(10);
    InstantSource clock = InstantSource.system();
    LongSupplier nanoTime = System::nanoTime;
    RandomGenerator random = new Random();
    Optional<Executor> executor = Optional.empty();

    TaskQueueBuilder(TaskStore store) {
        this.store = requireNonNull(store, "store");
    }

    /** Declares the types of the library, whose payloads the queue decodes. That includes types for which this node has no handler. */
    public TaskQueueBuilder declare(List<JobType<?>> libraryTypes) {
        libraryTypes.forEach(types::declare);
        return this;
    }

    /**
     * Adds the handler of a task type. A task without a handler fails when it should run.
     *
     * @param name letters, digits, {@code . _ -}, at most 63; {@code unknown} is reserved
     * @throws IllegalArgumentException if the name is malformed, reserved or in use
     */
    public TaskQueueBuilder type(String name, TaskOptions options, JobHandler handler) {
        types.add(name, options, handler);
        return this;
    }

    /**
     * Sets how many tasks run at the same time. A handler that hangs blocks its worker, so use one more than the number of types that must
     * not wait for each other. At least 1, which is the default.
     */
    public TaskQueueBuilder workers(int number) {
        Bounds.requireAtLeast(1, "workers", number);
        this.workers = number;
        return this;
    }

    /** Sets how many tasks can wait, at least 1, before new ones are refused. Default: 10,000. */
    public TaskQueueBuilder maxPending(int number) {
        Bounds.requireAtLeast(1, "max pending", number);
        this.maxPending = number;
        return this;
    }

    /** Sets how many ended tasks are kept; the oldest are removed. Default: 1,000. */
    public TaskQueueBuilder historyLimit(int number) {
        Bounds.requireAtLeast(0, "history limit", number);
        this.historyLimit = number;
        return this;
    }

    /** Sets who learns how tasks end. Default: nobody. */
    public TaskQueueBuilder digest(TaskDigest newDigest) {
        this.digest = requireNonNull(newDigest, "digest");
        return this;
    }

    /**
     * Sets the saved text with which a {@linkplain TaskQueue#retry retried} task begins. Default: the text that it has.
     *
     * @param text receives the task as it has ended; must not call the queue
     */
    public TaskQueueBuilder saveOnRetry(Function<Job, Optional<String>> text) {
        this.savedOnRetry = requireNonNull(text, "text");
        return this;
    }

    /** Sets how long {@link TaskQueue#close()} waits for handlers, at least 0. Default: 10 s. */
    public TaskQueueBuilder closeTimeout(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("close timeout: " + duration + " (expected: >= 0)");
        }
        this.closeTimeout = duration;
        return this;
    }

    /**
     * Sets the clocks. Default: those of the system.
     *
     * @param newClock for the times of tasks
     * @param newNanoTime by which tasks wait; monotonic, in nanoseconds
     */
    public TaskQueueBuilder clocks(InstantSource newClock, LongSupplier newNanoTime) {
        this.clock = requireNonNull(newClock, "clock");
        this.nanoTime = requireNonNull(newNanoTime, "nanoTime");
        return this;
    }

    /** Sets the source of randomness for retry delays; it must be thread-safe. Default: a {@link Random}. */
    public TaskQueueBuilder random(RandomGenerator newRandom) {
        this.random = requireNonNull(newRandom, "random");
        return this;
    }

    /** Runs handlers on an executor and starts no timer, for tests that call {@link TaskQueue#tick()}. */
    TaskQueueBuilder manualTicks(Executor newExecutor) {
        this.executor = Optional.of(newExecutor);
        return this;
    }

    /**
     * Creates the queue and reads the store. The queue accepts tasks from now on, and runs them after {@link TaskQueue#start()}.
     *
     * @throws TaskStoreException if the store cannot be read
     */
    public TaskQueue build() {
        return new TaskQueue(this);
    }
}
