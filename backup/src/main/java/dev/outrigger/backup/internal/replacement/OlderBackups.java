package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.catalog.BackupCatalog;
import dev.outrigger.backup.internal.catalog.BackupEntry;
import dev.outrigger.backup.internal.catalog.BackupPage;
import dev.outrigger.backup.internal.catalog.EntryStatus;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.manifest.BackupOrigin;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.Product;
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
 * @param hasOwn whether the writer of this node has made some of them
 */
record OlderBackups(List<BackupEntry> backups, int unreadable, boolean complete, boolean hasOwn) {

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

    /** Reads the holds of a writer. */
    @FunctionalInterface
    interface HoldReader {

        NavigableSet<Long> holds(WriterName writer) throws IOException;
    }

    /** The backups of which only the best is named. */
    private record Series(Optional<WriterName> writer, Optional<Long> hold) {}

    /** Reads all pages of the list, and keeps at most two backups of each writer and hold. */
    static OlderBackups find(
            ReplacementSearch.Catalog catalog,
            Location location,
            BackupContext context,
            Instant since,
            HoldReader reader)
            throws IOException, RejectedRequestException {
        Map<Series, BackupEntry> best = new HashMap<>();
        Map<Series, BackupEntry> widest = new HashMap<>();
        Map<WriterName, NavigableSet<Long>> holds = new HashMap<>();
        Set<Series> older = new HashSet<>();
        int unreadable = 0;
        boolean complete = true;
        Optional<String> cursor = Optional.empty();
        do {
            BackupPage page = catalog.list(location, BackupCatalog.MAX_LIMIT, cursor);
            for (BackupEntry backup : page.backups()) {
                unreadable += backup.status() == EntryStatus.CORRUPT ? 1 : 0;
                if (!isRestorable(backup, context)) {
                    continue;
                }
                Optional<WriterName> writer = ReplacementNote.writer(backup);
                if (writer.isPresent() && !holds.containsKey(writer.get())) {
                    holds.put(writer.get(), reader.holds(writer.get()));
                }
                NavigableSet<Long> held = writer.map(holds::get).orElse(Collections.emptyNavigableSet());
                Series series = new Series(writer, backup.origin().map(origin -> held.ceiling(origin.sequence())));
                boolean isOwn = writer.equals(Optional.of(context.writer()));
                boolean isEarlier = ReplacementNote.time(backup).isBefore(since);
                // Where the location cannot be written, the own backups have no hold.
                boolean isOlder = (isOwn && !held.isEmpty()) ? series.hold().isPresent() : isEarlier;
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
        widest.entrySet()
                .removeIf(wide -> !best.containsKey(wide.getKey())
                        || Set.copyOf(best.get(wide.getKey()).tables())
                                .containsAll(wide.getValue().tables()));
        // An unreadable manifest does not tell its writer, but a hold shows that this one had backups.
        boolean hasOwn = older.stream().anyMatch(series -> series.writer().equals(Optional.of(context.writer())))
                || (unreadable > 0 && !reader.holds(context.writer()).isEmpty());
        return new OlderBackups(
                Stream.concat(best.values().stream(), widest.values().stream()).toList(), unreadable, complete, hasOwn);
    }

    private static boolean isRestorable(BackupEntry backup, BackupContext context) {
        return (backup.status() == EntryStatus.COMPLETED || backup.status() == EntryStatus.PARTIAL)
                && backup.product()
                        .map(Product::name)
                        .equals(Optional.of(context.product().name()));
    }

    /** Tells whether there certainly are none. */
    boolean isNone() {
        return complete && backups.isEmpty() && unreadable == 0;
    }

    /** Tells whether a backup was made by hand, and lacks a table that one of these backups of its writer has. */
    boolean hasMoreTablesThan(Manifest backup) {
        Set<TableName> tables =
                backup.completedTables().stream().map(ManifestTable::name).collect(Collectors.toSet());
        return backup.origin().flatMap(BackupOrigin::rule).isEmpty()
                && backups.stream()
                        .filter(named -> ReplacementNote.writer(named)
                                .equals(backup.origin().map(BackupOrigin::writer)))
                        .anyMatch(named -> !tables.containsAll(named.tables()));
    }
}
