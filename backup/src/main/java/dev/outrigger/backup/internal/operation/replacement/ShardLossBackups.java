package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.DataLossRecords;
import dev.outrigger.backup.internal.store.Location;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the backups from before each {@link ShardLoss} at one location, and those of them that the notice names. Any member may take any step,
 * and each step can be repeated. Only a {@link ForeignBackupScan} updates it; the queries do not block.
 */
final class ShardLossBackups {

    private final Location location;
    private final boolean onlyRead;
    private final BackupContext context;
    private final LineageTracker tracker;
    private final SharedLineage sharedLineage;

    private volatile List<SuggestedBackup> toRestore = List.of();

    /** The losses as they were after the last update. */
    private volatile List<ShardLoss> updatedFor = List.of();

    ShardLossBackups(
            Location location,
            boolean onlyRead,
            BackupContext context,
            LineageTracker tracker,
            SharedLineage sharedLineage) {
        this.location = location;
        this.onlyRead = onlyRead;
        this.context = context;
        this.tracker = tracker;
        this.sharedLineage = sharedLineage;
    }

    List<SuggestedBackup> toRestore() {
        return toRestore;
    }

    /** Tells whether the losses have changed since the last update. */
    boolean isDue() {
        return !losses().equals(updatedFor);
    }

    private List<ShardLoss> losses() {
        return tracker.state().lineage().shardLosses();
    }

    void update(BackupRepository repository, ScannedBackups backups) throws IOException {
        if (!unscanned().isEmpty()) {
            sharedLineage.share(); // Another member may have taken the step.
            unscanned()
                    .forEach(loss ->
                            tracker.lossLocated(loss, location, onlyRead ? 0 : backups.lastSequenceBefore(loss)));
        }
        List<ShardLoss> losses = losses();
        if (!losses.equals(updatedFor)) {
            sharedLineage.share();
            closeHolds(repository, losses);
        }

        List<BackupEntry> earlier =
                backups.before(losses.stream().filter(ShardLoss::isOpen).toList());
        toRestore = earlier.isEmpty()
                ? List.of()
                : LostNodeBackups.read(repository, context.writer(), earlier).toRestore(repository).stream()
                        .map(this::withoutDoubtOfOtherTables)
                        .map(backups::whole)
                        .toList();
        updatedFor = losses;
    }

    private SuggestedBackup withoutDoubtOfOtherTables(SuggestedBackup suggested) {
        BackupEntry backup = suggested.backup();
        Lineage lineage = tracker.state().lineage();
        return backup.tables().stream().allMatch(table -> lineage.precedesLossOf(table, location, backup))
                ? new SuggestedBackup(backup, Doubt.NONE)
                : suggested;
    }

    private List<ShardLoss> unscanned() {
        return losses().stream().filter(loss -> loss.needsScan(location)).toList();
    }

    /** Ends the holds on the backups from before losses that are restored. A dismissal ends all holds instead. */
    private void closeHolds(BackupRepository repository, List<ShardLoss> losses) throws IOException {
        Set<Long> restored = losses.stream()
                .filter(loss -> !loss.isDismissed())
                .flatMap(loss -> loss.lastBefore(location).stream())
                .collect(Collectors.toSet());
        if (!restored.isEmpty() && losses.stream().noneMatch(ShardLoss::isOpen)) {
            new DataLossRecords(repository, context.writer()).closeHolds(restored::contains);
        }
    }
}
