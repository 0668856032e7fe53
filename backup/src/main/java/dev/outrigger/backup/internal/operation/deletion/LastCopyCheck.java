package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.ReadableUnits;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.retention.KeepReason;
import dev.outrigger.backup.internal.repository.retention.Retention;
import dev.outrigger.backup.internal.repository.retention.RetentionText;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Before a backup is deleted, checks that other backups of the same writer have equally good copies of all its tables.
 *
 * <p>Created after the markers of all its deletions are written. So of two nodes that delete two backups at once, at least one sees the
 * marker of the other, and counts on no copy in that backup. Used by one thread.
 */
final class LastCopyCheck {

    private final BackupContext context;
    private final BackupRepository repository;
    private final Set<BackupId> deleted;

    private final Set<BackupId> known = new HashSet<>();

    /** @param deleted the backups that are deleted together */
    LastCopyCheck(BackupContext context, BackupRepository repository, Set<BackupId> deleted) {
        this.context = context;
        this.repository = repository;
        this.deleted = new HashSet<>(deleted);
    }

    /**
     * Reads the writer's backups, and refuses to delete the last good copy of a table. Does nothing if the backup does not exist.
     *
     * @throws RejectedRequestException with {@code CONFLICT} if there are no such copies, or if that is unknown
     * @throws IOException if the store fails
     */
    void require(BackupId id) throws IOException, RejectedRequestException {
        try {
            Optional<Manifest> manifest = repository
                    .manifests()
                    .readOrMalformed(id)
                    .filter(found -> found.status().isBackup());
            if (manifest.isPresent()) {
                Optional<WriterName> writer = manifest.get().origin().map(BackupOrigin::writer);
                List<WriterBackup> backups = writer.isPresent()
                        ? WriterBackups.cached(context, repository, writer.get())
                                .read()
                        : List.of();
                if (backups.stream().noneMatch(backup -> backup.id().equals(id))) {
                    throw lastCopy(
                            id,
                            "it is unknown which other backups its writer has",
                            "Check in the list of backups that another one has its tables");
                }
                require(id, backups);
            }
        } catch (BadManifestException e) {
            throw unknown(id, e);
        }
    }

    /**
     * Refuses to delete a backup that may have the last good copy of a table. The caller has already read the writer's
     * backups.
     *
     * @param backups all backups of the writer, in any order, with all damage that was known when the markers were written
     */
    void require(BackupId id, List<WriterBackup> backups) throws IOException, RejectedRequestException {
        for (WriterBackup backup : backups) {
            if (backup.id().equals(id)) {
                require(backup, backups);
            }
        }
    }

    /** Counts only copies that nobody deletes at the same time. */
    private void require(WriterBackup backup, List<WriterBackup> backups) throws IOException, RejectedRequestException {
        if (backup.copyBeforeChange().isPresent()) { // No other copy is as good.
            throw lastCopy(
                    backup.id(),
                    RetentionText.clause(new KeepReason.BeforeChange(
                            backup.copyBeforeChange().get())),
                    "Find out first which content is right");
        }
        Iterator<WriterBackup> others = backups.stream()
                .filter(other -> !other.id().equals(backup.id()))
                .sorted(WriterBackup.NEWEST_FIRST)
                .iterator();
        List<WriterBackup> staying = new ArrayList<>();
        List<String> beingDeleted = new ArrayList<>();
        Optional<KeepReason> lastCopy = Retention.lastCopy(backup, staying);
        while (lastCopy.isPresent()) {
            if (!others.hasNext()) {
                throw lastCopy(
                        backup.id(),
                        RetentionText.clause(lastCopy.get())
                                + (beingDeleted.isEmpty() ? "" : ", while " + beingDeleted + " are being deleted"),
                        Sentences.join(allLastCopies(backup, staying), "Make and verify a newer backup first"));
            }
            WriterBackup other = others.next();
            if (Retention.lastCopy(other, staying).isEmpty()) {
                continue; // Newer ones have all that it has. There can be thousands, and the store is asked about each.
            }
            if (stays(other.id(), backup.id())) {
                staying.add(other);
                lastCopy = Retention.lastCopy(backup, staying);
            } else {
                beingDeleted.add(other.id().clientId());
            }
        }
    }

    /** Names all tables of which the backup has the last copy. The reason names only one, and a new backup of that one would not be enough. */
    private static String allLastCopies(WriterBackup backup, List<WriterBackup> staying) {
        Set<TableName> kept = staying.stream()
                .flatMap(other -> other.tables().stream().filter(other::isGood))
                .collect(Collectors.toSet());
        List<TableName> last = backup.tables().stream()
                .filter(table -> backup.isGood(table) && !kept.contains(table))
                .toList();
        return last.size() > 1
                ? "In all, it has the last good copy of " + last.size() + " tables: " + ReadableUnits.names(last)
                : "";
    }

    /** Tells whether a backup exists, and nobody deletes it. Reads its manifest afresh, since the deletion of another one relies on it. */
    private boolean stays(BackupId id, BackupId relying) throws IOException, RejectedRequestException {
        try {
            // A deletion removes its marker after it has replaced the manifest, so the order matters.
            return !isBeingDeleted(id)
                    && repository
                            .manifests()
                            .readOrMalformed(id)
                            .filter(found -> found.status().isBackup())
                            .isPresent();
        } catch (BadManifestException e) {
            throw unknown(relying, e);
        }
    }

    /** Lists the markers of each backup only once. A node that begins to delete it later sees our markers, and does not rely on our backups. */
    private boolean isBeingDeleted(BackupId id) throws IOException {
        if (!deleted.contains(id) && known.add(id) && repository.markers().hasDeletion(id)) {
            deleted.add(id);
        }
        return deleted.contains(id);
    }

    private static RejectedRequestException unknown(BackupId id, BadManifestException e) {
        return lastCopy(id, "it is unknown whether it has the last copy of a table", String.valueOf(e.getMessage()));
    }

    private static RejectedRequestException lastCopy(BackupId id, String reason, String remedy) {
        return new RejectedRequestException(
                Reason.CONFLICT,
                Sentences.join(
                        "Backup '" + id.clientId() + "' is not deleted, since " + reason,
                        remedy,
                        "With last=true it is deleted all the same, and that copy may be lost for good"));
    }
}
