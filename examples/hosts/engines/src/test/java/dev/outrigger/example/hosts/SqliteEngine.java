package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

final class SqliteEngine extends SqlEngine {

    private final String journalMode;

    SqliteEngine(String journalMode) {
        this.journalMode = journalMode;
    }

    @Override
    public DirectoryTablesBuilder recipe(BusyStore store) {
        return Recipes.sqlite(store.tables(), table -> store.directory(table).resolve("app.db"));
    }

    @Override
    public DirectoryTablesBuilder closing(BusyStore store) {
        return store.tables()
                .writeLock(table -> store.lock)
                .changedInPlace(file -> true)
                .excluded(file -> file.endsWith("-shm"));
    }

    @Override
    public boolean hasCheckpoint() {
        return true;
    }

    @Override
    Connection connect(Path directory) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:sqlite:" + directory.resolve("app.db") + "?busy_timeout=60000&journal_mode=" + journalMode);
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
