import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import java.util.Collection;

/** Stands for a partition of your engine. {@code error} is null while it works. */
record Partition(String name, String error, long loaded, long size) {

    static OpsSidecarBuilder sidecar(Collection<Partition> partitions) {
        return OpsSidecar.builder("node-1").shards(ShardProvider.named(() -> partitions.stream().map(Partition::shard).toList()));
    }

    NamedShard shard() {
        NamedShard shard = NamedShard.of(name).movable(); // Another node takes it over when this one stops.
        if (error != null) {
            return shard.status(ShardStatus.UNAVAILABLE, error);
        }
        return loaded < size ? shard.recovering(loaded, size) : shard;
    }
}
