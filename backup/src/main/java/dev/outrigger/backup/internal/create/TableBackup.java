package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.LockRecord;
import dev.outrigger.backup.internal.manifest.LockRecord.LockedTable;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.Sha256;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The steps before and after the shards of a table, whoever writes them: locks the names, and writes the metadata. Used by one thread. */
public final class TableBackup {

    private final TableName table;
    private final AttemptContext attempt;

    /** The names that were locked last. */
    private BackupNames names;

    public TableBackup(TableName table, AttemptContext attempt) {
        this.table = table;
        this.attempt = attempt;
        this.names = new BackupNames(attempt.request().id());
    }

    /**
     * Chooses the names of some shards' archives and of the table's metadata, and adds them to the lock before the files are written.
     *
     * @return the names, which nobody has used and nobody else will
     * @throws TooManyShardsException if the manifest cannot list the shards
     */
    public BackupNames lockNames(List<Integer> shards) throws IOException {
        attempt.lock().requireRoom(table, shards.size());
        names = areUnused(shards)
                ? new BackupNames(names.id())
                : names.withNewSuffix(attempt.context().random());
        attempt.lock().addFiles(new LockedTable(table, shards, names.suffix()));
        return names;
    }

    /**
     * Tells whether the names without a suffix are certainly unused: by an earlier attempt, which may only be paused, by somebody else's
     * files, and by another backup whose files can have the same names. The lock of this backup exists already. So if two such backups
     * begin at once, at least one of them notices the other.
     */
    private boolean areUnused(List<Integer> shards) throws IOException {
        BackupId id = names.id();
        return attempt.lock().isFirstAttemptAt(table)
                && find(LockRecord.files(id, new LockedTable(table, shards, "")).toList()).stream()
                        .noneMatch(Optional::isPresent)
                && !attempt.repository().manifests().mayBelongToOther(new BackupNames(id).metadata(table), id);
    }

    /** Returns what is at the location under some names, in the same order; empty where nothing is. */
    public List<Optional<StoredObject>> find(List<ObjectName> files) throws IOException {
        return attempt.repository().stat(files, attempt.context().parallelShards());
    }

    /**
     * Writes the metadata, and records in the lock that the table is complete.
     *
     * @param snapshotAt when its first snapshot was begun, if that is known
     */
    public ManifestTable finish(byte[] metadata, List<ManifestShard> archives, Optional<Instant> snapshotAt)
            throws IOException {
        ObjectName name = names.metadata(table);
        attempt.writtenObjects().add(attempt.repository().manifests().writeMetadata(name, metadata));
        BackupFile file = new BackupFile(name, metadata.length, Sha256.of(metadata));
        ManifestTable completed = new ManifestTable(table, Optional.empty(), Optional.of(file), archives, snapshotAt);
        attempt.lock().markCompleted(completed);
        return completed;
    }
}
