package dev.outrigger.backup.spi;

import java.nio.file.Path;

/**
 * An engine that takes a snapshot of its whole cluster in one call, and restores it in one call. Each member keeps its part of a snapshot in
 * a directory with the snapshot's name. Implemented by the host, and passed to {@code ClusterSnapshots}.
 *
 * <p>Called on worker threads of the sidecar. The message of an exception goes to the log, but not to clients.
 */
public interface SnapshotEngine {

    /** Returns this member's directory of snapshots. It must not change. The library creates {@code .outrigger} there for its own files. */
    Path snapshotDirectory();

    /**
     * Takes a snapshot of the whole cluster, and returns when the part of each running member is complete. Called on one member, and only
     * once with each name. The library removes the snapshot.
     *
     * <p>A member distrusts the parts that it finds at its start. If the engine runs in another process than the sidecar, this method must therefore
     * throw if the engine of a member has died during the call.
     *
     * @param name has only letters, digits and {@code _}
     * @throws Exception if the snapshot fails; the backup tries twice more, with other names
     */
    void takeSnapshot(String name) throws Exception;

    /**
     * Checks that the engine can restore a snapshot, and changes no data. The default checks nothing. Called on the member whose name sorts first,
     * when each member has its part back under the original name. {@link #dropData} and {@link #restoreSnapshot} follow on the same member.
     *
     * @throws Exception to refuse the snapshot. The check is repeated until the restore is canceled, and the members then serve their old data again
     */
    default void checkSnapshot(String name) throws Exception {}

    /**
     * Removes the data of the whole cluster, for an engine that cannot restore over existing data. It must leave the {@link PlanStore} as it is.
     * Once it has returned true, or has thrown, no member is ready until a restore has succeeded.
     *
     * @return whether anything was removed. Also true if {@link #restoreSnapshot} can fail after it has changed data. The default removes nothing
     * @throws Exception if some data is left; the method is called again
     */
    default boolean dropData() throws Exception {
        return false;
    }

    /**
     * Replaces the data of the whole cluster with a snapshot, and returns when that is durable. It must change neither the files of the snapshot nor the
     * {@link PlanStore}. If it throws, or the process ends during the call or right after it, all three steps are repeated.
     *
     * @throws Exception if the snapshot was not restored. Unless {@link #dropData} has returned true, this call must then have left the data
     *     unchanged, since the members may serve it again
     */
    void restoreSnapshot(String name) throws Exception;

    /**
     * Tells whether the engine refills a member that has lost its disk from the other members. If so, the cluster advises a restore only if all
     * members have lost their disks. The default is false, so that one lost disk is enough.
     */
    default boolean rebalances() {
        return false;
    }
}
