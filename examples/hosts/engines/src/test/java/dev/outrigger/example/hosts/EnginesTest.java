package dev.outrigger.example.hosts;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.netty.OpsSidecar;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Backs up real engines while they write, and prints how long writes have waited. */
@EnabledOnOs(OS.LINUX)
class EnginesTest {

    private static final int BACKUPS = Integer.getInteger("engines.backups", 20);
    private static final int MEGABYTES = Integer.getInteger("engines.megabytes", 2);
    private static final Duration POLL = Duration.ofMillis(10);

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path directory;

    private String api;
    private String location;

    enum Settings {
        DEFAULT,
        WRITE_LOCK,
        RECIPE
    }

    static Stream<Arguments> cases() {
        return Stream.of(
                        new SqliteEngine("WAL"),
                        new SqliteEngine("DELETE"),
                        new H2Engine(),
                        new LuceneEngine(),
                        new RocksDbEngine(),
                        new SegmentLogEngine())
                .flatMap(engine -> Stream.of(Settings.values()).map(settings -> Arguments.of(engine, settings)));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("cases")
    void eachBackupHasTheAcknowledgedWritesAndTheStoreLosesNothing(Engine engine, Settings settings) throws Exception {
        Path data = directory.resolve("data");
        BusyStore store = new BusyStore(engine, data);
        DirectoryTablesBuilder builder = switch (settings) {
            case DEFAULT -> store.tables();
            case WRITE_LOCK -> store.tables().writeLock(table -> store.lock);
            case RECIPE -> engine.recipe(store.tables(), store.lock);
        };
        List<Long> before = new ArrayList<>();
        List<Long> waits = new ArrayList<>();
        try (DirectoryTables tables = builder.open();
                OpsSidecar sidecar = start(tables)) {
            api = "http://127.0.0.1:" + sidecar.address().getPort() + "/api/v1";
            store.start(MEGABYTES);
            try {
                for (int backup = 0; backup < BACKUPS; backup++) {
                    before.add(store.acknowledged.get());
                    backUp(backup);
                    long after = store.acknowledged.get();
                    await().pollInterval(POLL).until(() -> store.hasWrittenSince(after));
                    waits.add(NANOSECONDS.toMillis(store.longestWaitNanos.getAndSet(0)));
                }
            } finally {
                store.stop();
            }
            assertThat(store.lostLocks).as("files that have lost their locks").isEmpty();
            assertThat(engine.check(data.resolve(BusyStore.LIVE))).isEqualTo(store.acknowledged.get());
            for (int backup = 0; backup < BACKUPS; backup++) {
                restore(backup, BusyStore.LIVE, "copy");
                assertThat(engine.check(data.resolve("copy"))).isGreaterThanOrEqualTo(before.get(backup));
            }
        }
        waits.sort(null);
        System.out.printf(
                Locale.ROOT,
                "%s, %s: writes waited %d ms (median; longest %d); closed %d times in %d backups; %d MB in the end%n",
                engine,
                settings,
                waits.get(BACKUPS / 2),
                waits.get(BACKUPS - 1),
                store.closings.get() - 1,
                BACKUPS,
                store.acknowledged.get() / 1_000);
    }

    @Test
    void anEngineOnAMountPointIsToldAtTheStartAndIsRestoredIntoASubdirectory() throws Exception {
        Engine engine = new RocksDbEngine();
        Path volume = Files.createDirectory(directory.resolve("volume"));
        assumeTrue(run("mount", "-t", "tmpfs", "none", volume.toString()), "this process may not mount a file system");
        try {
            asOneTable(engine, volume, 100, () -> {
                await().untilAsserted(() -> assertThat(send(HttpRequest.newBuilder(URI.create(api + "/status"))))
                        .contains("\"health\":\"degraded\"", "'volume' is a mount point", "a new directory"));
                await().untilAsserted(() ->
                        send(HttpRequest.newBuilder(URI.create(api).resolve("/ready"))));
                backUp(0);
            });
            asOneTable(engine, Files.createDirectory(volume.resolve("rocks")), 1, () -> restore(0, "data", "data"));

            assertThat(engine.check(volume.resolve("rocks"))).isEqualTo(100);
        } finally {
            assertThat(run("umount", volume.toString())).isTrue();
        }
    }

    /** HSQLDB keeps running without a connection, until it gets the statement SHUTDOWN. */
    @Test
    void anEngineThatOutlivesItsCloseActionIsReportedAndLosesNoWrite() throws Exception {
        Path data = directory.resolve("data");
        AtomicBoolean shutsDown = new AtomicBoolean();
        try (DirectoryTables tables = DirectoryTables.oneTable(
                                data, table -> hsqldb(data, shutsDown.get() ? "SHUTDOWN" : "CHECKPOINT"), table -> {})
                        .open();
                OpsSidecar sidecar = start(tables)) {
            api = "http://127.0.0.1:" + sidecar.address().getPort() + "/api/v1";
            hsqldb(data, "CREATE TABLE notes (id INT)");
            hsqldb(data, "INSERT INTO notes VALUES 1");
            assertThat(post("/backup", 0, "")).contains("'app.log' open for writing");
            await().untilAsserted(() -> assertThat(send(HttpRequest.newBuilder(URI.create(api + "/status"))))
                    .contains("a restore would fail", "shut the engine down"));

            assertThat(tryRestore(0, "data", "data")).contains("\"state\":\"failed\"", "'app.log' open for writing");
            hsqldb(data, "INSERT INTO notes VALUES 2");
            hsqldb(data, "SHUTDOWN");
            assertThat(hsqldb(data, "SELECT COUNT(*) FROM notes")).isEqualTo(2);

            shutsDown.set(true);
            restore(0, "data", "data");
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

    private void asOneTable(Engine engine, Path data, int records, ThrowingCallable steps) throws Exception {
        AtomicReference<Engine.Table> open = new AtomicReference<>();
        try (DirectoryTables tables = DirectoryTables.oneTable(
                                data, table -> open.get().close(), table -> open.set(engine.open(data)))
                        .open();
                OpsSidecar sidecar = start(tables)) {
            api = "http://127.0.0.1:" + sidecar.address().getPort() + "/api/v1";
            open.set(engine.open(data));
            try {
                open.get().write(0, records, () -> {});
                assertThatCode(steps).doesNotThrowAnyException();
            } finally {
                open.get().close();
            }
        }
    }

    private static boolean run(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }

    private OpsSidecar start(DirectoryTables tables) throws Exception {
        location = "file://" + Files.createDirectories(directory.resolve("backups"));
        Backups backups = Backups.builder("node-1", "engine", "1.0", tables, tables, directory.resolve("ops"))
                .root(location)
                .open();
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .install(backups)
                .start();
    }

    private void backUp(int backup) throws Exception {
        assertThat(post("/backup", backup, ""))
                .contains("\"status\":\"completed\",\"error\":null}],\"status\":\"completed\"");
    }

    private void restore(int backup, String table, String target) throws Exception {
        assertThat(tryRestore(backup, table, target)).contains("\"name\":\"" + target + "\",\"status\":\"completed\"");
    }

    /** Returns the job when it has ended. */
    private String tryRestore(int backup, String table, String target) throws Exception {
        String answer = post(
                "/restore",
                backup,
                ",\"restore_mode\":\"overwrite\",\"rename\":{\"" + table + "\":\"" + target + "\"}");
        URI job = URI.create(api + "/jobs/" + answer.replaceAll("(?s).*\"job_id\":\"([^\"]+)\".*", "$1"));
        return await().pollInterval(POLL)
                .until(
                        () -> send(HttpRequest.newBuilder(job)),
                        text -> text.matches("(?s).*\"state\":\"(completed|failed)\".*"));
    }

    private String post(String path, int backup, String more) throws Exception {
        String body = "{\"backup_id\":\"b" + backup + "\",\"location\":\"" + location + "\"" + more + "}";
        return send(HttpRequest.newBuilder(URI.create(api + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return response.body();
    }
}
