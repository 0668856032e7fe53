package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.ops.OptionalRoute;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While one member takes no traffic, no other one may go down, and everybody who asks gets that answer. */
@Tag("slow")
final class OneMemberAtATimeTest {

    private final SimulatedCluster cluster = new SimulatedCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void theRouteTheMetricAndTheStatusGiveTheSameAnswer() {
        ReadinessGate recovery = ReadinessGate.opened("recovery");
        OpsSidecar n1 = cluster.start("n1", cluster.builder("n1").enable(OptionalRoute.CLUSTER_LEAVE), "http");
        OpsSidecar n2 = cluster.start("n2", cluster.builder("n2").gate(recovery), "http");
        awaitAnswer(n1, "n1", true);
        awaitAnswer(n2, "n2", true);

        recovery.close("reading the log");
        awaitAnswer(n1, "n1", false);
        awaitAnswer(n2, "n2", true);
        assertThat(SidecarClient.get(n1, "/cluster/restart-safety").body()).isEqualTo("""
                {"safe":false,"risks":{"quorum_loss":[],"offline":[],"below_min_in_sync":[],"single_replica":[],\
                "members_not_ready":["n2"]},"recovered_percent":100.0,"problems":[{"reason":"members_not_ready",\
                "message":"%s","action":"%s"}]}""".formatted(
                        BuiltInProblem.MEMBERS_NOT_READY.meaning(), BuiltInProblem.MEMBERS_NOT_READY.action()));
        HttpResponse<String> leave = SidecarClient.send(n1, "POST", "/cluster/leave");
        assertThat(leave.statusCode()).isEqualTo(409);
        assertThat(leave.body())
                .contains("\"This node cannot leave safely now: members_not_ready. Other members are not ready");

        recovery.open();
        awaitAnswer(n1, "n1", true);
    }

    @Test
    void theOnlyMemberThatTakesTrafficMustStayWhileNoneIsReady() {
        ReadinessGate restore = ReadinessGate.opened("restore");
        OpsSidecar n1 = cluster.start("n1", withoutDatabase("n1"), "http");
        OpsSidecar n2 = cluster.start("n2", withoutDatabase("n2").gate(restore), "http");
        awaitAnswer(n1, "n1", true);
        awaitAnswer(n2, "n2", true);

        restore.close("restoring a table");
        awaitAnswer(n1, "n1", false);
        awaitAnswer(n2, "n2", true);
        assertThat(SidecarClient.statusCode(n1, "/ready")).isEqualTo(503);
        assertThat(SidecarClient.statusCode(n1, "/health/quick")).isEqualTo(200);
    }

    @Test
    void theOthersWaitForAMemberInMaintenanceAndTellItsReason() {
        OpsSidecar n1 = cluster.start("n1", 0, 1, 2);
        OpsSidecar n2 =
                cluster.start("n2", cluster.builder("n2", 3, 4, 5).enable(OptionalRoute.ADMIN_MAINTENANCE), "http");

        SidecarClient.sendJson(n2, "POST", "/admin/maintenance", "{\"reason\":\"new disk\"}");

        for (String member : List.of("n1", "n2")) {
            await().untilAsserted(() -> assertThat(cluster.status(member))
                    .startsWith("{\"health\":\"healthy\"")
                    .containsOnlyOnce("\"message\":\"new disk\"")
                    .containsPattern("\"gate:maintenance\",\"message\":\"new disk\"[^}]*\"member\":\"n2\""));
        }
        assertThat(n1.isReady()).isTrue();
        assertThat(SidecarClient.get(n1, "/cluster/restart-safety").body()).contains("\"members_not_ready\":[\"n2\"]");

        SidecarClient.send(n2, "DELETE", "/admin/maintenance");

        await().untilAsserted(() -> assertThat(cluster.status("n1")).doesNotContain("maintenance"));
    }

    private OpsSidecarBuilder withoutDatabase(String name) {
        return cluster.builder(name)
                .check(
                        "postgres",
                        CheckOptions.readiness().scope(CheckScope.EXTERNAL),
                        () -> HealthResult.unhealthy("connection refused"));
    }

    private static void awaitAnswer(OpsSidecar sidecar, String name, boolean safe) {
        await(name).untilAsserted(() -> {
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/restart-safety"))
                    .isEqualTo(safe ? 200 : 503);
            assertThat(SidecarClient.get(sidecar, "/metrics").body())
                    .contains("\noutrigger_restart_safe " + (safe ? 1 : 0) + "\n");
            assertThat(SidecarClient.get(sidecar, "/api/v1/status").body())
                    .containsPattern("\"address\":\"" + name + "\",[^}]*\"restart_safe\":" + safe);
            assertThat(SidecarClient.get(sidecar, "/?verbose").body())
                    .contains((safe ? ", safe" : ", not safe") + " to restart (this node)");
        });
    }
}
