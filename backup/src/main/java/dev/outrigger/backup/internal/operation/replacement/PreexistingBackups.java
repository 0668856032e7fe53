package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.BackupPage;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.DataLossHistory;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * What the list of a location tells a node with new data, beyond the index of its own writer.
 *
 * @param ofOthers for each other writer that has made backups before the node's data began, its last good backup before each of its
 *     losses and after them. If that backup has only some tables, also the last that has the others
 * @param own the newest older backup of the node itself. The index lacks those of the first release, and a copy of a location may lack it too
 * @param unreadable the number of backups whose manifest is damaged, or signed with another key
 * @param complete whether the store has returned all manifests
 */
record PreexistingBackups(List<BackupEntry> ofOthers, Optional<BackupEntry> own, int unreadable, boolean complete) {

    private static final Comparator<BackupEntry> BETTER = Comparator.comparing(
                    (BackupEntry backup) -> backup.status() == EntryStatus.COMPLETED)
            .thenComparingLong(BackupEntry::sequence)
            .thenComparing(BackupEntry::time);

    private static final Comparator<BackupEntry> WIDER = Comparator.comparingInt((BackupEntry backup) ->
                    backup.hasAllTables() ? Integer.MAX_VALUE : backup.tables().size())
            .thenComparing(BETTER);

    /** A group of backups with the same writer and loss, of which the notice names the best. It is not a series of incremental backups. */
    private record WriterAndLoss(Optional<WriterName> writer, Optional<Long> loss) {}

    /** Reads all pages of the list, and keeps at most two backups of each writer and loss. */
    static PreexistingBackups find(
            ReplacementSearch.Catalog catalog,
            BackupRepository repository,
            BackupContext context,
            LineageTracker tracker)
            throws IOException, RejectedRequestException {
        Map<WriterAndLoss, BackupEntry> best = new HashMap<>();
        Map<WriterAndLoss, BackupEntry> widest = new HashMap<>();
        Map<WriterName, DataLossHistory> losses = new HashMap<>();
        Set<WriterAndLoss> older = new HashSet<>();
        Optional<BackupEntry> own = Optional.empty();
        int unreadable = 0;
        boolean complete = true;
        Optional<String> cursor = Optional.empty();
        do {
            BackupPage page = catalog.list(repository.location(), BackupCatalog.MAX_LIMIT, cursor);
            for (BackupEntry backup : page.backups()) {
                unreadable += backup.status() == EntryStatus.CORRUPT ? 1 : 0;
                Optional<WriterName> writer = backup.writer();
                if (!backup.product()
                        .map(HostProduct::name)
                        .equals(Optional.of(context.product().name()))) {
                    continue;
                }
                if (writer.isPresent()
                        ? writer.get().equals(context.writer())
                        : namesNode(repository, backup.id(), context.nodeId())) {
                    own = own.or(
                            () -> Optional.of(backup).filter(tracker::isOlder).filter(tracker::isForeign));
                } else if (backup.status() != EntryStatus.DAMAGED) {
                    if (writer.isPresent() && !losses.containsKey(writer.get())) {
                        losses.put(writer.get(), DataLossHistory.read(repository, writer.get()));
                    }
                    WriterAndLoss series = new WriterAndLoss(
                            writer,
                            writer.map(losses::get)
                                    .flatMap(history -> history.loss(backup.sequence(), backup.stamp())));
                    if (tracker.isOlder(backup)) {
                        older.add(series);
                    }
                    best.merge(series, backup, BinaryOperator.maxBy(BETTER));
                    widest.merge(series, backup, BinaryOperator.maxBy(WIDER));
                }
            }
            complete &= page.complete();
            cursor = page.next();
        } while (cursor.isPresent());
        older.removeIf(series -> wasRestored(series, best));
        best.keySet().retainAll(older);
        return new PreexistingBackups(named(best, widest), own, unreadable, complete);
    }

    /** Tells whether a real backup has followed the interim backups of a loss. */
    private static boolean wasRestored(WriterAndLoss series, Map<WriterAndLoss, BackupEntry> best) {
        BackupEntry real = best.get(new WriterAndLoss(series.writer(), Optional.empty()));
        return real != null
                && series.loss().filter(loss -> loss < real.sequence()).isPresent();
    }

    /** Tells whether a node has written a shard of a backup. Backups of the first release have no writer, but their shards name a node. */
    private static boolean namesNode(BackupRepository repository, BackupId backup, String node) throws IOException {
        try {
            return repository.manifests().backup(backup).stream()
                    .flatMap(Manifest::shards)
                    .anyMatch(shard -> shard.node().equals(node));
        } catch (BadManifestException e) {
            throw new IOException("the manifest of backup " + backup + " has changed during the search", e);
        }
    }

    /** Returns the best backup of each group, and also the one with the most tables if it has tables that the best one lacks. */
    private static List<BackupEntry> named(
            Map<WriterAndLoss, BackupEntry> best, Map<WriterAndLoss, BackupEntry> widest) {
        widest.entrySet()
                .removeIf(wide -> !best.containsKey(wide.getKey())
                        || Set.copyOf(best.get(wide.getKey()).tables())
                                .containsAll(wide.getValue().tables()));
        return Stream.concat(best.values().stream(), widest.values().stream()).toList();
    }

    /** Tells whether it is certain that the location has no older backups. */
    boolean isNone() {
        return complete && ofOthers.isEmpty() && unreadable == 0 && own.isEmpty();
    }
}
