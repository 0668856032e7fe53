package dev.outrigger.example.bench.watched;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * A node with a client_java registry of 10,000 lines. Prints its port, changes all values for each byte of its input, and ends with its
 * input.
 */
public final class WatchedNode {

    private static final int SHARDS = 500;
    private static final int LEVELS = 4;
    private static final int CHECKS = 5;
    private static final int OPEN_SHARDS = 16;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Counter requests = Counter.builder()
            .name("node_requests_total")
            .help("Requests that a shard has answered.")
            .labelNames("shard", "operation")
            .register(registry);
    private final Gauge sizes = Gauge.builder()
            .name("node_size_bytes")
            .help("Bytes of a shard.")
            .labelNames("shard", "level")
            .register(registry);
    private final Histogram latency = Histogram.builder()
            .name("node_latency_seconds")
            .help("Time until a shard answers.")
            .labelNames("shard")
            .classicOnly()
            .register(registry);

    private WatchedNode() {}

    /** The argument is the name of a {@link Server}. */
    public static void main(String[] arguments) throws IOException {
        WatchedNode node = new WatchedNode();
        int round = 0;
        node.update(round);
        System.out.println(node.serve(Server.valueOf(arguments[0])));
        while (System.in.read() >= 0) {
            node.update(++round);
        }
        System.exit(0);
    }

    /** Changes 20 lines for each shard: two counters, four gauges, and a histogram with 12 buckets. */
    private void update(int round) {
        for (int i = 0; i < SHARDS; i++) {
            String shard = "shard-" + i;
            requests.labelValues(shard, "read").inc(i * 1_009.0);
            requests.labelValues(shard, "write").inc(i * 313.0);
            for (int level = 0; level < LEVELS; level++) {
                sizes.labelValues(shard, Integer.toString(level)).set((i + round) * 104_729.0 + level);
            }
            latency.labelValues(shard).observe((i * 17 + round * 101) % 1_000 / 997.0);
        }
    }

    /** Returns the port, or 0 if there is no server. */
    private int serve(Server server) throws IOException {
        return switch (server) {
            case BARE -> 0;
            case CLIENT_JAVA ->
                HTTPServer.builder()
                        .inetAddress(InetAddress.getLoopbackAddress())
                        .port(0)
                        .registry(registry)
                        .buildAndStart()
                        .getPort();
            case SIDECAR -> withChecksAndShards(sidecar()).start().address().getPort();
            case PLAIN_SIDECAR -> sidecar().start().address().getPort();
        };
    }

    private OpsSidecarBuilder sidecar() {
        return OpsSidecar.builder("watched").listen("127.0.0.1", 0).metrics(PrometheusSource.of(registry));
    }

    private static OpsSidecarBuilder withChecksAndShards(OpsSidecarBuilder builder) {
        for (int i = 0; i < CHECKS; i++) {
            builder.check("check-" + i, CheckOptions.readiness(), HealthResult::healthy);
        }
        return builder.shards(ShardProvider.of(OPEN_SHARDS, WatchedNode::shardStates));
    }

    /** Returns healthy shards whose indexes grow, as they do on a node that takes writes. */
    private static List<ShardState> shardStates() {
        long index = System.currentTimeMillis();
        List<ShardState> states = new ArrayList<>();
        for (int id = 0; id < OPEN_SHARDS; id++) {
            states.add(new ShardState(id, ShardStatus.HEALTHY, Leadership.LOCAL, 1, index, index));
        }
        return states;
    }
}
