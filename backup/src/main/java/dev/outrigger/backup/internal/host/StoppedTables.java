package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The data directory of a stopped node, as the backup tool sees it. The node's own code gives the answers, so that the two cannot disagree.
 * Used by one thread.
 */
public interface StoppedTables {

    /** The file in the directory of the library that a process locks while it uses the tables. */
    String LOCK = "lock";

    /**
     * Looks at the directory of a builder, which need not exist. Creates nothing.
     *
     * @param steps is called before each change of the file system
     */
    static StoppedTables of(StoppedTablesOwner builder, Consumer<String> steps) throws IOException {
        return builder.finder.find(steps);
    }

    /** Returns the directory of the library, which may not exist. */
    Path own();

    /** Returns what cannot be removed from the directory of the library. */
    Leftovers leftovers();

    /** Returns where the directory of the library would be if a node used the data directory with the other layout. */
    List<Path> ownOfOtherLayout() throws IOException;

    /**
     * Says that a directory holds backups, and so is no table.
     *
     * @throws IllegalArgumentException if it is within the only table
     */
    void reserveBackups(Path directory) throws IOException;

    /** Says that a directory or a file belongs to the state of the node, and so is in no table. */
    void reserveState(Path path) throws IOException;

    /** Lists the tables, including those that an interrupted restore of the node was about to put in place. */
    List<TableName> tables() throws IOException;

    /** Lists the {@link #tables} that may have data. Leaves out those that consist only of directories, which scripts, images and mounts create. */
    List<TableName> filledTables() throws IOException;

    /** Records which tables have files now, so that the node later learns that the directory was empty, even if a restore has filled it. */
    void recordFiles() throws IOException;

    /** Returns the directory of a table, which may not exist. */
    Path directory(TableName table) throws TableException;

    /** Returns why a table could not be put in place under this name; empty if it could. */
    Optional<String> whyNotRestorable(TableName table) throws IOException;

    /** Tells whether a restore has put a table in place. */
    boolean isInPlace(RestoreId restore, TableName table) throws IOException;

    /**
     * Reverts what interrupted restores of the node have begun, as its next start would.
     *
     * @return the directories of those that cannot be reverted, since both an old and a new table exist; they contain the old one
     */
    List<Path> revertInterrupted() throws IOException;
}
