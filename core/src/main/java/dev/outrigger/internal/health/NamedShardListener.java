package dev.outrigger.internal.health;

/**
 * A visitor of shards or replicas that also learns what only named shards tell. The sidecar recognizes named shards by these calls and not by
 * the class of the provider, so a host may wrap that provider.
 */
public interface NamedShardListener {

    /** Called first, even if there is no shard. The ids that follow mean nothing outside this process. */
    default void beginNamedShards() {}

    /** Called before the first shard, if the host states how many shards the cluster should have. */
    default void census(ShardCensus census) {}

    /** Called right before the visitor receives the shard that these facts are about. */
    default void nextShard(ShardFacts facts) {}
}
