package dev.outrigger.backup.internal.operation.create;

import static dev.outrigger.backup.TestRepository.repository;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.ShardSnapshot;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host fails, or breaks its contract, for one of its tables. */
class FaultyBackupSourceTest {

    private static final TableName BAD = new TableName("bad");
    private static final String CHANGED =
            "its length in the snapshot. The application's developer must make sure that the files of"
                    + " a snapshot do not change until it is closed.";
    private static final String UNREADABLE = "Cannot take or read the snapshot of table bad. " + TableException.SEE_LOG;

    @TempDir
    Path directory;

    private BackupFixture fixture;
    private final AtomicInteger closed = new AtomicInteger();

    @BeforeEach
    void createFixture() throws IOException {
        fixture = new BackupFixture(directory);
    }

    /** The valid tables, and one more with a given snapshot. */
    private record Source(BackupSource good, Snapshots bad) implements BackupSource {

        @Override
        public List<TableName> tables() throws Exception {
            List<TableName> all = new ArrayList<>(good.tables());
            all.add(BAD);
            return all;
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) throws Exception {
            return table.equals(BAD) ? bad.take() : good.snapshot(table);
        }
    }

    @FunctionalInterface
    private interface Snapshots {

        Optional<TableSnapshot> take() throws Exception;
    }

    @FunctionalInterface
    private interface Files {

        List<ShardFile> list() throws Exception;
    }

    private record Shard(ShardDescription description, Files listed) implements ShardSnapshot {

        @Override
        public List<ShardFile> files() throws Exception {
            return listed.list();
        }
    }

    private record Snapshot(TableDescription description, List<ShardSnapshot> shards, AtomicInteger closed)
            implements TableSnapshot {

        @Override
        public void close() throws IOException {
            closed.incrementAndGet();
            throw new IOException("cannot be closed");
        }
    }

    private static ShardFile file(String path, long bytes, String content) {
        return new ShardFile(path, bytes, () -> new ByteArrayInputStream(content.getBytes(UTF_8)));
    }

    private static Shard shard(int id, ShardFile... files) {
        return new Shard(ShardDescription.of(id), () -> List.of(files));
    }

    private Snapshots snapshot(ShardSnapshot... shards) {
        return () -> Optional.of(new Snapshot(TableDescription.NONE, List.of(shards), closed));
    }

    private Snapshots described(String schema, String readSchema, String indexes) {
        return () -> Optional.of(new Snapshot(
                new TableDescription("", schema, readSchema, indexes), List.of(shard(0, file("a", 1, "a"))), closed));
    }

    private BackupOutcome run(BackupSource source, int parallelShards) throws Exception {
        return new BackupAttempt(
                        BackupFixture.context(source, parallelShards, "boot-1"),
                        new LocalTableWriter(),
                        fixture.request(),
                        repository(fixture.sharedStore.newClient()),
                        new StoreCapabilities(true, true),
                        "job-1",
                        new RecordingControl(),
                        AttemptGuards.NONE)
                .run();
    }

    private void assertOnlyTheBadOneFails(Snapshots bad, String error) throws Exception {
        for (int parallelShards : List.of(1, 4)) {
            BackupOutcome outcome = run(new Source(fixture.tables, bad), parallelShards);
            assertThat(outcome.status()).isEqualTo("partial");
            assertThat(outcome.tables())
                    .extracting(ManifestTable::name)
                    .containsExactly(BAD, new TableName("orders"), new TableName("users"));
            assertThat(outcome.tables().get(0).error()).contains(error);
            assertThat(fixture.backup.names()).isEqualTo(BackupFixture.FILES);
            assertThat(fixture.backup.contents()).isEqualTo(BackupFixture.ALL);
            assertThat(fixture.backup
                            .manifest()
                            .orElseThrow()
                            .table(BAD)
                            .orElseThrow()
                            .status())
                    .isEqualTo(TableStatus.FAILED);
            assertThat(fixture.backup.unfinished()).isZero();
            assertThat(fixture.tables.leftovers()).isEmpty();
            for (var object : fixture.backup.objects()) {
                fixture.sharedStore.delete(object.name());
            }
        }
    }

    @Test
    void aFailedSnapshotFailsItsTable() throws Exception {
        assertOnlyTheBadOneFails(
                () -> {
                    throw new IllegalStateException("/secret/place");
                },
                UNREADABLE);
    }

    @Test
    void aTableThatIsDroppedMeanwhileFails() throws Exception {
        assertOnlyTheBadOneFails(
                Optional::empty,
                "There is no table 'bad'. Check its name in table_names. If it was dropped, nothing needs doing.");
    }

    @Test
    @SuppressWarnings({"NullAway", "DataFlowIssue"})
    void aHostThatReturnsNullFailsItsTable() throws Exception {
        assertOnlyTheBadOneFails(() -> null, UNREADABLE);
        assertOnlyTheBadOneFails(snapshot(new Shard(ShardDescription.of(0), () -> null)), UNREADABLE);
    }

    @Test
    void aShardWhoseFilesCannotBeListedFailsTheTableBeforeAnyWrite() throws Exception {
        assertOnlyTheBadOneFails(
                snapshot(shard(0, file("a", 1, "a")), new Shard(ShardDescription.of(1), () -> {
                    throw new IOException("/secret/place");
                })),
                UNREADABLE);
        assertThat(closed).hasValue(2);
    }

    @Test
    void anInterruptLeavesNoSnapshotOpenOfThoseThatWereTakenTogether() throws Exception {
        Map<TableName, TableSnapshot> together = new LinkedHashMap<>();
        together.put(
                BAD,
                snapshot(new Shard(ShardDescription.of(0), () -> {
                            throw new InterruptedException();
                        }))
                        .take()
                        .orElseThrow());
        together.put(new TableName("orders"), snapshot().take().orElseThrow());
        BackupSource source = new BackupSource() {
            @Override
            public List<TableName> tables() {
                return List.copyOf(together.keySet());
            }

            @Override
            public Optional<TableSnapshot> snapshot(TableName table) {
                return Optional.empty();
            }

            @Override
            public Map<TableName, TableSnapshot> snapshots(List<TableName> tables) {
                return together;
            }
        };
        assertThatThrownBy(() -> run(source, 1)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(closed).hasValue(2);
    }

    @Test
    void aDuplicateShardFailsTheTable() throws Exception {
        assertOnlyTheBadOneFails(snapshot(shard(3, file("a", 1, "a")), shard(3, file("b", 1, "b"))), UNREADABLE);
    }

    @Test
    void aDuplicateFileFailsTheTable() throws Exception {
        assertOnlyTheBadOneFails(snapshot(shard(0, file("a", 1, "a"), file("a", 1, "a"))), conflict("a"));
    }

    @Test
    @Tag("integration")
    void aTableWithMoreShardsThanAManifestCanListFailsBeforeAnyWrite() throws Exception {
        ShardSnapshot[] shards =
                IntStream.range(0, 120_000).mapToObj(id -> shard(id)).toArray(ShardSnapshot[]::new);
        assertOnlyTheBadOneFails(
                snapshot(shards),
                "The 120000 shards of table bad do not fit into the manifest of this backup, which may"
                        + " have 16 MiB. Back up fewer tables at once, with table_names.");
    }

    @Test
    void aFileThatIsAlsoADirectoryFailsTheTable() throws Exception {
        assertOnlyTheBadOneFails(snapshot(shard(0, file("a", 1, "a"), file("a/b", 1, "a"))), conflict("a/b"));
    }

    private static String conflict(String path) {
        return "A backup cannot store a file of the table: the path '" + path
                + "' is there twice, out of order, below another file, or reserved for the archive's own entries."
                + " Rename the file, or have the application leave it out of backups.";
    }

    @Test
    void aMissingFileFailsTheTable() throws Exception {
        assertOnlyTheBadOneFails(
                snapshot(
                        shard(0, ShardFile.of("a", directory.resolve("tables/users/current"))),
                        shard(1, new ShardFile("b", 1, () -> {
                            throw new NoSuchFileException("/secret/place");
                        }))),
                "Cannot take or read the snapshot of table bad: a file or directory is missing, or is not"
                        + " of the right type. The node's log has its path."
                        + " If its volume is mounted and nobody has removed it, pass the error on to the application's developer.");
    }

    /** A bad block of a mapped file, or a class that is gone because its jar was replaced. The whole backup failed. */
    @Test
    void anErrorFailsItsTable() throws Exception {
        assertOnlyTheBadOneFails(
                snapshot(shard(0, file("a", 1, "a")), shard(1, new ShardFile("b", 1, () -> {
                    throw new InternalError("/secret/place");
                }))),
                UNREADABLE);
        assertOnlyTheBadOneFails(
                () -> {
                    throw new NoClassDefFoundError("/secret/place");
                },
                UNREADABLE);
    }

    @Test
    void aFileWithAnotherLengthFailsTheTable() throws Exception {
        assertOnlyTheBadOneFails(
                snapshot(shard(0, file("a", 2, "a"))), "The file 'a' is shorter than 2 bytes, " + CHANGED);
        assertOnlyTheBadOneFails(
                snapshot(shard(0, file("a", 1, "aa"))), "The file 'a' is longer than 1 bytes, " + CHANGED);
    }

    @Test
    void aShardThatFailsAfterOthersWereWrittenFailsTheTableAndLeavesNothingOfIt() throws Exception {
        assertOnlyTheBadOneFails(
                snapshot(shard(0, file("a", 1, "a")), shard(1, file("a", 1, "a")), shard(2, file("a", 2, "a"))),
                "The file 'a' is shorter than 2 bytes, " + CHANGED);
    }

    @Test
    @Tag("slow")
    void malformedJsonFailsTheTable() throws Exception {
        for (String none : List.of("", "{", "nul", "{}{}", "1,2", "\"\ud800\"", "null,\"x\":1", "null,\"schema\":2")) {
            assertOnlyTheBadOneFails(described(none, "null", "null"), UNREADABLE);
            assertOnlyTheBadOneFails(described("null", none, "null"), UNREADABLE);
            assertOnlyTheBadOneFails(described("null", "null", none), UNREADABLE);
        }
    }

    @Test
    void aTableThatTheHostListsTwiceIsBackedUpOnce() throws Exception {
        BackupSource twice = new BackupSource() {
            @Override
            public List<TableName> tables() throws Exception {
                List<TableName> names = new ArrayList<>(fixture.tables.tables());
                names.addAll(fixture.tables.tables());
                return names;
            }

            @Override
            public Optional<TableSnapshot> snapshot(TableName table) throws Exception {
                return fixture.tables.snapshot(table);
            }
        };
        assertThat(run(twice, 1).tables()).hasSize(2);
        fixture.assertCompleteWithoutLeftovers("listed twice");
    }

    @Test
    void aTableThatIsRequestedTwiceIsBackedUpOnceInTheRequestedOrder() throws Exception {
        BackupOutcome outcome = fixture.newProcess(
                        FaultInjector.none(),
                        fixture.request("users", "nobody", "orders", "users"),
                        new RecordingControl())
                .run();
        assertThat(outcome.status()).isEqualTo("partial");
        assertThat(outcome.tables())
                .extracting(table -> table.name() + " " + table.status())
                .containsExactly("users COMPLETED", "nobody FAILED", "orders COMPLETED");
        assertThat(fixture.backup.contents()).isEqualTo(BackupFixture.ALL);
    }

    @Test
    void thereIsNoBackupIfEveryTableFails() throws Exception {
        BackupOutcome outcome = fixture.newProcess(
                        FaultInjector.none(), fixture.request("x", "y"), new RecordingControl())
                .run();
        assertThat(outcome.status()).isEqualTo("failed");
        assertThat(outcome.tables()).extracting(ManifestTable::error).allMatch(Optional::isPresent);
        fixture.assertEmpty("no such tables");
        fixture = new BackupFixture(directory.resolve("other"));
        fixture.tables.remove(new TableName("orders"));
        fixture.tables.remove(new TableName("users"));
        assertThat(run(new Source(fixture.tables, snapshot(shard(0, file("a", 2, "a")))), 1)
                        .status())
                .isEqualTo("failed");
        fixture.assertEmpty("unreadable");
    }

    @Test
    void aTableWithoutShardsAndAShardWithoutFilesAreBackedUpAsTheyAre() throws Exception {
        assertThat(run(new Source(fixture.tables, snapshot()), 1).status()).isEqualTo("completed");
        assertThat(fixture.backup.contents()).containsEntry(BAD, Map.of());
        fixture = new BackupFixture(directory.resolve("other"));
        assertThat(run(new Source(fixture.tables, snapshot(shard(0))), 1).status())
                .isEqualTo("completed");
        assertThat(fixture.backup.names()).contains("shard-0-bad-b1.tar.zst");
    }
}
