package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.Set;

/**
 * The tables that a lost node last had, as far as its backups at one location show.
 *
 * @param time of the newest of these backups
 */
record LostNodeTables(Set<TableName> tables, Instant time) {

    static final LostNodeTables NONE = new LostNodeTables(Set.of(), Instant.EPOCH);

    /** @param wholeAt the time of a restored backup of all tables. Tables that only earlier backups have were dropped by then */
    boolean areBack(Set<TableName> restored, Instant wholeAt) {
        return restored.containsAll(tables) || !time.isAfter(wholeAt);
    }
}
