package dev.outrigger.example.kv.store;

import static java.util.Objects.requireNonNull;

/**
 * Reports that the store could not do something, and why. Nothing was changed, unless the reason is {@link Reason#FAILED} or {@link
 * Reason#UNCERTAIN}.
 */
public final class StoreException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The kinds of failure. */
    public enum Reason {
        /** The data directory cannot be used: it has another format, another process has locked it, or permissions are missing. */
        UNUSABLE,
        /** The store is still being opened. A later attempt may succeed. */
        LOADING,
        /** The store is closed. Later attempts fail too. */
        CLOSED,
        /** The shard could not be verified when it was opened, or it has no known leader. */
        SHARD_UNAVAILABLE,
        /** The table was dropped and has not been restored. */
        TABLE_MISSING,
        /** RocksDB accepted no write until the deadline, since compaction is behind. A later attempt may succeed. */
        STALLED,
        /** It is unknown whether a write was or will be applied: the leader of the shard was lost or answered too late. */
        UNCERTAIN,
        /** The operation is not supported here. */
        REFUSED,
        /** RocksDB failed: the disk is full, broken or read-only, or data is corrupt. */
        FAILED
    }

    static final String OTHER_VERSION = " Start the version of kv-node that wrote this data directory.";
    static final String DAMAGED = " Move the data directory away, start the node, and restore the last backup.";

    private final Reason reason;

    public StoreException(Reason reason, String message) {
        super(message);
        this.reason = requireNonNull(reason, "reason");
    }

    public StoreException(Reason reason, String message, Throwable cause) {
        super(message, cause);
        this.reason = requireNonNull(reason, "reason");
    }

    public Reason reason() {
        return reason;
    }
}
