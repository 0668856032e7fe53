package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.replacement.RecordedRestore.Status;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.DataLossHistory;
import dev.outrigger.backup.internal.repository.retention.DroppedTables;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the backups of the restores that the node has recorded, and turns a complete restore into an adoption. Safe for use by many threads. */
final class RecordedRestoreResolver {

    private static final Log LOG = Log.of("outrigger.backup");

    private final LineageTracker tracker;
    private final WriterName writer;
    private final Set<Location> locations;
    private final Predicate<Location> onlyRead;

    /** Where this process has looked in vain for a backup that the tool has restored. */
    private final Map<BackupId, Set<Location>> absent = new ConcurrentHashMap<>();

    /** The locations that were scanned, so that it is known whether they raise the notice. */
    private final Set<Location> scanned = ConcurrentHashMap.newKeySet();

    RecordedRestoreResolver(
            LineageTracker tracker, WriterName writer, Set<Location> locations, Predicate<Location> onlyRead) {
        this.tracker = tracker;
        this.writer = writer;
        this.locations = locations;
        this.onlyRead = onlyRead;
    }

    /**
     * Evaluates the restores from a location. Returns the restored backups if the restore is complete and leads to an adoption.
     *
     * @param known backups at that location whose manifests the caller has read
     */
    List<BackupEntry> judge(BackupRepository repository, List<BackupEntry> known) throws IOException {
        scanned.add(repository.location());
        Map<RecordedRestore, BackupEntry> restored = find(repository, known);
        if (restored.isEmpty()) {
            return List.of();
        }
        // Without a notice, only a hold tells that data may be lost.
        NavigableSet<Long> holds =
                tracker.state().noticeCauses().isEmpty() && !tracker.state().hasNotice()
                        ? DataLossHistory.readOpenHolds(repository, writer)
                        : new TreeSet<>();
        endShardLosses(repository, restored);
        Predicate<BackupEntry> isLost = backup -> tracker.isForeign(backup) || holds.ceiling(backup.sequence()) != null;
        RestoreCompleteness verdict = RestoreCompleteness.of(repository, writer, restored, isLost, tracker.state());
        Predicate<RecordedRestore> isReal = each ->
                restored.containsKey(each) ? verdict.real().contains(restored.get(each)) : each.status() == Status.REAL;

        boolean adopts = verdict.isComplete() && adopt(repository.location(), verdict.real(), isReal);
        if (adopts || verdict.isReplaced()) {
            tracker.dataRestored();
        }
        Predicate<BackupEntry> mayCountLater = backup -> backup.writer().equals(Optional.of(writer))
                ? isLost.test(backup)
                : tracker.replacementState().isPresent();
        tracker.restoresJudged(each -> {
            BackupEntry backup = restored.get(each);
            if ((adopts && isReal.test(each)) || (backup != null && !mayCountLater.test(backup))) {
                return Optional.empty();
            }
            Status otherwise =
                    backup != null && backup.writer().equals(Optional.of(writer)) ? Status.DOUBTFUL : Status.OTHER;
            Status status = isReal.test(each) ? Status.REAL : otherwise;
            return Optional.of(backup == null ? each : each.with(Optional.of(repository.location()), status));
        });
        return adopts ? verdict.real() : List.of();
    }

    /** Takes the tables off the notice that were restored from a backup whose shards cannot be empty. */
    private void endShardLosses(BackupRepository repository, Map<RecordedRestore, BackupEntry> restored)
            throws IOException {
        Lineage lineage = tracker.state().lineage();
        if (lineage.openLosses().isEmpty()) {
            return;
        }
        LostNodeBackups sources = LostNodeBackups.read(repository, writer, List.copyOf(restored.values()));
        Set<TableName> back = new HashSet<>();
        restored.forEach((restore, backup) -> {
            // A restore that was judged real before is older than the loss.
            if (restore.status() != Status.REAL && backup.writer().equals(Optional.of(writer))) {
                restore.tables().stream()
                        .filter(backup.tables()::contains)
                        .filter(table -> sources.doubt(backup) == Doubt.NONE
                                || lineage.precedesLossOf(table, repository.location(), backup))
                        .forEach(back::add);
            }
        });
        tracker.lostTablesRestored(back);
    }

    /** Records a pending adoption for each location, unless another location shows that a table is still missing, or may yet show it. */
    private boolean adopt(Location source, List<BackupEntry> real, Predicate<RecordedRestore> isReal) {
        LineageState state = tracker.state();
        Set<TableName> back = state.restoredTables(isReal);
        Instant wholeAt = latest(real.stream().filter(BackupEntry::hasAllTables).map(BackupEntry::time));
        if (back.isEmpty()
                || !(scanned.containsAll(locations) || real.stream().anyMatch(RestoreCompleteness::mayHaveAllTables))
                || !state.noticeCauses().values().stream()
                        .allMatch(seen ->
                                seen.location().equals(source) || seen.needed().areBack(back, wholeAt))) {
            return false;
        }
        Instant until = latest(Stream.concat(
                real.stream().map(BackupEntry::time),
                state.recordedRestores().stream().filter(isReal).map(RecordedRestore::time)));
        tracker.restoreCompleted(locations.stream()
                .map(location -> new PendingAdoption(location, until, back, wholeAt))
                .toList());
        return true;
    }

    private static Instant latest(Stream<Instant> times) {
        return times.max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
    }

    private Map<RecordedRestore, BackupEntry> find(BackupRepository repository, List<BackupEntry> known)
            throws IOException {
        Map<RecordedRestore, BackupEntry> found = new LinkedHashMap<>();
        for (RecordedRestore recordedRestore : tracker.state().recordedRestores()) {
            if (recordedRestore.location().map(repository.location()::equals).orElse(true)) {
                try {
                    find(repository, recordedRestore, known).ifPresent(backup -> found.put(recordedRestore, backup));
                } catch (BadManifestException e) {
                    // The next process may have the right key, and the check of the upkeep tells operators.
                    LOG.debug("The manifest of the restored backup {} cannot be read", recordedRestore.backup(), e);
                }
            }
        }
        return found;
    }

    private Optional<BackupEntry> find(
            BackupRepository repository, RecordedRestore recordedRestore, List<BackupEntry> known)
            throws IOException, BadManifestException {
        Optional<BackupEntry> backup = read(repository, recordedRestore.backup(), known)
                .filter(found ->
                        recordedRestore.backupTime().map(found.time()::equals).orElse(true));
        if (backup.isPresent() && recordedRestore.location().isEmpty()) {
            withdrawDrops(repository, recordedRestore);
        } else if (backup.isEmpty() && recordedRestore.isPresumed()) {
            Set<Location> searched =
                    absent.computeIfAbsent(recordedRestore.backup(), first -> ConcurrentHashMap.newKeySet());
            searched.add(repository.location());
            if (searched.containsAll(locations)) {
                tracker.restoreNotFound(recordedRestore);
            }
        }
        return backup;
    }

    /** A foreign backup is read again, since its restore must adopt nothing if it was deleted meanwhile. */
    private Optional<BackupEntry> read(BackupRepository repository, BackupId id, List<BackupEntry> known)
            throws IOException, BadManifestException {
        Optional<BackupEntry> own = known.stream()
                .filter(backup -> backup.id().equals(id) && !tracker.isForeign(backup))
                .findFirst();
        return own.isPresent()
                ? own
                : IndexedBackups.asBackup(repository, repository.manifests().readOrMalformed(id));
    }

    /** Removes the "dropped" marks of the restored tables. The node does this because the tool writes nothing to a location. */
    private void withdrawDrops(BackupRepository repository, RecordedRestore recordedRestore) throws IOException {
        if (!onlyRead.test(repository.location())) {
            DroppedTables.remove(repository, writer, recordedRestore.tables());
        }
    }
}
