package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.testing.TmpfsMount;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Backs up real engines while they write, and restores each backup. */
@EnabledOnOs(OS.LINUX)
class EnginesTest {

    private static final int BACKUPS = Integer.getInteger("engines.backups", 20);
    private static final int MEGABYTES = Integer.getInteger("engines.megabytes", 2);

    @TempDir
    Path directory;

    enum Settings {
        DEFAULT,
        WRITE_LOCK,
        RECIPE,
        /** What a host sets that does without the checkpoint of its engine. */
        CLOSING
    }

    static Stream<Arguments> cases() {
        return Stream.of(
                        new SqliteEngine("WAL"),
                        new SqliteEngine("DELETE"),
                        new H2Engine(),
                        new LuceneEngine(),
                        new RocksDbEngine(),
                        new SegmentLogEngine())
                .flatMap(engine -> Stream.of(Settings.DEFAULT, Settings.WRITE_LOCK, Settings.RECIPE)
                        .map(settings -> Arguments.of(engine, settings)));
    }

    static Stream<Arguments> slowCases() {
        return Stream.of(
                Arguments.of(new DerbyEngine(), Settings.RECIPE),
                Arguments.of(new DerbyEngine(), Settings.DEFAULT),
                Arguments.of(new SqliteEngine("WAL"), Settings.CLOSING),
                Arguments.of(new SqliteEngine("DELETE"), Settings.CLOSING),
                Arguments.of(new RocksDbEngine(), Settings.CLOSING));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("cases")
    void eachBackupHasTheAcknowledgedWritesAndTheStoreLosesNothing(Engine engine, Settings settings) throws Exception {
        Path data = directory.resolve("data");
        BusyStore store = new BusyStore(engine, data);
        DirectoryTablesBuilder tables = switch (settings) {
            case DEFAULT -> store.tables();
            case WRITE_LOCK -> store.tables().writeLock(table -> store.lock);
            case RECIPE -> engine.recipe(store);
            case CLOSING -> engine.closing(store);
        };
        List<Long> before = new ArrayList<>();
        try (EngineNode node = EngineNode.start(tables, directory)) {
            store.start(MEGABYTES);
            try {
                for (int backup = 0; backup < BACKUPS; backup++) {
                    before.add(store.acknowledged.get());
                    node.backUp(backup);
                    store.awaitWrite();
                }
                if (settings == Settings.RECIPE && engine.hasCheckpoint()) {
                    assertThat(store.closeCalls).as("calls of the close action").hasValue(0);
                }
            } finally {
                store.stop();
            }
            assertThat(store.lostLocks).as("files that have lost their locks").isEmpty();
            assertThat(engine.check(data.resolve(BusyStore.LIVE))).isEqualTo(store.acknowledged.get());
            for (int backup = 0; backup < BACKUPS; backup++) {
                node.restore(backup, BusyStore.LIVE, "copy");
                assertThat(engine.check(data.resolve("copy"))).isGreaterThanOrEqualTo(before.get(backup));
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("slowCases")
    void derbyAndEnginesThatDoWithoutTheirCheckpointLoseNothingEither(Engine engine, Settings settings)
            throws Exception {
        eachBackupHasTheAcknowledgedWritesAndTheStoreLosesNothing(engine, settings);
    }

    @Test
    void anEngineOnAMountPointIsToldAtTheStartAndIsRestoredIntoASubdirectory() throws Throwable {
        Engine engine = new RocksDbEngine();
        Path volume = Files.createDirectory(directory.resolve("volume"));
        TmpfsMount mount = TmpfsMount.mountOrSkip(volume, "rw");
        try (mount) {
            asOneTable(engine, volume, 100, node -> {
                await().untilAsserted(() -> assertThat(node.get("/api/v1/status"))
                        .contains("\"health\":\"degraded\"", "'volume' is a mount point", "a new directory"));
                await().untilAsserted(() -> node.get("/ready"));
                node.backUp(0);
            });
            Path rocks = Files.createDirectory(volume.resolve("rocks"));
            asOneTable(engine, rocks, 1, node -> node.restore(0, "data", "data"));

            assertThat(engine.check(rocks)).isEqualTo(100);
        }
    }

    /** HSQLDB keeps running without a connection, until it gets the statement SHUTDOWN. */
    @Test
    void anEngineThatOutlivesItsCloseActionIsReportedAndLosesNoWrite() throws Exception {
        Path data = directory.resolve("data");
        AtomicBoolean shutsDown = new AtomicBoolean();
        DirectoryTablesBuilder tables = DirectoryTables.oneTable(
                data, table -> hsqldb(data, shutsDown.get() ? "SHUTDOWN" : "CHECKPOINT"), table -> {});
        try (EngineNode node = EngineNode.start(tables, directory)) {
            hsqldb(data, "CREATE TABLE notes (id INT)");
            hsqldb(data, "INSERT INTO notes VALUES 1");
            // CHECKPOINT reopens the log, so a backup sees that file only if it gets the same descriptor again.
            assertThat(node.tryBackUp(0)).contains("\"status\":\"completed\"", "left 'app.lck'", "open for writing");
            await().untilAsserted(() ->
                    assertThat(node.get("/api/v1/status")).contains("A restore would fail", "shut the engine down"));

            assertThat(node.tryRestore(0, "data", "data"))
                    .contains("\"state\":\"failed\"", "'app.log' open for writing");
            hsqldb(data, "INSERT INTO notes VALUES 2");
            hsqldb(data, "SHUTDOWN");
            assertThat(hsqldb(data, "SELECT COUNT(*) FROM notes")).isEqualTo(2);

            shutsDown.set(true);
            node.restore(0, "data", "data");
            assertThat(hsqldb(data, "SELECT COUNT(*) FROM notes")).isOne();
        } finally {
            hsqldb(data, "SHUTDOWN");
        }
    }

    /** Runs a statement on a new connection. Returns the first number of its result, or 0 if it has no result. */
    private static int hsqldb(Path data, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:hsqldb:file:" + data.resolve("app"));
                Statement statement = connection.createStatement()) {
            ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
            return result != null && result.next() ? result.getInt(1) : 0;
        }
    }

    private void asOneTable(Engine engine, Path data, int records, ThrowingConsumer<EngineNode> steps)
            throws Throwable {
        AtomicReference<Engine.Table> open = new AtomicReference<>();
        DirectoryTablesBuilder tables =
                DirectoryTables.oneTable(data, table -> open.get().close(), table -> open.set(engine.open(data)));
        try (EngineNode node = EngineNode.start(tables, directory)) {
            open.set(engine.open(data));
            try {
                open.get().write(0, records, () -> {});
                steps.accept(node);
            } finally {
                open.get().close();
            }
        }
    }
}
