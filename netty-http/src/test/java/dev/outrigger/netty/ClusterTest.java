package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.metrics.StorageSpace;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.testing.ProjectFiles;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls the cluster's routes of a complete sidecar over HTTP. */
@Tag("slow")
final class ClusterTest {

    private static final String LEAVING = "{\"status\":\"leaving\"}";

    private final FakeCluster cluster = new FakeCluster();

    private OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .cluster(cluster)
                .enable(OptionalRoute.CLUSTER_LEAVE)
                .enable(OptionalRoute.CLUSTER_DOWN);
    }

    private static OpsSidecar ready(OpsSidecarBuilder builder) {
        OpsSidecar sidecar = builder.start();
        await().until(() -> sidecar.isReady());
        return sidecar;
    }

    @Test
    void aClientTakesANodeOutOfTheCluster() {
        try (OpsSidecar sidecar = ready(builder().auth(BearerAuth.of("operator", "s3cret", Permission.WRITE)))) {
            HttpResponse<String> anonymous = SidecarClient.send(sidecar, "POST", "/cluster/leave");
            assertThat(anonymous.statusCode()).isEqualTo(401);
            assertThat(anonymous.headers().firstValue("WWW-Authenticate")).hasValue("Bearer realm=\"outrigger\"");
            HttpResponse<String> wrongToken = post(sidecar, "/cluster/leave", "wrong", "");
            assertThat(wrongToken.statusCode()).isEqualTo(401);
            assertThat(wrongToken.headers().firstValue("WWW-Authenticate")).hasValue("Bearer realm=\"outrigger\"");
            assertThat(SidecarClient.get(sidecar, "/cluster/members", "Authorization", "Bearer s3cret")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(cluster.calls).isEmpty();

            HttpResponse<String> first = post(sidecar, "/cluster/leave", "s3cret", "");
            assertThat(first.statusCode()).isEqualTo(200);
            assertThat(first.body()).isEqualTo(LEAVING);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(503);
            await().until(() -> !cluster.calls.isEmpty());
            HttpResponse<String> second = post(sidecar, "/cluster/leave", "s3cret", "");
            assertThat(second.statusCode()).isEqualTo(200);
            assertThat(second.body()).isEqualTo(LEAVING);

            assertThat(post(sidecar, "/cluster/down", "s3cret", "{\"address\":\"z:1\"}")
                            .statusCode())
                    .isEqualTo(404);
            assertThat(SidecarClient.statusCode(sidecar, "/health")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            assertThat(cluster.calls).containsExactly("leave");
        }
    }

    @Test
    void theClusterRoutesKeepTheirFormat() {
        cluster.others(
                Member.of("b:1", 2, MemberStatus.WEAKLY_UP).version("1.2").opsUrl("http://127.0.0.1:1/ops"));
        try (OpsSidecar sidecar = ready(builder())) {
            assertThat(SidecarClient.get(sidecar, "/cluster/members").body()).isEqualTo("""
                    {"selfAddress":"a:1","leader":"b:1","members":[\
                    {"address":"a:1","status":"up","roles":["compute"],"uniqueAddress":{"address":"a:1","uid":1},\
                    "version":null,"ops_url":null},\
                    {"address":"b:1","status":"weakly_up","roles":[],"uniqueAddress":{"address":"b:1","uid":2},\
                    "version":"1.2","ops_url":"http://127.0.0.1:1/ops"}]}""");
            assertThat(SidecarClient.get(sidecar, "/cluster/leader").body())
                    .isEqualTo("{\"leader\":\"b:1\",\"isSelf\":false}");
            assertThat(SidecarClient.get(sidecar, "/cluster/shards?type=cart").body())
                    .isEqualTo("""
                    {"typeName":"cart","regions":[{"address":"a:1","shards":[0,1,2]},{"address":"b:1","shards":[]}]}""");
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/shards?type=order"))
                    .isEqualTo(404);
            HttpResponse<String> untyped = SidecarClient.get(sidecar, "/cluster/shards", "X-Request-Id", "r1");
            assertThat(untyped.statusCode()).isEqualTo(400);
            assertThat(untyped.body())
                    .isEqualTo(
                            "{\"error\":\"The query parameter type is missing. Add ?type= with a type of shards.\",\"status\":400,\"request_id\":\"r1\"}");
        }
    }

    @Test
    void aNodeThatAQuorumNeedsCannotLeave() {
        try (OpsSidecar sidecar = ready(builder().shards(new TwoReplicas()))) {
            HttpResponse<String> safety = SidecarClient.get(sidecar, "/cluster/restart-safety");
            assertThat(safety.statusCode()).isEqualTo(503);
            assertThat(safety.body()).isEqualTo("""
                    {"safe":false,"risks":{"quorum_loss":[7],"offline":[],"below_min_in_sync":[],"single_replica":[],"members_not_ready":[]},\
                    "recovered_percent":100.0,"problems":[{"reason":"quorum_loss","message":"%s","action":"%s"}]}""".formatted(
                            BuiltInProblem.QUORUM_LOSS.meaning(), BuiltInProblem.QUORUM_LOSS.action()));
            HttpResponse<String> leave = SidecarClient.send(sidecar, "POST", "/cluster/leave", "X-Request-Id", "r1");
            assertThat(leave.statusCode()).isEqualTo(409);
            assertThat(leave.body()).isEqualTo("""
                    {"error":"This node cannot leave safely now: quorum_loss. If this node stops, some shards lose their majority and \
                    cannot accept writes or elect a leader. Do not stop this node. First start the other members that hold \
                    these shards.","status":409,"request_id":"r1"}""");
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(200);

            cluster.others();
            assertThat(SidecarClient.get(sidecar, "/cluster/restart-safety").body())
                    .as("the remote replica shows that there is another node")
                    .startsWith("{\"safe\":false,");
            cluster.others(Member.of("b:1", 2, MemberStatus.UNREACHABLE));
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave?force=yes")
                            .statusCode())
                    .isEqualTo(409);
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave?force=True")
                            .body())
                    .isEqualTo(LEAVING);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void restartSafetyNeedsNoClusterProvider() {
        OpsSidecarBuilder withoutCluster =
                OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
        try (OpsSidecar sidecar = withoutCluster.shards(new TwoReplicas()).start()) {
            HttpResponse<String> safety = SidecarClient.get(sidecar, "/cluster/restart-safety");
            assertThat(safety.statusCode()).isEqualTo(503);
            assertThat(safety.body()).startsWith("{\"safe\":false,\"risks\":{\"quorum_loss\":[7],");
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/members")).isEqualTo(404);
        }
    }

    @Test
    void aFailedLeaveIsReportedAndCanBeRetried() {
        try (OpsSidecar sidecar = ready(builder())) {
            cluster.fail(true);
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave?force=true")
                            .statusCode())
                    .isEqualTo(200);
            await().until(() -> status(sidecar).contains("\"lifecycle\":\"leave_failed\""));
            assertThat(status(sidecar)).contains("{\"reason\":\"leave_failed\",");
            assertThat(SidecarClient.get(sidecar, "/?verbose").body())
                    .contains(
                            "Check that the other members are running, and read the host's error in the outrigger.cluster log. Then send POST /cluster/leave again.");
            assertThat(status(sidecar)).doesNotContain(FakeCluster.FAILURE);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            cluster.fail(false);
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                    .isEqualTo(200);
            await().until(() -> cluster.calls.size() == 2);
            assertThat(status(sidecar)).contains("\"lifecycle\":\"draining\"");
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
        }
    }

    @Test
    void theHostLeavesOnlyAfterTheDrainDelayAndNotOnceTheSidecarIsClosed() {
        OpsSidecar sidecar = ready(builder().drainDelay(Duration.ofHours(1)));
        assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                .isEqualTo(200);
        assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
        assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").body()).isEqualTo(LEAVING);
        sidecar.close(Duration.ZERO);
        assertThat(cluster.calls).isEmpty();
    }

    @Test
    void anotherMemberIsDeclaredDead() {
        try (OpsSidecar sidecar = ready(builder())) {
            HttpResponse<String> downed = down(sidecar, "{\"address\":\"b:1\",\"reason\":\"ignored\"}");
            assertThat(downed.statusCode()).isEqualTo(200);
            assertThat(downed.body()).isEqualTo("{\"downed\":\"b:1\"}");
            assertThat(cluster.calls).containsExactly("down b:1");
        }
    }

    @Test
    void invalidDownRequestsAreRefused() {
        cluster.others(
                Member.of("b:1", 2, MemberStatus.DOWN),
                Member.of("c:1", 3, MemberStatus.REMOVED),
                Member.of("d:1", 4, MemberStatus.UP));
        try (OpsSidecar sidecar = ready(builder())) {
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/down").statusCode())
                    .isEqualTo(415);
            assertThat(down(sidecar, "").statusCode()).isEqualTo(400);
            assertThat(down(sidecar, "[]").statusCode()).isEqualTo(400);
            assertThat(down(sidecar, "{}").statusCode()).isEqualTo(400);
            assertThat(down(sidecar, "{\"address\":7}").statusCode()).isEqualTo(400);
            assertThat(down(sidecar, "{\"address\":\"\"}").statusCode()).isEqualTo(400);
            assertThat(down(sidecar, "{\"address\":\"d: 1\"}").statusCode()).isEqualTo(400);
            assertThat(down(sidecar, "{\"address\":\"a:1\"}").statusCode()).isEqualTo(409);
            assertThat(down(sidecar, "{\"address\":\"b:1\"}").statusCode()).isEqualTo(404);
            assertThat(down(sidecar, "{\"address\":\"c:1\"}").statusCode()).isEqualTo(404);
            assertThat(down(sidecar, "{\"address\":\"e:1\"}").statusCode()).isEqualTo(404);
            cluster.fail(true);
            HttpResponse<String> failed = down(sidecar, "{\"address\":\"d:1\"}");
            assertThat(failed.statusCode()).isEqualTo(503);
            assertThat(failed.headers().firstValue("Retry-After")).hasValue("3");
            assertThat(failed.body()).doesNotContain(FakeCluster.FAILURE);
            assertThat(cluster.calls).isEmpty();
        }
    }

    @Test
    void aHangingProviderFailsOnlyTheRequestsThatNeedIt() {
        try (OpsSidecar sidecar = ready(builder())) {
            CountDownLatch answers = cluster.hang();
            HttpResponse<String> response = SidecarClient.get(sidecar, "/cluster/members");
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.headers().firstValue("Retry-After")).hasValue("3");
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 503);
            int stateCalls = cluster.stateCalls.get();
            for (String path : List.of("/cluster/members", "/cluster/leader", "/cluster/restart-safety")) {
                assertThat(SidecarClient.statusCode(sidecar, path)).as(path).isEqualTo(503);
            }
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                    .isEqualTo(503);
            assertThat(cluster.stateCalls).hasValue(stateCalls);
            assertThat(SidecarClient.statusCode(sidecar, "/health")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/health/cluster")).isEqualTo(200);
            answers.countDown();
            await().until(() -> SidecarClient.statusCode(sidecar, "/cluster/members") == 200);
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 200);
        }
    }

    /** The metric said that the node can go down, while the route could not say it. */
    @Test
    void whileTheClusterDoesNotAnswerNothingSaysThatTheNodeCanGoDown() {
        try (OpsSidecar sidecar = ready(builder())) {
            await().until(() -> SidecarClient.get(sidecar, "/metrics").body().contains("\noutrigger_restart_safe 1\n"));
            cluster.fail(true);
            await().until(() -> !SidecarClient.get(sidecar, "/metrics").body().contains("\noutrigger_restart_safe "));
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/restart-safety"))
                    .isEqualTo(503);
        }
    }

    @Test
    void hangingProvidersDoNotOccupyTheLane() {
        CountDownLatch replicas = new CountDownLatch(1);
        ShardProvider hanging = new TwoReplicas() {
            @Override
            public void visitReplicas(ReplicaVisitor visitor) throws Exception {
                replicas.await();
            }
        };
        try (OpsSidecar sidecar = ready(builder()
                .shards(hanging)
                .route(Route.get("/hosts").handledBy(request -> Response.text(200, "here"))))) {
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/restart-safety"))
                    .isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/members")).isEqualTo(200);
            CountDownLatch answers = cluster.hang();
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/members")).isEqualTo(503);
            assertThat(SidecarClient.get(sidecar, "/hosts").body()).isEqualTo("here");
            assertThat(countOpsThreads()).isBetween(3L, 4L);
            replicas.countDown();
            answers.countDown();
            await().until(() -> countOpsThreads() <= 2);
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/members")).isEqualTo(200);
        }
    }

    private static long countOpsThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("outrigger-ops-"))
                .count();
    }

    @Test
    void aNodeIsReadyWhileItIsUp() {
        cluster.self(MemberStatus.JOINING);
        try (OpsSidecar sidecar = builder().start()) {
            await().until(() -> SidecarClient.get(sidecar, "/ready")
                    .body()
                    .contains("The cluster reports this member as joining."));
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            cluster.self(MemberStatus.UP);
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 200);
            cluster.self(MemberStatus.EXITING);
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 503);
            assertThat(SidecarClient.get(sidecar, "/ready").body()).contains("\"reasons\":[\"check:cluster-up\"]");
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
        }
    }

    @Test
    void dependenciesAndPeersAreProbed() {
        AtomicBoolean reachable = new AtomicBoolean();
        try (OpsSidecar peer = OpsSidecar.builder("peer")
                        .listen("127.0.0.1", 0)
                        .pathPrefix("/ops")
                        .drainDelay(Duration.ZERO)
                        .start();
                OpsSidecar sidecar = builder()
                        .connectivity(ConnectivityProbe.of(
                                        "postgres",
                                        () -> reachable.get()
                                                ? HealthResult.healthy()
                                                : HealthResult.unhealthy("refused"))
                                .url("jdbc:postgresql://db/shop")
                                .asRequired())
                        .storage(() -> List.of(
                                StorageSpace.of("shop", "carts", 10, 100), StorageSpace.unbounded("", "logs", 5)))
                        .start()) {
            cluster.others(
                    Member.of("b:1", 2, MemberStatus.UP)
                            .opsUrl("http://127.0.0.1:" + peer.address().getPort() + "/ops/"),
                    Member.of("c:1", 3, MemberStatus.UNREACHABLE).opsUrl("http://127.0.0.1:1"));
            await().until(() -> connectivity(sidecar)
                    .contains("{\"name\":\"c:1\",\"kind\":\"peer\","
                            + "\"url\":\"http://127.0.0.1:1\",\"status\":\"offline\",\"latency_ms\":null,"
                            + "\"last_success\":null,\"message\":\"The member does not answer, because the connection is"
                            + " refused. Start the member."));
            assertThat(connectivity(sidecar))
                    .startsWith("{\"status\":\"unhealthy\",\"clients\":[{\"name\":\"postgres\",\"kind\":\"dependency\","
                            + "\"url\":\"jdbc:postgresql://db/shop\",\"status\":\"offline\",\"latency_ms\":null,"
                            + "\"last_success\":null,\"message\":\"refused\",\"age_ms\":")
                    .containsPattern("\"name\":\"b:1\",\"kind\":\"peer\",\"url\":\"http://127.0.0.1:[0-9]+/ops/\","
                            + "\"status\":\"online\",\"latency_ms\":[0-9.]+,\"last_success\":\"2[^\"]+Z\","
                            + "\"message\":null,\"age_ms\":[0-9]+");
            assertThat(SidecarClient.statusCode(sidecar, "/health/cluster")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            reachable.set(true);
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 200);
            assertThat(connectivity(sidecar)).startsWith("{\"status\":\"degraded\"");
            assertThat(SidecarClient.get(sidecar, "/metrics").body())
                    .contains("outrigger_cluster_members{status=\"up\"} 2\n")
                    .contains("outrigger_cluster_members{status=\"unreachable\"} 1\n")
                    .contains("outrigger_cluster_members{status=\"down\"} 0\n")
                    .contains("outrigger_cluster_member_changes_total ")
                    .contains("outrigger_peer_up{peer=\"postgres\"} 1\n")
                    .contains("outrigger_peer_up{peer=\"c:1\"} 0\n")
                    .contains("outrigger_peer_latency_seconds{peer=\"b:1\"} ")
                    .doesNotContain("outrigger_peer_latency_seconds{peer=\"c:1\"} ")
                    .contains("outrigger_storage_bytes{state=\"capacity\",tenant=\"shop\",bucket=\"carts\"} 100\n")
                    .contains("outrigger_storage_bytes{state=\"used\",tenant=\"\",bucket=\"logs\"} 5\n");
            cluster.others();
            await().until(() -> connectivity(sidecar).startsWith("{\"status\":\"healthy\""));
        }
    }

    @Test
    void theSummaryForOtherMembersIsSentAgainOnlyAfterAChange() {
        ShardProvider shards = ShardProvider.of(
                9,
                () -> List.of(
                        ShardState.unreplicated(0, ShardStatus.HEALTHY),
                        ShardState.unreplicated(1, ShardStatus.HEALTHY),
                        ShardState.unreplicated(7, ShardStatus.DEGRADED).withName("orders-3")));
        try (OpsSidecar sidecar = ready(builder().shards(shards))) {
            await().untilAsserted(() -> assertThat(
                            summary(sidecar).body().replaceFirst("\"since\":\"20[^\"]*Z\"", "\"since\":\"…\""))
                    .isEqualTo(
                            "{\"health\":\"degraded\",\"message\":\"Not all shards are healthy\",\"checks_pass\":true,"
                                    + "\"shards\":{\"total\":9,\"open\":\"0-1,7\",\"impaired\":\"7\","
                                    + "\"unavailable\":\"\",\"names\":{\"7\":\"orders-3\"}},"
                                    + "\"details\":{\"ready\":true,\"takes_traffic\":true,\"leading\":3,\"shards_allow_restart\":false,\"problems\":["
                                    + "{\"reason\":\"shards\",\"message\":\"1 of 3 here degraded. Shard 7 (orders-3) is degraded.\",\"action\":\""
                                    + BuiltInProblem.SHARDS_DEGRADED.action()
                                    + "\",\"link\":\"\",\"since\":\"…\",\"since_exact\":false}],\"led\":\"0-1,7\"}}"));
            HttpResponse<String> first = summary(sidecar);
            String etag = first.headers().firstValue("ETag").orElseThrow();
            assertThat(SidecarClient.get(sidecar, "/cluster/summary", "If-None-Match", etag)
                            .statusCode())
                    .isEqualTo(304);
            cluster.self(MemberStatus.JOINING);
            await().until(() -> SidecarClient.get(sidecar, "/cluster/summary", "If-None-Match", etag)
                            .statusCode()
                    == 200);
            assertThat(summary(sidecar).body()).contains("\"checks_pass\":false");
        }
    }

    private static HttpResponse<String> summary(OpsSidecar sidecar) {
        return SidecarClient.get(sidecar, "/cluster/summary");
    }

    @Test
    void disabledRoutesAnswer404() {
        try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .cluster(cluster)
                .start()) {
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                    .isEqualTo(404);
            assertThat(down(sidecar, "{\"address\":\"b:1\"}").statusCode()).isEqualTo(404);
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/members")).isEqualTo(200);
        }
        try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .start()) {
            for (String path : List.of("members", "leader", "shards?type=x", "restart-safety", "summary")) {
                assertThat(SidecarClient.statusCode(sidecar, "/cluster/" + path))
                        .as(path)
                        .isEqualTo(404);
            }
            assertThat(connectivity(sidecar)).isEqualTo("{\"status\":\"healthy\",\"clients\":[]}");
        }
    }

    @Test
    void enabledWriteRoutesNeedProtection() {
        assertThatThrownBy(() -> builder().listen("0.0.0.0", 0).start())
                .hasMessageStartingWith("The sidecar does not listen on ")
                .hasMessageContaining("insecureWrites()");
        assertThatThrownBy(() -> OpsSidecar.builder("node-1")
                        .listen("127.0.0.1", 0)
                        .enable(OptionalRoute.CLUSTER_DOWN)
                        .start())
                .hasMessage("The route CLUSTER_DOWN needs a cluster. Call cluster(...), or do not enable the route.");
    }

    @Test
    void theStatusRouteKeepsItsFormat() {
        try (OpsSidecar sidecar = ready(builder().version("1.2"))) {
            await().until(() -> status(sidecar).contains("\"restart_safe\":true,\"leading\":0,\"open\":0"));
            assertThat(status(sidecar)
                            .replaceFirst(
                                    "\"run_id\":\"[0-9a-f]{16}\",\"uptime_seconds\":[0-9]+", "\"uptime_seconds\":0"))
                    .isEqualTo("{\"health\":\"healthy\",\"message\":\"All is well\",\"auth_enabled\":false,"
                            + "\"swarm_mode\":false,\"secret_store\":{\"stale\":false},\"node_id\":\"node-1\","
                            + "\"version\":\"1.2\",\"outrigger_version\":\"" + ProjectFiles.version() + "\","
                            + "\"uptime_seconds\":0,\"lifecycle\":\"running\","
                            + "\"cluster\":{\"members\":2,\"self\":\"a:1\",\"not_well\":[],\"missing_shards\":{\"count\":0,\"ids\":[]},"
                            + "\"nodes\":[{\"address\":\"a:1\",\"status\":\"up\",\"answers\":true,\"health\":\"healthy\","
                            + "\"ready\":true,\"restart_safe\":true,\"leading\":0,\"open\":0,\"impaired\":0,\"takes_traffic\":true,\"away\":false},"
                            + "{\"address\":\"b:1\",\"status\":\"up\",\"answers\":true,\"health\":\"unknown\","
                            + "\"ready\":null,\"restart_safe\":null,\"leading\":null,\"open\":null,\"impaired\":null,\"takes_traffic\":null,\"away\":false}]},"
                            + "\"ready\":true,\"may_write\":true,\"problems\":[],\"short_message\":\"All is well\","
                            + "\"live\":true,\"takes_traffic\":true,\"traffic_reasons\":[]}");
        }
    }

    @Test
    void aHostsLeaveMayCloseTheSidecar() throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        AtomicBoolean left = new AtomicBoolean();
        OpsSidecar sidecar = ready(builder().whenDrained(() -> left.set(true)));
        cluster.onLeave(() -> {
            sidecar.close();
            closed.countDown();
        });
        assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                .isEqualTo(200);
        assertThat(closed.await(4, TimeUnit.SECONDS))
                .as("within less than the patience for leaves")
                .isTrue();
        assertThat(left).isTrue();
    }

    private static String status(OpsSidecar sidecar) {
        return SidecarClient.get(sidecar, "/api/v1/status").body();
    }

    private static String connectivity(OpsSidecar sidecar) {
        return SidecarClient.get(sidecar, "/health/cluster").body();
    }

    private static HttpResponse<String> down(OpsSidecar sidecar, String body) {
        return SidecarClient.sendJson(sidecar, "POST", "/cluster/down", body);
    }

    private static HttpResponse<String> post(OpsSidecar sidecar, String path, String token, String body) {
        return SidecarClient.sendJson(sidecar, "POST", path, body, "Authorization", "Bearer " + token);
    }

    /** A shard with two voters. */
    private static class TwoReplicas implements ShardProvider {

        @Override
        public int totalShards() {
            return 0;
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            // The node has no open shards.
        }

        @Override
        public void visitReplicas(ReplicaVisitor visitor) throws Exception {
            visitor.shard(7, 0);
            visitor.replica(ReplicaLocation.LOCAL, ReplicaRole.VOTER, ReplicaState.IN_SYNC);
            visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.VOTER, ReplicaState.IN_SYNC);
        }
    }
}
