package dev.outrigger.backup.internal.job.queue;

import static java.util.Objects.requireNonNull;

import dev.outrigger.task.Task;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One version of a durable task, with all that its record stores. Immutable. Two tasks are equal if they have the same id and version.
 *
 * @param id identifies the task
 * @param version the number of stored changes, from 1
 * @param request the work
 * @param input the decoded payload; empty for a task of the host, and if the payload is unreadable
 * @param state the current state
 * @param attempts the number of started attempts, without those that ended because the queue closed or the task had to wait
 * @param waits how often an attempt ended because the task had to {@linkplain TaskFailure#waiting wait}
 * @param due the earliest time of the next attempt
 * @param fencingToken increases with each attempt, so that the queue can reject the writes of earlier attempts
 * @param cancelRequested whether the task was canceled while it ran, or its handler still has to clean up
 * @param progress the last reported progress
 * @param saved the text that the handler saved for a later attempt
 * @param lastError the message of the last failed attempt; shown to callers who may read jobs
 * @param storeFault whether the last error is a failure of the store
 * @param result the result, if the task is completed
 * @param createdAt the time when the task was enqueued
 * @param updatedAt the time of the last stored change
 * @param finishedAt the time when the task reached a final state
 */
public record Job(
        TaskId id,
        long version,
        TaskRequest request,
        Optional<Object> input,
        TaskState state,
        int attempts,
        int waits,
        Instant due,
        long fencingToken,
        boolean cancelRequested,
        TaskProgress progress,
        Optional<String> saved,
        Optional<String> lastError,
        StoreFault storeFault,
        TaskResult result,
        Instant createdAt,
        Instant updatedAt,
        Optional<Instant> finishedAt)
        implements Task {

    /** What the last error of a task has to do with the store of backups. */
    public enum StoreFault {
        /** The error has another cause, or there is none. A full location counts as such, since it fails only one table. */
        NONE,
        /** The store has failed, and may come back. */
        UNAVAILABLE,
        /** Something has failed that is needed to use the store, such as the node's own disk. It may come back. */
        LOCAL,
        /** The store refuses the request, so waiting does not help. */
        REFUSED;

        /** Returns the value with a label; {@link #NONE} if there is no such value. */
        public static StoreFault of(String label) {
            return Stream.of(values())
                    .filter(fault -> fault.label().equals(label))
                    .findFirst()
                    .orElse(NONE);
        }

        /** Returns the name of this value in HTTP responses and in stored tasks. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Returns whether waiting may help. */
        public boolean isOutage() {
            return this == UNAVAILABLE || this == LOCAL;
        }
    }

    /**
     * @throws IllegalArgumentException if the components are inconsistent, such as a final state without its time
     */
    public Job {
        requireNonNull(due, "due");
        if (state.isFinal() != finishedAt.isPresent() || version < 1 || attempts < 0 || waits < 0 || fencingToken < 0) {
            throw new IllegalArgumentException(
                    "task " + id + ": its time of ending does not fit its state, or a number is out of range");
        }
    }

    @Override
    public String type() {
        return request.type();
    }

    @Override
    public String payload() {
        return request.payload();
    }

    /** Returns the decoded payload, if it is of a class. */
    public <I> Optional<I> input(Class<I> inputClass) {
        return input.filter(inputClass::isInstance).map(inputClass::cast);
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
        return other instanceof Job task && id.equals(task.id) && version == task.version;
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
