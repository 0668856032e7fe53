import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.DiskCheck;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A node with two checks, two shards and a counter. */
public final class MinimalNode {
    static final Counter REQUESTS = Counter.build("requests_total", "Requests.").register();

    private MinimalNode() {}

    public static void main(String[] args) throws InterruptedException {
        OpsSidecar sidecar = builder("node-1", 8080, Path.of(".")).start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        Thread.currentThread().join(); // Your engine runs here, and calls REQUESTS.inc().
    }

    static OpsSidecarBuilder builder(String name, int port, Path data) {
        HealthCheck disk = () -> Files.isWritable(data) ? HealthResult.healthy() : HealthResult.unhealthy("read-only");
        ShardProvider shards = ShardProvider.named(() -> List.of(shard("orders", data), shard("users", data)));
        return OpsSidecar.builder(name)
                .listen("127.0.0.1", port)
                .check("disk", CheckOptions.readiness(), disk)
                .check("space", CheckOptions.readiness().nonCritical(), DiskCheck.of(data))
                .shards(shards)
                .singleNode(true) // The shards have no replicas on purpose, so no alert should ask for any.
                .metrics(SimpleclientSource.of(CollectorRegistry.defaultRegistry));
    }

    private static NamedShard shard(String name, Path data) {
        boolean broken = Files.exists(data.resolve("broken-" + name)); // Ask your engine instead.
        return broken ? NamedShard.of(name).status(ShardStatus.UNAVAILABLE, "damaged") : NamedShard.of(name);
    }
}
