package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.testing.Http;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request that nearly fits a route learns of that route. */
final class NearMissTest {

    private OpsSidecar sidecar;

    @AfterEach
    void close() {
        sidecar.close(Duration.ZERO);
    }

    private static OpsSidecarBuilder builder() {
        OpsSidecarBuilder builder = OpsSidecar.builder("node-1").listen("127.0.0.1", 0);
        for (Route.Builder route : List.of(
                Route.get("/api/v1/backups"),
                Route.get("/api/v1/backups/{id}"),
                Route.writing(Method.POST, "/api/v1/backup"),
                Route.writing(Method.POST, "/api/v1/backups/{id}/prove"),
                Route.writing(Method.POST, "/api/v1/restore"))) {
            builder.route(route.handledBy(request -> Response.empty(204)));
        }
        return builder;
    }

    private String send(String method, String path, String... headers) {
        HttpResponse<String> response = Http.send(sidecar.address().getPort(), method, path, "", headers);
        return response.statusCode() + " " + response.body();
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /api/v1/backups, 405, POST /api/v1/backup",
        "GET, /api/v1/backup, 405, GET /api/v1/backups",
        "GET, /backups, 404, GET /api/v1/backups",
        "POST, /backups, 404, POST /api/v1/backup",
        "POST, /api/v1/backups/monday/restore, 404, POST /api/v1/restore",
        "GET, /health/ready, 404, GET /ready",
        "GET, /health/live, 404, GET /livez",
        "GET, /actuator/health, 404, GET /health",
        "GET, /Metrics, 404, GET /metrics",
        "GET, /status, 404, GET /api/v1/status",
        "GET, /openapi.yml, 404, GET /openapi.yaml"
    })
    void aNearMissNamesTheRoute(String method, String path, int status, String route) {
        sidecar = builder().start();

        assertThat(send(method, path)).startsWith(status + " ").contains("Did you mean " + route + "?");
    }

    @Test
    void anUnrelatedPathAndADisabledRouteLeadToTheList() {
        sidecar = builder().start();

        assertThat(List.of(send("GET", "/favicon.ico"), send("GET", "/admin/threads"), send("GET", "/x".repeat(900))))
                .allSatisfy(response -> assertThat(response)
                        .contains("that the route is enabled. GET / lists the routes.")
                        .doesNotContain("Did you mean"));
        assertThat(send("DELETE", "/health")).contains("Use one that the Allow header lists.");
    }

    @Test
    void theAdviceHasThePrefixOfTheSidecar() {
        sidecar = builder().pathPrefix("/ops").start();

        assertThat(send("GET", "/ready")).contains("Did you mean GET /ops/ready?");
        assertThat(send("GET", "/")).contains("GET /ops/ lists the routes.");
    }

    @Test
    void aCallerWithoutAValidTokenLearnsOnlyOfOpenRoutes() {
        sidecar = builder()
                .auth(BearerAuth.of("reader", "read-me", Permission.READ))
                .start();

        assertThat(send("GET", "/backups")).startsWith("404").doesNotContain("api");
        assertThat(send("GET", "/backups", "Authorization", "Bearer wrong")).doesNotContain("api");
        assertThat(send("POST", "/api/v1/backups")).startsWith("401").doesNotContain("api");
        assertThat(send("GET", "/health/ready")).contains("Did you mean GET /ready?");
        assertThat(send("GET", "/backups", "Authorization", "Bearer read-me")).contains("GET /api/v1/backups?");
    }

    @Test
    void protectedProbesAreNotNamed() {
        sidecar = builder()
                .auth(BearerAuth.of("reader", "read-me", Permission.READ))
                .protectProbes()
                .start();

        assertThat(send("GET", "/health/ready")).startsWith("404").doesNotContain("GET");
    }
}
