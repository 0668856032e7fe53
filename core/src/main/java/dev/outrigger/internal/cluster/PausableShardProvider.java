package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardVisitor;

/** The host's provider for requests. While the {@linkplain HostCalls calls of the host} are paused, it throws instead of asking the host. */
public record PausableShardProvider(ShardProvider host, HostCalls calls) implements ShardProvider {

    @Override
    public int totalShards() throws Exception {
        return calls.call(host::totalShards);
    }

    @Override
    public void visitShards(ShardVisitor visitor) throws Exception {
        calls.call(() -> {
            host.visitShards(visitor);
            return true;
        });
    }

    @Override
    public void visitReplicas(ReplicaVisitor visitor) throws Exception {
        calls.call(() -> {
            host.visitReplicas(visitor);
            return true;
        });
    }
}
