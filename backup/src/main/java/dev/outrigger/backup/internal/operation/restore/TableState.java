package dev.outrigger.backup.internal.operation.restore;

import java.util.Locale;
import java.util.stream.Stream;

/** The state of a table in a restore. A live table changes its state again only in a cluster, after its restore was canceled. */
public enum TableState {
    /** Its shards are being downloaded and verified. */
    STAGING,
    /** All shards are staged, and the table can be put in place. */
    STAGED,
    /** The table is in place. In a cluster, each member must put it in place. */
    LIVE,
    /** The restore of the table has failed. The table that was there before is unchanged. */
    FAILED,
    /** The table existed before or has appeared meanwhile, and was not changed. */
    SKIPPED,
    /** The table was live, but all members have given up, and have their old table. */
    WITHDRAWN,
    /** The table was live or withdrawn, and a member has put the table of a later restore in place. */
    SUPERSEDED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static TableState of(String word) {
        return Stream.of(values())
                .filter(state -> state.label().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("state: unknown"));
    }

    public boolean isSettled() {
        return switch (this) {
            case STAGING, STAGED -> false;
            case LIVE, FAILED, SKIPPED, WITHDRAWN, SUPERSEDED -> true;
        };
    }
}
