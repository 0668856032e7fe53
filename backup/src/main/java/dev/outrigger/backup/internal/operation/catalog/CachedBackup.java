package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.repository.retention.TableSizes;
import dev.outrigger.backup.spi.TableName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The form in which lists cache a backup. Its tables are packed into one text, which needs a fraction of the memory of a list of names.
 *
 * @param entry the backup, with an empty list of tables
 * @param tables the packed names of its completed tables
 * @param sizes of these tables, if retention needs them
 * @param damagedTables the packed names of its damaged tables; empty if not all damage is known
 * @param storedAt when the store received the manifest, if retention needs that
 */
record CachedBackup(
        BackupEntry entry,
        String tables,
        TableSizes sizes,
        Optional<String> damagedTables,
        Optional<Instant> storedAt) {

    /** The estimated memory of one entry, including the overhead of the cache. */
    private static final int ENTRY_BYTES = 700;

    private static final int RECIPIENT_BYTES = 110;
    private static final int INCREMENT_BYTES = 120;
    private static final int TIME_BYTES = 40;

    static CachedBackup of(BackupEntry entry, Optional<? extends Collection<TableName>> damagedTables) {
        return new CachedBackup(
                entry.withTables(List.of()),
                pack(entry.tables()),
                TableSizes.NEGLIGIBLE,
                damagedTables.map(CachedBackup::pack),
                Optional.empty());
    }

    /** Joins names into one string. A name may contain any character, so its length precedes it. */
    static String pack(Collection<TableName> tables) {
        StringBuilder packed = new StringBuilder();
        tables.forEach(table -> packed.append((char) table.value().length()).append(table.value()));
        return packed.isEmpty() ? "" : packed.toString();
    }

    static List<String> unpack(String packed) {
        List<String> names = new ArrayList<>();
        int start = 0;
        while (start < packed.length()) {
            int end = start + 1 + packed.charAt(start);
            names.add(packed.substring(start + 1, end));
            start = end;
        }
        return names;
    }

    /** Returns the backup with another instance of the same tables. */
    CachedBackup sharing(String sameTables) {
        return new CachedBackup(entry, sameTables, sizes, damagedTables, storedAt);
    }

    CachedBackup withRetentionFacts(TableSizes known, Optional<Instant> time) {
        return new CachedBackup(entry, tables, known, damagedTables, time);
    }

    /** Returns roughly how much memory the backup needs, without the tables that it may share. */
    int bytes() {
        return ENTRY_BYTES
                + sizes.memory()
                + RECIPIENT_BYTES * entry.recipients().keys().size()
                + (entry.increment().isPresent() ? INCREMENT_BYTES : 0)
                + (storedAt.isPresent() ? TIME_BYTES : 0)
                + entry.product().map(product -> product.version().length()).orElse(0)
                + damagedTables.orElse("").length();
    }
}
