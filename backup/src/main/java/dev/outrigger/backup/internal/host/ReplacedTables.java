package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The copies of tables that restores of the node have replaced in one data directory. Of each table, the oldest and the newest stay for
 * {@link #MAX_AGE}. They go earlier, the newest first, if the volume is short of space.
 *
 * <p>No method fails for a fault of the disk: it is reported to the {@link #leftovers}, and a later call tries again. Safe for use by many threads.
 */
public interface ReplacedTables {

    Duration MAX_AGE = Duration.ofDays(7);

    /** The volume is short of space if less than its size divided by this number is free. */
    int RESERVE = 10;

    /**
     * A replaced table.
     *
     * @param directory has the files as they were in the table's own directory
     * @param time when it was set aside
     */
    record Copy(TableName table, Path directory, Instant time) {}

    /** Sets the clock that dates the copies and lets them expire. */
    void useClock(InstantSource clock);

    /** Tells whether a node has these tables as its source or target. */
    boolean isClaimed();

    /** Returns what cannot be removed from this data directory, whether it is a replaced table or a temporary file. */
    Leftovers leftovers();

    /** Returns the copies, the newest first. */
    List<Copy> copies();

    /** Returns the directory that would get the copy of a table; empty if a restore would replace no file now. */
    Optional<Path> placeFor(TableName table);

    /** Tells whether a restore has replaced files of a table, and has not dropped them yet. */
    boolean awaitsDrop(RestoreId restore, TableName table);

    /** Returns the copy that a restore has made, while it stays. */
    Optional<Path> find(RestoreId restore, TableName table);

    /** Returns the copy that would go if a table got another one, because it would be neither the oldest nor the newest. */
    Optional<Path> displacedByNext(TableName table);

    /** Tells whether the volume would be short of space after a restore that writes so many bytes and replaces these tables. */
    boolean wouldBeShort(long restoredBytes, Collection<TableName> replaced);

    /** Returns how much space the removal of all copies would free. Visits all their files. */
    long removableBytes();

    /** Removes copies, the newest first, until so many more bytes are free or no copy is left. */
    void makeRoom(long missingBytes, String job);

    /** Gives up a copy at the operator's request, and tells whether that has worked. {@link #free} deletes its files. */
    boolean discard(Copy copy);

    /** Gives up the copies whose time is over, and tells whether {@link #free} has work. Deletes no file, so it is fast. */
    boolean expire();

    /** Deletes the files of the copies that were given up, and further copies while the volume is short of space. An interrupt ends it. */
    void free();
}
