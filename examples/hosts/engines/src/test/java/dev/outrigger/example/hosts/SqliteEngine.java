package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.locks.Lock;

final class SqliteEngine extends SqlEngine {

    private final String journalMode;

    SqliteEngine(String journalMode) {
        this.journalMode = journalMode;
    }

    @Override
    public DirectoryTablesBuilder recipe(DirectoryTablesBuilder tables, Lock lock) {
        return Recipes.sqlite(tables, lock);
    }

    @Override
    Connection connect(Path directory) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:sqlite:" + directory.resolve("app.db") + "?journal_mode=" + journalMode);
    }

    @Override
    void checkIntegrity(Path directory) throws SQLException {
        try (Connection connection = connect(directory);
                Statement statement = connection.createStatement()) {
            ResultSet result = statement.executeQuery("PRAGMA integrity_check");
            assertThat(result.next()).isTrue();
            assertThat(result.getString(1)).isEqualTo("ok");
        }
    }

    @Override
    public String[] lockedFiles() {
        return journalMode.equals("WAL") ? new String[] {"app.db", "app.db-shm"} : new String[] {"app.db"};
    }

    @Override
    public String toString() {
        return "SQLite " + journalMode;
    }
}
