package dev.outrigger.netty;

import static dev.outrigger.netty.SidecarClient.get;
import static dev.outrigger.netty.SidecarClient.send;
import static dev.outrigger.netty.SidecarClient.sendJson;
import static dev.outrigger.netty.SidecarClient.statusCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.testing.LogCapture;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An operator takes a node out of traffic, and puts it back. No test waits, since each answer comes after its effect. */
final class MaintenanceTest {

    private static final String PATH = "/admin/maintenance";
    private static final String BODY = "{\"reason\":\"new disk\"}";
    private static final String[] READER = {"Authorization", "Bearer r3ad"};
    private static final String[] WRITER = {"Authorization", "Bearer wr1te"};

    private final OpsSidecarBuilder builder = plain().enable(OptionalRoute.ADMIN_MAINTENANCE);

    @Test
    void itIsOffUnlessEnabled() {
        try (OpsSidecar sidecar = plain().start()) {
            assertThat(begin(sidecar, "new disk").statusCode()).isEqualTo(404);
            assertThat(get(sidecar, "/api/v1/status", READER).body()).doesNotContain("maintenance");
            assertThat(get(sidecar, "/metrics", READER).body()).doesNotContain("maintenance");
        }
    }

    @Test
    void onlyTheProbesOfTrafficFailUntilItEnds() {
        try (OpsSidecar sidecar = builder.start()) {
            assertThat(begin(sidecar, " new disk ").body()).isEqualTo("""
                    {"maintenance":true,"reason":"new disk","ready":false,"not_ready_reasons":["gate:maintenance"]}""");

            assertThat(List.of("/ready", "/health/quick", "/ready?drain=404", "/health/quick?drain=404"))
                    .allMatch(path -> statusCode(sidecar, path) == 503);
            assertThat(List.of("/livez", "/health?degraded=429", "/startup"))
                    .allMatch(path -> statusCode(sidecar, path) == 200);
            assertThat(get(sidecar, "/health/quick").body()).isEqualTo("UNAVAILABLE: maintenance");
            assertThat(get(sidecar, "/api/v1/status", READER).body())
                    .contains("\"message\":\"In maintenance\"", "\"maintenance\":true");
            assertThat(get(sidecar, "/metrics", READER).body())
                    .contains("outrigger_gate_open{gate=\"maintenance\"} 0\n");

            assertThat(end(sidecar).body()).isEqualTo("""
                    {"maintenance":false,"reason":null,"ready":true,"not_ready_reasons":[]}""");
            assertThat(List.of("/ready", "/health/quick")).allMatch(path -> statusCode(sidecar, path) == 200);
        }
    }

    @Test
    void itDoesNotDelayTheStart() {
        ReadinessGate recovery = ReadinessGate.closed("recovery", "reading the log");
        try (OpsSidecar sidecar = builder.gate(recovery).start()) {
            begin(sidecar, "new disk");
            assertThat(get(sidecar, "/startup").body()).doesNotContain("maintenance");

            recovery.open();

            assertThat(statusCode(sidecar, "/startup")).isEqualTo(200);
            assertThat(sidecar.notReadyReasons()).containsExactly("gate:maintenance");
        }
    }

    @Test
    void onlyReadersSeeTheReasonAndOnlyWritersChangeIt() {
        try (OpsSidecar sidecar =
                builder.anonymous(PATH).anonymous("/api/v1/status").start()) {
            begin(sidecar, "new disk");

            for (String method : List.of("POST", "DELETE")) {
                assertThat(sendJson(sidecar, method, PATH, BODY).statusCode()).isEqualTo(401);
                assertThat(sendJson(sidecar, method, PATH, BODY, READER).statusCode())
                        .isEqualTo(403);
            }
            for (String path : List.of(PATH, "/ready?verbose", "/?verbose", "/api/v1/status")) {
                assertThat(get(sidecar, path).body()).contains("maintenance").doesNotContain("new disk");
                assertThat(get(sidecar, path, READER).body()).contains("new disk");
            }
        }
    }

    @Test
    void aSecondRequestReplacesTheReasonAndTheAuditLogHasBoth() {
        try (LogCapture audit = LogCapture.of("outrigger.audit", Level.INFO);
                OpsSidecar sidecar = builder.start()) {
            begin(sidecar, "new disk");
            assertThat(begin(sidecar, "new {} fan\\u2028too").body()).contains("fan");
            assertThat(end(sidecar).body()).contains("\"ready\":true");
            assertThat(end(sidecar).statusCode()).isEqualTo(200);

            assertThat(audit.lines())
                    .filteredOn(line -> line.startsWith("INFO maintenance"))
                    .map(line -> line.substring(0, line.indexOf(" operation=")))
                    .containsExactly(
                            "INFO maintenance begun: by ann: new disk",
                            "INFO maintenance begun: by ann: new {} fan_too",
                            "INFO maintenance done: by ann");
        }
    }

    @Test
    void aBadRequestChangesNothing() {
        try (OpsSidecar sidecar = builder.start()) {
            for (String reason : List.of("", "  ", "x".repeat(201), "a\\nb", "\\u001b[2J", "\\ud800")) {
                assertThat(begin(sidecar, reason).statusCode()).as(reason).isEqualTo(400);
            }
            for (String body : List.of("", "{}", "[]", "{\"reason\":null}", "{\"reason\":\"x\",\"dry_run\":true}")) {
                assertThat(sendJson(sidecar, "POST", PATH, body, WRITER).statusCode())
                        .as(body)
                        .isEqualTo(400);
            }
            assertThat(sidecar.isReady()).isTrue();
            assertThat(begin(sidecar, "🔧".repeat(200)).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aNodeThatDrainsBeginsNoneAndDoesNotComeBack() {
        try (OpsSidecar sidecar = builder.start()) {
            begin(sidecar, "new disk");
            sidecar.drain();

            assertThat(end(sidecar).body()).endsWith("\"ready\":false,\"not_ready_reasons\":[\"draining\"]}");
            assertThat(begin(sidecar, "new fan").body()).contains("The node is draining", "\"status\":503");
            assertThat(get(sidecar, "/health/quick").body()).isEqualTo("UNAVAILABLE");
        }
    }

    @Test
    void theHostMayUseTheNamesOfTheGateAndTheRouteWhileTheyAreDisabled() {
        try (OpsSidecar sidecar = plain().gate(ReadinessGate.closed("maintenance", "compacting"))
                .route(Route.writing(Method.POST, PATH).handledBy(request -> Response.empty(204)))
                .start()) {
            assertThat(begin(sidecar, "new disk").statusCode()).isEqualTo(204);
            assertThat(get(sidecar, "/ready?verbose", READER).body())
                    .contains("gate:maintenance failed: compacting. " + BuiltInProblem.GATE.action());
            assertThat(get(sidecar, "/api/v1/status", READER).body()).doesNotContain("\"maintenance\":");
        }
    }

    @Test
    void aBuilderMayEnableItTwiceAndStartAgainAfterAFailure() {
        try (OpsSidecar other = plain().start()) {
            builder.enable(OptionalRoute.ADMIN_MAINTENANCE)
                    .listen("127.0.0.1", other.address().getPort());
            assertThatThrownBy(builder::start).isInstanceOf(SidecarStartException.class);
        }
        try (OpsSidecar sidecar = builder.listen("127.0.0.1", 0).start()) {
            assertThat(begin(sidecar, "new disk").body()).endsWith("[\"gate:maintenance\"]}");
        }
    }

    private static OpsSidecarBuilder plain() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .auth(BearerAuth.of("reader", "r3ad", Permission.READ).and("ann", "wr1te", Permission.WRITE));
    }

    private static HttpResponse<String> begin(OpsSidecar sidecar, String reason) {
        return sendJson(sidecar, "POST", PATH, "{\"reason\":\"" + reason + "\"}", WRITER);
    }

    private static HttpResponse<String> end(OpsSidecar sidecar) {
        return send(sidecar, "DELETE", PATH, WRITER);
    }
}
