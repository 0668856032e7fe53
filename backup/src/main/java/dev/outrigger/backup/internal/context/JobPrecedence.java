package dev.outrigger.backup.internal.context;

import static dev.outrigger.backup.internal.context.JobPrecedence.Activity.ENDED;
import static dev.outrigger.backup.internal.context.JobPrecedence.Activity.STALLED;
import static dev.outrigger.backup.internal.context.JobPrecedence.Activity.WORKING;

import java.util.Set;

/**
 * The table of which job yields to which. A row names a job, the job that it meets, and the activities of that other job during which the first one
 * yields. To yield means to wait, except that a test restore stops, and a backup that has begun is discarded. Jobs without a row do not affect each other.
 *
 * <p>The classes that apply a row only find out what the other job is doing, and then ask {@link #yieldsWhile}.
 */
public enum JobPrecedence {

    // The queue, before it starts a job.
    NEW_JOB_TO_SAME_TYPE(WORKING),
    NEW_JOB_TO_SAME_TYPE_AND_LOCATION(WORKING, STALLED),

    // JobTransferLock. Two stalled jobs never take it from each other, since both may still have threads at work.
    TRANSFER_TO_SAME_TYPE(WORKING),
    STALLED_TRANSFER_TO_SAME_TYPE(WORKING, STALLED),

    // SnapshotSpaceLimit. The snapshots of the other backups must also leave room on the disk.
    NEW_SNAPSHOT_TO_OTHER_BACKUP(WORKING),

    // TestRestorePreemption. A restore that has ended has its files until its thread returns.
    TEST_RESTORE_TO_RESTORE(WORKING),
    TEST_RESTORE_WITHOUT_SPACE_TO_RESTORE(WORKING, STALLED, ENDED),
    TEST_RESTORE_WITHOUT_SPACE_TO_TEST_RESTORE(WORKING),
    RESTORE_WITHOUT_SPACE_TO_RESTORE(WORKING, STALLED),
    RESTORE_WITHOUT_SPACE_TO_TEST_RESTORE(WORKING),

    // BackupClaim, for jobs that share a table. No backup passes a restore that is replacing such a table. Once
    // all its tables are done, a backup waits only while that restore works.
    RESTORE_TO_EARLIER_REQUESTED_BACKUP(WORKING, STALLED),
    RESTORE_TO_OTHER_BACKUP(),
    // An operator's backup passes no restore, since it is not repeated if that restore overtakes it.
    REQUESTED_BACKUP_TO_EARLIER_RESTORE(WORKING, STALLED),
    REQUESTED_BACKUP_TO_LATER_RESTORE(),
    SCHEDULED_BACKUP_TO_RESTORE(WORKING);

    /** What the other job is doing. */
    public enum Activity {
        WORKING,
        /** It only waits for its store. For a backup, a restore is stalled whenever it has made no progress for a while. */
        STALLED,
        /** It waits until other jobs of its type free space on the disk. They never yield to it, or all would wait forever. */
        WAITS_FOR_SPACE,
        ENDED
    }

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Activity> during;

    JobPrecedence(Activity... during) {
        this.during = Set.of(during);
    }

    public boolean yieldsWhile(Activity other) {
        return during.contains(other);
    }
}
