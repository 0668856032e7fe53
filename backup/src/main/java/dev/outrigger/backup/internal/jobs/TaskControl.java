package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.JobStoppedException.Reason;
import dev.outrigger.backup.internal.restore.UnknownTableStateException;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.task.TaskCanceledException;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskFailure;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskLeaseLostException;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskQueueClosingException;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Connects a job to its task in the queue. Safe for use by many threads. */
public final class TaskControl implements JobControl {

    private static final int MAX_PHASE = 100;

    private final TaskContext context;
    private final Listener listener;
    private final BooleanSupplier valid;
    private final JobProgress progress; // guarded by itself
    private final long startedAt = System.nanoTime();

    /** Receives the transfers of a job. Called by many threads. */
    @FunctionalInterface
    public interface Listener {

        void transferred(long bytes);

        /**
         * Receives the progress of the whole job, which never decreases.
         *
         * @param totalBytes -1 while it is unknown
         */
        default void progress(long doneBytes, long totalBytes) {}
    }

    public TaskControl(TaskContext context, Listener listener) {
        this(context, listener, () -> true);
    }

    /**
     * Creates the control of an attempt that also stops for another reason than a request of the queue.
     *
     * @param valid tells whether the attempt may continue
     */
    public TaskControl(TaskContext context, Listener listener, BooleanSupplier valid) {
        this.context = context;
        this.listener = listener;
        this.valid = valid;
        this.progress = new JobProgress(context.task().progress(), System::nanoTime);
    }

    @Override
    public void total(long bytes, int shards) {
        report(() -> progress.total(bytes, shards));
    }

    /** Returns the id of the job. */
    TaskId job() {
        return context.task().id();
    }

    @Override
    public void phase(String name, long bytes, int shards) {
        report(() -> progress.phase(shortenPhase(name), bytes, shards));
    }

    @Override
    public void extend(long bytes) {
        report(() -> progress.extend(bytes));
    }

    @Override
    public void remaining(long bytes, int shards) {
        report(() -> progress.remaining(bytes, shards));
    }

    /** Returns the beginning of a phase's name that fits into the progress of a task. */
    public static String shortenPhase(String name) {
        return name.length() > MAX_PHASE ? name.substring(0, MAX_PHASE) : name;
    }

    @Override
    public void transferred(long bytes) {
        listener.transferred(bytes);
        report(() -> progress.transferred(bytes));
    }

    @Override
    public void shardDone() {
        report(progress::shardDone);
    }

    @Override
    public void log(String line) {
        try {
            context.log(line);
        } catch (TaskLeaseLostException e) {
            throw new JobStoppedException(Reason.CLOSING);
        }
    }

    @Override
    public void throwIfStopped() {
        try {
            context.throwIfStopping();
        } catch (TaskCanceledException e) {
            throw new JobStoppedException(Reason.CANCELED);
        } catch (TaskQueueClosingException | TaskLeaseLostException e) {
            throw new JobStoppedException(Reason.CLOSING); // Another attempt or another worker continues.
        }
        if (!valid.getAsBoolean()) {
            throw new JobStoppedException(Reason.CLOSING);
        }
    }

    /** Records how fast this attempt has read a backup. Called when it has succeeded. */
    void recordRate(LocationSummary location, boolean isRestore) {
        long bytes;
        synchronized (progress) {
            bytes = progress.transferredBytes();
        }
        location.recordRead(bytes, Duration.ofNanos(System.nanoTime() - startedAt), isRestore);
    }

    /** Tells whether the job was canceled. */
    public boolean isCanceled() {
        try {
            context.throwIfStopping();
            return false;
        } catch (TaskCanceledException e) {
            return true;
        } catch (TaskQueueClosingException | TaskLeaseLostException e) {
            return false;
        }
    }

    /**
     * Returns the failure of an attempt whose store or disk failed. A job waits for a store that does not answer; if the store refuses, another
     * attempt would fail too.
     */
    public static TaskFailure failure(IOException e) {
        String error = describe(e);
        if (e instanceof StoreException store) {
            return store.isRefusal() ? TaskFailure.terminal(error, e) : TaskFailure.waiting(error, e);
        }
        return TaskFailure.retryable(error, e);
    }

    /** Fails a canceled restore whose attempt has failed. The queue would end it as canceled, which says that no table was changed. */
    public void failIfCanceled(Throwable failure, String reason) throws TaskFailure {
        if (isCanceled()) {
            throw TaskFailure.terminal("canceled, but tables may be restored: " + reason, failure);
        }
    }

    /** Returns the error of a job whose host, store or disk failed. Clients may read it. */
    static String describe(IOException failure) {
        return failure instanceof UnknownTableStateException
                ? String.valueOf(failure.getMessage())
                : StoreAccess.describe(failure);
    }

    /** Tells whether no attempt will follow if this one ends with a {@linkplain #failure failure} or an {@code Error}. */
    boolean isLastAttempt(Throwable failure) {
        if (failure instanceof JobStoppedException stop) {
            return isCanceled() || (stop.reason() == Reason.RESTORING && !context.mayWait());
        }
        if (isCanceled()) {
            return true;
        }
        if (failure instanceof StoreException store) {
            return store.isRefusal() || !context.mayWait();
        }
        if (failure instanceof Error && !(failure instanceof OutOfMemoryError)) {
            return true;
        }
        boolean waits = failure instanceof OutOfMemoryError && context.mayWait();
        return !waits && context.task().attempts() >= context.task().maxAttempts();
    }

    /** Throws the exception with which the queue has asked the task to stop. Returns an exception to throw if the queue has not asked. */
    public IllegalStateException rethrowAsTaskStop(JobStoppedException stop) {
        context.throwIfStopping();
        return new IllegalStateException("stopped without a request of the queue", stop);
    }

    /** Changes the progress and publishes it, in one order for all threads. */
    private void report(Runnable change) {
        synchronized (progress) {
            change.run();
            TaskProgress now = progress.report();
            listener.progress(now.doneBytes(), now.totalBytes().orElse(-1));
            try {
                context.progress(now);
            } catch (TaskLeaseLostException e) {
                throw new JobStoppedException(Reason.CLOSING);
            }
        }
    }
}
