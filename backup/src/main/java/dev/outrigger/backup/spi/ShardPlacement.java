package dev.outrigger.backup.spi;

import dev.outrigger.cluster.NodeAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells how the shards of the host's tables are distributed over the members of its cluster. Implemented by the host, based on its
 * consensus engine.
 *
 * <p>A backup reads each shard from its leader. A restore writes it to every member that has a replica. Members are identified by the
 * addresses that the host's {@link dev.outrigger.cluster.ClusterProvider} returns.
 *
 * <p>Called on threads of the sidecar, never on an event loop, at least once a second while a job runs. So methods should answer from local
 * state. The answer may be old, because results are checked again later, and the answers of two members may differ for some time. After an
 * exception the caller tries again. Safe for use by many threads.
 */
public interface ShardPlacement {

    /** Returns the address of this member. It must not change. */
    NodeAddress self();

    /**
     * Returns all members with the URL of their sidecar, including its path prefix if it has one: {@code http://10.0.0.7:8080}. Includes
     * this member and unreachable members, but no members that were declared dead or have left. All sidecars must have the same prefix of
     * the admin API and the same roots for backups.
     *
     * @throws Exception if the members are unknown now
     */
    Map<NodeAddress, URI> members() throws Exception;

    /**
     * Lists the tables of the whole cluster, in any order, like {@link BackupSource#tables()} on a single node.
     *
     * @throws Exception if the tables are unknown now
     */
    List<TableName> tables() throws Exception;

    /**
     * Returns the ids of all shards of a table. Empty if the table does not exist and cannot be restored under this name.
     *
     * @throws Exception if the shards are unknown now
     */
    Set<Integer> shards(TableName table) throws Exception;

    /**
     * Returns the leader of a shard; empty if this member knows none.
     *
     * @throws Exception if the leader is unknown now
     */
    Optional<NodeAddress> leader(TableName table, int shard) throws Exception;

    /**
     * Returns the members that have a replica of a shard, or will have one if the table does not exist yet. A restore writes the shard to
     * all of them. Includes members that are temporarily down, for which the restore waits, but no members that have left for good.
     *
     * <p>A member with a new disk asks this once to find out whether its shards were lost. So throw until the member has learned the placement.
     *
     * @throws Exception if the replicas are unknown now
     */
    Set<NodeAddress> replicas(TableName table, int shard) throws Exception;

    /**
     * Returns the members from which the engine can rebuild a shard. The shard counts as lost only if all of them have new disks. The default
     * is the {@link #replicas}. Override it if a shard is one member's share of the data, and the engine refills that member from others.
     * Include the replicas. A restore writes nothing to the further members.
     *
     * @throws Exception if the members are unknown now
     */
    default Set<NodeAddress> holders(TableName table, int shard) throws Exception {
        return replicas(table, shard);
    }
}
