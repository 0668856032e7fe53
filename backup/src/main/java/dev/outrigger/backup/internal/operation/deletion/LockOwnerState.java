package dev.outrigger.backup.internal.operation.deletion;

/** What a node knows about a job of its own that has locked a backup. */
public enum LockOwnerState {
    /** The job is running, or waits for its next attempt. */
    RUNNING,

    /** The job has ended. Its lock is left from a crash. */
    ENDED,

    /** The node has no such job: another process has the same node id, or the node has lost its state directory. */
    UNKNOWN
}
