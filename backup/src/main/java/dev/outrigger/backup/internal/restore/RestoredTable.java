package dev.outrigger.backup.internal.restore;

import dev.outrigger.backup.spi.TableName;
import java.util.Optional;

/**
 * The outcome of one table of a restore.
 *
 * @param name of the table after the restore
 * @param status {@code completed}, {@code failed} or {@code skipped}; {@code triggered} before the end
 * @param error why the table failed, for people
 */
public record RestoredTable(TableName name, String status, Optional<String> error) {

    static RestoredTable of(PlannedTable table) {
        String status = switch (table.state()) {
            case LIVE -> "completed";
            case SKIPPED -> "skipped";
            case FAILED -> "failed";
            case STAGING, STAGED -> "triggered";
        };
        return new RestoredTable(table.target(), status, table.error());
    }

    /** Tells whether the restore has replaced or created the table. */
    public boolean isLive() {
        return status.equals("completed");
    }
}
