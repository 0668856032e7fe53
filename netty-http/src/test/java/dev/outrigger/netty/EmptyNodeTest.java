package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** There are 4 shards, and none is open on this node. */
final class EmptyNodeTest {

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .shards(ShardProvider.of(4, List::of));
    }

    @Test
    void aSingleNodeIsNotReady() {
        try (OpsSidecar sidecar = builder().start()) {
            awaitStatus(sidecar, "{\"health\":\"error\",\"message\":\"No shard is open here\"");
            assertThat(SidecarClient.get(sidecar, "/ready").body()).contains("\"reasons\":[\"shards\"]");
            assertThat(SidecarClient.get(sidecar, "/ready?verbose").body())
                    .contains("[-]shards failed: no shard is open on this node");
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
        }
    }

    @Test
    void aSingleNodeIsNotToldToStartOtherMembers() {
        try (OpsSidecar sidecar = builder().singleNode(true).start()) {
            awaitStatus(sidecar, "{\"health\":\"error\",\"message\":\"No shard is open here\"");
            assertThat(SidecarClient.get(sidecar, "/?verbose").body())
                    .contains("If a table is gone, restore it")
                    .doesNotContain("cluster", "member");
        }
    }

    @Test
    void aMemberOfAClusterIsReady() {
        try (OpsSidecar sidecar = builder().cluster(new FakeCluster()).start()) {
            awaitStatus(sidecar, "{\"health\":\"healthy\",\"message\":\"All is well; no shards here\"");
            assertThat(sidecar.isReady()).isTrue();
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(200);
        }
    }

    /** A rolling restart that waits for 100 went on while the node was still opening its replicas. */
    @Test
    void aNodeWithoutReplicasHasRecoveredOnlyWhenItHasStarted() {
        ReadinessGate recovery = ReadinessGate.closed("recovery", "opening the replicas");
        try (OpsSidecar sidecar = builder().singleNode(false).gate(recovery).start()) {
            assertThat(SidecarClient.get(sidecar, "/cluster/restart-safety").body())
                    .contains("\"recovered_percent\":0.0");
            recovery.open();
            await().until(sidecar::isReady);
            assertThat(SidecarClient.get(sidecar, "/cluster/restart-safety").body())
                    .contains("\"recovered_percent\":100.0");
        }
    }

    @Test
    void aNodeHasRecoveredOnlyWhenItHasFirstBeenReady() throws InterruptedException {
        AtomicBoolean runs = new AtomicBoolean();
        HealthCheck engine = () -> runs.get() ? HealthResult.healthy() : HealthResult.unhealthy("not started");
        try (OpsSidecar sidecar = builder()
                .singleNode(false)
                .check("engine", CheckOptions.readiness(), engine)
                .start()) {
            sidecar.runChecks();
            assertThat(SidecarClient.get(sidecar, "/cluster/restart-safety").body())
                    .contains("\"recovered_percent\":0.0");
            for (boolean ready : List.of(true, false)) {
                runs.set(ready);
                sidecar.runChecks();
                assertThat(sidecar.isReady()).isEqualTo(ready);
                assertThat(SidecarClient.get(sidecar, "/cluster/restart-safety").body())
                        .contains("\"recovered_percent\":100.0");
            }
        }
    }

    @Test
    void theRuleOfTheHostCounts() {
        try (OpsSidecar sidecar = builder().shardRule(ShardRule.none()).start()) {
            await().until(sidecar::isReady);
        }
    }

    @Test
    void aQuickRuleDecidesOnlyTheQuickProbe() throws InterruptedException {
        try (OpsSidecar sidecar = builder().quickRule(ShardRule.anyAvailable()).start()) {
            sidecar.runChecks();
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
        }
    }

    private static void awaitStatus(OpsSidecar sidecar, String start) {
        await().untilAsserted(() ->
                assertThat(SidecarClient.get(sidecar, "/api/v1/status").body()).startsWith(start));
    }
}
