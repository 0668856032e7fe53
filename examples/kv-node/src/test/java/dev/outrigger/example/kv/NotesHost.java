package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The host of the sample {@code notes}. It only restores, and keeps nothing of its one table but a hash. */
final class NotesHost implements BackupSource, RestoreTarget {

    static final byte[] SIGNING_KEY = "fixture-signing-key-of-32-bytes!".getBytes(US_ASCII);

    private final Path data;

    /** The SHA-256 of all files of the table, sorted by shard and name; empty while it does not exist. */
    volatile String hash = "";

    NotesHost(Path data) {
        this.data = data;
    }

    BackupsBuilder backups() {
        return Backups.builder("notes-1", "notes", "1.0", this, this, data.resolve("ops"));
    }

    @Override
    public List<TableName> tables() {
        return List.of();
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) {
        return Optional.empty();
    }

    @Override
    public boolean exists(TableName table) {
        return !hash.isEmpty();
    }

    @Override
    public long usableBytes() {
        return Long.MAX_VALUE;
    }

    @Override
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        return Files.createDirectories(data.resolve("staging/" + restore.value() + "/" + table.value() + "/" + shard));
    }

    @Override
    public void commit(StagedTable table) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (StagedTable.StagedShard shard : table.shards()) {
            for (Path file : ReleaseSample.files(shard.directory())) {
                Files.copy(file, content);
            }
        }
        hash = ReleaseSample.sha256(content.toByteArray());
    }

    @Override
    public boolean isInPlace(RestoreId restore, TableName table) {
        return exists(table);
    }

    @Override
    public void drop(RestoreId restore, TableName table) {}

    @Override
    public void abort(RestoreId restore, TableName table) {}

    @Override
    public Set<Staging> staged() {
        return Set.of();
    }
}
