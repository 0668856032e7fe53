package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Computes the next version of a task for each transition. Pure functions; the caller checks whether the transition is allowed. */
final class TaskTransitions {

    private static final int MAX_ERROR_CHARS = 1_000;

    private TaskTransitions() {}

    static Job created(TaskId id, TaskRequest request, Instant now) {
        return new TaskBuilder(id, request, now).buildNext(now);
    }

    /** A worker has claimed the task. */
    static Job claimed(Job task, Instant now) {
        TaskBuilder next = TaskBuilder.of(task);
        next.state = TaskState.RUNNING;
        next.attempts++;
        next.fencingToken++;
        next.progress = stopped(task.progress()); // The last process may have died.
        return next.buildNext(now);
    }

    /** The running task has made progress, or begins or ends a wait. */
    static Job progressed(Job task, int attempts, TaskProgress progress, Instant now) {
        return TaskBuilder.of(withProgress(task, attempts, progress)).buildNext(now);
    }

    static Job saved(Job task, String text, TaskProgress progress, Instant now) {
        TaskBuilder next = TaskBuilder.of(task);
        next.saved = Optional.of(text);
        next.progress = progress;
        return next.buildNext(now);
    }

    static Job amended(Job task, String payload, Instant now) {
        TaskBuilder next = TaskBuilder.of(task);
        TaskRequest old = task.request();
        next.request = new TaskRequest(old.type(), payload, old.priority(), old.maxAttempts(), old.due());
        return next.buildNext(now);
    }

    static Job completed(Job task, TaskResult result, Instant now) {
        TaskBuilder next = ended(task, TaskState.COMPLETED, now);
        next.result = result;
        return next.buildNext(now);
    }

    static Job failed(Job task, String error, StoreFault fault, Instant now) {
        TaskBuilder next = ended(task, TaskState.FAILED, now);
        setError(next, error, fault);
        return next.buildNext(now);
    }

    static Job canceled(Job task, Instant now) {
        return ended(task, TaskState.CANCELED, now).buildNext(now);
    }

    private static TaskBuilder ended(Job task, TaskState state, Instant now) {
        TaskBuilder next = TaskBuilder.of(task);
        next.state = state;
        next.progress = stopped(task.progress());
        next.finishedAt = Optional.of(now);
        return next;
    }

    /** The attempt failed, and the task is tried again later. */
    static Job rescheduled(Job task, String error, StoreFault fault, Instant due, Instant now) {
        TaskBuilder next = pending(task, due);
        setError(next, error, fault);
        return next.buildNext(now);
    }

    /** The task waits for something outside of this process: the attempt is not counted. */
    static Job waiting(Job task, String error, StoreFault fault, Instant due, Instant now) {
        TaskBuilder next = pending(task, due);
        next.attempts--;
        next.waits++;
        setError(next, error, fault);
        return next.buildNext(now);
    }

    /** The queue is closing: the attempt is not counted. A task that is also canceled starts again, to clean up. */
    static Job released(Job task, Instant now) {
        TaskBuilder next = pending(task, now);
        next.attempts--;
        return next.buildNext(now);
    }

    /** A caller retries the task with all its attempts. */
    static Job retried(Job task, Optional<String> saved, Instant now) {
        TaskBuilder next = pending(task, now);
        next.saved = saved;
        next.attempts = 0;
        next.waits = 0;
        next.cancelRequested = false;
        return next.buildNext(now);
    }

    private static TaskBuilder pending(Job task, Instant due) {
        TaskBuilder next = TaskBuilder.of(task);
        next.state = TaskState.PENDING;
        next.due = due;
        next.progress = stopped(task.progress());
        next.finishedAt = Optional.empty();
        return next;
    }

    /** Removes the remaining time, which cannot be estimated for a task that is not running. */
    private static TaskProgress stopped(TaskProgress progress) {
        return progress.remainingSeconds(OptionalLong.empty());
    }

    static Job cancelRequested(Job task, Instant now) {
        TaskBuilder next = TaskBuilder.of(task);
        next.cancelRequested = true;
        return next.buildNext(now);
    }

    /** The task is canceled while it waits, and its handler runs now to clean up. */
    static Job cleanupRequested(Job task, Instant now) {
        TaskBuilder next = pending(task, now);
        next.cancelRequested = true;
        return next.buildNext(now);
    }

    /** Returns the same version with its decoded payload. */
    static Job withInput(Job task, Optional<Object> input) {
        TaskBuilder same = TaskBuilder.of(task);
        same.input = input;
        return same.build();
    }

    /** Returns the same version with newer progress. */
    static Job withProgress(Job task, int attempts, TaskProgress progress) {
        TaskBuilder same = TaskBuilder.of(task);
        same.attempts = attempts;
        same.progress = progress;
        return same.build();
    }

    private static void setError(TaskBuilder next, String error, StoreFault fault) {
        next.lastError = Optional.of(Excerpt.of(error, MAX_ERROR_CHARS));
        next.storeFault = fault;
    }
}
