package dev.outrigger.health.internal;

import dev.outrigger.shard.ShardCounts;
import dev.outrigger.shard.ShardStatus;
import java.util.Optional;

/**
 * The result of one poll of the shard provider. Immutable.
 *
 * @param ruleHolds whether the shard rule holds for the counts
 * @param ruleHoldsWhenUnavailable whether the rule would hold if all these shards were unavailable
 */
record ShardPollResult(
        ShardCounts counts,
        Optional<ShardStatus> quick,
        ShardsAtFault atFault,
        boolean ruleHolds,
        boolean ruleHoldsWhenUnavailable) {

    /** Compares like {@code equals}, whose method handles cost more than the rest of a poll, and delay the first one. */
    boolean isSameAs(ShardPollResult other) {
        return counts.total() == other.counts.total()
                && counts.healthy() == other.counts.healthy()
                && counts.degraded() == other.counts.degraded()
                && counts.unavailable() == other.counts.unavailable()
                && counts.leaderless() == other.counts.leaderless()
                && quick.equals(other.quick)
                && atFault.first().equals(other.atFault.first())
                && atFault.quick().equals(other.atFault.quick())
                && ruleHolds == other.ruleHolds
                && ruleHoldsWhenUnavailable == other.ruleHoldsWhenUnavailable;
    }

    /** Returns this result with every shard unavailable, for when the states are too old. */
    ShardPollResult allUnavailable() {
        return new ShardPollResult(
                counts.allUnavailable(),
                quick.map(status -> ShardStatus.UNAVAILABLE),
                ShardsAtFault.NONE,
                ruleHoldsWhenUnavailable,
                ruleHoldsWhenUnavailable);
    }
}
