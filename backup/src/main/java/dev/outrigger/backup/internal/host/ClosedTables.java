package dev.outrigger.backup.internal.host;

import dev.outrigger.backup.spi.TableName;
import java.util.List;

/** The tables that a job has closed, and that the host has failed to open since. Safe for use by many threads. */
public interface ClosedTables {

    /** Returns the reason why each table is closed, sorted by table. Clients may read the texts. */
    List<String> reasons();

    /** Tells whether the host has a table other than the closed ones. Reads the disk, and calls the host. */
    boolean hasOtherTable();

    /** Marks these tables as the source or target of one node. From now on no other node reports them, even after that node has closed. */
    void claim();

    boolean isClaimed();

    /** Tells whether nobody watches and no table is closed. */
    boolean isUnused();

    /** Replaces the listener for changes of {@link #reasons}, and resumes the attempts to reopen tables if they were stopped. */
    void watch(Runnable listener);

    /** Removes a listener and stops the attempts to reopen tables, unless another listener has replaced it. */
    void unwatch(Runnable listener);

    /** Stops trying to reopen a table, because it is open or was dropped. Does not wait for the host. */
    void remove(TableName table);
}
