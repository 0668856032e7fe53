package dev.outrigger.backup.internal.host;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static dev.outrigger.backup.internal.host.UnixFileAttributes.GROUP;
import static dev.outrigger.backup.internal.host.UnixFileAttributes.OWNER;
import static dev.outrigger.backup.internal.host.UnixFileAttributes.SETGID;
import static dev.outrigger.backup.internal.host.UnixFileAttributes.STICKY;

import dev.outrigger.backup.internal.disk.ParallelFileSync;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.FileModes;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * Completes the staged files of a table while no other user can reach them: adds the empty directories, and sets the modes.
 *
 * <p>The files were created with all permissions that the group may get under the umask. This class removes those that the group did not have in the
 * backup, or does not have in the table that is replaced. The owner gets the recorded permissions, or else those of the replaced file. It can always
 * read a file and change a directory, since the node must back them up, move them and delete them.
 *
 * <p>A second run changes nothing. Used by one thread, once.
 */
public final class StagedTableAttributes extends SimpleFileVisitor<Path> {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final int OWNER_READ = 0400;
    private static final int GROUP_READ = 0040;
    private static final int GROUP_EXECUTE = 0010;

    private final DirectoryMetadata schema;
    private final Path root;
    private final Optional<Path> replaced;
    private final ParallelFileSync diskSync;
    private long refused;

    private StagedTableAttributes(
            DirectoryMetadata schema, Path root, Optional<Path> replaced, ParallelFileSync diskSync) {
        this.schema = schema;
        this.root = root;
        this.replaced = replaced;
        this.diskSync = diskSync;
    }

    /** Creates the directory of a staged table with the group of the directory that it will replace, which may not exist. */
    public static void createLike(Path replaced, Path staged, TableName table) throws IOException {
        if (!FileModes.like(replaced).createReplacement(staged)) {
            LOG.warn(
                    "The restored files of table {} stay private, since this process may not give them the group of {}."
                            + " If that group needs them, add the user of the process to it",
                    table,
                    replaced);
        }
    }

    /** Completes a table that will replace a directory, which may not exist. */
    public static void complete(StagedTable staged, Path replaced) throws IOException {
        long refused = complete(staged.description(), staged.shards().get(0).directory(), Optional.of(replaced));
        if (refused > 0) {
            LOG.warn(
                    "The file system refuses to set the modes of {} restored files and directories of table {}."
                            + " Check who may read them, or use a file system with POSIX modes",
                    refused,
                    staged.table());
        }
    }

    /**
     * Completes the only shard of a table that replaces nothing.
     *
     * @return how many modes the file system has refused
     */
    public static long complete(TableDescription description, Path shard) throws IOException {
        return complete(description, shard, Optional.empty());
    }

    /**
     * Completes the only shard of a table.
     *
     * @param replaced the directory that it will replace, which may not exist
     * @return how many modes the file system has refused
     */
    public static long complete(TableDescription description, Path shard, Optional<Path> replaced) throws IOException {
        DirectoryMetadata schema = DirectoryMetadata.of(description);
        Path root = shard.normalize();
        FileModes modes = FileModes.inStaged(root);
        for (String name : schema.emptyDirectories()) {
            DurableFile.createDirectories(resolve(root, name), modes);
        }
        Optional<Path> existing = replaced.filter(Files::isDirectory);
        boolean knowsModes = schema.directoryModes().isPresent() || existing.isPresent();
        if (!knowsModes
                || !Files.isDirectory(root)
                || UnixFileAttributes.read(root).isEmpty()) {
            return 0;
        }
        try (ParallelFileSync diskSync = new ParallelFileSync(root)) {
            StagedTableAttributes tree = new StagedTableAttributes(schema, root, existing, diskSync);
            Files.walkFileTree(root, tree);
            diskSync.await();
            return tree.refused;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the modes of restored files were synced to disk");
        }
    }

    private static Path resolve(Path table, String name) throws TableException {
        Path directory = RestorePathMapper.resolve(table, name, "directory").normalize();
        if (!directory.startsWith(table)) {
            throw new TableException("The backup lists the directory " + quoted(name)
                    + ", which is outside its table. No node writes that, so restore another backup, and check"
                    + " who can write to the location.");
        }
        return directory;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) throws IOException {
        setMode(directory, schema.directoryModes());
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        if (attributes.isRegularFile()) {
            setMode(file, schema.fileModes());
        }
        return FileVisitResult.CONTINUE;
    }

    private void setMode(Path path, Optional<TableFileModes> modes) throws IOException {
        String name = root.relativize(path).toString();
        UnixFileAttributes staged = UnixFileAttributes.read(path).orElseThrow();
        Optional<Integer> present = modeOfReplaced(name, staged);
        Optional<Integer> wanted = modes.map(recorded -> recorded.of(name)).or(() -> present);
        if (wanted.isEmpty()) {
            return;
        }
        int mode = modeOf(staged, wanted.get(), present.orElse(GROUP));
        // Only if it differs: any chmod by a user outside the group clears an inherited setgid bit.
        if (mode == staged.permissions()) {
            return;
        }
        // Under systemd's RestrictSUIDSGID, no chmod may keep that bit.
        if (UnixFileAttributes.tryChangeMode(path, mode)
                || ((mode & SETGID) != 0 && UnixFileAttributes.tryChangeMode(path, mode & ~SETGID))) {
            diskSync.add(name);
        } else {
            refused++;
        }
    }

    private Optional<Integer> modeOfReplaced(String name, UnixFileAttributes staged) throws IOException {
        if (replaced.isEmpty()) {
            return Optional.empty();
        }
        try {
            return UnixFileAttributes.read(replaced.get().resolve(name))
                    .filter(staged::hasTypeOf)
                    .map(file -> file.modeFor(staged.group()));
        } catch (AccessDeniedException e) {
            return Optional.of(staged.mode() & OWNER); // Private even to this process.
        } catch (FileSystemException e) {
            return Optional.empty(); // Missing or broken, which is why it is restored.
        }
    }

    private static int modeOf(UnixFileAttributes staged, int wanted, int present) {
        if (staged.isDirectory()) {
            return (staged.mode() & (SETGID | (wanted & present & GROUP))) | ((wanted | present) & STICKY) | OWNER;
        }
        int allowed = staged.mode() & present & GROUP;
        if ((allowed & GROUP_READ) != 0) {
            allowed |= GROUP_EXECUTE; // No file is created executable, and to run one shows no more than to read it.
        }
        return (wanted & (OWNER | allowed)) | OWNER_READ;
    }
}
