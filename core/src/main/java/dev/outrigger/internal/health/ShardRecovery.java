package dev.outrigger.internal.health;

import java.time.Duration;
import java.util.List;

/**
 * The shards that are recovering on this node. They count as unavailable too. Immutable.
 *
 * @param shards how many they are
 * @param first the first of them with their progress, such as {@code orders-3 (40%)}; those that have begun come first
 * @param stalledSeconds the longest time for which one of them has made no progress
 * @param stalledShard that shard
 */
public record ShardRecovery(int shards, List<String> first, long stalledSeconds, String stalledShard) {

    static final ShardRecovery NONE = new ShardRecovery(0, List.of(), 0, "");

    /** The shipped alert {@code ShardRecoveryStalled} has the same limit. */
    static final Duration STALLED_AFTER = Duration.ofMinutes(15);

    /** Tells whether a recovery has stood still for so long that somebody must look at it. */
    public boolean isStalled() {
        return stalledSeconds >= STALLED_AFTER.toSeconds();
    }
}
