package dev.outrigger.example.hosts;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.rocksdb.Checkpoint;
import org.rocksdb.RocksDB;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;

/** The recipes of the manual. */
final class Recipes {

    private Recipes() {}

    static DirectoryTablesBuilder rocksDb(DirectoryTablesBuilder tables, Function<TableName, RocksDB> databases) {
        return tables.checkpoint((table, directory) -> {
            try (Checkpoint checkpoint = Checkpoint.create(databases.apply(table))) {
                checkpoint.createCheckpoint(directory.toString());
            }
        });
    }

    static DirectoryTablesBuilder sqlite(DirectoryTablesBuilder tables, Function<TableName, Path> files) {
        return tables.checkpoint((table, directory) -> {
            Path live = files.apply(table);
            Path copy = Files.createDirectory(directory).resolve(live.getFileName());
            try (Connection reader = DriverManager.getConnection("jdbc:sqlite:" + live.toUri() + "?mode=ro")) {
                var database = reader.unwrap(SQLiteConnection.class).getDatabase();
                // Retries a busy database 10 times, 100 ms apart, and copies all pages in one step (-1).
                int code = database.backup("main", copy.toString(), null, 100, 10, -1);
                if (code != 0) {
                    throw new SQLException("Cannot copy " + live + ": " + SQLiteErrorCode.getErrorCode(code));
                }
            }
        });
    }

    static DirectoryTablesBuilder derby(DirectoryTablesBuilder tables, Function<TableName, Path> databases) {
        return tables.checkpoint((table, directory) -> {
            try (Connection connection = DriverManager.getConnection("jdbc:derby:" + databases.apply(table));
                    CallableStatement backup = connection.prepareCall("CALL SYSCS_UTIL.SYSCS_BACKUP_DATABASE(?)")) {
                backup.setString(1, directory.toString());
                backup.execute();
            }
        });
    }

    static DirectoryTablesBuilder h2(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock)
                .changedInPlace(file -> true)
                .excluded(file -> file.endsWith(".trace.db"));
    }

    static DirectoryTablesBuilder lucene(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock).appendOnly(file -> true).excluded(file -> file.endsWith(".tmp"));
    }

    static DirectoryTablesBuilder segmentLog(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock)
                .appendOnly(file -> file.endsWith(".log"))
                .changedInPlace(file -> file.endsWith("index"));
    }
}
