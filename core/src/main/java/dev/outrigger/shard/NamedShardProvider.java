package dev.outrigger.shard;

import static dev.outrigger.shard.ShardVisitor.UNKNOWN;

import dev.outrigger.shard.internal.NamedShardListener;
import dev.outrigger.shard.internal.ShardFacts;
import java.util.Collection;
import java.util.concurrent.Callable;

/** The provider of {@link ShardProvider#named}. Safe for use by any thread. */
final class NamedShardProvider implements ShardProvider {

    private final Callable<? extends Collection<NamedShard>> host;
    private final ShardNumbering numbering = new ShardNumbering();

    NamedShardProvider(Callable<? extends Collection<NamedShard>> host) {
        this.host = host;
    }

    @Override
    public int totalShards() throws Exception {
        return numbering.read(host).size();
    }

    @Override
    @SuppressWarnings("NullAway") // The sidecar's visitors repair a null, and warn about it.
    public void visitShards(ShardVisitor visitor) throws Exception {
        ShardNumbering.Numbered shards = numbering.read(host);
        NamedShardListener listener = begin(visitor);
        if (shards.hasNull() && !visitor.shard(-1, "", null, null, UNKNOWN, UNKNOWN, UNKNOWN)) {
            return;
        }
        for (int i = 0; i < shards.size(); i++) {
            NamedShard shard = shards.shard(i);
            listener.nextShard(shard.facts);
            if (!visitor.shard(
                    shards.id(i),
                    shards.name(i),
                    shard.effectiveStatus(),
                    shard.leadership,
                    UNKNOWN,
                    UNKNOWN,
                    UNKNOWN)) {
                return;
            }
        }
    }

    @Override
    public void visitReplicas(ReplicaVisitor visitor) throws Exception {
        ShardNumbering.Numbered shards = numbering.read(host);
        NamedShardListener listener = begin(visitor);
        for (int i = 0; i < shards.size(); i++) {
            NamedShard shard = shards.shard(i);
            listener.nextShard(shard.facts);
            if (!visitor.shard(shards.id(i), shards.name(i), shard.facts.minInSync())) {
                return;
            }
            boolean serves = shard.effectiveStatus() != ShardStatus.UNAVAILABLE;
            visitor.replica(
                    ReplicaLocation.LOCAL, ReplicaRole.NON_VOTER, serves ? ReplicaState.IN_SYNC : ReplicaState.OFFLINE);
            visitRemoteReplicas(shard.facts, visitor);
        }
    }

    private static NamedShardListener begin(Object visitor) {
        NamedShardListener listener = visitor instanceof NamedShardListener own ? own : new NamedShardListener() {};
        listener.beginNamedShards();
        return listener;
    }

    private static void visitRemoteReplicas(ShardFacts facts, ReplicaVisitor visitor) {
        for (int i = 0; i < facts.remoteInSync(); i++) {
            visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.NON_VOTER, ReplicaState.IN_SYNC);
        }
        if (facts.remoteInSync() == 0) { // Otherwise it would count as a single replica, for which nobody waits.
            visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.NON_VOTER, ReplicaState.OFFLINE);
        }
    }
}
