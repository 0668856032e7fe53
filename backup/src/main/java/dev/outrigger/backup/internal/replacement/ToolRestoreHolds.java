package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.replacement.ToolRestoreState.Unsettled;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.retention.DroppedTables;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Treats the holds after a restore by the backup tool as after one by the node. The tool writes nothing to a location, so the node makes up
 * for that at each location as soon as it answers, and at the latest before a backup there.
 *
 * <p>The tool may have another name for the location. So the backup is recognized by its id and its time. Safe for use by many threads.
 */
final class ToolRestoreHolds {

    private static final Log LOG = Log.of("outrigger.backup");

    private final ToolRestores restores;
    private final Replacement replacement;
    private final WriterName writer;

    /** Where this process has placed the hold and looked for the backup of a restore. */
    private final Set<Visit> visited = ConcurrentHashMap.newKeySet();

    /** The restores whose manifest this process cannot read. The next one may have the right key. */
    private final Set<String> inDoubt = ConcurrentHashMap.newKeySet();

    /** Otherwise one thread could place a hold again after another has recorded the restore in it. */
    private final Map<Location, Lock> locks = new ConcurrentHashMap<>();

    private record Visit(String restore, Location location) {}

    ToolRestoreHolds(ToolRestores restores, Replacement replacement, WriterName writer) {
        this.restores = restores;
        this.replacement = replacement;
        this.writer = writer;
    }

    /** Tells whether all tables of a backup are back, although the state of the replacement is still needed for the holds. */
    boolean hasEndedNote() {
        return restores.unsettled().stream().anyMatch(Unsettled::isWhole);
    }

    /** Tells whether {@link #settle} has something to do at a location. */
    boolean isDueAt(Location location) {
        return restores.unsettled().stream().anyMatch(restore -> isDueAt(location, restore) || isSettled(restore));
    }

    /** A location is visited again if the backup has turned out to have a hold at another one. */
    private boolean isDueAt(Location location, Unsettled restore) {
        return !restore.recorded().contains(location)
                && (!restore.recorded().isEmpty() || !visited.contains(new Visit(restore.restore(), location)));
    }

    private boolean isSettled(Unsettled restore) {
        return !inDoubt.contains(restore.restore())
                && replacement.locations().stream().noneMatch(location -> isDueAt(location, restore));
    }

    /** Places the hold at a location and records the restores in it, unless that is done. */
    void settle(BackupRepository repository, boolean onlyRead) throws IOException, RejectedRequestException {
        if (!isDueAt(repository.location())) {
            return;
        }
        Lock lock = locks.computeIfAbsent(repository.location(), first -> new ReentrantLock());
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the holds were being updated");
        }
        try {
            visit(repository, onlyRead);
        } finally {
            lock.unlock();
        }
    }

    private void visit(BackupRepository repository, boolean onlyRead) throws IOException, RejectedRequestException {
        Location location = repository.location();
        if (!onlyRead) {
            replacement.hold(repository);
        }
        for (Unsettled restore : restores.unsettled()) {
            if (isDueAt(location, restore)) {
                if (onlyRead ? !restore.recorded().isEmpty() : record(restore, repository)) {
                    restores.update(state -> state.withUnsettled(state.unsettled().stream()
                            .map(each -> each.restore().equals(restore.restore()) ? each.recordedAt(location) : each)
                            .toList()));
                }
                visited.add(new Visit(restore.restore(), location));
            }
        }
        forgetSettled();
    }

    /** Returns whether the backup has a hold, here or at another location. */
    private boolean record(Unsettled restore, BackupRepository repository)
            throws IOException, RejectedRequestException {
        Optional<Manifest> backup = backupOf(restore, repository);
        if (backup.isPresent()) {
            DroppedTables.remove(repository, writer, List.copyOf(restore.tables()));
            if (!restore.isWhole()) {
                replacement.restoredSome(repository.location(), backup.get().id(), restore.tables());
            } else if (replacement.recordIfHeld(repository, backup.get(), restore.tables())) {
                return true;
            }
        }
        if (!restore.recorded().isEmpty()) {
            replacement.recordRestore(repository, NavigableSet::last, restore.tables());
        }
        return !restore.recorded().isEmpty();
    }

    private Optional<Manifest> backupOf(Unsettled restore, BackupRepository repository) throws IOException {
        try {
            return repository
                    .manifests()
                    .readOrMalformed(restore.backup())
                    .filter(found ->
                            found.status().isBackup() && found.timestamp().equals(restore.backupTime()));
        } catch (BadManifestException e) {
            inDoubt.add(restore.restore());
            LOG.warn(
                    "Backup {} at {} stays protected from deletion, although the backup tool has restored it, because this node"
                            + " cannot read its manifest. {}",
                    restore.backup().clientId(),
                    repository.location(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** The note ends first, so that no crash brings it back. */
    private void forgetSettled() throws IOException {
        List<Unsettled> settled =
                restores.unsettled().stream().filter(this::isSettled).toList();
        if (settled.stream().anyMatch(Unsettled::isWhole)) {
            replacement.end();
        }
        if (!settled.isEmpty()) {
            restores.update(state -> state.withUnsettled(state.unsettled().stream()
                    .filter(restore -> !settled.contains(restore))
                    .toList()));
        }
    }
}
