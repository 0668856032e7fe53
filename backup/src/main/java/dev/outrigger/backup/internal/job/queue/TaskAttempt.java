package dev.outrigger.backup.internal.job.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.context.JobPrecedence.Activity;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskStopException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One attempt at a task: the context of its handler, and its progress. Each write checks with the fencing token that this worker still
 * has the task. Safe for use by any thread.
 */
final class TaskAttempt implements JobContext {

    private static final Log LOG = Log.of("outrigger.task");

    private static final int MAX_LINE_CHARS = 500;
    private static final Duration STORE_INTERVAL = Duration.ofSeconds(10);

    private final TaskIndex index;
    private final Job task;
    private final Optional<JobType<?>> declaration;
    private final boolean mayWait;
    private final StoreWaitTracker storeWaits;
    private final Runnable wake;
    private final Object waitLock = new Object();

    /** Written under the wait lock. */
    private volatile WaitPhase waitsFor = WaitPhase.NONE;

    private volatile boolean hasStalled;

    private volatile TaskProgress progress;

    /** Why the handler must stop. The first reason stays, but a revocation replaces it. Written under the lock of this. */
    private volatile StopReason stopReason = StopReason.NONE;

    /** Whether the handler knows of the cancellation, and so has cleaned up or is cleaning up. */
    private volatile boolean cancelSeen;

    private volatile Optional<String> saved;

    /** The progress that was published last. Used by the timer, and by the worker after the handler has ended. */
    private volatile TaskProgress publishedProgress;

    private volatile Instant recordedAt;

    private volatile boolean ended;

    private enum StopReason {
        NONE,
        CANCELED,
        CLOSING,
        REVOKED
    }

    /**
     * @param task the task as the worker claimed it
     * @param declaration empty for a task of the host
     * @param wake requests a tick
     */
    TaskAttempt(TaskIndex index, Job task, TaskTypes.Entry type, Optional<JobType<?>> declaration, Runnable wake) {
        this.declaration = declaration;
        this.wake = wake;
        this.index = index;
        this.mayWait =
                Backoff.totalWait(task.waits() + 1).compareTo(type.options().maxWait()) <= 0;
        this.task = task;
        this.cancelSeen = task.cancelRequested();
        this.progress = task.progress();
        this.publishedProgress = task.progress();
        this.saved = task.saved();
        this.recordedAt = task.updatedAt();
        this.storeWaits = new StoreWaitTracker(index.dueTimes()::nanoTime, type.slot(), this::recordWait);
    }

    @Override
    public Job task() {
        return task;
    }

    @Override
    public Optional<String> saved() {
        requireNotRevoked();
        return saved;
    }

    @Override
    public void save(String text) {
        int bytes = text.getBytes(UTF_8).length;
        if (bytes > MAX_SAVED_BYTES) {
            throw new IllegalArgumentException(
                    "saved text: " + bytes + " bytes (expected: at most " + MAX_SAVED_BYTES + ")");
        }
        requireNotRevoked();
        Instant now = index.clock().instant();
        if (update(current -> TaskTransitions.saved(current, text, progress, now))
                .isEmpty()) {
            throw new TaskStopException(task.id(), false);
        }
        saved = Optional.of(text);
        recordedAt = now;
    }

    @Override
    public void progress(TaskProgress newProgress) {
        requireNotRevoked();
        progress = newProgress;
    }

    @Override
    public void log(String line) {
        requireNotRevoked();
        index.eventLogs().publishLine(currentTask(), index.clock().instant(), Excerpt.of(line, MAX_LINE_CHARS));
    }

    @Override
    public void throwIfStopping() {
        StopReason reason = stopReason;
        if (reason == StopReason.CANCELED) {
            cancelSeen = true;
        }
        if (reason != StopReason.NONE) {
            throw new TaskStopException(task.id(), reason == StopReason.CANCELED);
        }
    }

    @Override
    public boolean mayWait() {
        return mayWait;
    }

    @Override
    public boolean isStopping() {
        return stopReason != StopReason.NONE;
    }

    private void requireNotRevoked() {
        if (isRevoked()) {
            throw new TaskStopException(task.id(), false);
        }
    }

    /** Asks the handler to stop because the task is canceled. */
    void cancel() {
        stop(StopReason.CANCELED);
    }

    /** Asks the handler to stop because the queue is closing. */
    void shutdown() {
        stop(StopReason.CLOSING);
    }

    private synchronized void stop(StopReason reason) {
        if (stopReason == StopReason.NONE) {
            stopReason = reason;
        }
    }

    /** Takes the task from the handler: it cannot change the task any more. */
    synchronized void revoke() {
        stopReason = StopReason.REVOKED;
    }

    boolean isOfLibrary() {
        return declaration.isPresent();
    }

    /** Returns the word by which the log names the task. Each entry also has the type itself as a field. */
    String noun() {
        return declaration.map(JobType::noun).orElse(task.type());
    }

    boolean isCanceled() {
        return stopReason == StopReason.CANCELED;
    }

    /** Tells whether the handler knew that the task is canceled: since its start, or because it has looked. */
    boolean hasSeenCancel() {
        return cancelSeen;
    }

    private boolean isRevoked() {
        return stopReason == StopReason.REVOKED;
    }

    /** Called when the worker has nothing more to do, whether it could store an outcome or not. */
    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Returns a stored task with the progress that is not stored yet, and with this attempt counted. */
    Job withProgress(Job stored) {
        return stored.fencingToken() == task.fencingToken()
                ? TaskTransitions.withProgress(stored, task.attempts(), waitsFor.addTo(progress))
                : stored;
    }

    private Job currentTask() {
        return withProgress(index.find(task.id()).orElse(task));
    }

    /** Publishes the progress if it has changed. */
    void publishProgress() {
        TaskProgress now = waitsFor.addTo(progress);
        if (!now.equals(publishedProgress)) {
            publishedProgress = now;
            index.eventLogs().publishProgress(currentTask(), index.clock().instant());
        }
    }

    StoreWaitTracker storeWaits() {
        return storeWaits;
    }

    /** Tells whether the task only waits for its store. */
    boolean isStalled() {
        return waitsFor == WaitPhase.STORE;
    }

    Activity activity() {
        return isStalled() ? Activity.STALLED : Activity.WORKING;
    }

    /** Tells whether this attempt has ever stalled. If so, another task may have taken its place among the workers. */
    boolean hasStalled() {
        return hasStalled;
    }

    /**
     * Records whether the task is only waiting. While it waits, the stored task does not count this attempt, because a waiting task cannot cause a
     * crash. The exception is a task with a single attempt, which must never run twice.
     */
    void recordWait() {
        synchronized (waitLock) {
            WaitPhase now = WaitPhase.of(storeWaits);
            if (now == waitsFor) {
                return;
            }
            int attempts = task.attempts() - (now != WaitPhase.NONE && task.maxAttempts() > 1 ? 1 : 0);
            if (now == WaitPhase.STORE) {
                hasStalled = true;
            }
            waitsFor = now; // Before the change is stored, so that its event has the new state.
            store(current -> TaskTransitions.progressed(
                    current, attempts, progress, index.clock().instant()));
        }
        wake.run();
    }

    /** Called when the handler has returned, so that the outcome shows no wait. */
    void endWatch() {
        storeWaits.end();
        synchronized (waitLock) {
            waitsFor = WaitPhase.NONE;
        }
    }

    /** Stores the progress if it has changed, at most once in {@link #STORE_INTERVAL}. */
    void storeProgress(Instant now) {
        TaskProgress current = progress;
        if (recordedAt.plus(STORE_INTERVAL).isAfter(now)
                || index.find(task.id()).map(Job::progress).equals(Optional.of(current))) {
            return;
        }
        recordedAt = now; // If this fails, the next try is as late as after a success.
        store(stored -> TaskTransitions.progressed(stored, stored.attempts(), progress, now));
    }

    /** Stores a change that the task can do without. */
    private void store(UnaryOperator<Job> transition) {
        try {
            update(transition);
        } catch (TaskStoreException e) {
            LOG.warn("The progress of {} could not be stored", task, e);
        }
    }

    /**
     * Changes the task if this worker still has it.
     *
     * @param transition returns the next version
     * @return the new version; empty if the attempt is revoked, which is then permanent
     */
    Optional<Job> update(UnaryOperator<Job> transition) {
        Optional<Job> updated = index.update(
                task.id(), current -> isCurrent(current) ? Optional.of(transition.apply(current)) : Optional.empty());
        if (updated.isEmpty()) {
            revoke();
        }
        return updated;
    }

    private boolean isCurrent(Job current) {
        return !isRevoked() && current.state() == TaskState.RUNNING && current.fencingToken() == task.fencingToken();
    }
}
