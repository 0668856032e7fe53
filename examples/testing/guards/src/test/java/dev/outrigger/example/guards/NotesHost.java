package dev.outrigger.example.guards;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;

/** The host of the sample {@code notes}. It only restores, and keeps nothing of its one table but a hash. */
final class NotesHost implements BackupSource, RestoreTarget {

    static final byte[] SIGNING_KEY = "fixture-signing-key-of-32-bytes!".getBytes(US_ASCII);

    private final Path data;

    /** The SHA-256 of all files of the table, sorted by shard and name; empty while it does not exist. */
    volatile String hash = "";

    /** Gets the id of a shard each time that a restore asks for its directory. */
    volatile IntConsumer beforeStage = shard -> {};

    NotesHost(Path data) {
        this.data = data;
    }

    BackupsBuilder backups() {
        return backups(this);
    }

    BackupsBuilder backups(BackupSource source) {
        return Backups.builder("notes-1", "notes", "1.0", source, this, data.resolve("ops"));
    }

    /** Starts a sidecar with signed backups at the location of a sample. */
    static OpsSidecar start(BackupsBuilder backups, ReleaseSample sample) throws IOException {
        return OpsSidecar.builder("notes-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .auth(BearerAuth.of("test", AdminClient.TOKEN, Permission.WRITE))
                .install(backups.root(sample.location()).signingKey(SIGNING_KEY).open())
                .start();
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
        beforeStage.accept(shard);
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
