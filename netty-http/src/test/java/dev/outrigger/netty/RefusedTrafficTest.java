package dev.outrigger.netty;

import static dev.outrigger.netty.SidecarClient.get;
import static dev.outrigger.shard.ShardStatus.HEALTHY;
import static dev.outrigger.shard.ShardStatus.UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that has left its load balancer says so, and why. */
@Tag("newest") // With slf4j 1.7, the pairs take the place of the log's messages.
class RefusedTrafficTest {

    private static final String WHY = "quick_shard: shard 0 (orders-0) is unavailable, and it decides /health/quick";
    private static final String WARNING = "WARN n1: the node refuses traffic at /health/quick: ";

    private final LogCapture log = LogCapture.of("outrigger.health", Level.INFO);
    private final Set<Integer> broken = ConcurrentHashMap.newKeySet();
    private final OpsSidecarBuilder builder = OpsSidecar.builder("n1")
            .listen("127.0.0.1", 0)
            .drainDelay(Duration.ZERO)
            .shards(ShardProvider.of(
                    1_024, () -> IntStream.range(0, 1_024).mapToObj(this::shard).toList()));

    private ShardState shard(int id) {
        return ShardState.unreplicated(id, broken.contains(id) ? UNAVAILABLE : HEALTHY)
                .withName("orders-" + id);
    }

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void onlyTheShardThatCostsTrafficIsReportedSo() throws InterruptedException {
        broken.add(2);
        try (OpsSidecar sidecar = builder.start()) {
            sidecar.runChecks();
            assertThat(get(sidecar, "/?verbose").body())
                    .contains("Shard 2 (orders-2) is unavailable.")
                    .doesNotContain("traffic", "503");

            broken.addAll(List.of(0, 17, 900, 901));
            sidecar.runChecks();

            assertThat(get(sidecar, "/health/quick").body()).isEqualTo("UNAVAILABLE");
            assertThat(get(sidecar, "/?verbose").body())
                    .contains("ready but refuses traffic\n", "/health/quick answers 503: " + WHY + "\n")
                    .contains("Shards 0 (orders-0), 2 (orders-2), 17 (orders-17) and 2 more are unavailable.");
            assertThat(get(sidecar, "/api/v1/status").body())
                    .endsWith(
                            "\"live\":true,\"takes_traffic\":false,\"traffic_reasons\":[\"quick_shard\"],\"traffic_message\":\""
                                    + WHY + "\"}");
            assertThat(get(sidecar, "/metrics").body())
                    .contains("\noutrigger_ready 1\n", "\noutrigger_takes_traffic 0\n");

            broken.remove(0);
            sidecar.runChecks();
            assertLogged("INFO n1: the node takes traffic", WARNING + WHY, "INFO n1: the node takes traffic");
        }
    }

    @Test
    void aNodeThatHasNeverTakenTrafficLogsEachNewCause() throws InterruptedException {
        broken.add(0);
        ReadinessGate gate = ReadinessGate.opened("repair");
        try (OpsSidecar sidecar = builder.gate(gate).start()) {
            sidecar.runChecks();
            gate.close("at work");
            sidecar.runChecks();
            gate.open();

            String information = WARNING.replace("WARN", "INFO"); // The start lasts until the node loses its readiness.
            assertLogged(information + WHY, information + "gate:repair: at work; " + WHY, WARNING + WHY);
        }
    }

    @Test
    void anonymousCallersGetOnlyNamesAndStates() throws InterruptedException {
        broken.add(0);
        builder.auth(BearerAuth.of("reader", "read-me", Permission.READ))
                .anonymous("/api/v1/status")
                .check("disk", CheckOptions.readiness(), () -> HealthResult.unhealthy("secret path"));
        try (OpsSidecar sidecar = builder.start()) {
            sidecar.runChecks();

            for (String path : List.of("/?verbose", "/api/v1/status")) {
                assertThat(get(sidecar, path).body())
                        .contains("check:disk", "quick_shard")
                        .doesNotContain("secret path", "orders");
            }
        }
    }

    private void assertLogged(String... messages) {
        await().untilAsserted(() -> assertThat(log.lines())
                .filteredOn(line -> line.contains(" subject=traffic "))
                .map(line -> line.substring(0, line.indexOf(" member=")))
                .containsExactly(messages));
    }
}
