package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.JobStoppedException.Reason;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.Retries;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.job.metrics.BackupMetrics;
import dev.outrigger.backup.internal.job.metrics.LocationSummary;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.TaskRunner;
import dev.outrigger.backup.internal.job.queue.WaitPhase;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskStopException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Connects an attempt at a job to its task in the queue. Each request of the queue to stop becomes a {@link JobStoppedException}. Created by
 * the thread of the attempt, and safe for use by many threads.
 */
public final class TaskJobControl implements JobControl {

    private static final Log LOG = Log.of("outrigger.backup");

    private final JobContext context;
    private final StoreWaitTracker storeWaits = StoreWaitTracker.current();
    private final Listener listener;
    private final BooleanSupplier valid;
    private final JobProgress progress; // guarded by itself
    private final long startedAt = System.nanoTime();

    private volatile Retries retries = Retries.none(this);
    private volatile BooleanSupplier mustYield = () -> false;

    /** Receives the transfers of a job. Called by many threads. */
    @FunctionalInterface
    public interface Listener {

        Listener NONE = bytes -> {};

        /** Returns a listener that counts in the metrics of backups. */
        static Listener ofBackups(BackupMetrics metrics) {
            return new Listener() {
                @Override
                public void transferred(long bytes) {
                    metrics.backup().transferred(bytes);
                }

                @Override
                public void skipped(long bytes) {
                    metrics.recordSkipped(bytes);
                }
            };
        }

        void transferred(long bytes);

        /** Receives the bytes that a backup has not read, since their files are unchanged. */
        default void skipped(long bytes) {}

        /**
         * Receives the progress of the whole job, which never decreases.
         *
         * @param totalBytes -1 while it is unknown
         */
        default void progress(long doneBytes, long totalBytes) {}
    }

    public TaskJobControl(JobContext context, Listener listener) {
        this(context, listener, () -> true);
    }

    /**
     * Creates the control of an attempt that also stops for another reason than a request of the queue.
     *
     * @param valid tells whether the attempt may continue
     */
    public TaskJobControl(JobContext context, Listener listener, BooleanSupplier valid) {
        this.context = context;
        this.listener = listener;
        this.valid = valid;
        this.progress = new JobProgress(context.task().progress(), System::nanoTime);
    }

    /** Lets this attempt repeat requests during an outage, unless the job may not wait any more. Called before the attempt runs. */
    public void retryDuring(OutageTracker outages) {
        if (mayWait()) {
            retries = outages.retries(this);
        }
    }

    @Override
    public Retries retries() {
        return retries;
    }

    @Override
    public void waiting(String reason) {
        if (storeWaits.setFailing(true)) {
            LogEntry.warn(LOG)
                    .with("task", task().id())
                    .with("type", task().type())
                    .log(Sentences.join("Job " + task().id() + " waits, and then resumes", reason));
            unlessStopped(() -> log(Sentences.join("The job waits, and then resumes", reason)));
        }
    }

    @Override
    public void resumed() {
        storeWaits.setFailing(false);
    }

    @Override
    public StoreWaitTracker storeWaits() {
        return storeWaits;
    }

    private static void unlessStopped(Runnable report) {
        try {
            report.run();
        } catch (JobStoppedException e) {
            // Another worker has taken over the job. This attempt stops waiting at its next check for a stop request.
        }
    }

    /** Returns the task as it was when the attempt began. */
    public Job task() {
        return context.task();
    }

    /** Tells whether the queue lets the job wait once more. */
    boolean mayWait() {
        return context.mayWait();
    }

    /** Tells whether a failure leaves the job no further attempt. Does not ask the queue whether the job is canceled. */
    boolean isFinal(Throwable failure) {
        return TaskRunner.isFinal(context, failure);
    }

    /** Stores a text for later attempts and waiting requests. */
    public void save(String text) {
        write(() -> context.save(text));
    }

    /** Publishes progress that the job has counted itself. */
    public void progress(TaskProgress now) {
        write(() -> context.progress(now));
    }

    @Override
    public void total(long bytes, int shards) {
        report(() -> progress.total(bytes, shards));
    }

    @Override
    public void phase(String name, long bytes, int shards) {
        report(() -> progress.phase(WaitPhase.shorten(name), bytes, shards));
    }

    @Override
    public void continuePhase(String name, long moreBytes, int moreShards) {
        report(() -> progress.continuePhase(WaitPhase.shorten(name), moreBytes, moreShards));
    }

    @Override
    public void extend(long bytes) {
        report(() -> progress.extend(bytes));
    }

    @Override
    public void remaining(long bytes, int shards) {
        report(() -> progress.remaining(bytes, shards));
    }

    @Override
    public void transferred(long bytes) {
        listener.transferred(bytes);
        report(() -> progress.transferred(bytes));
    }

    @Override
    public void skipped(long bytes) {
        listener.skipped(bytes);
        report(() -> progress.transferred(bytes));
    }

    @Override
    public void shardDone() {
        report(progress::shardDone);
    }

    @Override
    public void log(String line) {
        write(() -> context.log(line));
    }

    @Override
    public void throwIfStopped() {
        Optional<Reason> request = stopRequest();
        if (request.isPresent() || !valid.getAsBoolean()) {
            throw new JobStoppedException(request.orElse(Reason.CLOSING));
        }
        if (mustYield.getAsBoolean()) {
            throw new JobStoppedException(Reason.RESTORING);
        }
    }

    /** Stops the attempt for a restore as soon as a condition holds. Replaces an earlier condition. */
    void yieldIf(BooleanSupplier condition) {
        mustYield = condition;
    }

    /** Records how fast this attempt has read a backup. Called when it has succeeded. */
    public void recordRate(LocationSummary location, boolean isRestore) {
        long bytes;
        synchronized (progress) {
            bytes = progress.transferredBytes();
        }
        location.recordRead(bytes, Duration.ofNanos(System.nanoTime() - startedAt), isRestore);
    }

    public boolean isCanceled() {
        return stopRequest().equals(Optional.of(Reason.CANCELED));
    }

    private Optional<Reason> stopRequest() {
        try {
            context.throwIfStopping();
            return Optional.empty();
        } catch (TaskStopException e) {
            // Unless the job is canceled, another attempt or another worker continues it.
            return Optional.of(e.isCanceled() ? Reason.CANCELED : Reason.CLOSING);
        }
    }

    /** Changes the progress and publishes it, in one order for all threads. */
    private void report(Runnable change) {
        synchronized (progress) {
            change.run();
            TaskProgress now = progress.report();
            listener.progress(now.doneBytes(), now.totalBytes().orElse(-1));
            progress(now);
        }
    }

    private static void write(Runnable change) {
        try {
            change.run();
        } catch (TaskStopException e) {
            throw new JobStoppedException(Reason.CLOSING);
        }
    }
}
