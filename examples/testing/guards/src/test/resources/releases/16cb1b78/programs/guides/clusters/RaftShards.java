import static dev.outrigger.shard.ShardVisitor.UNKNOWN;

import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;

/** {@code groups} maps the id of each local shard to the states of its replicas, by member. */
record RaftShards(String self, int totalShards, SortedMap<Integer, Map<String, ReplicaState>> groups, Map<Integer, String> leaders)
        implements ShardProvider {

    static OpsSidecarBuilder sidecar(String self, int total, SortedMap<Integer, Map<String, ReplicaState>> groups, Map<Integer, String> leaders) {
        return OpsSidecar.builder(self).singleNode(false).shards(new RaftShards(self, total, groups, leaders));
    }

    @Override
    public void visitShards(ShardVisitor visitor) {
        groups.forEach((id, replicas) -> {
            int inSync = Collections.frequency(replicas.values(), ReplicaState.IN_SYNC);
            ShardStatus status = inSync == replicas.size() ? ShardStatus.HEALTHY
                    : inSync > replicas.size() / 2 ? ShardStatus.DEGRADED : ShardStatus.UNAVAILABLE;
            String leader = leaders.get(id);
            Leadership leadership = leader == null ? Leadership.NONE : leader.equals(self) ? Leadership.LOCAL : Leadership.REMOTE;
            visitor.shard(id, status, leadership, UNKNOWN, UNKNOWN, UNKNOWN); // term, commit index, last applied index
        });
    }

    @Override
    public void visitReplicas(ReplicaVisitor visitor) {
        groups.forEach((id, replicas) -> {
            visitor.shard(id, 0); // 0 means that a write needs only a majority of the voters.
            replicas.forEach((member, state) ->
                    visitor.replica(member.equals(self) ? ReplicaLocation.LOCAL : ReplicaLocation.REMOTE, ReplicaRole.VOTER, state));
        });
    }
}
