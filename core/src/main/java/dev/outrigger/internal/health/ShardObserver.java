package dev.outrigger.internal.health;

import dev.outrigger.shard.ShardVisitor;

/**
 * Takes part in the monitor's polls of the shards, so that it need not call the host itself. Called on check threads, for one poll at a time.
 *
 * <p>An observer that throws, or whose visitor returns {@code false}, loses the rest of that poll. The poll and other observers continue.
 */
@FunctionalInterface
public interface ShardObserver {

    /** Called before each poll, and again if the poll starts over to sort the shards. */
    Visit beginVisit();

    /** Receives the shards of one poll. Their ids ascend from 0 or higher, and no argument is null. */
    interface Visit extends ShardVisitor {

        /** Called after the last shard, unless the provider has failed or this visit has thrown. */
        void complete(int totalShards);
    }
}
