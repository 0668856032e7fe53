package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ShardThreads;
import dev.outrigger.backup.internal.create.BackupSnapshots.OpenTable;
import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.LockRecord;
import dev.outrigger.backup.internal.manifest.LockRecord.LockedTable;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.manifest.Sha256;
import dev.outrigger.backup.internal.manifest.TableMetadata;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** Writes one table: locks the file names, writes several shards at once, and then writes the metadata. Used by one thread. */
public final class TableBackup {

    private final BackupContext context;
    private final BackupRepository repository;
    private final BackupLock lock;
    private final WrittenObjects writtenObjects;
    private final JobControl control;
    private final Instant createdAt;

    /** The names of the table's files. */
    private BackupNames names;

    TableBackup(
            BackupContext context,
            BackupNames names,
            BackupRepository repository,
            BackupLock lock,
            WrittenObjects writtenObjects,
            JobControl control,
            Instant createdAt) {
        this.context = context;
        this.names = names;
        this.repository = repository;
        this.lock = lock;
        this.writtenObjects = writtenObjects;
        this.control = control;
        this.createdAt = createdAt;
    }

    /**
     * Writes the shards of a table that are missing at the location, and then its metadata.
     *
     * @throws StoreException if the store failed; the snapshot knows the shards that were written
     * @throws Exception if the host failed
     */
    ManifestTable write(OpenTable table) throws Exception {
        ListedTable files = table.files();
        List<ShardDescription> descriptions = files.shards().stream()
                .map(shard -> shard.snapshot().description())
                .toList();
        byte[] document = new TableMetadata(files.name(), files.description(), descriptions).encode();
        List<ListedShard> missing = files.shards().stream()
                .filter(shard -> !table.written().containsKey(shard.id()))
                .toList();
        lockNames(files.name(), missing.stream().map(ListedShard::id).toList());
        control.phase("table " + files.name(), files.bytes(), files.shards().size());
        control.remaining(missing.stream().mapToLong(ListedShard::bytes).sum(), missing.size());
        writeShards(files.name(), missing, table.written());
        return finish(
                files.name(),
                document,
                new TreeMap<>(table.written()).values().stream().toList(),
                Optional.of(table.takenAt()));
    }

    /**
     * Writes the metadata of a table, and records in the lock that the table is complete.
     *
     * @param snapshotAt when its first snapshot was begun, if that is known
     */
    public ManifestTable finish(
            TableName table, byte[] metadata, List<ManifestShard> archives, Optional<Instant> snapshotAt)
            throws IOException {
        BackupFile file = writeMetadata(names.metadata(table), metadata);
        ManifestTable completed = new ManifestTable(table, Optional.empty(), Optional.of(file), archives, snapshotAt);
        lock.markCompleted(completed);
        return completed;
    }

    /**
     * Chooses the names of some shards' archives and of the table's metadata, and adds them to the lock before the files are written.
     *
     * @return the names, which nobody has used and nobody else will
     * @throws TooManyShardsException if the manifest cannot list the shards
     */
    public BackupNames lockNames(TableName table, List<Integer> shards) throws IOException {
        lock.requireRoom(table, shards.size());
        names = areUnused(table, shards) ? new BackupNames(names.id()) : names.withNewSuffix(context.random());
        lock.addFiles(new LockedTable(table, shards, names.suffix()));
        return names;
    }

    /**
     * Tells whether the names without a suffix are certainly unused: by an earlier attempt, which may only be paused, by somebody else's
     * files, and by another backup whose files can have the same names. The lock of this backup exists already. So if two such backups
     * begin at once, at least one of them notices the other.
     */
    private boolean areUnused(TableName table, List<Integer> shards) throws IOException {
        if (!lock.isFirstAttemptAt(table)) {
            return false;
        }
        BackupNames plain = new BackupNames(names.id());
        List<ObjectName> files =
                LockRecord.files(names.id(), new LockedTable(table, shards, "")).toList();
        if (find(files).stream().anyMatch(Optional::isPresent)) {
            return false;
        }
        return !repository.manifests().mayBelongToOther(plain.metadata(table), names.id());
    }

    /** Returns what is at the location under some names, in the same order; empty where nothing is. */
    public List<Optional<StoredObject>> find(List<ObjectName> files) throws IOException {
        return repository.stat(files, context.parallelShards());
    }

    private void writeShards(TableName table, List<ListedShard> shards, Map<Integer, ManifestShard> written)
            throws Exception {
        ShardBackup shardBackup = new ShardBackup(
                context, repository, writtenObjects, control, createdAt, shards.size(), ShardBackup.BeforeCommit.NONE);
        List<Callable<ManifestShard>> work = new ArrayList<>();
        for (ListedShard shard : shards) {
            ObjectName name = names.shard(table, shard.id());
            work.add(() -> {
                ManifestShard entry = shardBackup.write(table, shard, name);
                written.put(shard.id(), entry);
                return entry;
            });
        }
        new ShardThreads("backup", shardBackup.threads()).run(work);
    }

    private BackupFile writeMetadata(ObjectName name, byte[] document) throws IOException {
        StoredObject stored = repository.manifests().writeMetadata(name, document);
        writtenObjects.add(stored);
        return new BackupFile(name, document.length, Sha256.of(document));
    }
}
