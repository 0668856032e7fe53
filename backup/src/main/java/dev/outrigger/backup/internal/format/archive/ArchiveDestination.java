package dev.outrigger.backup.internal.format.archive;

import dev.outrigger.backup.internal.format.archive.tar.EntryName;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Receives the files of one archive. Used by one thread. */
public abstract class ArchiveDestination {

    ArchiveDestination() {}

    /**
     * Creates the files under a directory. They are private, unless the directory is open to its group alone. Links are not followed. When
     * the archive has been read, the files and all directories are forced to the disk and survive a crash. After a failure, the caller
     * removes the files that were written.
     *
     * @param directory exists, and nobody else changes it meanwhile
     */
    public static ArchiveDestination directory(Path directory) {
        return new DirectoryDestination(directory);
    }

    /** Discards the files. For the verification of an archive. */
    public static ArchiveDestination discarding() {
        return new ArchiveDestination() {
            @Override
            OutputStream create(ArchivedFile file) {
                return OutputStream.nullOutputStream();
            }
        };
    }

    /** Sees each file of an archive before its content is read, and so before it is verified. */
    @FunctionalInterface
    public interface Filter {

        /**
         * Tells whether the destination gets a file.
         *
         * @param path within the shard; that of an empty directory ends with a slash
         * @throws IOException ends the reading
         */
        boolean accepts(String path, long bytes) throws IOException;
    }

    /** Returns a destination that passes some files on to this one. The others are verified too, and discarded. */
    public final ArchiveDestination filtered(Filter filter) {
        return filtered(filter, Optional.empty());
    }

    /**
     * Returns a destination that passes on only the files with some paths, and no directory. From an archive in pieces, the reader fetches only
     * what it needs to find and verify these files, so it does not notice damage of other pieces.
     */
    public final ArchiveDestination only(Set<String> paths) {
        NavigableSet<String> sorted = new TreeSet<>(EntryName::compare);
        sorted.addAll(paths);
        return filtered((path, bytes) -> sorted.contains(path) && !path.endsWith("/"), Optional.of(sorted));
    }

    private ArchiveDestination filtered(Filter filter, Optional<NavigableSet<String>> selection) {
        ArchiveDestination accepted = this;
        return new ArchiveDestination() {
            @Override
            Optional<NavigableSet<String>> selection() {
                return selection;
            }

            @Override
            OutputStream create(ArchivedFile file) throws IOException {
                return filter.accepts(file.name().value(), file.bytes())
                        ? accepted.create(file)
                        : OutputStream.nullOutputStream();
            }

            @Override
            void createDirectory(String name) throws IOException {
                if (filter.accepts(name + "/", 0)) {
                    accepted.createDirectory(name);
                }
            }

            @Override
            void sync() throws IOException, InterruptedException {
                accepted.sync();
            }

            @Override
            void close() {
                accepted.close();
            }
        };
    }

    /** Returns the paths of the only files that need to be read, in the order of an archive; empty if all must be read. */
    Optional<NavigableSet<String>> selection() {
        return Optional.empty();
    }

    /** Creates a file. The caller writes and closes it before it creates the next file. */
    abstract OutputStream create(ArchivedFile file) throws IOException;

    /** Creates an empty directory. */
    void createDirectory(String name) throws IOException {}

    /** Waits until all created files are on the disk. */
    void sync() throws IOException, InterruptedException {}

    /** Stops the background work. Created files stay. */
    void close() {}
}
