package dev.outrigger.backup.internal.operation.create;

/** Why a backup reads every file of a shard. If its files have different reasons, the job names the one that is last here. */
enum FullReadReason {
    TOO_SMALL("its immutable files are all smaller than 1 MiB"),
    NOT_DECLARED("the application declares none of its large files immutable, or the snapshot has copied them"),
    UNIDENTIFIED("its immutable files cannot be identified on this file system, or have changed since the snapshot"),
    UNKNOWN_FILES(
            "its immutable files are new, or were just written, open for writing or mapped, now or at their last reading"),
    UNKNOWN_WRITERS("this system does not tell which files are open for writing, as Linux does in /proc"),
    DUE("its immutable files are due to be read again"),
    UNCONFIRMED("the last backup's pieces of its immutable files are missing, replaced, archived or not reusable"),
    CHANGE_RECORD("an immutable file of the table has changed, and no operator has removed the record of that"),
    UNKNOWN_BASE("this node does not remember the shard's last backup, as after a restore or an upgrade"),
    NO_BASE("the series has no earlier backup of it"),
    NOT_INCREMENTAL("only an incremental backup skips immutable files");

    final String reason;

    FullReadReason(String reason) {
        this.reason = reason;
    }
}
