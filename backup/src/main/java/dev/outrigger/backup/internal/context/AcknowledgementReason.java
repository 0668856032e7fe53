package dev.outrigger.backup.internal.context;

import java.util.Locale;

/** A kind of {@link Finding}. A request names each kind that it accepts, so that accepting one gives up nothing else. */
public enum AcknowledgementReason {
    /** The retention rule keeps less than an earlier one. */
    STRICTER_RULE,
    /** A backup has a table at a fraction of its earlier size. */
    SHRUNK_TABLE,
    /** A restore has set a table aside. */
    REPLACED_TABLE,
    /** The last backup that the node has completed has gone without a tombstone. */
    MISSING_BACKUP,
    /** The node had a schedule, and has none now. */
    MISSING_SCHEDULE,
    /** The node has signed its backups, and has no key now. */
    MISSING_SIGNING_KEY;

    /** Returns the name in requests and responses, such as {@code shrunk-table}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
