package dev.outrigger.example.kv.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/**
 * Verifies each table file in the snapshots of one shard once, so that a backup need not read the files that have not changed.
 *
 * <p>This keeps a file out of the backups if it was damaged before this process first saw it. Later damage is found by incremental
 * backups, which read an immutable file again from time to time, and by test restores.
 *
 * <p>Safe for use by many threads.
 */
public final class TableFileVerifier {

    /** The files of the last sound snapshot. Guarded by this. */
    private Set<Identity> verified = Set.of();

    /**
     * Verifies the checksum of every block in the table files that the last snapshot did not have.
     *
     * @param database the directory of a snapshot, whose table files are links to the live ones
     * @throws RocksDBException if a block is damaged
     */
    public synchronized void verifyNewFiles(Path database) throws RocksDBException, IOException {
        Set<Identity> present = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(database, "*.sst")) {
            for (Path file : files) {
                Identity identity = Identity.of(file);
                if (!verified.contains(identity)) {
                    verify(file);
                }
                present.add(identity);
            }
        }
        verified = present;
    }

    private static void verify(Path file) throws RocksDBException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        }
    }

    /** Leaves out the name, because RocksDB renumbers the files that it imports, and uses numbers again after a restore. */
    private record Identity(@Nullable Object inode, long bytes, FileTime modified) {

        static Identity of(Path file) throws IOException {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Identity(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
        }
    }
}
