package dev.outrigger.task;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One version of a durable task. Immutable. Two tasks are equal if they have the same id and version.
 *
 * @param id identifies the task
 * @param version the number of stored changes, from 1
 * @param request the work
 * @param state the current state
 * @param attempts the number of started attempts, without those that ended because the queue closed or the task had to wait
 * @param waits how often an attempt ended because the task had to {@linkplain TaskFailure#waiting wait}
 * @param due the earliest time of the next attempt
 * @param fencingToken increases with each attempt, so that the queue can reject the writes of earlier attempts
 * @param lease the lease of the current attempt, while the task runs
 * @param cancelRequested whether the task was canceled while it ran, or its handler still has to clean up
 * @param progress the last reported progress
 * @param saved the text that the handler saved for a later attempt
 * @param lastError the message of the last failed attempt; shown to callers who may read jobs
 * @param result the result, if the task is completed
 * @param createdAt the time when the task was enqueued
 * @param updatedAt the time of the last stored change
 * @param finishedAt the time when the task reached a final state
 */
public record Task(
        TaskId id,
        long version,
        TaskRequest request,
        TaskState state,
        int attempts,
        int waits,
        Instant due,
        long fencingToken,
        Optional<TaskLease> lease,
        boolean cancelRequested,
        TaskProgress progress,
        Optional<String> saved,
        Optional<String> lastError,
        TaskResult result,
        Instant createdAt,
        Instant updatedAt,
        Optional<Instant> finishedAt) {

    /**
     * @throws IllegalArgumentException if the components are inconsistent, such as a lease without the state running
     */
    public Task {
        requireNonNull(due, "due");
        boolean running = state == TaskState.RUNNING;
        if (running != lease.isPresent()
                || state.isFinal() != finishedAt.isPresent()
                || version < 1
                || attempts < 0
                || waits < 0
                || fencingToken < 0) {
            throw new IllegalArgumentException("task " + id
                    + ": its lease or its time of ending does not fit its state, or a number is out of range");
        }
    }

    /** Returns the type, which selects the handler. */
    public String type() {
        return request.type();
    }

    /** Returns the input of the handler. */
    public String payload() {
        return request.payload();
    }

    /** Returns the priority: among waiting tasks, the lowest number runs first. */
    public int priority() {
        return request.priority();
    }

    /** Returns the maximum number of attempts. */
    public int maxAttempts() {
        return request.maxAttempts();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Task task && id.equals(task.id) && version == task.version;
    }

    @Override
    public int hashCode() {
        return 31 * id.hashCode() + Long.hashCode(version);
    }

    /** Returns the id, the type and the state, but not the payload, which may be long. */
    @Override
    public String toString() {
        return "task " + id + " (" + type() + ", " + state.label() + ")";
    }
}
