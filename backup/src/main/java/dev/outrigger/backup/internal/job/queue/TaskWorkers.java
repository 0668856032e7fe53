package dev.outrigger.backup.internal.job.queue;

import dev.outrigger.backup.internal.context.JobPrecedence;
import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.task.TaskId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Claims tasks that are due, runs their handlers and stores the outcomes. {@link #tick} is for one thread at a time; all other methods are
 * safe for use by any thread.
 */
final class TaskWorkers {

    private static final Log LOG = Log.of("outrigger.task");

    private static final Duration FAILURE_DELAY = Duration.ofSeconds(5);

    /** How many tasks of a type may run beyond its concurrency. A stalled task keeps its threads and buffers. */
    static final int MAX_STALLED = 16;

    /** The error of a task that was running at each crash of the process: it may be the cause, so it is not started again. */
    private static final String PROCESS_DIED = "The process has ended during each attempt at this job."
            + " Find out why it has crashed or was killed, for example for lack of memory. Then request the job again.";

    private static final String NO_HANDLER =
            "This node does not know this type of job, which another version of the host has recorded."
                    + " Retry the job with that version, if you still need it.";

    private static final String UNREADABLE =
            "The request in the record of this job is damaged, or another version has written it."
                    + " Request the job again, if you still need it.";

    private static final Comparator<Job> ORDER =
            Comparator.comparingInt(Job::priority).thenComparing(Job::due).thenComparing(Job::id);

    private final TaskIndex index;
    private final TaskTypes types;
    private final TaskRunner runner;
    private final Settings settings;
    private final Map<TaskId, TaskAttempt> running = new ConcurrentHashMap<>();

    /** The outcomes that could not be stored yet. */
    private final Map<TaskId, TaskRunner.Outcome> unrecordedOutcomes = new ConcurrentHashMap<>();

    private volatile boolean closing;

    /**
     * The settings of the workers.
     *
     * @param concurrency how many tasks run at the same time, without those that have stalled
     * @param executor runs handlers
     * @param spare runs handlers while stalled tasks occupy the threads of the executor
     * @param wake called by any thread to request a tick at once
     */
    record Settings(int concurrency, Executor executor, Executor spare, Runnable wake) {}

    TaskWorkers(TaskIndex index, TaskTypes types, TaskRunner runner, Settings settings) {
        this.index = index;
        this.types = types;
        this.runner = runner;
        this.settings = settings;
    }

    /** Publishes and stores progress, tries again to store outcomes, and starts tasks that are due. */
    void tick(Instant now) {
        running.values().forEach(attempt -> tick(attempt, now));
        unrecordedOutcomes.forEach((id, outcome) -> recordOutcome(id, outcome));
        while (!closing
                && running.values().stream()
                                .filter(attempt -> !attempt.hasStalled())
                                .count()
                        < settings.concurrency
                && !index.dueTimes().isPaused()) {
            Optional<Job> next = next();
            if (next.isEmpty()) {
                return;
            }
            claimAndRun(next.get(), now);
        }
    }

    private void tick(TaskAttempt attempt, Instant now) {
        TaskId id = attempt.task().id();
        if (unrecordedOutcomes.containsKey(id)) {
            return;
        }
        if (attempt.hasEnded()) {
            recordOutcome(attempt, runner.withoutOutcome(attempt));
            return;
        }
        if (index.find(id).filter(Job::cancelRequested).isPresent()) {
            attempt.cancel(); // The request may have been stored, and then have failed before it got here.
        }
        attempt.recordWait();
        attempt.publishProgress();
        attempt.storeProgress(now);
    }

    private Optional<Job> next() {
        return index.tasks().values().stream()
                .filter(task -> isClaimable(task) && !index.dueTimes().isDelayed(task.type()) && hasCapacity(task))
                .min(ORDER);
    }

    /** Returns whether a worker can start the task: it is due, or an earlier process has left it. */
    private boolean isClaimable(Job task) {
        return switch (task.state()) {
            case PENDING -> index.dueTimes().isDue(task.id());
            case RUNNING -> !running.containsKey(task.id());
            case COMPLETED, FAILED, CANCELED -> false;
        };
    }

    /**
     * A stalled task holds up only those at its own location. A task that only has to clean up does not wait for the work of others, which may
     * take hours.
     */
    private boolean hasCapacity(Job task) {
        List<TaskAttempt> others = running.values().stream()
                .filter(attempt -> attempt.task().type().equals(task.type()))
                .toList();
        List<TaskAttempt> passed = others.stream()
                .filter(other -> !JobPrecedence.NEW_JOB_TO_SAME_TYPE.yieldsWhile(other.activity()))
                .toList();
        if (task.cancelRequested() && task.state() == TaskState.PENDING) {
            return passed.stream()
                    .filter(other -> other.task().cancelRequested())
                    .noneMatch(other -> yieldsAtLocation(task, other));
        }
        int limit = types.find(task.type())
                .map(entry -> entry.options().concurrency())
                .orElse(Integer.MAX_VALUE);
        return others.size() - Math.min(passed.size(), MAX_STALLED) < limit
                && passed.stream().noneMatch(other -> yieldsAtLocation(task, other));
    }

    private boolean yieldsAtLocation(Job task, TaskAttempt other) {
        return JobPrecedence.NEW_JOB_TO_SAME_TYPE_AND_LOCATION.yieldsWhile(other.activity())
                && placeOf(task).equals(placeOf(other.task()));
    }

    /** A task without a location, such as a restore, holds up only those with the same payload. No two restores have the same table. */
    private String placeOf(Job task) {
        return types.subjectOf(task).location().orElse(task.payload());
    }

    private void claimAndRun(Job task, Instant now) {
        Optional<Job> claimed;
        try {
            claimed = index.update(
                    task.id(), current -> isClaimable(current) ? Optional.of(claim(current, now)) : Optional.empty());
        } catch (TaskStoreException e) {
            LOG.error("No job can be started now. The node tries again in {} s", FAILURE_DELAY.toSeconds(), e);
            index.dueTimes().pause(FAILURE_DELAY);
            return;
        } catch (UnknownTaskException e) {
            return; // Canceled and removed in this moment.
        }
        claimed.ifPresent(this::run);
    }

    private Job claim(Job task, Instant now) {
        if (types.find(task.type()).isEmpty()) {
            return TaskTransitions.failed(task, NO_HANDLER, StoreFault.NONE, now);
        }
        if (types.declarationOf(task).isPresent() && task.input().isEmpty()) {
            return TaskTransitions.failed(task, UNREADABLE, StoreFault.NONE, now);
        }
        if (task.state() == TaskState.RUNNING && task.attempts() >= task.maxAttempts() && !task.cancelRequested()) {
            return TaskTransitions.failed(task, PROCESS_DIED, StoreFault.NONE, now);
        }
        return TaskTransitions.claimed(task, now);
    }

    private void run(Job claimed) {
        if (claimed.state().isFinal()) {
            reportEnd(claimed);
            return;
        }
        TaskTypes.Entry type = types.find(claimed.type()).orElseThrow();
        TaskAttempt attempt = new TaskAttempt(index, claimed, type, types.declarationOf(claimed), settings.wake);
        running.put(claimed.id(), attempt);
        if (index.find(claimed.id()).filter(Job::cancelRequested).isPresent()) {
            attempt.cancel(); // Requested before or during the claim.
        }
        if (closing) {
            attempt.shutdown();
        }
        try {
            Executor executor = running.size() > settings.concurrency ? settings.spare : settings.executor;
            executor.execute(() -> run(type.handler(), attempt));
        } catch (RuntimeException | Error e) { // The system may have no thread left.
            LOG.error(
                    "Job {} has got no thread, and the node tries again."
                            + " Check the limits of the process for threads and memory",
                    claimed.id(),
                    e);
            index.dueTimes().pause(FAILURE_DELAY);
            recordOutcome(claimed.id(), TaskTransitions::released);
        }
    }

    private void run(JobHandler handler, TaskAttempt attempt) {
        try {
            TaskRunner.Outcome outcome = runner.run(handler, attempt);
            attempt.publishProgress();
            recordOutcome(attempt, outcome);
        } finally {
            attempt.end(); // Without memory there may be no outcome. The next tick notices.
        }
        settings.wake.run();
    }

    private void recordOutcome(TaskAttempt attempt, TaskRunner.Outcome outcome) {
        recordOutcome(attempt.task().id(), (task, now) -> withCleanup(attempt, task, outcome.apply(task, now), now));
    }

    /** Schedules the handler once more, to clean up, if the task was canceled after the handler's last check for that. */
    private Job withCleanup(TaskAttempt attempt, Job task, Job ended, Instant now) {
        boolean isCleanupMissing =
                ended.state() == TaskState.CANCELED && types.needsCleanup(task.type()) && !attempt.hasSeenCancel();
        return isCleanupMissing ? TaskTransitions.cleanupRequested(task, now) : ended;
    }

    /** Stores the outcome of an attempt. If this fails, the next tick tries again. */
    private void recordOutcome(TaskId id, TaskRunner.Outcome outcome) {
        TaskAttempt attempt = running.get(id);
        if (attempt == null) {
            return;
        }
        try {
            Instant now = index.clock().instant();
            attempt.update(current -> outcome.apply(attempt.withProgress(current), now))
                    .ifPresent(this::reportEnd);
            unrecordedOutcomes.remove(id);
            running.remove(id, attempt); // Not any other attempt: a caller may have retried the task already.
        } catch (TaskStoreException e) {
            if (unrecordedOutcomes.put(id, outcome) == null) {
                LOG.error("The outcome of {} could not be stored. The node tries again", attempt.task(), e);
            }
        }
    }

    private void reportEnd(Job task) {
        types.countEnded(task);
        if (task.state().isFinal()) {
            LogEntry.info(LOG)
                    .with("task", task.id())
                    .with("type", task.type())
                    .with("state", task.state().label())
                    .with("attempts", task.attempts())
                    .log("Job " + task.id() + " ended: " + task.state().label());
        }
    }

    /** Asks the handler of a task to stop, if it runs in this process. */
    void cancel(TaskId id) {
        TaskAttempt attempt = running.get(id);
        if (attempt != null) {
            attempt.cancel();
        }
    }

    /** Returns a stored task with its current progress, if it runs in this process. */
    Job withProgress(Job stored) {
        TaskAttempt attempt = running.get(stored.id());
        return attempt == null || stored.state() != TaskState.RUNNING ? stored : attempt.withProgress(stored);
    }

    /**
     * Returns a task as clients see it. A task that is queued behind a stalled one is shown as waiting for the store.
     */
    Job shown(Job stored) {
        return isBehindStalled(stored)
                ? TaskTransitions.withProgress(stored, stored.attempts(), WaitPhase.STORE.addTo(stored.progress()))
                : withProgress(stored);
    }

    boolean isStalled(Job task) {
        TaskAttempt attempt = running.get(task.id());
        return attempt != null && task.state() == TaskState.RUNNING && attempt.isStalled();
    }

    boolean isBehindStalled(Job task) {
        return index.dueTimes().isDue(task.id())
                && running.values().stream()
                        .filter(TaskAttempt::isStalled)
                        .anyMatch(other -> other.task().type().equals(task.type()) && yieldsAtLocation(task, other));
    }

    boolean isIdle() {
        return running.isEmpty();
    }

    /** Returns the time until the next tick that may start a task. When a worker becomes free, it requests a tick itself. */
    Optional<Duration> untilNextStart() {
        return index.dueTimes().untilNext();
    }

    /** Starts no more tasks, and asks running handlers to stop. */
    void shutdown() {
        closing = true;
        running.values().forEach(TaskAttempt::shutdown);
    }

    /** Takes the tasks from the handlers that still run: they cannot change them any more. */
    void revokeAll() {
        unrecordedOutcomes.forEach(this::recordOutcome);
        running.values().forEach(attempt -> {
            attempt.revoke();
            LOG.warn(
                    "{} did not stop in time when its queue closed; it continues after the next start", attempt.task());
        });
        running.clear();
    }
}
