package dev.outrigger.example.kv.store;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.LogFile;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDB.LiveFiles;
import org.rocksdb.RocksDBException;
import org.rocksdb.WalFileType;

/**
 * The files of a database at one moment, from which a copy of that moment can be made.
 *
 * <p>A checkpoint of RocksDB first flushes every column family. To get one moment of several shards, their writers would have to wait that
 * long: 20 to 400 ms under load. This class only records names and lengths, in less than a millisecond. Data that is still in memory is
 * also in the write-ahead log, which is copied up to its length at that moment. Table files never change and are linked.
 */
final class DatabaseFileSnapshot {

    private static final String TABLE_FILE = ".sst";
    private static final String MANIFEST = "MANIFEST-";

    private final Path database;
    private final LiveFiles files;
    private final List<LogFile> logs;

    private DatabaseFileSnapshot(Path database, LiveFiles files, List<LogFile> logs) {
        this.database = database;
        this.files = files;
        this.logs = logs;
    }

    /**
     * Records the current files. RocksDB must not delete files until {@link #copyInto} has returned. The snapshot is exact for shards whose
     * writers are blocked; for others it may contain a part of the current writes.
     */
    static DatabaseFileSnapshot capture(RocksDB rocks, Path database) throws RocksDBException {
        // The order matters: data that is flushed between the two calls is still in the log.
        LiveFiles files = rocks.getLiveFiles(false);
        List<LogFile> logs = rocks.getSortedWalFiles().stream()
                .filter(log -> log.type() == WalFileType.kAliveLogFile)
                .toList();
        return new DatabaseFileSnapshot(database, files, logs);
    }

    /** Creates the copy in an empty directory on the same file system. */
    void copyInto(Path target) throws IOException {
        for (String listed : files.files) {
            String name = relative(listed);
            if (name.endsWith(TABLE_FILE)) {
                linkOrCopy(name, target);
            } else if (name.startsWith(MANIFEST)) {
                copy(name, files.manifestFileSize, target);
                Files.writeString(target.resolve("CURRENT"), name + "\n", US_ASCII);
            } // RocksDB creates the other files again
        }
        for (LogFile log : logs) {
            copy(relative(log.pathName()), log.sizeFileBytes(), target);
        }
    }

    private static String relative(String listed) {
        return listed.startsWith("/") ? listed.substring(1) : listed;
    }

    private void linkOrCopy(String name, Path target) throws IOException {
        if (FileTree.MAY_LINK_OPEN_FILES) {
            Files.createLink(target.resolve(name), database.resolve(name));
        } else {
            copy(name, Files.size(database.resolve(name)), target);
        }
    }

    private void copy(String name, long bytes, Path target) throws IOException {
        try (FileChannel from = FileChannel.open(database.resolve(name), READ);
                FileChannel to = FileChannel.open(target.resolve(name), CREATE_NEW, WRITE)) {
            long done = 0;
            while (done < bytes) {
                long moved = to.transferFrom(from, done, bytes - done); // transferTo fails under Wine.
                if (moved == 0) {
                    throw new EOFException(name + " is shorter than it was");
                }
                done += moved;
            }
        }
    }
}
