package dev.outrigger.example.raft.observe;

import dev.outrigger.example.kv.observe.RequestMetrics;
import dev.outrigger.example.raft.engine.DivisionView;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.testing.MetricFacts;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The metrics of each release of raft-kv are still served. A leader with followers has all of them. */
final class ReleasedMetricsTest {

    @Test
    void eachReleasedMetricIsServedWithItsLabels() throws IOException {
        DivisionView leader = Views.leader(Views.replica("n2", 100, true), Views.replica("n3", 90, false));
        CollectorRegistry registry = new CollectorRegistry();
        registry.register(new RaftCollector(() -> List.of(leader), new LeaderTracker(() -> 0), "n1"));
        new RequestMetrics(registry).onReply("get", 1, false);

        try (OpsSidecar sidecar = OpsSidecar.builder("n1")
                        .listen("127.0.0.1", 0)
                        .drainDelay(Duration.ZERO)
                        .metrics(SimpleclientSource.of(registry))
                        .start();
                InputStream scrape = URI.create(
                                "http://127.0.0.1:" + sidecar.address().getPort() + "/metrics")
                        .toURL()
                        .openStream()) {
            MetricFacts.list("raft-kv")
                    .assertKeptIn(MetricFacts.of(new String(scrape.readAllBytes(), StandardCharsets.UTF_8)).stream()
                            .filter(fact -> !fact.startsWith("metric outrigger_"))
                            .toList());
        }
    }
}
