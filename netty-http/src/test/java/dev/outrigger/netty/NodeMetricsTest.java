package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.ReadinessGate;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code /metrics} says of the node itself, without any source of the host. */
class NodeMetricsTest {

    @Test
    void theMetricsSayWhatTheProbesSay() {
        ReadinessGate gate = ReadinessGate.opened("restoring");
        try (OpsSidecar sidecar = builder().gate(gate).start()) {
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 200);
            assertThat(metrics(sidecar))
                    .contains("\noutrigger_ready 1\n", "\noutrigger_live 1\n", "\noutrigger_takes_traffic 1\n")
                    .contains("_lifecycle{state=\"running\"} 1\n", "_gate_open{gate=\"restoring\"} 1\n");
            gate.close("again");
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(503);
            assertThat(metrics(sidecar))
                    .contains("\noutrigger_ready 0\n", "\noutrigger_live 1\n", "\noutrigger_takes_traffic 0\n")
                    .contains("_gate_open{gate=\"restoring\"} 0\n");
            sidecar.drain();
            assertThat(metrics(sidecar)).contains("_lifecycle{state=\"draining\"} 1\n");
        }
    }

    @Test
    void theOnlyReplicaMakesARestartUnsafe() {
        ShardProvider shards = ShardProvider.of(2, () -> List.of(ShardState.unreplicated(1, ShardStatus.HEALTHY)));
        try (OpsSidecar sidecar = builder().shards(shards).start()) {
            await().untilAsserted(() -> assertThat(metrics(sidecar))
                    .contains("\noutrigger_restart_safe 0\n", "\noutrigger_shard_arrivals_total 1\n"));
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/restart-safety"))
                    .isEqualTo(503);
        }
        try (OpsSidecar sidecar = builder().shards(shards).singleNode(true).start()) {
            await().untilAsserted(() -> assertThat(metrics(sidecar)).contains("\noutrigger_restart_safe 1\n"));
        }
    }

    @Test
    @Tag("slow")
    void theTimeUntilTheCertificateExpiresIsShown(@TempDir Path directory) throws Exception {
        TestCertificates certificates = TestCertificates.get();
        Path chain = Files.writeString(directory.resolve("tls.crt"), certificates.chain("server"));
        Path key = Files.writeString(directory.resolve("tls.key"), certificates.key("server"));
        try (OpsSidecar sidecar = builder().tls(Tls.pem(chain, key)).start()) {
            HttpClient client = HttpClient.newBuilder()
                    .sslContext(certificates.clientWithoutCertificate())
                    .build();
            URI metrics = URI.create("https://127.0.0.1:" + sidecar.address().getPort() + "/metrics");
            String body = client.send(HttpRequest.newBuilder(metrics).build(), BodyHandlers.ofString())
                    .body();
            // It is valid for two days.
            assertThat(body).containsPattern("\noutrigger_certificate_remaining_seconds 17\\d{4}\n");
        }
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private static String metrics(OpsSidecar sidecar) {
        return SidecarClient.get(sidecar, "/metrics").body();
    }
}
