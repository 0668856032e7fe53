package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.catalog.BackupCatalog;
import dev.outrigger.backup.internal.catalog.BackupEntry;
import dev.outrigger.backup.internal.catalog.BackupPage;
import dev.outrigger.backup.internal.catalog.EntryStatus;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.manifest.BackupOrigin;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestStatus;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.Product;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.Location;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups at one location that a replacement may need.
 *
 * @param backups the last good one of each hold, and of each other writer that has made backups before the state directory was created.
 *     If that backup has only some tables, also the last that has the others
 * @param unreadable the number of backups whose manifest is damaged, or signed with another key
 * @param complete whether the store has returned all manifests
 * @param hasOwn whether the writer of this node has made older backups, even if none of them can be restored now
 */
record OlderBackups(List<BackupEntry> backups, int unreadable, boolean complete, boolean hasOwn) {

    /** Stands for a location that has backups of the own writer, but cannot be listed. */
    static final OlderBackups UNLISTED_OWN = new OlderBackups(List.of(), 0, false, true);

    private static final Comparator<BackupEntry> BETTER = Comparator.comparing(
                    (BackupEntry backup) -> backup.status() == EntryStatus.COMPLETED)
            .thenComparingLong(
                    backup -> backup.origin().map(BackupOrigin::sequence).orElse(0L))
            .thenComparing(ReplacementNote::time);

    /** A rule makes backups of all tables. Otherwise the number of tables tells which backup has all. */
    private static final Comparator<BackupEntry> WIDER = Comparator.comparingInt((BackupEntry backup) ->
                    backup.origin().flatMap(BackupOrigin::rule).isPresent()
                            ? Integer.MAX_VALUE
                            : backup.tables().size())
            .thenComparing(BETTER);

    /** Reads what the list of backups does not tell. */
    interface Records {

        /** Returns the sequence numbers of the holds of any writer that have not expired. */
        NavigableSet<Long> holds(WriterName writer) throws IOException;

        /** Tells whether a backup names the id of this node. Those of the first release have no writer. */
        boolean namesThisNode(BackupId backup) throws IOException;

        /**
         * Tells whether the writer of this node has had backups here, without reading a manifest.
         *
         * @param unreadable the backups whose manifest is damaged, or signed with another key
         */
        boolean hadOwnBackups(Set<BackupId> unreadable) throws IOException;
    }

    /** The backups of which only the best is named. */
    private record Series(Optional<WriterName> writer, Optional<Long> hold) {}

    /** Reads all pages of the list, and keeps at most two backups of each writer and hold. */
    static OlderBackups find(
            ReplacementSearch.Catalog catalog, Location location, BackupContext context, Instant since, Records records)
            throws IOException, RejectedRequestException {
        Map<Series, BackupEntry> best = new HashMap<>();
        Map<Series, BackupEntry> widest = new HashMap<>();
        Map<WriterName, NavigableSet<Long>> holds = new HashMap<>();
        Set<Series> older = new HashSet<>();
        Set<BackupId> unreadable = new HashSet<>();
        boolean complete = true;
        boolean hasOwn = false;
        Optional<String> cursor = Optional.empty();
        do {
            BackupPage page = catalog.list(location, BackupCatalog.MAX_LIMIT, cursor);
            for (BackupEntry backup : page.backups()) {
                if (backup.status() == EntryStatus.CORRUPT) {
                    unreadable.add(backup.id());
                }
                if (!isOfThisProduct(backup, context)) {
                    continue;
                }
                Optional<WriterName> writer = writer(backup, context, records);
                if (writer.isPresent() && !holds.containsKey(writer.get())) {
                    holds.put(writer.get(), records.holds(writer.get()));
                }
                NavigableSet<Long> held = writer.map(holds::get).orElse(Collections.emptyNavigableSet());
                Series series = new Series(writer, backup.origin().map(origin -> held.ceiling(origin.sequence())));
                boolean isOwn = writer.equals(Optional.of(context.writer()));
                boolean isEarlier = ReplacementNote.time(backup).isBefore(since);
                // Where the location cannot be written, the own backups have no hold.
                boolean isHoldKnown =
                        isOwn && !held.isEmpty() && backup.origin().isPresent();
                boolean isOlder = isHoldKnown ? series.hold().isPresent() : isEarlier;
                hasOwn |= isOwn && isOlder;
                if (backup.status() == EntryStatus.DAMAGED) {
                    continue;
                }
                if (isOlder) {
                    older.add(series);
                }
                if (isOlder || !isOwn) {
                    best.merge(series, backup, BinaryOperator.maxBy(BETTER));
                    widest.merge(series, backup, BinaryOperator.maxBy(WIDER));
                }
            }
            complete &= page.complete();
            cursor = page.next();
        } while (cursor.isPresent());
        best.keySet().retainAll(older);
        // A manifest that was not read does not tell its writer.
        hasOwn = hasOwn || ((!unreadable.isEmpty() || !complete) && records.hadOwnBackups(unreadable));
        return new OlderBackups(named(best, widest), unreadable.size(), complete, hasOwn);
    }

    /** Returns the best backups, and the widest of each series if that has more tables. */
    private static List<BackupEntry> named(Map<Series, BackupEntry> best, Map<Series, BackupEntry> widest) {
        widest.entrySet()
                .removeIf(wide -> !best.containsKey(wide.getKey())
                        || Set.copyOf(best.get(wide.getKey()).tables())
                                .containsAll(wide.getValue().tables()));
        return Stream.concat(best.values().stream(), widest.values().stream()).toList();
    }

    private static boolean isOfThisProduct(BackupEntry backup, BackupContext context) {
        return backup.product()
                .map(Product::name)
                .equals(Optional.of(context.product().name()));
    }

    private static Optional<WriterName> writer(BackupEntry backup, BackupContext context, Records records)
            throws IOException {
        return backup.origin().isEmpty() && records.namesThisNode(backup.id())
                ? Optional.of(context.writer())
                : ReplacementNote.writer(backup);
    }

    /** Tells whether there certainly are none. */
    boolean isNone() {
        return complete && backups.isEmpty() && unreadable == 0 && !hasOwn;
    }

    /** Tells whether a backup is partial or was made by hand. Any other has all tables that its node had. */
    static boolean mayLackTables(Manifest backup) {
        return backup.status() == ManifestStatus.PARTIAL
                || backup.origin().flatMap(BackupOrigin::rule).isEmpty();
    }

    /**
     * Tells whether a backup lacks a table that one of these backups of its writer has.
     *
     * @param dropped the tables of each backup that were dropped on purpose, which do not count
     */
    boolean hasMoreTablesThan(Manifest backup, Map<BackupId, Set<TableName>> dropped) {
        Set<TableName> tables =
                backup.completedTables().stream().map(ManifestTable::name).collect(Collectors.toSet());
        return backups.stream()
                .filter(named ->
                        ReplacementNote.writer(named).equals(backup.origin().map(BackupOrigin::writer)))
                .anyMatch(named -> named.tables().stream()
                        .anyMatch(table -> !tables.contains(table)
                                && !dropped.getOrDefault(named.id(), Set.of()).contains(table)));
    }
}
