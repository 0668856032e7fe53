package dev.outrigger.internal.health;

import dev.outrigger.shard.ShardCounts;
import java.util.Optional;

/**
 * The shards in a {@link HealthReport}. Immutable.
 *
 * @param counts the numbers of shards; empty until the provider has answered once
 * @param named whether the shards are named; false until the provider has answered once
 * @param ruleHolds whether the shard rule allows the node to be ready
 * @param allowTraffic whether the shards let {@code /health/quick} pass
 * @param expired whether the states are so old that every shard counts as unavailable
 * @param fault why the last refresh failed; else empty
 * @param failures how many refreshes have failed since the monitor was built
 * @param singleNode whether the node has no other members, so that advice must not mention any
 */
public record ShardReport(
        Optional<ShardCounts> counts,
        boolean named,
        ShardsAtFault atFault,
        ShardRecovery recovery,
        boolean ruleHolds,
        boolean allowTraffic,
        boolean expired,
        Optional<ShardPollFailure> fault,
        long failures,
        boolean singleNode) {

    static final ShardReport NO_PROVIDER = new ShardReport(
            Optional.of(ShardCounts.NONE),
            false,
            ShardsAtFault.NONE,
            ShardRecovery.NONE,
            true,
            true,
            false,
            Optional.empty(),
            0,
            false);

    /** Tells whether the shards make the node degraded. */
    public boolean degrades() {
        return counts.isPresent() ? expired || !counts.get().allHealthy() : fault.isPresent();
    }

    /** Tells whether there are shards, but none is open on this node. */
    public boolean isEmpty() {
        return counts.filter(known -> known.active() == 0 && known.total() > 0).isPresent();
    }

    /** Tells whether shards are recovering, and all others are healthy and have a leader. */
    public boolean isOnlyRecovering() {
        return recovery.shards() > 0 && atFault.first().isEmpty();
    }

    /** Tells whether shards are recovering, and no other shard is unavailable. */
    boolean areAllUnavailableRecovering() {
        return recovery.shards() > 0 && counts.isPresent() && counts.get().unavailable() == recovery.shards();
    }

    /** Tells whether a call of the provider has timed out and is still running. */
    public boolean isHung() {
        return fault.map(value -> value.kind() == ShardPollFailure.Kind.HUNG).orElse(false);
    }

    boolean hasExceptionText() {
        return fault.isPresent() && fault.get().redactedMessage().isPresent();
    }

    ShardReport redacted() {
        if (!hasExceptionText()) {
            return this;
        }
        ShardPollFailure failure = fault.orElseThrow();
        ShardPollFailure redacted =
                new ShardPollFailure(failure.kind(), failure.redactedMessage().orElseThrow());
        return new ShardReport(
                counts,
                named,
                atFault,
                recovery,
                ruleHolds,
                allowTraffic,
                expired,
                Optional.of(redacted),
                failures,
                singleNode);
    }
}
