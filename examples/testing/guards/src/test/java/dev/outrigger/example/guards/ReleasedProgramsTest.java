package dev.outrigger.example.guards;

import static dev.outrigger.health.CheckOptions.liveness;
import static dev.outrigger.health.CheckOptions.readiness;
import static dev.outrigger.health.HealthResult.healthy;
import static dev.outrigger.health.HealthResult.unhealthy;
import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.KeepRule;
import dev.outrigger.backup.location.S3Settings;
import dev.outrigger.backup.spi.S3Credentials;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.BearerAuth;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.SimpleclientSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.schema.Schema;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.S3Proxy;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs in the documents of the first release, with the names of that release. The test of the same name in backup has the cluster. */
@SuppressWarnings("deprecation")
@Tag("integration")
final class ReleasedProgramsTest {

    @TempDir
    private Path directory;

    private OpsSidecarBuilder builder() throws IOException {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .auth(BearerAuth.fromFile(Files.writeString(directory.resolve("ops-token"), AdminClient.TOKEN))
                        .and(BearerAuth.fromFile(Files.writeString(directory.resolve("other-token"), "other"))));
    }

    @Test
    void theProgramOfTheReadmeRuns() throws IOException {
        ReadinessGate recovery = ReadinessGate.closed("recovery", "reading the log");
        try (OpsSidecar sidecar = builder()
                .check("engine", liveness(), () -> healthy())
                .check("disk", readiness(), () -> Files.isWritable(directory) ? healthy() : unhealthy("read-only"))
                .gate(recovery)
                .shards(ShardProvider.of(1, () -> List.of(ShardState.unreplicated(0, ShardStatus.HEALTHY))))
                .metrics(SimpleclientSource.of(CollectorRegistry.defaultRegistry))
                .start()) {
            int port = sidecar.address().getPort();
            recovery.open();

            await().until(() -> Http.get(port, "/ready").statusCode() == 200);
            assertThat(Http.get(port, "/api/v1/status").statusCode()).isEqualTo(401);
            assertThat(Http.get(port, "/api/v1/status", "Authorization", "Bearer other")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(new AdminClient(port).get("/metrics").body()).contains("\noutrigger_ready 1\n");
        }
    }

    @Test
    void theProgramWithBackupsRuns() throws IOException {
        try (S3Proxy server = S3Proxy.start();
                Backups backups = new NotesHost(directory)
                        .backups()
                        .root(fileUrl(directory.resolve("backups")))
                        .root("s3://backups/node-1")
                        .s3(S3Settings.builder()
                                .endpoint(server.endpoint())
                                .credentials(() -> S3Credentials.of(S3Proxy.ACCESS_KEY, S3Proxy.SECRET_KEY))
                                .build())
                        .signingKey(NotesHost.SIGNING_KEY)
                        .keep(KeepRule.at("s3://backups/node-1")
                                .backupEvery(Duration.ofHours(6), Duration.ofMinutes(10))
                                .keepLast(28))
                        .open();
                OpsSidecar sidecar = builder().install(backups).start()) {
            AdminClient admin = new AdminClient(sidecar.address().getPort());

            assertThat(admin.backups("s3://backups/node-1")).isEmpty();
            assertThat(admin.jobs()).anyMatch(job -> job.string("type").equals("schedule"));
        }
    }

    @Test
    void theDescribedRouteIsInTheOpenApiDocument() throws IOException {
        Schema cart =
                Schema.object().field("items", Schema.listOf(Schema.text())).named("Cart");
        Route route = Route.get("/carts/{id}")
                .summary("A cart")
                .describedBy(Operation.of("carts")
                        .path("id", Schema.whole())
                        .answers(200, "The cart.", Response.JSON, cart)
                        .refuses(404, "There is none."))
                .handledBy(request -> Response.text(200, "empty"));

        try (OpsSidecar sidecar = builder().route(route).start()) {
            String document = new AdminClient(sidecar.address().getPort())
                    .get("/openapi.yaml")
                    .body();

            assertThat(OpenApiFacts.of(document).promises())
                    .contains(
                            "GET /carts/{id}: path id: type integer",
                            "GET /carts/{id}: 200 application/json: .items[]: type string",
                            "GET /carts/{id}: 404");
        }
    }
}
