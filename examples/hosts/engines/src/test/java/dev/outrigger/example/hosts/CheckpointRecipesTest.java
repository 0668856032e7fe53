package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rocksdb.RocksDB;

/** Holds the reasons for the method that each recipe with a checkpoint uses. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class CheckpointRecipesTest {

    /** Many pieces of an incremental backup. */
    private static final int MEGABYTES = 64;

    private static final TableName LIVE = new TableName(BusyStore.LIVE);

    @TempDir
    Path directory;

    static Stream<Engine> engines() {
        return Stream.of(new RocksDbEngine(), new SqliteEngine("WAL"), new DerbyEngine());
    }

    @ParameterizedTest
    @MethodSource("engines")
    void aSmallChangeAddsLittleToAnIncrementalBackup(Engine engine) throws Exception {
        assertThat(addedShare(engine, "recipe", engine::recipe)).isLessThan(0.5);
    }

    @Test
    void vacuumIntoMovesThePagesBehindADeletedRow() throws Exception {
        SqliteEngine engine = new SqliteEngine("WAL");

        double added = addedShare(
                engine,
                "VACUUM INTO",
                store -> store.tables().checkpoint((table, copy) -> {
                    Path file = Files.createDirectory(copy).resolve("app.db");
                    execute(engine, store.directory(table), "VACUUM INTO '" + file + "'");
                }));

        assertThat(added).isGreaterThan(0.9);
    }

    @ParameterizedTest
    @MethodSource("engines")
    void aRestoreClosesTheEngineOnceAndBackupsGoOnAfterIt(Engine engine) throws Exception {
        BusyStore store = new BusyStore(engine, directory.resolve("data"));
        try (EngineNode node = EngineNode.start(engine.recipe(store), directory)) {
            store.start(1);
            try {
                node.backUp(0);
                node.restore(0, BusyStore.LIVE, BusyStore.LIVE);
                store.awaitWrite();
                node.backUp(1);
                assertThat(store.closeCalls).hasValue(1);
            } finally {
                store.stop();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("engines")
    void aMissingDatabaseFailsItsBackupAndIsNotCreated(Engine engine) throws Exception {
        BusyStore store = new BusyStore(engine, directory.resolve("data"));
        Path other = Files.createDirectories(store.directory(LIVE)).resolve("other");
        Files.writeString(other, "no database");

        try (EngineNode node = EngineNode.start(engine.recipe(store), directory)) {
            assertThat(node.tryBackUp(0)).contains("The application's checkpoint action has failed");
        }

        assertThat(store.directory(LIVE).toFile().list()).containsExactly("other");
    }

    @Test
    void aSqliteCopyThatFailsWithoutAnErrorCodeFailsItsBackup() throws Exception {
        BusyStore store = new BusyStore(new SqliteEngine("WAL"), directory.resolve("data"));
        Files.writeString(Files.createDirectories(store.directory(LIVE)).resolve("app.db"), "damaged ".repeat(1_000));

        try (EngineNode node = EngineNode.start(new SqliteEngine("WAL").recipe(store), directory)) {
            assertThat(node.tryBackUp(0)).contains("The application's checkpoint action has failed");
        }
    }

    @Test
    void closingRocksDbWaitsForItsCheckpointAndFailsLaterOnes() throws Exception {
        RocksDbEngine engine = new RocksDbEngine();
        BusyStore store = new BusyStore(engine, directory.resolve("data"));
        Engine.Table table = engine.open(Files.createDirectories(store.directory(LIVE)));
        RocksDB database = engine.database(store.directory(LIVE));
        table.write(0, 1, () -> {});
        database.pauseBackgroundWork(); // The checkpoint now waits for its flush.

        try (EngineNode node = EngineNode.start(Recipes.rocksDb(store.tables(), name -> database), directory)) {
            FutureTask<String> backup = new FutureTask<>(() -> node.tryBackUp(0));
            new Thread(backup).start();
            await().until(() -> database.getLongProperty("rocksdb.num-immutable-mem-table") > 0);
            FutureTask<Void> closed = new FutureTask<>(() -> {
                table.close();
                return null;
            });
            Thread closer = new Thread(closed);
            closer.start();
            await().until(() -> closer.getState() == Thread.State.BLOCKED);
            database.continueBackgroundWork();

            closed.get();
            assertThat(backup.get()).contains("\"status\":\"completed\"").doesNotContain("has failed");
            assertThat(node.tryBackUp(1)).contains("The application's checkpoint action has failed");
        }
    }

    /** Returns the share of its bytes that the second backup adds. Records are appended all the time, and SQL deletes the oldest. */
    private double addedShare(Engine engine, String method, Function<BusyStore, DirectoryTablesBuilder> tables)
            throws Exception {
        BusyStore store = new BusyStore(engine, directory.resolve("data"));
        try (EngineNode node = EngineNode.start(tables.apply(store), directory)) {
            store.start(MEGABYTES);
            try {
                node.backUpIncrementally(0);
                if (engine instanceof SqlEngine sql) {
                    deleteOldest(sql, store);
                }
                store.awaitWrite();
                double added = node.backUpIncrementally(1);
                System.out.printf(Locale.ROOT, "%s, %s: added %.0f%% of the table%n", engine, method, 100 * added);
                return added;
            } finally {
                store.stop();
            }
        }
    }

    private static void deleteOldest(SqlEngine engine, BusyStore store) throws Exception {
        store.lock.lock();
        try {
            execute(engine, store.directory(LIVE), "DELETE FROM records WHERE id < 10");
        } finally {
            store.lock.unlock();
        }
    }

    private static void execute(SqlEngine engine, Path table, String sql) throws Exception {
        try (Connection connection = engine.connect(table);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
