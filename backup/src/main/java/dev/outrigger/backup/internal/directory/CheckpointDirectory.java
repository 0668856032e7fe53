package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.disk.OpenFiles.Use;
import dev.outrigger.backup.internal.host.UnixFileAttributes;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.LongSummaryStatistics;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The directory of one checkpoint, which only the user of the process can enter. Safe for use by many threads.
 *
 * <pre>
 *   work/checkpoint/…   what the engine writes
 *   work/…              what it writes beside that, as RocksDB does before it renames its copy
 *   abandoned/…         the former "work", once the backup has given up. A regular file then blocks the name "work"
 * </pre>
 */
final class CheckpointDirectory {

    private static final Log LOG = Log.of("outrigger.backup");

    final Path root;

    /** The path that the engine gets. */
    final Path copy;

    private final Path work;
    private final Path process;
    private final Leftovers leftovers;
    private volatile boolean isAbandoned;

    /** @param ownBytes the total length of the files that have no other hard link */
    record Usage(long files, long ownBytes, boolean hasLinks) {

        /** Returns a number that rises with each file and each byte. */
        long size() {
            return files + ownBytes;
        }
    }

    static CheckpointDirectory create(Path temporary, Path process, Leftovers leftovers) throws IOException {
        CheckpointDirectory directory =
                new CheckpointDirectory(Files.createTempDirectory(temporary, ""), process, leftovers);
        try {
            Files.createDirectory(directory.work);
        } catch (IOException e) {
            directory.delete();
            throw e;
        }
        return directory;
    }

    private CheckpointDirectory(Path root, Path process, Leftovers leftovers) {
        this.root = root;
        this.work = root.resolve("work");
        this.copy = work.resolve("checkpoint");
        this.process = process;
        this.leftovers = leftovers;
    }

    /** Counts the files and bytes of the checkpoint, without opening any file. */
    Usage measure() {
        LongSummaryStatistics own = new LongSummaryStatistics();
        LongSummaryStatistics linked = new LongSummaryStatistics();
        try {
            DirectorySnapshot.forEachFile(root, (file, found) -> (isLinked(file) ? linked : own).accept(found.size()));
        } catch (IOException e) {
            LOG.debug("The checkpoint in {} cannot be measured", root, e);
        }
        return new Usage(own.getCount() + linked.getCount(), own.getSum(), linked.getSum() > 0);
    }

    private static boolean isLinked(Path file) {
        try {
            return UnixFileAttributes.read(file)
                    .filter(found -> found.names() > 1)
                    .isPresent();
        } catch (IOException e) {
            return true; // A file that may be linked is never truncated.
        }
    }

    /** Moves the directory away from a checkpoint action that still runs, so that the action fails when it creates its next file. */
    synchronized void abandon() {
        isAbandoned = true;
        try {
            Files.move(work, root.resolve("abandoned"), StandardCopyOption.ATOMIC_MOVE);
            Files.createFile(work);
        } catch (IOException e) {
            LOG.debug("The checkpoint in {} cannot be moved away", root, e);
        }
    }

    boolean isAbandoned() {
        return isAbandoned;
    }

    /**
     * Deletes the files of an abandoned copy. Those that the action has open for writing are truncated instead, because a deleted file would keep
     * growing, and its space could no longer be freed.
     *
     * @return how many bytes could not be removed
     */
    synchronized long shrink() {
        AtomicLong remaining = new AtomicLong();
        try {
            Path real = root.toRealPath();
            OpenFiles open = OpenFiles.readDescriptors(process, real);
            // Truncating a memory-mapped file would crash the process.
            boolean mayCut = !OpenFiles.isAnyMapped(process, real);
            DirectorySnapshot.forEachFile(
                    root, (file, found) -> remaining.addAndGet(shrink(file, found, open, mayCut)));
        } catch (IOException e) {
            LOG.debug("The abandoned checkpoint in {} cannot be read", root, e);
        }
        return remaining.get();
    }

    private long shrink(Path file, BasicFileAttributes found, OpenFiles open, boolean mayCut) {
        Use use = open.of(found.fileKey());
        try {
            if (!(use.writes() || use.appends()) || !found.isRegularFile() || isLinked(file)) {
                if (!file.equals(work)) {
                    Files.delete(file);
                }
                return 0;
            }
            if (mayCut) { // It was opened through this directory and has no other name, so it is no live file.
                try (RandomAccessFile written = new RandomAccessFile(file.toString(), "rw")) {
                    written.setLength(0);
                }
                return 0;
            }
        } catch (IOException e) {
            LOG.debug("The file {} of an abandoned checkpoint cannot be removed", file, e);
        }
        return found.size();
    }

    /** Deletes a file or directory of the copy. What stays is moved out of the copy, and becomes a leftover with this directory. */
    void removeFromCopy(Path path) throws IOException {
        try {
            FileTree.delete(path);
        } catch (IOException e) {
            Files.move(path, root.resolve(UUID.randomUUID().toString()), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    synchronized void delete() {
        leftovers.delete(root);
    }
}
