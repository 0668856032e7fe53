package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.time.Instant;
import java.util.Optional;

/** Builds a {@link Job}. Used by one thread. */
final class TaskBuilder {

    final TaskId id;
    final Instant createdAt;
    TaskRequest request;
    Optional<Object> input = Optional.empty();
    long version;
    TaskState state = TaskState.PENDING;
    int attempts;
    int waits;
    Instant due;
    long fencingToken;
    boolean cancelRequested;
    TaskProgress progress = TaskProgress.NONE;
    Optional<String> saved = Optional.empty();
    Optional<String> lastError = Optional.empty();
    StoreFault storeFault = StoreFault.NONE;
    TaskResult result = TaskResult.none();
    Instant updatedAt;
    Optional<Instant> finishedAt = Optional.empty();

    TaskBuilder(TaskId id, TaskRequest request, Instant createdAt) {
        this.id = id;
        this.request = request;
        this.createdAt = createdAt;
        this.updatedAt = createdAt;
        this.due = request.due().orElse(createdAt);
    }

    /** Returns a builder with the values of a task. */
    static TaskBuilder of(Job task) {
        TaskBuilder copy = new TaskBuilder(task.id(), task.request(), task.createdAt());
        copy.input = task.input();
        copy.version = task.version();
        copy.state = task.state();
        copy.attempts = task.attempts();
        copy.waits = task.waits();
        copy.due = task.due();
        copy.fencingToken = task.fencingToken();
        copy.cancelRequested = task.cancelRequested();
        copy.progress = task.progress();
        copy.saved = task.saved();
        copy.lastError = task.lastError();
        copy.storeFault = task.storeFault();
        copy.result = task.result();
        copy.updatedAt = task.updatedAt();
        copy.finishedAt = task.finishedAt();
        return copy;
    }

    /** Returns the next version of the task. */
    Job buildNext(Instant now) {
        version++;
        updatedAt = now;
        return build();
    }

    /** Returns the task without a new version, for changes that are not stored. */
    Job build() {
        return new Job(
                id,
                version,
                request,
                input,
                state,
                attempts,
                waits,
                due,
                fencingToken,
                cancelRequested,
                progress,
                saved,
                lastError,
                storeFault,
                result,
                createdAt,
                updatedAt,
                finishedAt);
    }
}
