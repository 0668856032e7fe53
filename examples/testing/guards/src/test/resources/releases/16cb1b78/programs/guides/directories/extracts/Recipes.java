package dev.outrigger.example.hosts;

import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.apache.lucene.index.IndexFileNames;
import org.rocksdb.Checkpoint;
import org.rocksdb.Env;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;

/** The recipes of the manual. */
final class Recipes {

    private Recipes() {}

    static DirectoryTablesBuilder rocksDb(DirectoryTablesBuilder tables, Function<TableName, RocksDB> databases) {
        tables.immutable(file -> file.endsWith(".sst") || file.endsWith(".blob"));
        return tables.checkpoint((table, directory) -> {
            RocksDB database = databases.apply(table);
            synchronized (database) { // Closing the database during a checkpoint can crash the JVM.
                if (!database.isOwningHandle()) {
                    throw new IllegalStateException("The database of table " + table + " is closed");
                }
                try (Checkpoint checkpoint = Checkpoint.create(database)) {
                    checkpoint.createCheckpoint(directory.toString());
                }
                requireNoWalDir(Path.of(database.getName()), directory);
            }
        });
    }

    /** A checkpoint has the write-ahead log beside the other files, so a restored database must look for it there. */
    static void requireNoWalDir(Path database, Path checkpoint) throws IOException, RocksDBException {
        String options = OptionsUtil.getLatestOptionsFileName(checkpoint.toString(), Env.getDefault());
        Properties values = new Properties();
        values.load(new StringReader(Files.readString(checkpoint.resolve(options))));
        String walDir = values.getProperty("wal_dir", "");
        if (!walDir.isEmpty() && !Files.isSameFile(Path.of(walDir), database)) {
            throw new IllegalStateException("A database with the wal_dir " + walDir + " cannot be restored."
                    + " Stop its writes, flush all column families, and open it without that option.");
        }
    }

    static DirectoryTablesBuilder sqlite(DirectoryTablesBuilder tables, Function<TableName, Path> files) {
        return tables.checkpoint((table, directory) -> {
            Path live = files.apply(table);
            Path copy = Files.createDirectory(directory).resolve(live.getFileName());
            AtomicBoolean complete = new AtomicBoolean(); // The result of restore() is 0 even after most failures.
            try (Connection target = DriverManager.getConnection("jdbc:sqlite:" + copy.toUri() + "?synchronous=OFF")) {
                DB database = target.unwrap(SQLiteConnection.class).getDatabase();
                // Reads the live file into the copy in one step (-1). If it is busy, tries again every 10 ms for 30 s.
                database.restore("main", live.toString(), (left, pages) -> complete.set(left == 0), 10, 3_000, -1);
            }
            if (!complete.get()) {
                throw new SQLException("Cannot copy " + live + ". It is missing, damaged or busy, or the disk is full");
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
        return tables.writeLock(table -> lock)
                .appendOnly(file -> true)
                .immutable(IndexFileNames.CODEC_FILE_PATTERN.asMatchPredicate())
                .excluded(file -> file.endsWith(".tmp"));
    }

    static DirectoryTablesBuilder segmentLog(DirectoryTablesBuilder tables, Lock lock) {
        return tables.writeLock(table -> lock)
                .appendOnly(file -> file.endsWith(".log"))
                .immutable(file -> file.endsWith(".log"))
                .changedInPlace(file -> file.endsWith("index"));
    }
}
