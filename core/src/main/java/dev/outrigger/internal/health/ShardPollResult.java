package dev.outrigger.internal.health;

import dev.outrigger.shard.ShardCounts;

/**
 * The result of one poll of the shard provider. Immutable.
 *
 * @param named whether the shards are named, so that their ids are local
 * @param ruleHolds whether the shard rule holds for the counts
 * @param allowTraffic whether the shards let {@code /health/quick} pass
 */
record ShardPollResult(
        ShardCounts counts,
        boolean named,
        ShardsAtFault atFault,
        ShardRecovery recovery,
        boolean ruleHolds,
        boolean allowTraffic) {

    /** Compares like {@code equals}, whose method handles cost more than the rest of a poll, and delay the first one. Each poll of a recovery counts as a change. */
    boolean isSameAs(ShardPollResult other) {
        return counts.total() == other.counts.total()
                && counts.healthy() == other.counts.healthy()
                && counts.degraded() == other.counts.degraded()
                && counts.unavailable() == other.counts.unavailable()
                && counts.leaderless() == other.counts.leaderless()
                && atFault.first().equals(other.atFault.first())
                && atFault.quick().equals(other.atFault.quick())
                && atFault.onlyLeaderless() == other.atFault.onlyLeaderless()
                && named == other.named
                && recovery.shards() == 0
                && other.recovery.shards() == 0
                && ruleHolds == other.ruleHolds
                && allowTraffic == other.allowTraffic;
    }

    /** Returns this result with every shard unavailable, for when the states are too old. A probe that does not fail keeps its verdict. */
    ShardPollResult expired(ShardRules rules) {
        return new ShardPollResult(
                counts.allUnavailable(),
                named,
                ShardsAtFault.NONE,
                ShardRecovery.NONE,
                ruleHolds && !rules.failedProviderFailsReady(),
                allowTraffic && !rules.failedProviderFailsQuick());
    }
}
