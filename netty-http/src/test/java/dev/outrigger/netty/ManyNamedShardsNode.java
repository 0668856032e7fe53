package dev.outrigger.netty;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** A member with 100,000 named shards, in a process of its own. Writes its port into a file, and ends with its standard input. */
final class ManyNamedShardsNode {

    static final int SHARDS = 100_000;

    private ManyNamedShardsNode() {}

    enum State {
        HEALTHY,
        MOVABLE,
        RECOVERING;

        NamedShard of(String name) {
            return switch (this) {
                case HEALTHY -> NamedShard.of(name).replicas(2, 2);
                case MOVABLE -> NamedShard.of(name).movable();
                case RECOVERING -> NamedShard.of(name).movable().recovering(123_456, 1_000_000);
            };
        }
    }

    public static void main(String[] args) throws IOException {
        Path directory = Path.of(args[0]);
        State state = State.valueOf(args[1]);
        List<NamedShard> shards = IntStream.range(0, SHARDS)
                .mapToObj(number -> state.of("customer-orders-" + number))
                .toList();
        try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .shards(ShardProvider.named(() -> SHARDS, () -> shards))
                .cluster(() -> ClusterState.standalone(Member.of("node-1", 1, MemberStatus.UP)))
                .start()) {
            Files.writeString(directory.resolve("port"), sidecar.address().getPort() + "\n");
            System.in.readAllBytes();
        }
    }
}
