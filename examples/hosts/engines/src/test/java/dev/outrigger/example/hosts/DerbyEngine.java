package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Keeps its database in the subdirectory {@code app} of the table. */
final class DerbyEngine extends SqlEngine {

    /** Derby reports a successful shutdown with an exception of this state. */
    private static final String SHUT_DOWN = "08006";

    @Override
    public DirectoryTablesBuilder recipe(BusyStore store) {
        return Recipes.derby(store.tables(), table -> store.directory(table).resolve("app"));
    }

    @Override
    public boolean hasCheckpoint() {
        return true;
    }

    @Override
    Connection connect(Path directory) throws SQLException {
        return DriverManager.getConnection(url(directory) + ";create=true");
    }

    @Override
    void createTables(Statement statement) throws SQLException {
        try (ResultSet existing = statement.executeQuery("SELECT 1 FROM sys.systables WHERE tablename = 'RECORDS'")) {
            if (existing.next()) {
                return;
            }
        }
        statement.execute("CREATE TABLE records (id BIGINT PRIMARY KEY, content VARCHAR(1000) FOR BIT DATA)");
        statement.execute("CREATE TABLE counter (total BIGINT)");
        statement.execute("INSERT INTO counter VALUES 0");
    }

    @Override
    void shutDown(Path directory) {
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> DriverManager.getConnection(url(directory) + ";shutdown=true"))
                .returns(SHUT_DOWN, SQLException::getSQLState);
    }

    @Override
    void checkIntegrity(Path directory) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(directory));
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("VALUES SYSCS_UTIL.SYSCS_CHECK_TABLE('APP', 'RECORDS')")) {
            assertThat(result.next()).isTrue();
            assertThat(result.getInt(1)).isOne();
        }
    }

    private static String url(Path directory) {
        return "jdbc:derby:" + directory.resolve("app");
    }

    @Override
    public String[] lockedFiles() {
        return new String[] {"app/dbex.lck"};
    }

    @Override
    public String toString() {
        return "Derby";
    }
}
