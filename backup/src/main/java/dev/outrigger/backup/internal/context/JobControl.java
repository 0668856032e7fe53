package dev.outrigger.backup.internal.context;

/**
 * Reports the progress of a running job, and tells the job when to stop. Safe for use by many threads. Cheap enough to be called for each
 * piece of data. Methods that are not overridden do nothing.
 */
public interface JobControl {

    /** For work that a request does itself, without a job. */
    JobControl NONE = new JobControl() {};

    /** Announces the size of the whole job, in all its phases, as soon as it is known. */
    default void total(long bytes, int shards) {}

    /** Begins a phase of the job, with a short name and a size. Work that remains from earlier phases counts as done. */
    default void phase(String name, long bytes, int shards) {}

    /** Gives the current phase another name and more work. What remains of it does not count as done. */
    default void continuePhase(String name, long moreBytes, int moreShards) {}

    /** Announces that the current phase has more bytes than were known when it began. */
    default void extend(long bytes) {}

    /** Announces how much of the current phase remains, because an earlier attempt has done the rest. */
    default void remaining(long bytes, int shards) {}

    /** Adds to the count of transferred bytes. */
    default void transferred(long bytes) {}

    /** Adds bytes that count as done although a backup has not read them, since their files are unchanged. */
    default void skipped(long bytes) {}

    /** Adds one to the count of completed shards. */
    default void shardDone() {}

    /**
     * Announces that the job waits for its store, until {@link #resumed} is called. Does not throw.
     *
     * @param reason a sentence that clients may read
     */
    default void waiting(String reason) {}

    /** Announces that the job does not wait for its store any more. Does not throw. */
    default void resumed() {}

    /** Returns the retry policy for the job's requests during an outage. */
    default Retries retries() {
        return Retries.NONE;
    }

    /** Returns the tracker that tells whether the job is only waiting for its store. */
    default StoreWaitTracker storeWaits() {
        return StoreWaitTracker.NONE;
    }

    /**
     * Waits while another job of this type holds the {@link JobTransferLock}, which it took while this job was stalled. Called before each transfer.
     *
     * @throws JobStoppedException if the job must stop
     */
    default void awaitSlot() {
        throwIfStopped();
        storeWaits().awaitSlot(this);
    }

    /** Writes a line to the job's log. */
    default void log(String line) {}

    /**
     * Throws if the job must stop.
     *
     * @throws JobStoppedException with the reason
     */
    default void throwIfStopped() {}
}
