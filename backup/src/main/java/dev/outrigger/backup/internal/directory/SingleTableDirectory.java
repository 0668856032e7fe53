package dev.outrigger.backup.internal.directory;

import static dev.outrigger.backup.internal.host.TableException.quoted;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.store.NodePhrase;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.text.IoCause;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A data directory that is one table. Its parent may belong to others, so that is never listed. Safe for use by many threads.
 *
 * <p>A restore renames the directory, so the files of the library are beside it. Where they cannot be, they are within it: backups then
 * work, and restores are refused.
 */
final class SingleTableDirectory extends DataDirectory {

    /** Not the name of the directory, which can differ on the node that restores it. */
    private static final TableName TABLE = new TableName("data");

    /** The entries of the directory that do not belong to the engine. */
    static final Set<String> FOREIGN = Set.of(OWN, TableDirectorySwap.ORIGIN, ReservedDirectories.LOST_AND_FOUND);

    /** The maximum number of symbolic links to follow, as in Linux. */
    private static final int MAX_LINKS = 40;

    private static final String USE_SUBDIRECTORY = NodePhrase.USE_SUBDIRECTORY + ". The backups stay valid";

    private final Path directory;

    /** The reserved directories that are not yet known to be outside the table, each with a description of its content. */
    private final Map<Path, String> reserved = new ConcurrentHashMap<>();

    static SingleTableDirectory open(DirectorySettings settings) throws IOException {
        return open(settings, true);
    }

    /** Returns the data directory without creating anything on the disk. */
    static SingleTableDirectory find(DirectorySettings settings) throws IOException {
        return open(settings, false);
    }

    private static SingleTableDirectory open(DirectorySettings settings, boolean createsParent) throws IOException {
        Path directory = resolve(settings.root);
        Path parent = directory.getParent();
        if (parent == null || (Files.exists(directory) && !Files.isDirectory(directory))) {
            throw new IOException("The data directory " + settings.root + " is "
                    + (parent == null ? "the root of the file system" : "a file")
                    + ". Give the path of a directory that has only the files of the engine.");
        }
        if (Files.isSymbolicLink(settings.root) && !Files.exists(parent)) {
            throw new IOException("The data directory " + settings.root + " is a link into " + parent
                    + ", which is missing. Mount its volume, or correct the link.");
        }
        try {
            if (!createsParent && Files.notExists(parent)) {
                return new SingleTableDirectory(settings, directory, ownBeside(directory));
            }
            DurableFile.createDirectories(parent);
            return new SingleTableDirectory(settings, directory, chooseOwn(settings, parent, directory));
        } catch (FileSystemException e) {
            throw new IOException(
                    "Cannot use the data directory " + settings.root + ": "
                            + IoCause.of(e).clause() + " at " + e.getFile() + ". "
                            + (e instanceof AccessDeniedException || e instanceof FileAlreadyExistsException
                                    ? "That must be a directory that the user of this process owns and may write to."
                                    : IoCause.of(e).remedy()),
                    e);
        }
    }

    private SingleTableDirectory(DirectorySettings settings, Path directory, Path own) {
        super(settings, own, own);
        this.directory = directory;
    }

    /** Follows links, also one whose target is missing, as it is between the two renames of a restore. */
    private static Path resolve(Path given) throws IOException {
        Path path = ReservedDirectories.realPath(given);
        for (int links = 0; Files.isSymbolicLink(path); links++) {
            if (links == MAX_LINKS) {
                throw new TableException(IoCause.LINK_LOOP.explain("Cannot use the data directory"));
            }
            path = ReservedDirectories.realPath(path.resolveSibling(Files.readSymbolicLink(path)));
        }
        return path;
    }

    /** Returns the usual place for the files of the library. */
    static Path ownBeside(Path directory) {
        return directory.resolveSibling("." + directory.getFileName() + OWN);
    }

    /** Tells whether a path has a name that {@link #ownBeside} could return. */
    static boolean isOwnBeside(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.startsWith(".") && name.endsWith(OWN) && !name.equals(OWN);
    }

    private static Path chooseOwn(DirectorySettings settings, Path parent, Path directory) throws IOException {
        Path beside = ownBeside(directory);
        Path within = directory.resolve(OWN);
        boolean exists = Files.exists(beside, NOFOLLOW_LINKS); // It may have the table of an interrupted restore.
        if (MountPoints.read(settings.process).isMountPoint(directory)
                || !(exists || RenamePermissionCheck.mayChange(parent))) {
            if (!Files.isWritable(directory)) {
                throw new AccessDeniedException(directory.toString());
            }
            return within;
        }
        // In a parent such as /tmp, anybody could have created it.
        if (exists
                && (!Files.isDirectory(beside, NOFOLLOW_LINKS)
                        || !Files.isWritable(beside)
                        || renameRules(settings, beside).isKeptByStickyBit(beside))) {
            throw new AccessDeniedException(beside.toString());
        }
        if (Files.isDirectory(within)) { // A process that has started with other permissions has its lock there.
            DataDirectoryLock.requireFree(within, settings.root);
        }
        return beside;
    }

    private static RenamePermissionCheck renameRules(DirectorySettings settings, Path own) throws IOException {
        return RenamePermissionCheck.read(settings.process, own, USE_SUBDIRECTORY, USE_SUBDIRECTORY);
    }

    /** Does not follow the links of the path yet: the start must not wait for the volume of a backup root. */
    @Override
    public void reserve(String content, Path other) {
        if (containsByName(other)) {
            throw new IllegalArgumentException(
                    "The data directory " + settings.root + " holds " + content + " in " + other
                            + ", which a restore would replace. Choose a state directory and backup locations outside it.");
        }
        reserved.put(other.toAbsolutePath(), content);
    }

    private boolean containsByName(Path other) {
        Path path = other.toAbsolutePath().normalize();
        return path.startsWith(directory) || path.startsWith(settings.root.normalize());
    }

    @Override
    public Optional<TableName> tableAround(Path other) {
        return containsByName(other) || ReservedDirectories.realPath(other).startsWith(directory)
                ? Optional.of(TABLE)
                : Optional.empty();
    }

    @Override
    List<TableName> tables() throws IOException {
        return exists(TABLE) ? List.of(TABLE) : List.of();
    }

    @Override
    boolean hasTable(Predicate<TableName> counts) throws IOException {
        return tables().stream().anyMatch(counts);
    }

    /** An empty directory is no table. Otherwise backups of a new disk would displace those with the data. */
    @Override
    boolean exists(TableName table) throws IOException {
        if (!table.equals(TABLE)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.anyMatch(
                    entry -> !FOREIGN.contains(String.valueOf(entry.getFileName())) && !RunFiles.areAllOf(entry));
        } catch (NoSuchFileException e) {
            return false;
        } catch (AccessDeniedException e) {
            return true; // Its snapshot fails, and says why.
        }
    }

    @Override
    boolean hasData(TableName table) throws IOException {
        Optional<RestoreObstacle> misplaced = findMisplaced();
        if (misplaced.isPresent()) {
            throw new TableException(misplaced.get().describe());
        }
        return exists(table);
    }

    /** The only table is never dropped. While its directory is gone, the engine stays closed, and the node unready. */
    @Override
    boolean isDeleted(TableName table) throws IOException {
        if (Files.notExists(directory)) {
            throw new NoSuchFileException(directory.toString());
        }
        return false;
    }

    @Override
    Path directory(TableName table) throws TableException {
        if (!table.equals(TABLE)) {
            throw new TableException(describeOther(table));
        }
        return directory;
    }

    @Override
    Path realDirectory(TableName table) {
        return directory;
    }

    @Override
    public boolean hasOneTable() {
        return true;
    }

    /** Refuses other tables instead of skipping them: in a backup that has others, {@code data} is only a part of the engine's files. */
    @Override
    Optional<String> whyNotReplaceable(TableName table) throws IOException {
        return table.equals(TABLE)
                ? obstaclesOnDisk().stream().findFirst().map(RestoreObstacle::describe)
                : Optional.of(describeOther(table));
    }

    private static String describeOther(TableName table) {
        return "This node has only the table '" + TABLE + "', and cannot have a table " + quoted(table.value()) + "."
                + " If a table of the backup has all files of the engine, restore it under that name with rename."
                + " To get the files elsewhere, use extract of the backup tool.";
    }

    @Override
    List<RestoreObstacle> obstaclesOnDisk() throws IOException {
        Optional<RestoreObstacle> ofSystem = renameRules(settings, own).check(TABLE, directory);
        return findMisplaced().or(() -> ofSystem).or(this::findUseByProcess).stream()
                .toList();
    }

    /** Finds an obstacle that also prevents backups: the path now leads elsewhere, or the table contains the state or backups. */
    private Optional<RestoreObstacle> findMisplaced() throws IOException {
        String cause = "Table '" + TABLE + "' can be neither backed up nor replaced, since ";
        if (!resolve(settings.root).equals(directory)) {
            return Optional.of(new RestoreObstacle(
                    cause + "its path leads to another directory than at the start", "Restart the node"));
        }
        reserved.keySet().removeIf(other -> tableAround(other).isEmpty());
        return reserved.values().stream()
                .sorted()
                .findFirst()
                .map(content -> new RestoreObstacle(
                        cause + "it holds " + content,
                        "Stop the node, and move the state directory and the roots of backups out of the table"));
    }

    private Optional<RestoreObstacle> findUseByProcess() {
        if (own.startsWith(directory)) {
            return Optional.of(RestoreObstacle.of(
                    TABLE, "the node could not use its parent directory at the start", "Restart the node"));
        }
        // Relative paths would lead the engine to the old files, which the restore then deletes.
        return ReservedDirectories.realPath(Path.of("").toAbsolutePath()).startsWith(directory)
                ? Optional.of(RestoreObstacle.of(
                        TABLE, "it holds the working directory of the process", NodePhrase.START_ELSEWHERE.toString()))
                : Optional.empty();
    }

    @Override
    public List<String> warnings() throws IOException {
        return exists(TABLE)
                ? List.of()
                : List.of("The directory of table " + TABLE + " is empty or missing, so there is nothing to back up."
                        + " If it should have data, check that its volume is mounted.");
    }
}
