package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells which entries of a data directory had files before the engine could create new ones. Safe for use by many threads. */
public interface FilesAtStart {

    /**
     * Returns the tables that had files at the start; empty if a node has already recorded this start.
     *
     * @param reserved the state directory and the directories with backups. An entry that contains one of them is not a table
     */
    Optional<Set<TableName>> found(List<Path> reserved);

    /** Returns the tables that have files now. */
    Set<TableName> filled(List<Path> reserved) throws IOException;

    /** Discards what was found at this start. Called after the node has stored what it needs of it. */
    void forget() throws IOException;
}
