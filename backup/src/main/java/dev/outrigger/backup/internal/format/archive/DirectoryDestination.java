package dev.outrigger.backup.internal.format.archive;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.disk.ParallelFileSync;
import dev.outrigger.backup.internal.disk.SyncingOutputStream;
import dev.outrigger.backup.internal.host.RestorePathMapper;
import dev.outrigger.internal.file.FileFailures;
import dev.outrigger.internal.file.FileModes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Creates files under a directory that nobody else changes meanwhile. They take its group, and the permissions of that group.
 *
 * <p>A directory and its small files are forced to the disk when the archive continues with another one. Names are sorted, so the directory
 * is complete then and is forced only once. A large file is forced as soon as it is complete, so that the disk is never idle. Not thread-safe.
 */
final class DirectoryDestination extends ArchiveDestination {

    /** The number of files of one directory whose names are kept until they are forced to the disk. */
    private static final int MAX_UNSYNCED = 1_000;

    /** Longer files are forced at once. */
    private static final int MAX_SMALL_BYTES = 1 << 20;

    /** The name of the root. */
    private static final String ROOT = "";

    private final Path root;
    private final ParallelFileSync diskSync;

    // Names instead of paths: there can be many, and a path needs several times the memory.
    private final Set<String> directories = new HashSet<>();
    private final List<String> unsyncedFiles = new ArrayList<>();
    private Optional<String> largeFile = Optional.empty();
    private String currentDirectory = ROOT;
    private FileModes modes = FileModes.PRIVATE;

    DirectoryDestination(Path root) {
        this.root = root;
        this.diskSync = new ParallelFileSync(root);
    }

    @Override
    OutputStream create(ArchivedFile archived) throws IOException {
        try {
            return createFile(archived);
        } catch (IOException e) {
            throw FileFailures.at(root, e);
        }
    }

    @Override
    void createDirectory(String name) throws IOException {
        try {
            RestorePathMapper.resolve(root, name, "directory");
            createDirectories(name);
        } catch (IOException e) {
            throw FileFailures.at(root, e);
        }
    }

    private OutputStream createFile(ArchivedFile archived) throws IOException {
        syncLargeFile();
        String name = archived.name().value();
        Path file = RestorePathMapper.resolve(root, name, "file");
        String directory = directoryOf(name);
        if (!directory.equals(currentDirectory) || unsyncedFiles.size() == MAX_UNSYNCED) {
            syncFiles();
            currentDirectory = directory;
        }
        createDirectories(directory);
        OutputStream out = new SyncingOutputStream(modes.createFile(file), file);
        if (archived.bytes() > MAX_SMALL_BYTES) {
            largeFile = Optional.of(name);
        } else {
            unsyncedFiles.add(name);
        }
        return out;
    }

    private static String directoryOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /**
     * Creates a directory and its parents, unless the archive has created them already. If it exists anyway, the file system treats two names of the
     * archive as equal, for example because it ignores case.
     */
    private void createDirectories(String name) throws IOException {
        if (directories.contains(name)) {
            return;
        }
        if (!name.equals(ROOT)) {
            createDirectories(directoryOf(name));
            modes.createDirectory(root.resolve(name));
        } else if (Files.isDirectory(root, NOFOLLOW_LINKS)) {
            modes = FileModes.inStaged(root);
        } else {
            throw new NotDirectoryException(root.toString());
        }
        directories.add(name);
    }

    /** Forces the last file if it was large: it is complete now. */
    private void syncLargeFile() throws IOException {
        if (largeFile.isPresent()) {
            diskSync.addLarge(largeFile.get());
            largeFile = Optional.empty();
        }
    }

    private void syncFiles() throws IOException {
        for (String file : unsyncedFiles) {
            diskSync.add(file);
        }
        unsyncedFiles.clear();
    }

    @Override
    void sync() throws IOException, InterruptedException {
        try {
            syncLargeFile();
            syncFiles();
            directories.add(ROOT); // The shard may have no files.
            for (String directory : directories) {
                diskSync.add(directory);
            }
            diskSync.await();
        } catch (IOException e) {
            throw FileFailures.at(root, e);
        }
    }

    @Override
    void close() {
        diskSync.close();
    }
}
