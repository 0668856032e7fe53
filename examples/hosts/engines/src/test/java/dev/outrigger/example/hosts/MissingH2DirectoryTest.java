package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.TestFiles;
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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores a table of a running H2 whose directory is not there. */
@EnabledOnOs(OS.LINUX)
class MissingH2DirectoryTest {

    private static final TableName ORDERS = new TableName("orders");

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<TableName, Connection> connections = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    private Closing closing;
    private String fileSystem;
    private DirectoryTables tables;
    private OpsSidecar sidecar;

    /** The ways in which hosts close H2. */
    enum Closing {
        IF_OPEN,
        /** Throws for a table that is not open. */
        UNCHECKED,
        /** Creates a database that does not exist. */
        SHUTDOWN_ON_NEW_CONNECTION
    }

    @AfterEach
    void stop() throws Exception {
        sidecar.close();
        tables.close();
        for (TableName table : connections.keySet()) {
            close(table);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "moved, file, IF_OPEN",
        "moved, file, SHUTDOWN_ON_NEW_CONNECTION",
        "deleted, file, IF_OPEN",
        "deleted, nioMapped, IF_OPEN",
        "deleted, file, SHUTDOWN_ON_NEW_CONNECTION"
    })
    void writesAfterTheRestoreSurviveARestart(String slip, String files, Closing how) throws Exception {
        startAndBackUp(files, how);
        execute(ORDERS, "INSERT INTO notes VALUES 'after the backup'");
        Path orders = directory.resolve("tables/orders");
        if (slip.equals("moved")) {
            Files.move(orders, directory.resolve("elsewhere"));
        } else {
            TestFiles.remove(orders);
        }

        restore(ORDERS);

        execute(ORDERS, "INSERT INTO notes VALUES 'after the restore'");
        close(ORDERS);
        open(ORDERS);
        assertThat(notes(ORDERS)).isEqualTo("before the backup, after the restore");
    }

    @ParameterizedTest
    @EnumSource
    void aTableThatNeverExistedIsRestoredWithEachCloseAction(Closing how) throws Exception {
        startAndBackUp("file", how);
        TableName copy = new TableName("copy");

        restore(copy);

        assertThat(notes(copy)).isEqualTo("before the backup");
    }

    private void startAndBackUp(String files, Closing how) throws Exception {
        fileSystem = files;
        closing = how;
        tables = Recipes.h2(
                        DirectoryTables.builder(directory.resolve("tables"), this::close, this::open),
                        new ReentrantLock())
                .open();
        open(ORDERS);
        execute(ORDERS, "CREATE TABLE notes (note VARCHAR) AS SELECT 'before the backup'");
        Backups backups = Backups.builder("node-1", "engine", "1.0", tables, tables, directory.resolve("ops"))
                .root(Files.createDirectories(directory.resolve("backups")).toString())
                .open();
        sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .install(backups)
                .start();
        assertThat(post("/backup", "")).contains("\"error\":null}],\"status\":\"completed\"");
    }

    private Connection connect(TableName table) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:h2:" + fileSystem + ":" + directory.resolve("tables/" + table.value() + "/app")
                        + (closing == Closing.SHUTDOWN_ON_NEW_CONNECTION ? ";DB_CLOSE_DELAY=-1" : ""));
    }

    private void open(TableName table) throws SQLException {
        connections.put(table, connect(table));
    }

    private void close(TableName table) throws SQLException {
        Connection connection = connections.remove(table);
        if (connection != null || closing == Closing.UNCHECKED) {
            connection.close();
        }
        if (closing == Closing.SHUTDOWN_ON_NEW_CONNECTION) {
            try (Connection last = connect(table)) {
                last.createStatement().execute("SHUTDOWN");
            }
        }
    }

    private void execute(TableName table, String sql) throws SQLException {
        try (Statement statement = connections.get(table).createStatement()) {
            statement.execute(sql);
        }
    }

    private String notes(TableName table) throws SQLException {
        try (Statement statement = connections.get(table).createStatement()) {
            ResultSet all = statement.executeQuery("SELECT LISTAGG(note, ', ') FROM notes");
            assertThat(all.next()).isTrue();
            return all.getString(1);
        }
    }

    /** Does not allow the restore to overwrite a table, since there is none. */
    private void restore(TableName target) throws Exception {
        String answer = post("/restore", ",\"rename\":{\"orders\":\"" + target.value() + "\"}");
        HttpRequest.Builder job = request("/jobs/" + answer.replaceAll("(?s).*\"job_id\":\"([^\"]+)\".*", "$1"));
        assertThat(await().until(() -> send(job), text -> text.matches("(?s).*\"state\":\"(completed|failed)\".*")))
                .contains("\"name\":\"" + target.value() + "\",\"status\":\"completed\"");
    }

    private String post(String path, String more) throws Exception {
        String body = "{\"backup_id\":\"b1\",\"location\":\"" + directory.resolve("backups") + "\"" + more + "}";
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + sidecar.address().getPort() + "/api/v1" + path));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return response.body();
    }
}
