import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

class ShardedNode {

    static OpsSidecar start(int port, int shards, IntPredicate works) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", port)
                .singleNode(true) // There are no replicas to wait for before a restart.
                .shards(ShardProvider.of(shards, () -> IntStream.range(0, shards).mapToObj(id -> state(id, works.test(id))).toList()))
                .start();
    }

    static ShardState state(int id, boolean works) {
        return ShardState.unreplicated(id, works ? ShardStatus.HEALTHY : ShardStatus.UNAVAILABLE).withName("orders-" + id);
    }
}
