package dev.outrigger.example.bench.watched;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.PrometheusSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetAddress;

/**
 * A node with a client_java registry of 10,000 lines. Prints its port, changes all values for each byte of its input, and ends with its
 * input.
 */
public final class WatchedNode {

    private static final int SHARDS = 500;
    private static final int LEVELS = 4;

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

    /** The arguments are the name of a {@link Server}, and the number of checks that a sidecar has. */
    public static void main(String[] arguments) throws IOException {
        WatchedNode node = new WatchedNode();
        int round = 0;
        node.update(round);
        System.out.println(node.serve(Server.valueOf(arguments[0]), Integer.parseInt(arguments[1])));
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
    private int serve(Server server, int checks) throws IOException {
        return switch (server) {
            case BARE -> 0;
            case CLIENT_JAVA ->
                HTTPServer.builder()
                        .inetAddress(InetAddress.getLoopbackAddress())
                        .port(0)
                        .registry(registry)
                        .buildAndStart()
                        .getPort();
            case SIDECAR -> startSidecar(checks).address().getPort();
        };
    }

    private OpsSidecar startSidecar(int checks) {
        OpsSidecarBuilder builder =
                OpsSidecar.builder("watched").listen("127.0.0.1", 0).metrics(PrometheusSource.of(registry));
        for (int i = 0; i < checks; i++) {
            builder.check("check-" + i, CheckOptions.readiness(), HealthResult::healthy);
        }
        return builder.start();
    }
}
