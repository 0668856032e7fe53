package dev.outrigger.shard;

import static dev.outrigger.shard.ShardVisitor.UNKNOWN;

import dev.outrigger.internal.health.NamedShardListener;
import dev.outrigger.internal.health.ShardCensus;
import dev.outrigger.internal.health.ShardFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The provider of {@link ShardProvider#named}. Safe for use by any thread. */
final class NamedShardProvider implements ShardProvider {

    private final Callable<? extends Collection<NamedShard>> host;
    private final @Nullable Callable<Integer> statedTotal;
    private final ShardNumbering numbering = new ShardNumbering();

    NamedShardProvider(Callable<? extends Collection<NamedShard>> host, @Nullable Callable<Integer> statedTotal) {
        this.host = host;
        this.statedTotal = statedTotal;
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
        if (statedTotal != null) {
            listener.census(new ShardCensus(statedTotal, presentNames(shards)));
        }
        if (shards.hasNull() && !visitor.shard(-1, "", null, null, UNKNOWN, UNKNOWN, UNKNOWN)) {
            return;
        }
        shards.forEach((id, name, shard) -> {
            listener.nextShard(shard.facts);
            return visitor.shard(id, name, shard.effectiveStatus(), shard.leadership, UNKNOWN, UNKNOWN, UNKNOWN);
        });
    }

    @Override
    public void visitReplicas(ReplicaVisitor visitor) throws Exception {
        ShardNumbering.Numbered shards = numbering.read(host);
        NamedShardListener listener = begin(visitor);
        if (shards.hasNull() && !visitor.shard(-1, 0)) { // It has no replica, so the report counts as incomplete.
            return;
        }
        shards.forEach((id, name, shard) -> {
            listener.nextShard(shard.facts);
            boolean more = visitor.shard(id, name, shard.facts.minInSync());
            visitor.replica(ReplicaLocation.LOCAL, ReplicaRole.NON_VOTER, localState(shard));
            visitRemoteReplicas(shard.facts, visitor);
            return more;
        });
    }

    private static NamedShardListener begin(Object visitor) {
        NamedShardListener listener = visitor instanceof NamedShardListener own ? own : new NamedShardListener() {};
        listener.beginNamedShards();
        return listener;
    }

    /** A recovering shard is not lost, and has an alert of its own for the case that it stalls. */
    private static List<String> presentNames(ShardNumbering.Numbered shards) {
        List<String> names = new ArrayList<>(shards.size());
        shards.forEach((id, shownName, shard) -> {
            if (localState(shard) != ReplicaState.OFFLINE) {
                names.add(shard.name);
            }
            return true;
        });
        return names;
    }

    private static ReplicaState localState(NamedShard shard) {
        if (shard.facts.isRecovering()) {
            return ReplicaState.BEHIND;
        }
        return shard.effectiveStatus() == ShardStatus.UNAVAILABLE ? ReplicaState.OFFLINE : ReplicaState.IN_SYNC;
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
