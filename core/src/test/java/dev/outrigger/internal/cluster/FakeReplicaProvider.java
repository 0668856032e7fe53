package dev.outrigger.internal.cluster;

import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.util.ArrayList;
import java.util.List;

/** A provider whose replicas a test sets. */
public class FakeReplicaProvider implements ShardProvider {

    private final List<Shard> shards = new ArrayList<>();

    private record Replica(ReplicaLocation location, ReplicaRole role, ReplicaState state) {}

    /** A shard with its replicas. */
    public static final class Shard {

        private final int id;
        private final int minInSync;
        private final List<Replica> replicas = new ArrayList<>();

        private Shard(int id, int minInSync) {
            this.id = id;
            this.minInSync = minInSync;
        }

        public Shard with(ReplicaLocation place, ReplicaRole role, ReplicaState... states) {
            for (ReplicaState state : states) {
                replicas.add(new Replica(place, role, state));
            }
            return this;
        }
    }

    public Shard shard(int id) {
        return shard(id, 0);
    }

    public Shard shard(int id, int minInSync) {
        Shard shard = new Shard(id, minInSync);
        shards.add(shard);
        return shard;
    }

    @Override
    public int totalShards() {
        return shards.size();
    }

    @Override
    public void visitShards(ShardVisitor visitor) {
        shards.forEach(
                shard -> ShardState.unreplicated(shard.id, ShardStatus.HEALTHY).accept(visitor));
    }

    @Override
    public void visitReplicas(ReplicaVisitor visitor) {
        for (Shard shard : shards) {
            if (!visitor.shard(shard.id, shard.minInSync)) {
                return;
            }
            shard.replicas.forEach(replica -> visitor.replica(replica.location, replica.role, replica.state));
        }
    }
}
