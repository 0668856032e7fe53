import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import java.util.Collection;

class RebalancingNode {

    static OpsSidecarBuilder sidecar(Collection<Partition> partitions) {
        return OpsSidecar.builder("node-1")
                .shards(ShardProvider.named(() -> 1024, () -> partitions.stream().map(Partition::shard).toList()))
                .shardRule(ShardRule.afterRecovery());
    }
}
