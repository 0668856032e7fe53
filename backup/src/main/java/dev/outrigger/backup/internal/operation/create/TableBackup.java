package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.repository.DataFiles;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The steps before and after the shards of a table, whoever writes them: locks the names, and writes the metadata. Used by one thread at a time. */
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
     * Chooses the names of some shards' archives and of the table's metadata. They are recorded in the lock before the files are written.
     *
     * @return the names, which nobody has used and nobody else will
     * @throws TooManyShardsException if the manifest cannot list the shards
     */
    public BackupNames lockNames(List<Integer> shards) throws IOException {
        names = attempt.lock().take(table, shards, false).names(names.id());
        return names;
    }

    /** Chooses the names for a caller that can write the metadata first. It must do so if the entry lists no shards. */
    LockedTable lockNamesOrMetadata(List<Integer> shards) throws IOException {
        LockedTable entry = attempt.lock().take(table, shards, true);
        names = entry.names(names.id());
        return entry;
    }

    /** Embeds the metadata if the manifest has room for it, and otherwise writes it to the location. */
    BackupFile storeMetadata(byte[] document, boolean mayEmbed) throws IOException {
        DataFiles files = attempt.repository().files();
        byte[] content = files.recipients().encrypted(document);
        BackupFile file = new BackupFile(names.metadata(table), content.length, Sha256.of(content), files.recipients());
        if (mayEmbed && content.length <= EmbeddingBudget.MAX_FILE_BYTES) {
            BackupFile embedded = file.embedding(content);
            if (attempt.budget().tryTake(embedded)) {
                return embedded;
            }
        }
        attempt.writtenObjects().add(files.writeMetadata(file.name(), content));
        return file;
    }

    /** Returns what is at the location under some names, in the same order; empty where nothing is. */
    public List<Optional<StoredObject>> find(List<ObjectName> files) throws IOException {
        return attempt.repository().stat(files);
    }

    /**
     * Completes the table with its metadata.
     *
     * @param snapshotAt when its first snapshot was begun, if that is known
     */
    public ManifestTable finish(byte[] metadata, List<ManifestShard> archives, Optional<Instant> snapshotAt)
            throws IOException {
        return new ManifestTable(
                table, Optional.empty(), Optional.of(storeMetadata(metadata, true)), archives, snapshotAt);
    }
}
