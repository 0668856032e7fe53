package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.Http;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A host with the manual's guard, whose close action does not catch the exception by which Derby reports a good shutdown. */
@EnabledOnOs(OS.LINUX)
class ThrowingCloseTest {

    private final EngineGuard<Database> guard = new EngineGuard<>();
    private volatile boolean catchesShutdown = true;
    private volatile boolean refusesToClose;

    @TempDir
    Path home;

    @Test
    void theJobFailsAndDerbyRunsAgainWithItsData() throws Exception {
        try (DirectoryTables tables = tables();
                OpsSidecar sidecar = start(tables)) {
            int port = sidecar.address().getPort();
            execute("CREATE TABLE entries (id INT)");
            assertThat(run(port, "/backup?wait=0", "{\"backup_id\":\"good\"}")).contains("\"status\":\"completed\"");
            execute("INSERT INTO entries VALUES 1");
            catchesShutdown = false;

            assertThat(run(port, "/backup?wait=0", "{\"backup_id\":\"bad\"}")).contains("\"state\":\"failed\"");
            assertThat(count()).isOne();
            execute("INSERT INTO entries VALUES 2");

            assertThat(run(port, "/restore", "{\"backup_id\":\"good\",\"restore_mode\":\"overwrite\"}"))
                    .contains("\"state\":\"failed\"");
            assertThat(count()).isEqualTo(2);
            await().until(() -> Http.status(port, "/ready") == 200);
        } finally {
            catchesShutdown = true;
            guard.close();
        }
    }

    @Test
    void anEngineThatRefusesToCloseTakesTheNodeOutOfTrafficUntilTheNextJobClosesIt() throws Exception {
        try (DirectoryTables tables = tables();
                OpsSidecar sidecar = start(tables)) {
            int port = sidecar.address().getPort();
            execute("CREATE TABLE entries (id INT)");
            refusesToClose = true;

            assertThat(run(port, "/backup?wait=0", "{\"backup_id\":\"bad\"}")).contains("\"state\":\"failed\"");
            await().until(() -> Http.status(port, "/ready") == 503 && Http.status(port, "/livez") == 503);
            refusesToClose = false;

            assertThat(run(port, "/backup?wait=0", "{\"backup_id\":\"good\"}")).contains("\"status\":\"completed\"");
            assertThat(count()).isZero();
        } finally {
            refusesToClose = false;
            guard.close();
        }
    }

    private DirectoryTables tables() throws Exception {
        return DirectoryTables.oneTable(
                        home.resolve("data"), table -> guard.close(), table -> guard.open(Database::new))
                .open();
    }

    private OpsSidecar start(DirectoryTables tables) throws Exception {
        guard.open(Database::new);
        Backups backups = Backups.builder("node-1", "derby", "1.0", tables, tables, home.resolve("ops"))
                .root("file://" + Files.createDirectories(home.resolve("backups")))
                .open();
        OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .check(
                        "engine",
                        liveness().fall(1),
                        () -> guard.closeHasFailed ? unhealthy("the engine did not close") : healthy())
                .install(backups)
                .start();
        await().until(() -> Http.status(sidecar.address().getPort(), "/ready") == 200);
        return sidecar;
    }

    /** Returns the job when it has ended. */
    private static String run(int port, String path, String body) {
        String accepted = Http.post(port, "/api/v1" + path, body).body();
        String job = "/api/v1/jobs/" + accepted.replaceAll("(?s).*\"job_id\":\"([^\"]+)\".*", "$1");
        return await().pollInterval(EngineNode.POLL)
                .until(
                        () -> Http.get(port, job).body(),
                        text -> text.matches("(?s).*\"state\":\"(completed|failed)\".*"));
    }

    private void execute(String sql) throws Exception {
        guard.use(database -> {
            try (Statement statement = database.connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    private int count() throws Exception {
        return guard.use(database -> {
            try (Statement statement = database.connection.createStatement();
                    ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM entries")) {
                rows.next();
                return rows.getInt(1);
            }
        });
    }

    private final class Database implements AutoCloseable {

        private final String url = "jdbc:derby:" + home.resolve("data/app");
        private final Connection connection;

        Database() throws SQLException {
            connection = DriverManager.getConnection(url + ";create=true");
        }

        @Override
        public void close() throws SQLException {
            if (refusesToClose) {
                throw new SQLException("busy");
            }
            try {
                DriverManager.getConnection(url + ";shutdown=true").close();
            } catch (SQLException e) {
                if (!catchesShutdown || !e.getSQLState().equals("08006")) {
                    throw e;
                }
            }
        }
    }
}
