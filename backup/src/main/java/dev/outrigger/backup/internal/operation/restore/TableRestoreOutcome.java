package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.spi.TableName;
import java.util.Optional;

/**
 * The outcome of one table of a restore.
 *
 * @param name the name that the table has after the restore
 * @param error why the table failed, for people
 */
public record TableRestoreOutcome(TableName name, TableState state, Optional<String> error) {

    /** The error of the tables of a canceled restore. Plans and results store it, so it is a format and must not change. */
    public static final String CANCELED = "canceled";

    /** Returns the state as clients see it. */
    public String status() {
        return switch (state) {
            case LIVE -> "completed";
            case SKIPPED -> "skipped";
            case FAILED, WITHDRAWN, SUPERSEDED -> "failed";
            case STAGING, STAGED -> "triggered";
        };
    }

    /** Tells whether the restore has replaced or created the table. */
    public boolean isLive() {
        return state == TableState.LIVE;
    }
}
