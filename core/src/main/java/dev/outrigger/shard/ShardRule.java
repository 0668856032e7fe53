package dev.outrigger.shard;

import dev.outrigger.internal.health.ShardRules;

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

    /**
     * Returns the rule with which a rolling update waits for the data. It keeps a starting node unready until the first
     * poll, after all gates have opened, in which no shard is {@linkplain NamedShard#recovering recovering}. From then
     * on it acts like the node's default rule, {@link #oneAvailable()} or {@link #anyAvailable()}. So a later
     * rebalance, restore or maintenance does not make the node wait again.
     *
     * <p>A list without shards ends the wait, so keep a gate closed until the list has the shards that this node is
     * going to load. A poll that fails does not end it, and neither does one while a gate other than that of
     * maintenance has closed again during the wait. Numbered shards never recover, so nothing waits for them.
     *
     * <p>{@code /health/quick} waits too, unless the node has a quick rule. The rule has no state, so nodes may share
     * it, and a rule of your own may call it.
     */
    static ShardRule afterRecovery() {
        return counts -> !counts.firstRecovery()
                && ShardRules.byDefault(counts.singleNode()).holds(counts);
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
