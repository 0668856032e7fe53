package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.Holds;
import dev.outrigger.backup.store.Location;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Protects the backups from before each {@link ShardLoss} at one location, and finds those that the notice names. Any member may take any step,
 * and each step can be repeated. Only a {@link ForeignBackupScan} updates it; the queries do not block.
 */
final class ShardLossHolds {

    private final Location location;
    private final boolean onlyRead;
    private final BackupContext context;
    private final LineageTracker tracker;
    private final SharedLineage sharedLineage;

    private volatile List<SuggestedBackup> toRestore = List.of();

    /** The losses as they were after the last update. */
    private volatile List<ShardLoss> updatedFor = List.of();

    ShardLossHolds(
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
        if (!unheld().isEmpty() || !toClose().isEmpty()) {
            sharedLineage.share(); // Another member may have taken the step.
            place(repository, backups);
            close(repository, backups);
        }
        List<ShardLoss> losses = losses();
        if (!losses.equals(updatedFor)) {
            sharedLineage.share();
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

    private List<ShardLoss> unheld() {
        return losses().stream().filter(loss -> loss.lacksHold(location)).toList();
    }

    private void place(BackupRepository repository, ScannedBackups backups) throws IOException {
        for (ShardLoss loss : unheld()) {
            long last = onlyRead ? 0 : backups.lastSequenceBefore(loss);
            if (last > 0) {
                Holds.add(repository, context.writer(), last);
            }
            tracker.lossHeld(loss, location, last);
        }
    }

    /** Waits for the end of the whole notice, since closing a hold closes the later ones too. */
    private List<ShardLoss> toClose() {
        LineageState state = tracker.state();
        return state.lineage().shardLosses().stream()
                .filter(loss -> loss.holdToClose(location).isPresent() && !state.hasNotice())
                .toList();
    }

    private void close(BackupRepository repository, ScannedBackups backups) throws IOException {
        List<ShardLoss> restored = toClose();
        Optional<Long> first = restored.stream()
                .flatMap(loss -> loss.holdToClose(location).stream())
                .min(Comparator.naturalOrder());
        if (first.isPresent()) {
            // The tables that were not restored have never been lost.
            Holds.recordRestore(context, repository, first.get(), backups.tables());
            tracker.lossesClosed(restored, location);
        }
    }
}
