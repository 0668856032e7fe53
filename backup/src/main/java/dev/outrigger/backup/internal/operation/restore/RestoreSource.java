package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ShardDownload;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the backup of a restore or test restore, and reports each file that is damaged or unreadable. Safe for use by many threads.
 *
 * @param plan empty for a test restore
 */
record RestoreSource(RestoreContext context, BackupRepository repository, BackupId backup, Optional<RestorePlan> plan) {

    RestoreSource(RestoreContext context, BackupRepository repository, RestorePlan plan) {
        this(context, repository, plan.backup(), Optional.of(plan));
    }

    /** Reads the manifest of the backup for which a plan was made. */
    static Manifest manifest(RestorePlan plan, BackupRepository repository) throws IOException, BadManifestException {
        return repository
                .manifests()
                .backup(plan.backup())
                .filter(found -> found.token().equals(plan.token()))
                .orElseThrow(() -> gone(plan));
    }

    static BadManifestException gone(RestorePlan plan) {
        return new BadManifestException("Backup " + plan.backup().clientId()
                + " has been deleted or replaced since the restore began. Restore another backup.");
    }

    TableMetadata metadata(ManifestTable table) throws IOException, BadManifestException {
        try {
            return repository.files().metadata(table);
        } catch (BadManifestException e) {
            BackupFile file = table.metadata().orElseThrow(() -> e);
            report(file, e.damage());
            throw new BadManifestException(DamageText.of(backup, file, e));
        } catch (FailedReadException e) {
            throw unread(table.metadata().orElseThrow(), e);
        }
    }

    /** Downloads a shard to a directory. */
    void fetch(ShardDownload download, TableName table, ManifestShard shard, Path directory)
            throws IOException, InterruptedException, BadManifestException {
        try {
            download.fetch(table, shard, ArchiveDestination.directory(directory));
        } catch (CorruptArchiveException e) {
            report(shard.file(), e.damage());
            throw new CorruptArchiveException(DamageText.of(backup, shard.file(), e.damage()), e);
        } catch (FailedReadException e) {
            throw unread(shard.file(), e);
        } catch (FileSystemException e) { // Each failure of the location has another type.
            // The exception for a missing or already existing file has no reason text, and the disk is not at fault.
            throw e.getReason() != null || e instanceof AccessDeniedException ? unwritten(directory, e) : e;
        }
    }

    /** Describes a failed write. Clients get only the file name within the shard, and the log gets the whole path. */
    private static TableException unwritten(Path directory, FileSystemException failure) {
        String file = String.valueOf(failure.getFile());
        String prefix = directory + "/";
        String what = file.startsWith(prefix)
                ? "the file " + TableException.quoted(file.substring(prefix.length()))
                : "the files";
        return TableException.ofDisk("Cannot write " + what + " of the restored table to the data directory", failure);
    }

    /** Reports a file if the store fails only for that file, and returns the exception to throw. */
    private StoreException unread(BackupFile file, FailedReadException failure)
            throws IOException, BadManifestException {
        if (!repository.isDoubt(failure, backup)) {
            return failure;
        }
        report(file, failure.damage());
        return new UnreadableBackupFileException(backup, file, failure);
    }

    private void report(BackupFile file, Damage damage) throws IOException, BadManifestException {
        if (plan.isPresent()) {
            manifest(plan.get(), repository); // It was read for the first table, and a deleted backup is not damaged.
        }
        context.damageListener().damaged(repository.location(), backup, file, damage);
    }
}
