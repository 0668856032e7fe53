package dev.outrigger.shard;

/**
 * The numbers of shards by status, and what else a {@link ShardRule} knows about the node. Immutable.
 *
 * @param total all shards of the whole system
 * @param active the shards that are open on this node
 * @param healthy the healthy ones among the active shards
 * @param degraded the degraded ones among the active shards
 * @param unavailable the unavailable ones among the active shards
 * @param leaderless the active shards without a leader, whatever their status
 * @param firstRecovery whether shards are {@linkplain NamedShard#recovering recovering}, and some have been in each
 *     poll since all gates opened
 * @param singleNode whether the node has no other members
 */
public record ShardCounts(
        int total,
        int active,
        int healthy,
        int degraded,
        int unavailable,
        int leaderless,
        boolean firstRecovery,
        boolean singleNode) {

    /** There is no shard. */
    public static final ShardCounts NONE = new ShardCounts(0, 0, 0, 0, 0, 0);

    /**
     * @throws IllegalArgumentException if a count is negative, or the counts contradict each other
     */
    public ShardCounts {
        if ((total | active | healthy | degraded | unavailable | leaderless) < 0) {
            throw new IllegalArgumentException("a count is negative (expected: >= 0)");
        }
        if (healthy + degraded + unavailable != active) {
            throw new IllegalArgumentException("active: " + active + " (expected: healthy + degraded + unavailable)");
        }
        if (leaderless > active) {
            throw new IllegalArgumentException("leaderless: " + leaderless + " (expected: <= " + active + ")");
        }
    }

    /**
     * Creates the counts of a member of a cluster that is not in its first recovery.
     *
     * @throws IllegalArgumentException if a count is negative, or the counts contradict each other
     */
    public ShardCounts(int total, int active, int healthy, int degraded, int unavailable, int leaderless) {
        this(total, active, healthy, degraded, unavailable, leaderless, false, false);
    }

    /** Tells whether every active shard is healthy and has a leader. */
    public boolean allHealthy() {
        return healthy == active && leaderless == 0;
    }

    /** Returns these counts with every active shard unavailable, for when the states are too old. */
    public ShardCounts allUnavailable() {
        return new ShardCounts(total, active, 0, 0, active, leaderless, firstRecovery, singleNode);
    }

    /** Returns the number of active shards with the given status. */
    public int count(ShardStatus status) {
        return switch (status) {
            case HEALTHY -> healthy;
            case DEGRADED -> degraded;
            case UNAVAILABLE -> unavailable;
        };
    }
}
