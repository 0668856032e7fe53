package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.netty.OpsSidecar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the sample for {@link ReleasedRestoreTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class NotesSampleWriter {

    /** A restore records its staged shards at most once in this time. */
    private static final Duration RECORD_INTERVAL = Duration.ofSeconds(1);

    @Test
    void aRestoreThatWasKilledAfterTwoShards(@TempDir Path root, @TempDir Path earlier) throws IOException {
        ReleaseSample sample = new ReleaseSample(root, "notes");
        Files.createDirectories(sample.backups());
        NotesHost host = new NotesHost(sample.data());
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        CompletableFuture<Boolean> saved = new CompletableFuture<>();
        host.beforeStage = shard -> {
            if (shard == 1) {
                await().pollDelay(RECORD_INTERVAL).until(() -> true);
            } else if (shard == 2 && hasStagedTwoShards(sample)) {
                held.complete(true);
                saved.join();
            }
        };

        try (OpsSidecar sidecar =
                NotesHost.start(host.backups(releasedTable(earlier)).parallelShards(1), sample)) {
            await().until(sidecar::isReady);
            AdminClient admin = new AdminClient(sidecar.address().getPort());
            String request = "{\"backup_id\":\"signed\",\"location\":\"" + sample.location() + "\"}";
            admin.complete("POST", "/api/v1/backup", request);
            try {
                assertThat(admin.send("POST", "/api/v1/restore", request).statusCode())
                        .isEqualTo(202);
                await().until(held::isDone);
                sample.saveAsNext(); // A copy of the running node has what a kill would leave.
            } finally {
                saved.complete(true);
            }
        }
    }

    private static boolean hasStagedTwoShards(ReleaseSample sample) {
        try {
            return Files.readString(sample.plans().get(0)).contains("\"staged_shards\":[0,1]");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Restores the sample of 0.3.0, since all releases have the same random bytes in the table. */
    private static Table releasedTable(Path root) throws IOException {
        ReleaseSample sample = ReleaseSample.unpack("114be704", "notes", root);
        NotesHost host = new NotesHost(sample.data());
        try (OpsSidecar sidecar = NotesHost.start(host.backups(), sample)) {
            await().until(() -> sidecar.isReady() && !host.hash.isEmpty());
        }
        Path staged = ReleaseSample.files(sample.data().resolve("staging")).get(0);
        return new Table(ReleaseSample.files(staged.resolve("notes")).stream()
                .<ShardSnapshot>map(Shard::new)
                .toList());
    }

    /** Never changes, so it is its own snapshot. */
    private record Table(List<ShardSnapshot> shards) implements BackupSource, TableSnapshot {

        @Override
        public List<TableName> tables() {
            return List.of(new TableName("notes"));
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            return Optional.of(this);
        }

        @Override
        public TableDescription description() {
            return TableDescription.NONE;
        }

        @Override
        public void close() {}
    }

    private record Shard(Path directory) implements ShardSnapshot {

        @Override
        public ShardDescription description() {
            return ShardDescription.of(Integer.parseInt(directory.getFileName().toString()));
        }

        @Override
        public List<ShardFile> files() throws IOException {
            return List.of(
                    ShardFile.of("data.bin", directory.resolve("data.bin")),
                    ShardFile.of("note.txt", directory.resolve("note.txt")));
        }
    }
}
