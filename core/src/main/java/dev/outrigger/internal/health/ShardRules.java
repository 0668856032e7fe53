package dev.outrigger.internal.health;

import dev.outrigger.shard.ShardRule;
import java.util.Optional;

/**
 * How the shards decide the probes. Immutable.
 *
 * @param ready decides {@code /ready}
 * @param quickId the shard that decides {@code /health/quick}, unless a rule does. If no shard is open, or the shards are named, {@code ready} decides
 * @param quick decides {@code /health/quick} in place of one shard
 */
public record ShardRules(ShardRule ready, int quickId, Optional<ShardRule> quick) {

    /** Returns the rule of a node whose host has set none. In a cluster, an empty node is normal. */
    public static ShardRule byDefault(boolean singleNode) {
        return singleNode ? ShardRule.oneAvailable() : ShardRule.anyAvailable();
    }

    boolean failedProviderFailsReady() {
        return failsWithProvider(ready);
    }

    boolean failedProviderFailsQuick() {
        return failsWithProvider(quick.orElse(ready));
    }

    /** No other rule can be asked, because nothing is known about the shards of a provider that fails, not even that there are none. */
    private static boolean failsWithProvider(ShardRule rule) {
        return !ShardRule.none().equals(rule);
    }
}
