package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The data directory of a stopped node, as the backup tool sees it. The node's own code gives the answers, so that the two cannot disagree.
 * Used by one thread.
 */
public final class StoppedTables {

    /** The file in the directory of the library that a process locks while it uses the tables. */
    public static final String LOCK = "lock";

    private final DataDirectory data;
    private final Consumer<String> steps;

    /**
     * Looks at a data directory, which need not exist. Creates nothing.
     *
     * @param steps is called before each change of the file system
     */
    public static StoppedTables find(Path root, boolean isOneTable, Consumer<String> steps) throws IOException {
        DirectorySettings settings = new DirectorySettings(root, isOneTable, table -> {}, table -> {});
        return new StoppedTables(
                isOneTable ? SingleTableDirectory.find(settings) : MultiTableDirectory.find(settings), steps);
    }

    private StoppedTables(DataDirectory data, Consumer<String> steps) {
        this.data = data;
        this.steps = steps;
    }

    /** Returns the directory of the library, which may not exist. */
    public Path own() {
        return data.realOwn;
    }

    /** Returns what cannot be removed from the directory of the library. */
    public Leftovers leftovers() {
        return data.leftovers;
    }

    /** Returns where the directory of the library would be if a node used the data directory with the other layout. */
    public List<Path> ownOfOtherLayout() throws IOException {
        Path directory = ReservedDirectories.realPath(data.settings.root);
        List<Path> others = new ArrayList<>();
        if (data.settings.isOneTable) {
            others.add(directory.resolve(DataDirectory.OWN));
            others.add(directory.resolveSibling(DataDirectory.OWN));
        } else {
            others.add(SingleTableDirectory.ownBeside(directory));
            FileTree.list(directory).stream()
                    .filter(SingleTableDirectory::isOwnBeside)
                    .forEach(others::add);
        }
        others.remove(own());
        return others;
    }

    /**
     * Says that a directory holds backups, and so is no table.
     *
     * @throws IllegalArgumentException if it is within the only table
     */
    public void reserveBackups(Path directory) throws IOException {
        data.reserve("backups", directory);
    }

    /** Says that a directory or a file belongs to the state of the node, and so is in no table. */
    public void reserveState(Path path) throws IOException {
        data.reserve("the state of backups", path);
    }

    /** Lists the tables, including those that an interrupted restore of the node was about to put in place. */
    public List<TableName> tables() throws IOException {
        Set<TableName> tables = new TreeSet<>();
        for (TableName table : data.tables()) {
            if (data.whyNoTable(table).isEmpty()) {
                tables.add(table);
            }
        }
        interrupted().forEach(staged -> tables.add(staged.table()));
        return List.copyOf(tables);
    }

    /** Lists the {@link #tables} that may have data. Leaves out those that consist only of directories, which scripts, images and mounts create. */
    public List<TableName> filledTables() throws IOException {
        List<TableName> swapped = interrupted().stream().map(Staging::table).toList();
        return tables().stream()
                .filter(table -> swapped.contains(table) || mayHaveFiles(table))
                .toList();
    }

    private boolean mayHaveFiles(TableName table) {
        try (Stream<Path> entries = Files.walk(data.directory(table))) {
            return entries.anyMatch(entry -> !Files.isDirectory(entry, NOFOLLOW_LINKS) && !RunFiles.areAllOf(entry));
        } catch (IOException | UncheckedIOException e) {
            return true;
        }
    }

    private List<Staging> interrupted() throws IOException {
        return data.staging.list().stream()
                .filter(staged -> TableDirectorySwap.hasBegun(data.staging.table(staged.restore(), staged.table())))
                .toList();
    }

    /** Records which tables have files now, so that the node later learns that the directory was empty, even if a restore has filled it. */
    public void recordFiles() throws IOException {
        if (interrupted().isEmpty()) { // Otherwise a table may be missing only between its two renames.
            data.startupScan.take();
        }
    }

    /** Returns the directory of a table, which may not exist. */
    public Path directory(TableName table) throws TableException {
        return data.directory(table);
    }

    /** Returns why a table could not be put in place under this name; empty if it could. */
    public Optional<String> whyNotRestorable(TableName table) throws IOException {
        if (Files.exists(data.volume()) || !data.isSupportedSystem()) {
            return data.whyNotRestorable(table);
        }
        try { // The tool creates what is missing, so only the name can be wrong.
            data.directory(table);
            return data.whyNoTable(table).map(why -> MultiTableDirectory.describeTaken(table, why));
        } catch (TableException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Tells whether a restore has put a table in place. */
    public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        return exchange(restore, table).isInPlace();
    }

    /**
     * Reverts what interrupted restores of the node have begun, as its next start would.
     *
     * @return the directories of those that cannot be reverted, since both an old and a new table exist; they contain the old one
     */
    public List<Path> revertInterrupted() throws IOException {
        List<Path> left = new ArrayList<>();
        for (Staging staged : interrupted()) {
            try {
                exchange(staged.restore(), staged.table()).recover();
            } catch (FileAlreadyExistsException e) {
                left.add(data.staging.table(staged.restore(), staged.table()));
            }
        }
        return left;
    }

    private TableDirectorySwap exchange(RestoreId restore, TableName table) throws TableException {
        return new TableDirectorySwap(
                restore, data.directory(table), data.staging.table(restore, table), steps::accept);
    }
}
