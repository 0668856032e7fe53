package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.directory.StoppedTables;
import dev.outrigger.backup.internal.host.UnfinishedRestore;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.NodePhrase;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.file.LockFile;
import dev.outrigger.internal.text.Sentences;
import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The data directory that the command {@code restore} writes to. Checks that the restore is possible, and locks out nodes and other tools. Creates
 * nothing before {@link #lock}. Used by one thread.
 */
final class TargetDataDirectory implements AutoCloseable {

    private static final List<TableName> ONE_TABLE = List.of(new TableName("data"));
    private static final String WITH_REPLACE =
            ". The directory already has tables: add --replace to replace them; the tool then moves them aside";

    private final Path directory;
    private final boolean isOneTable;
    private final Location location;
    private final StoppedTables tables;

    private @Nullable LockFile lock;
    private boolean allowsUnlocked;

    /**
     * Fails if a process uses the directory.
     *
     * @param refusesTables whether the command will fail if the directory has tables
     */
    static TargetDataDirectory find(
            Path directory, boolean isOneTable, boolean refusesTables, Location location, Consumer<String> steps)
            throws IOException {
        if (!Files.isDirectory(PathArguments.existingAround(directory)) && !Files.isSymbolicLink(directory)) {
            throw new ToolException(
                    ExitCode.USAGE,
                    PathArguments.show(PathArguments.existingAround(directory))
                            + " is no directory. Give the data directory of the node in --to.");
        }
        TargetDataDirectory node =
                new TargetDataDirectory(directory, isOneTable, location, tables(directory, isOneTable, steps));
        node.reserve();
        node.requireUnused(refusesTables);
        return node;
    }

    private static StoppedTables tables(Path directory, boolean isOneTable, Consumer<String> steps) {
        try {
            return StoppedTables.find(directory, isOneTable, steps);
        } catch (IOException e) {
            throw new ToolException(
                    ExitCode.USAGE,
                    Sentences.join(
                            "The directory in --to cannot be used", NodePhrase.forTool(String.valueOf(e.getMessage()))),
                    e);
        }
    }

    private TargetDataDirectory(Path directory, boolean isOneTable, Location location, StoppedTables tables) {
        this.directory = directory;
        this.isOneTable = isOneTable;
        this.location = location;
        this.tables = tables;
    }

    private void reserve() throws IOException {
        // A location elsewhere is not touched yet, since its volume may hang.
        if (location instanceof FileLocation file && file.directory().startsWith(directory)) {
            reserve(file);
        }
        if (!isOneTable) {
            NonTableDirectories.reserve(directory, tables);
        }
    }

    private void reserve(FileLocation backups) throws IOException {
        try {
            tables.reserveBackups(backups.directory());
        } catch (IllegalArgumentException e) {
            throw refusal("contains the location, to which the tool never writes. Move the backups elsewhere");
        }
    }

    private void requireUnused(boolean refusesTables) throws IOException {
        for (Path other : tables.ownOfOtherLayout()) {
            if (hasLockFile(other)) {
                take(other, false).close();
            }
        }
        if (hasLockFile(tables.own())) {
            try {
                lock = take(tables.own(), refusesTables);
            } catch (IOException e) {
                lock = null; // Without locks, the tool can still look. It fails before it changes anything.
            }
        }
    }

    private static boolean hasLockFile(Path own) {
        return Files.isWritable(own.resolve(StoppedTables.LOCK));
    }

    private LockFile take(Path own, boolean refusesTables) throws IOException {
        return LockFile.tryLock(own.resolve(StoppedTables.LOCK))
                .orElseThrow(() -> refusal("is used by a node or by another restore. Stop the node, or wait for that"
                        + " restore, and try again" + (refusesTables && hasTablesToReplace() ? WITH_REPLACE : "")));
    }

    /** Tells whether the operator needs --replace. The tables of an unfinished restore do not need it. */
    private boolean hasTablesToReplace() {
        try {
            return !Files.exists(UnfinishedRestore.file(tables.own()))
                    && !tables.filledTables().isEmpty();
        } catch (IOException e) {
            return false; // The next run reports it.
        }
    }

    StoppedTables tables() {
        return tables;
    }

    /** Fails if these tables cannot be put in place, or a node could not use them there. Changes nothing. */
    void requireRestorable(List<TableName> restored) throws IOException {
        Extraction.requireOutside(directory, PathArguments.existingAround(tables.own()), location);
        if (Files.exists(directory)) {
            Extraction.requireOutside(directory, directory, location);
        }
        if (location instanceof FileLocation file && Files.exists(file.directory())) {
            if (file.directory().toRealPath().startsWith(tables.own())) {
                throw refusal("has the location among the files of the library. Move the backups elsewhere");
            }
            reserve(file);
        }
        requireLayout(restored);
        requireUserOfNode();
        for (TableName table : restored) {
            Optional<String> obstacle = tables.whyNotRestorable(table);
            if (obstacle.isPresent()) {
                throw refusal("cannot take this backup. " + NodePhrase.forTool(obstacle.get()));
            }
        }
    }

    private void requireLayout(List<TableName> restored) throws IOException {
        if (isOneTable && !restored.equals(ONE_TABLE)) {
            throw new ToolException(
                    ExitCode.USAGE,
                    "The backup has the tables " + DisplayFormats.names(restored, DisplayFormats.MAX_NAMES)
                            + ", but --one-table needs a backup with only the table data, as DirectoryTables.oneTable makes it."
                            + " Leave the option out if the node keeps each table in a subdirectory.");
        }
        if (Files.exists(tables.own())) {
            return;
        }
        Optional<Path> other =
                tables.ownOfOtherLayout().stream().filter(Files::exists).findFirst();
        if (other.isPresent()) {
            throw refusal("was used with the other layout, as " + PathArguments.show(other.get()) + " shows. "
                    + (isOneTable
                            ? "Leave out --one-table, and give the directory that contains the tables"
                            : "Add --one-table, and give the directory of the engine")
                    + ". If you mean this layout, first create the directory " + PathArguments.show(tables.own()));
        }
        // Otherwise an engine would start empty, with its files in a subdirectory that it ignores.
        if (!isOneTable && restored.equals(ONE_TABLE)) {
            throw new ToolException(
                    ExitCode.USAGE,
                    "The backup has only the table data, as DirectoryTables.oneTable backs up. Add --one-table."
                            + " If the node does keep that table in a subdirectory, first create the directory "
                            + PathArguments.show(tables.own()));
        }
    }

    /** Fails if root restores into another user's directory. Changing owners would be unsafe: that user could alter the tree while root walks it. */
    private void requireUserOfNode() throws IOException {
        if (!isRoot()) {
            return; // Other users need permissions, as the node does. A volume may belong to root and their group.
        }
        Path model = Files.exists(directory) && !Files.exists(tables.own())
                ? directory
                : PathArguments.existingAround(tables.own());
        String owner = Files.getOwner(model).getName();
        if (!owner.equals("root")) {
            throw refusal("would get files that only root can read, but " + PathArguments.show(model)
                    + " belongs to the user " + owner + ". Run the tool as the user of the node, for example with"
                    + " sudo -u. If the node runs as root, make root the owner of that directory");
        }
    }

    static boolean isRoot() {
        // On Windows, "root" is an ordinary user name.
        return File.separatorChar == '/' && "root".equals(System.getProperty("user.name"));
    }

    /** Lets {@link #lock} succeed on a file system without locks. A lock that another process has still counts. */
    void allowUnlocked() {
        allowsUnlocked = true;
    }

    /** Creates the directory of the library, and locks it until {@link #close}. */
    void lock() throws IOException {
        if (lock == null) {
            DurableFile.createDirectories(tables.own());
            try {
                lock = take(tables.own(), false);
            } catch (AccessDeniedException e) {
                throw e; // The node of another user may have the lock.
            } catch (IOException e) {
                if (!allowsUnlocked) {
                    throw ToolException.unwritable(
                            directory,
                            e,
                            "If its file system has no locks, make sure that no node or other restore uses it, and add --allow-unlocked.");
                }
            }
        }
    }

    /** Returns a failure whose message begins with the directory. */
    ToolException refusal(String predicate) {
        return new ToolException(
                ExitCode.USAGE,
                Sentences.join("The directory " + PathArguments.show(directory) + " (--to) " + predicate));
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
