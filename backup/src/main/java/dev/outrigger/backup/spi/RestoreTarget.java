package dev.outrigger.backup.spi;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Receives restored tables. Implemented by the host.
 *
 * <pre>
 *   stage … stage ──► validate ──► commit ──► drop
 *        │                └────────────┴────► abort
 *        ├──────────► rehearse ──► abort
 *        └──────────► abort
 * </pre>
 *
 * <p>Called on worker threads of the sidecar, by one thread at a time for each table of a restore; only {@code stage} is called for several
 * shards at once. The process may end at any moment, and the restore continues after the next start.
 * So every method that changes something may be called again for the same restore and table, and must then do only what is left to do.
 *
 * <p>In a cluster, every member has a target for its own replicas. Each member stages the shards that it has replicas of, and {@code
 * commit} is called when the shards of all members are staged. The host coordinates its members where necessary, for instance by a command
 * in a replicated log. {@code commit} returns when this member has put the table in place. It may be called on one member long before it is
 * called on another, for instance because that member is down.
 *
 * <p>While a missing table is restored, the node stays ready if {@link BackupSource#tables} lists other tables and it has no replacement
 * notice. So a client may create the table meanwhile. Unless the mode is {@code overwrite}, that table must stay:
 *
 * <ul>
 *   <li>On a single node, {@code commit} must check {@link StagedTable#replaces} under the lock that the creation of a table takes.
 *   <li>In a cluster, the library asks {@link #exists} right before the members decide to switch. A table that is created after that is
 *       replaced in every mode, so do not let clients create a table that {@link #staged} lists. A member that still lists a table of that
 *       name after the decision is not ready until its {@code commit} has succeeded.
 * </ul>
 */
public interface RestoreTarget {

    /**
     * Tells whether a table exists now; in a cluster, on any member.
     *
     * @throws Exception if this is unknown
     */
    boolean exists(TableName table) throws Exception;

    /**
     * Returns how many bytes can be staged; {@link Long#MAX_VALUE} if this is unknown.
     *
     * @throws Exception if the file system fails
     */
    long usableBytes() throws Exception;

    /**
     * Returns the directory for the files of one shard. Each restore, table and shard must have its own directory. It must be on the file
     * system of the table's data, and accessible only to the user of the process. Creates the directory if it does not exist, and leaves
     * its content as it is.
     *
     * <p>The restored files are private. To share them, give the directory permissions for its group and none for others, and keep its parent
     * private. The files then take that group and its permissions, within the umask.
     *
     * @throws Exception if the directory cannot be created
     */
    Path stage(RestoreId restore, TableName table, int shard) throws Exception;

    /**
     * Checks that the engine can use the staged files, and refuses them otherwise. The default accepts all files. Called
     * before {@link #commit}, while the node serves the old table, so this method must change neither that table nor the
     * staged files. In a cluster, each member checks its own shards before the members decide to switch.
     *
     * @throws Exception to refuse the files. The table then fails, and stays as it was on all members. The message goes
     *     to the log
     */
    default void validate(StagedTable staged) throws Exception {}

    /**
     * Puts a table in place, completely and atomically: at any time, even after a crash, there is either the old table
     * or the staged one. Does nothing if this restore has put this table in place before. In a cluster, the members
     * have already decided that an existing table is replaced. This method is then called until it succeeds, until a
     * later restore supersedes this one, or until the job is canceled while {@link #isInPlace} is false on all members.
     *
     * <p>On a single node, if this method throws anything but a {@link TableExistsException}, the library calls it once
     * more. If the second call throws too, the library asks {@link #isInPlace}. If that returns false, the table fails
     * and {@link #abort} follows. A repeated call in the same process finds the staged files as the previous call left
     * them. After a restart, a shard is downloaded again only if its number of files has changed.
     *
     * @throws TableExistsException if a table exists that must not be replaced; the restore then skips or fails it, as its mode says
     * @throws Exception if the table was not put in place; the old table is unchanged
     */
    void commit(StagedTable staged) throws Exception;

    /**
     * Tells whether this restore has put this table in place, and nothing has replaced it since. Returns false if
     * {@link #commit} was never called. Once the answer is true, it must stay true after later writes to the table and
     * after a power failure. If this method throws, nothing is removed, and the job asks again in its next attempt.
     *
     * <p>In a cluster, false lets a canceled restore end, and {@link #abort} follows. So throw while a failed {@code commit}
     * has switched only some shards, or may still take effect. The member then calls {@code commit} again. After such a
     * cancellation, each member asks once a second until another restore has replaced the table. A member whose answer
     * turns true is not ready, because it has other data than the rest.
     *
     * @throws Exception if this is unknown
     */
    boolean isInPlace(RestoreId restore, TableName table) throws Exception;

    /**
     * Removes the replaced table and remaining staged files. Called after {@link #commit}.
     *
     * @throws Exception if something could not be removed; it is tried again later
     */
    void drop(RestoreId restore, TableName table) throws Exception;

    /**
     * Runs a test restore: opens the staged table beside the live ones, reads what its fingerprints need, and closes
     * it. This must change neither the live tables nor the state that the node reports. {@link #abort} follows in any
     * case. Meanwhile, the same table may be backed up, or put in place by a restore. In a cluster, the table has only
     * the shards that this member leads.
     *
     * @return the fingerprint of each shard by its id, as {@link ShardDescription#fingerprint} has it; empty if this
     *     host cannot open a table beside the live ones, as by default. The library then verifies the backup instead
     * @throws Exception if the table cannot be opened; the test restore then fails
     */
    default Optional<Map<Integer, String>> rehearse(StagedTable staged) throws Exception {
        return Optional.empty();
    }

    /**
     * Removes all staged files of a table. It must never remove the live table. At startup it may also be called after
     * {@link #drop}.
     *
     * @throws Exception if something could not be removed; it is tried again later
     */
    void abort(RestoreId restore, TableName table) throws Exception;

    /**
     * Lists the staged tables of all restores, including a replaced table that has not been dropped yet. Called at the
     * start, to abort tables whose restore will not continue.
     *
     * @throws Exception if they cannot be listed
     */
    Set<Staging> staged() throws Exception;

    /**
     * A staged table.
     *
     * @param restore the id of the restore
     * @param table the name of the table
     */
    record Staging(RestoreId restore, TableName table) {}
}
