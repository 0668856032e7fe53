package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where the tables of a host are on its disks, as far as the library knows it. Texts are for clients. Safe for use by many threads. */
public interface TableLayout {

    /** Returns the layout of a source or a target. */
    static TableLayout of(Object host) {
        return host instanceof TableLayoutOwner owner ? owner.layout : CompositeTableLayout.OF_PROCESS;
    }

    /**
     * Says that a directory of the library is in no table.
     *
     * @param content what is stored there, for people
     * @throws IllegalArgumentException if the host has declared a table that contains the directory
     */
    default void reserve(String content, Path directory) throws IOException {}

    /** Says that a file beside the reserved directories is no data of the host. Neither are the hidden files beside it. */
    default void reserveFile(Path file) {}

    /** Returns the table that contains a location. This is possible, since a root may contain the tables. The table may not exist yet. */
    default Optional<TableName> tableAround(Location location) throws IOException {
        return location instanceof FileLocation file ? tableAround(file.directory()) : Optional.empty();
    }

    /** Returns the table that contains a directory. The table may not exist yet. */
    default Optional<TableName> tableAround(Path directory) throws IOException {
        return Optional.empty();
    }

    /** Says why a directory of this name is no table. Earlier versions may have backed it up as one. */
    default Optional<String> whyNoTable(TableName table) throws IOException {
        return Optional.empty();
    }

    /** Tells whether the host is known to have only one table, so that a restore under another name is refused. */
    default boolean hasOneTable() {
        return false;
    }

    /** Returns why a restore could not put a table in place under this name; empty if it could. */
    default Optional<String> whyNotRestorable(TableName table) throws IOException {
        return Optional.empty();
    }

    /** Returns an obstacle for each table of the host that a restore could not replace. Reads the disk, and may call the host. */
    default List<RestoreObstacle> obstacles() throws IOException {
        return List.of();
    }

    /** Tells whether two tables, whose snapshots were taken by one call, are of the same moment. */
    default boolean shareMoment(TableName one, TableName other) {
        return true;
    }

    /** Names what a backup of all tables leaves out. */
    default List<String> warnings() throws IOException {
        return List.of();
    }

    /** Names what a snapshot leaves out, and what would prevent its restore. */
    default List<BackupWarning> warnings(TableSnapshot snapshot) throws IOException {
        return List.of();
    }

    /** Returns the tables that restores have set aside in each data directory. */
    default List<ReplacedTables> replacedTables() {
        return List.of();
    }

    /** Returns where a restore may have left a marker. Lists a directory, but touches no entry of it and does not call the host. */
    default List<RestoreMarkerFile> markerFiles() throws IOException {
        return List.of();
    }

    /**
     * Returns the inodes of a table's files whose status has changed since the last snapshot was removed. Such a file may have been overwritten
     * under its old modification time. Visits all files of the table. Ask before the first snapshot, whose links change the status too.
     */
    default Set<Long> touchedFiles(TableName table) {
        return Set.of();
    }

    /** Returns the data directories. Does not touch the disk. */
    default List<Path> dataDirectories() {
        return List.of();
    }

    /** Returns what each data directory had at the start. */
    default List<FilesAtStart> filesAtStart() {
        return List.of();
    }

    /** Returns the closed tables of each data directory, for the node to watch. */
    default List<ClosedTables> closedTables() {
        return List.of();
    }
}
