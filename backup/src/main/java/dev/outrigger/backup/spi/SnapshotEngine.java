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
     * @param name has only letters, digits and {@code _}
     * @throws Exception if the snapshot fails; the backup tries twice more, with other names
     */
    void takeSnapshot(String name) throws Exception;

    /**
     * Replaces the data of the whole cluster with a snapshot, and returns when that is durable. Called on the member whose name sorts first, when
     * each member has its part back under the original name. It must change neither the files of the snapshot nor the {@link PlanStore}.
     *
     * <p>It is called again if it throws, or if the process ends during the call or right after it. So it must cope with data that an earlier call has
     * removed or restored.
     *
     * @throws Exception if the snapshot was not restored. The old data should then be unchanged, since the members serve it again if the
     *     restore is canceled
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
