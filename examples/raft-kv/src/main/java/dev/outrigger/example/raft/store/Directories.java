package dev.outrigger.example.raft.store;

import static java.nio.file.StandardOpenOption.READ;

import dev.outrigger.example.kv.store.TableFileVerifier;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Operations on directories that contain databases. */
public final class Directories {

    private static final String TABLE_FILE = ".sst";

    /** The lowest limit of open files. Without a limit, RocksDB reads the index of every table file when it opens a database. */
    private static final int FEW_FILES = 20;

    private Directories() {}

    /** Deletes a directory with its content. Does not follow links. Does nothing if the directory does not exist. */
    public static void delete(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return;
        }
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path left, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.deleteIfExists(left);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Returns the entries of a directory, sorted by name; none if the directory does not exist. */
    public static List<Path> list(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /** Copies a closed database into a new directory, and forces the copy to the disk. Table files never change and are linked. */
    static void copyDatabase(Path source, Path target) throws IOException {
        Files.createDirectories(target);
        for (Path file : list(source)) {
            String name = String.valueOf(file.getFileName());
            if (!isDatabaseFile(name)) {
                continue;
            }
            Path copy = target.resolve(name);
            if (isTableFile(name)) {
                Files.createLink(copy, file);
            } else {
                Files.copy(file, copy);
            }
            force(copy);
        }
        force(target);
    }

    /** Returns whether a file is one of the sorted tables of RocksDB, which never change. */
    public static boolean isTableFile(String name) {
        return name.endsWith(TABLE_FILE);
    }

    /** Returns whether a file is part of a database. The lock, the log of events and digests are not. */
    public static boolean isDatabaseFile(String name) {
        return isTableFile(name)
                || name.endsWith(".log")
                || name.endsWith(".blob")
                || (name.startsWith("MANIFEST-") && !name.endsWith(".md5"))
                || name.equals("CURRENT");
    }

    /**
     * Checks that a directory contains a database.
     *
     * @throws IOException if it does not
     */
    public static void requireDatabase(Path directory) throws IOException {
        if (Files.notExists(directory.resolve("CURRENT"))) {
            throw new IOException("there is no database in " + directory);
        }
    }

    /**
     * Verifies the checksum of every block of a closed database.
     *
     * @return the sequence number of its last write, which a copy has too
     * @throws IOException if a block is damaged, or the database cannot be opened
     */
    public static long verifyDatabase(Path directory) throws IOException {
        try (RocksDB database = RocksDB.openReadOnly(directory.toString())) {
            database.verifyChecksum();
            return database.getLatestSequenceNumber();
        } catch (RocksDBException e) {
            throw new IOException("the database in " + directory + " is damaged", e);
        }
    }

    /**
     * Verifies the table files of a checkpoint that are new to the verifier of its shard.
     *
     * @return the sequence number of its last write, which a copy has too
     * @throws IOException if a block of a new file is damaged, or the database cannot be opened
     */
    public static long verifyNewFiles(Path directory, TableFileVerifier verifier) throws IOException {
        try (Options options = new Options().setMaxOpenFiles(FEW_FILES).setSkipStatsUpdateOnDbOpen(true);
                RocksDB database = RocksDB.openReadOnly(options, directory.toString())) {
            verifier.verifyNewFiles(directory);
            return database.getLatestSequenceNumber();
        } catch (RocksDBException e) {
            throw new IOException("the database in " + directory + " is damaged", e);
        }
    }

    /** Forces a file or the entries of a directory to the disk. */
    public static void force(Path fileOrDirectory) throws IOException {
        try (FileChannel channel = FileChannel.open(fileOrDirectory, READ)) {
            channel.force(true);
        }
    }
}
