package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.spi.TableName;
import java.util.List;

/** The tables that a job has closed, and that the host has failed to open since. Safe for use by many threads. */
public interface ClosedTables {

    /** Returns for clients what has closed each table, sorted by table. */
    List<String> reasons();

    /** Tells whether the host has a table beside these. Reads the disk, and calls the host. */
    boolean hasOtherTable();

    /** Says that these tables are the source or the target of a node. No other node reports them from now on, even after that one has closed. */
    void claim();

    boolean isClaimed();

    /** Tells whether nobody watches and no table is closed. */
    boolean isUnused();

    /** Replaces the listener for changes of {@link #reasons}, and resumes the tries if they were stopped. */
    void watch(Runnable listener);

    /** Removes a listener and stops the tries, unless another listener has replaced it. */
    void unwatch(Runnable listener);

    /** Ends the tries for a table that is open or dropped. Does not wait for the host. */
    void remove(TableName table);
}
