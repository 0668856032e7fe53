package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.backup.internal.format.manifest.LineageStamp.Doubt;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.store.Location;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Knows whether the data of the node is new, and which backups belong to it. Retention, the notice, {@link RestoreWait} and the stamps of new backups
 * all take their answers from here. Stores them in the state directory. Safe for use by many threads; no query blocks.
 */
public final class LineageTracker implements BackupOwnership {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The file is hidden, so that no release mistakes it for data of the host if the state directory lies among the tables. */
    private static final String NAME = ".lineage.json";

    private final Path file;
    private final ReplacementStateFile newData;

    /** Replaced only under the lock of this object. */
    private volatile LineageState record;

    /** What the file is known to contain. Guarded by this. */
    private byte[] stored = {};

    private LineageTracker(Path file, ReplacementStateFile newData, LineageState record) {
        this.file = file;
        this.newData = newData;
        this.record = record;
    }

    /** Reads what earlier processes have stored, and forgets what concerns only locations that the node no longer has. */
    public static LineageTracker open(
            Path directory, ReplacementStateFile newData, Set<Location> locations, Instant now) {
        Path file = directory.resolve(NAME);
        LineageTracker data = new LineageTracker(file, newData, new LineageState(Lineage.from(now)));
        try {
            if (newData.isOfNewDirectory()) {
                Files.deleteIfExists(file); // Somebody may have removed only the records of the jobs.
            }
            data.stored = Files.readAllBytes(file);
            data.record = LineageState.decode(data.stored);
        } catch (NoSuchFileException e) {
            // After an upgrade, the node owns the backups that the earlier release treated as its own.
            data.record = new LineageState(Lineage.from(newData.state()
                    .filter(state -> !state.backedUp() || !state.clear().containsAll(locations))
                    .map(ReplacementState::since)
                    .orElse(Instant.EPOCH)));
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be read, so this node has forgotten which backups it has made. It keeps them all, and shows a"
                            + " replacement notice. If no data is missing, dismiss the notice.",
                    file,
                    e);
        }
        data.change(next -> {
            next.noticeCauses.keySet().retainAll(locations);
            next.adoptions.keySet().retainAll(locations);
        });
        return data;
    }

    /** Forgets all backups, since the data that has made them is gone. */
    synchronized void emptied(Instant now) {
        newData.begin(now);
        LineageState empty = new LineageState(Lineage.from(now.truncatedTo(ChronoUnit.MILLIS)));
        empty.wasEmptied = true;
        publish(empty);
    }

    ReplacementStateFile newData() {
        return newData;
    }

    /** Returns the current record, which the caller must not change. */
    LineageState record() {
        return record;
    }

    @Override
    public Standing of(Optional<LineageStamp> stamp, Instant time, boolean besideForeign) {
        LineageState now = record;
        return stamp.isEmpty() && newData.state().isPresent() && !time.isAfter(now.lastOlder)
                ? Standing.FOREIGN
                : now.lineage.standing(
                        stamp, time, besideForeign || !now.notices().isEmpty());
    }

    boolean isForeign(BackupEntry backup) {
        return isForeign(backup.stamp(), backup.time());
    }

    /** Tells whether the node has new data, and a backup is from before that. */
    boolean isOlder(BackupEntry backup) {
        return newData.state()
                .filter(state ->
                        backup.time().isBefore(state.since()) || !backup.time().isAfter(record.lastOlder))
                .isPresent();
    }

    /** Returns what the replacement notice says about the backups of the node's own writer. */
    Doubt doubt() {
        List<NoticeCause> notices = record.notices();
        if (notices.isEmpty()) {
            return Doubt.NONE;
        }
        return awaitingRestore().isPresent() && notices.stream().anyMatch(NoticeCause::isOlder)
                ? Doubt.NEW_DATA
                : Doubt.OTHER_DATA;
    }

    /** Returns the state of new data, unless the backup tool has brought the old data back. */
    Optional<ReplacementState> awaitingRestore() {
        // Read the record first, since the state of new data ends before the record forgets the restore.
        return record.isPresumedRestored() ? Optional.empty() : newData.state();
    }

    /** Changes the record. While the state directory is full, the change holds for this process, and {@link #save} fails. */
    synchronized void change(Consumer<LineageState> change) {
        LineageState next = record.copy();
        change.accept(next);
        publish(next);
    }

    private void publish(LineageState next) {
        record = next;
        try {
            save();
        } catch (IOException e) {
            LOG.debug("{} cannot be written now", file, e); // The check of the state directory tells operators.
        }
    }

    /** Stores the record, unless that is done. */
    synchronized void save() throws IOException {
        byte[] content = record.encode();
        if (!Arrays.equals(content, stored)) {
            DurableFile.commit(file, content);
            stored = content;
        }
    }
}
