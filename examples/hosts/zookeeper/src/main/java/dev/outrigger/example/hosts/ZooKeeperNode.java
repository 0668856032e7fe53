package dev.outrigger.example.hosts;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.degraded;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;

import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.util.ZxidUtils;

/** A ZooKeeper server with the sidecar in its process. */
public final class ZooKeeperNode {

    private static final int MAX_CLIENTS_PER_ADDRESS = 60;

    private ZooKeeperNode() {}

    public static void main(String[] args) throws Exception {
        ZooKeeperServer server = start(Path.of("target/zookeeper-data"), 2181);
        OpsSidecar sidecar = sidecar(server)
                .listen("127.0.0.1", 8080)
                .whenDrained(() -> stop(server))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(sidecar::close));
        System.out.println("ZooKeeper 127.0.0.1:2181, sidecar http://127.0.0.1:8080");
        Thread.currentThread().join();
    }

    /** What the sidecar knows of a ZooKeeper server: the integration. */
    static OpsSidecarBuilder sidecar(ZooKeeperServer server) {
        return OpsSidecar.builder("zookeeper-" + server.getServerId())
                .check("server", liveness(), () -> server.isRunning() ? healthy() : unhealthy("not running"))
                .check("requests", readiness(), () -> {
                    int waiting = server.getInProcess();
                    int limit = server.getGlobalOutstandingLimit();
                    return waiting <= limit ? healthy() : unhealthy(waiting + " requests wait (limit: " + limit + ")");
                })
                .check("transaction-log", readiness().nonCritical(), () -> {
                    long millis = server.getTxnLogElapsedSyncTime();
                    return millis < 1_000 ? healthy() : degraded("the last sync took " + millis + " ms");
                })
                .singleNode(true) // No other server has the data, so a restart need not wait for one.
                .shards(ShardProvider.of(1, () -> List.of(dataTree(server))))
                .metrics(JmxSource.of("org.apache.ZooKeeperService:name0=*", "java.lang:type=Memory"));
    }

    /** ZooKeeper has one shard, the data tree. A transaction id consists of an epoch and a counter. */
    private static ShardState dataTree(ZooKeeperServer server) {
        long zxid = server.getLastProcessedZxid();
        long counter = ZxidUtils.getCounterFromZxid(zxid);
        ShardStatus status = server.isRunning() ? ShardStatus.HEALTHY : ShardStatus.UNAVAILABLE;
        return new ShardState(0, status, Leadership.LOCAL, ZxidUtils.getEpochFromZxid(zxid), counter, counter);
    }

    static ZooKeeperServer start(Path data, int port) throws IOException, InterruptedException {
        ZooKeeperServer server = new ZooKeeperServer(data.toFile(), data.toFile(), ZooKeeperServer.DEFAULT_TICK_TIME);
        ServerCnxnFactory.createFactory(port, MAX_CLIENTS_PER_ADDRESS).startup(server);
        return server;
    }

    static void stop(ZooKeeperServer server) {
        server.getServerCnxnFactory().shutdown();
    }
}
