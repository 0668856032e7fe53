package dev.outrigger.shard;

/**
 * Decides whether the shards of a node allow it to be ready, or to take traffic. Called on a sidecar thread after each poll of the shard
 * states. If a rule throws, that poll counts as failed. When the polls have failed for 15 s, the node is not ready and
 * refuses traffic, whatever its rule, unless that is {@link #none()}.
 */
@FunctionalInterface
public interface ShardRule {

    /** Tells whether a node with these shards passes the probe that this rule decides. */
    boolean holds(ShardCounts counts);

    /**
     * Returns the default rule for a single node: if there are shards at all, at least one must be open on this node and
     * not unavailable.
     */
    static ShardRule oneAvailable() {
        return counts -> counts.total() == 0 || counts.unavailable() < counts.active();
    }

    /**
     * Returns the default rule for a member of a cluster: if the node has shards, at least one of them must not be
     * unavailable. A member that has just joined has none yet.
     */
    static ShardRule anyAvailable() {
        return counts -> counts.active() == 0 || counts.unavailable() < counts.active();
    }

    /** Returns the rule that no shard may be unavailable. */
    static ShardRule allAvailable() {
        return counts -> counts.unavailable() == 0;
    }

    /**
     * Returns the rule that always holds. It is the only one with which a provider that hangs or throws fails no probe:
     * {@code /health/quick} then keeps the last known status of its shard. If the node has a quick rule, that rule
     * alone decides whether such a provider fails {@code /health/quick}.
     */
    static ShardRule none() {
        return NoShardRule.INSTANCE;
    }
}
