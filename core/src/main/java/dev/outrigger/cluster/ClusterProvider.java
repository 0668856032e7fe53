package dev.outrigger.cluster;

import java.util.List;
import java.util.Set;

/**
 * Reports the state of the cluster that this node belongs to. Implemented by the host on top of its membership system: a
 * gossip protocol, a Raft group, a lock service. Only {@link #state()} is required, so a lambda is enough.
 *
 * <p>Called on sidecar threads, never on an event loop. {@link #state()} is called once a second in the background, and
 * when a client reads the cluster, so two calls may overlap, but never more. One call about shard regions may run
 * beside them. A call may take 3 seconds. A call that takes longer counts as failed and keeps running without an
 * interrupt. Until a late call in the background ends, the sidecar calls no other method but {@link #leave()}. A late
 * call for a client fails only requests of its kind, and no probe.
 * If the cluster may be slow (a read through a leader that is not available), the host
 * should return what it knows locally.
 *
 * <p>If the node has numbered shards, an id must stand for the same shard on all members.
 */
@FunctionalInterface
public interface ClusterProvider {

    /**
     * Returns the cluster as this node sees it. If this method throws, the check {@code cluster-up} fails. Note that
     * {@link Member#of} throws for an address that is not 1 to 255 visible ASCII characters.
     *
     * @throws Exception if the state is not known now; the message is shown to authorised readers only
     */
    ClusterState state() throws Exception;

    /**
     * Returns the types of shards that have regions. Default: none.
     *
     * @throws Exception if the types are not known now
     */
    default Set<String> shardTypes() throws Exception {
        return Set.of();
    }

    /**
     * Returns the shards of a type by member, in the order in which they are shown. Includes members without shards.
     * Default: an empty list.
     *
     * @param type one of {@link #shardTypes()}
     * @throws Exception if the regions are not known now
     */
    default List<ShardRegion> shardRegions(String type) throws Exception {
        return List.of();
    }

    /**
     * Removes this node from the cluster: hands over its leaderships and data, and returns when the other members no
     * longer depend on it. Before this call, the node has received no traffic for the drain delay. Called on a thread
     * of its own, without a time limit. Called again only after a failure; it should then continue, or do nothing if
     * the node has already left. The sidecar keeps running until the host closes it, which this method may do too.
     *
     * <p>The call waits while a backup or a restore has closed a table or the engine.
     *
     * <p>Only the route {@code CLUSTER_LEAVE} calls this method. A sidecar that enables that route does not start unless
     * the provider overrides it. Default: throws an {@link UnsupportedOperationException}.
     *
     * @throws Exception if the node is still in the cluster, or may be
     */
    default void leave() throws Exception {
        throw new UnsupportedOperationException(
                "The ClusterProvider does not implement leave(). Implement it, or do not enable the route CLUSTER_LEAVE.");
    }

    /**
     * Tells whether {@link #leave()} copies the shards that exist on this node only to other members, and fails if it cannot. If not, a
     * node with the only copy of a shard that is not movable leaves only with {@code ?force=true}. Called once, when the builder gets this
     * provider. Default: false.
     */
    default boolean handsOverShards() {
        return false;
    }

    /**
     * Declares another member dead, so that the cluster continues without it.
     *
     * <p>Only the route {@code CLUSTER_DOWN} calls this method. A sidecar that enables that route does not start unless
     * the provider overrides it. Default: throws an {@link UnsupportedOperationException}.
     *
     * @param address the address of a member that {@link #state()} has reported; never this node
     * @throws Exception if this failed, or took longer than 3 seconds; the method may return as soon as the operation
     *     has started
     */
    default void down(NodeAddress address) throws Exception {
        throw new UnsupportedOperationException(
                "The ClusterProvider does not implement down(address). Implement it, or do not enable the route CLUSTER_DOWN.");
    }
}
