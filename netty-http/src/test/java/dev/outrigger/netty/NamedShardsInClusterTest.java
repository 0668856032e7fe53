package dev.outrigger.netty;

import static dev.outrigger.netty.SidecarClient.get;
import static dev.outrigger.netty.SidecarClient.statusCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardRule;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What complete sidecars say about restarts and about each other if their shards are named. */
class NamedShardsInClusterTest {

    private static final String SAFETY = "/cluster/restart-safety";
    private static final NamedShard MOVABLE = NamedShard.of("cart-7").movable();

    private final FakeCluster cluster = new FakeCluster();

    private static OpsSidecarBuilder node(NamedShard... shards) {
        return OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .shards(ShardProvider.named(() -> List.of(shards)));
    }

    private static OpsSidecar start(OpsSidecarBuilder builder) throws InterruptedException {
        OpsSidecar sidecar = builder.start();
        sidecar.runChecks();
        return sidecar;
    }

    private static Member member(OpsSidecar peer) {
        return Member.of("b:1", 2, MemberStatus.UP)
                .opsUrl("http://127.0.0.1:" + peer.address().getPort());
    }

    private static void awaitText(OpsSidecar sidecar, String path, String... parts) {
        await().untilAsserted(() -> assertThat(get(sidecar, path).body()).contains(parts));
    }

    @Test
    void withoutAClusterAMovableShardIsNotCalledSafeAndHasNoGauge() throws InterruptedException {
        try (OpsSidecar sidecar =
                start(node(MOVABLE, NamedShard.of("x").movable().recovering(1, 4)))) {
            assertThat(statusCode(sidecar, SAFETY)).isEqualTo(503);
            assertThat(get(sidecar, SAFETY + "?shards=0").body())
                    .contains(
                            "\"single_replica\":[],\"no_ready_member\":[0,1]", "\"0\":\"cart-7\"", "\"movable\":true");
            assertThat(get(sidecar, "/metrics").body())
                    .contains("\noutrigger_shards_recovering 1\n", "\noutrigger_waits_for_recovery 0\n")
                    .contains("\noutrigger_shard_recovery_stalled_seconds ")
                    .doesNotContain("\noutrigger_restart_safe ", "cart-7");
        }
    }

    @Test
    void aShardThatCannotMoveRaisesTheAlertBesideMovableOnes() throws InterruptedException {
        try (OpsSidecar sidecar = start(node(MOVABLE, NamedShard.of("pinned")))) {
            awaitText(sidecar, "/metrics", "\noutrigger_restart_safe 0\n");
        }
    }

    @Test
    void replicasDecideWithoutACluster() throws InterruptedException {
        NamedShard safe = NamedShard.of("a").replicas(2, 2);
        try (OpsSidecar sidecar = start(node(safe))) {
            assertThat(statusCode(sidecar, SAFETY)).isEqualTo(200);
        }
        NamedShard stopped = NamedShard.of("d").replicas(0, 1).status(ShardStatus.UNAVAILABLE);
        try (OpsSidecar sidecar = start(
                node(safe, NamedShard.of("b").replicas(1, 2), NamedShard.of("c").replicas(-1, 0), stopped))) {
            assertThat(get(sidecar, SAFETY + "?shards=1").body())
                    .contains(
                            "\"offline\":[2],\"below_min_in_sync\":[1],\"single_replica\":[]",
                            "\"recovered_percent\":75.0")
                    .contains("\"in_sync\":2,\"behind\":0,\"offline\":0,\"partial\":true");
        }
    }

    @Test
    void neitherANullInTheListNorTheRecoveryOfAnOnlyCopyIsSafe() throws InterruptedException {
        ShardProvider shards =
                ShardProvider.named(() -> Arrays.asList(NamedShard.of("a").recovering(1, 2), null));
        try (OpsSidecar sidecar = start(node().shards(shards))) {
            assertThat(get(sidecar, SAFETY).body()).contains("\"single_replica\":[0]", "replicas_unknown");
        }
    }

    @Test
    void numberedShardsHaveNoGaugesOfRecovery() throws InterruptedException {
        try (OpsSidecar sidecar = start(node().shards(ShardProvider.of(0, List::of)))) {
            assertThat(get(sidecar, "/metrics").body()).doesNotContain("recover");
        }
    }

    @Test
    void aMovableShardIsSafeOnlyWhileAnotherMemberIsUpAnswersAndIsReady() throws InterruptedException {
        cluster.others();
        try (OpsSidecar peer = start(node().cluster(new FakeCluster()));
                OpsSidecar sidecar = start(node(MOVABLE).cluster(cluster).enable(OptionalRoute.CLUSTER_LEAVE))) {
            awaitText(sidecar, SAFETY, "\"no_ready_member\":[0]");
            awaitText(sidecar, "/metrics", "\noutrigger_restart_safe 0\n");
            assertThat(SidecarClient.send(sidecar, "POST", "/cluster/leave").statusCode())
                    .isEqualTo(409);

            cluster.others(Member.of("b:1", 2, MemberStatus.UP));
            await().until(() -> !get(sidecar, "/metrics").body().contains("\noutrigger_restart_safe "));
            assertThat(statusCode(sidecar, SAFETY)).isEqualTo(503);

            cluster.others(member(peer));
            awaitText(sidecar, SAFETY, "\"safe\":true");
            assertThat(get(sidecar, SAFETY).body()).doesNotContain("cart-7", "no_ready_member");
            awaitText(sidecar, "/metrics", "\noutrigger_restart_safe 1\n");

            peer.drainAndWait();
            awaitText(sidecar, SAFETY, "\"no_ready_member\":[0]", "\"members_not_ready\":[\"b:1\"]");
        }
    }

    @Test
    void aMovableShardWithReplicasNeedsThemToo() throws InterruptedException {
        try (OpsSidecar peer = start(node().cluster(new FakeCluster()))) {
            cluster.others(member(peer));
            try (OpsSidecar sidecar = start(
                    node(MOVABLE.replicas(0, 1), NamedShard.of("x").movable()).cluster(cluster))) {
                awaitText(sidecar, SAFETY, "\"offline\":[0]", "\"shard_names\":{\"0\":\"cart-7\"}");
                awaitText(sidecar, "/metrics", "\noutrigger_restart_safe 0\n");
            }
        }
    }

    @Test
    void aMemberThatWaitsForItsRecoverySaysSoAndHoldsTheRestartOfOthers() throws InterruptedException {
        AtomicReference<NamedShard> moving =
                new AtomicReference<>(NamedShard.of("b").recovering(1, 4));
        try (OpsSidecar peer = start(node().shards(ShardProvider.named(() -> List.of(MOVABLE, moving.get())))
                .shardRule(ShardRule.afterRecovery())
                .cluster(new FakeCluster()))) {
            for (String path : List.of("/ready", "/?verbose")) {
                awaitText(peer, path, "1 of 2 here recovering", "Wait until the recovery");
            }
            assertThat(statusCode(peer, "/startup")).isEqualTo(200);
            assertThat(get(peer, SAFETY).body()).contains("\"recovered_percent\":50.0");
            cluster.others(member(peer));
            try (OpsSidecar sidecar = start(node(MOVABLE).cluster(cluster))) {
                awaitText(sidecar, SAFETY, "\"members_not_ready\":[\"b:1\"]");

                moving.set(NamedShard.of("b"));
                peer.runChecks();
                assertThat(peer.isReady()).isTrue();
            }
        }
    }

    @Test
    @Tag("slow")
    void aStatedTotalShowsTheShardsThatNoMemberHas() throws InterruptedException {
        ShardProvider first = ShardProvider.named(() -> 5, () -> List.of(MOVABLE, NamedShard.of("a")));
        ShardProvider second = ShardProvider.named(() -> 5, () -> List.of(MOVABLE, NamedShard.of("b")));
        try (OpsSidecar peer = start(node().shards(second).cluster(new FakeCluster()))) {
            cluster.others(member(peer));
            try (OpsSidecar sidecar = start(node().shards(first).cluster(cluster))) {
                awaitText(sidecar, "/metrics", "\noutrigger_cluster_missing_shards 2\n");

                awaitText(
                        sidecar,
                        "/api/v1/status",
                        "\"missing_shards\":{\"count\":2,\"ids\":[]}",
                        "No member serves 2 shards");
                for (String probe : List.of("/ready", "/livez", "/health/quick")) {
                    assertThat(statusCode(sidecar, probe)).isEqualTo(200);
                }
            }
        }
    }

    @Test
    @Tag("slow")
    void aTotalThatHangsCostsOnlyTheCountOfMissingShards() throws InterruptedException {
        CountDownLatch release = new CountDownLatch(1);
        Callable<Integer> hangs = () -> {
            release.await();
            return 1;
        };
        ShardProvider shards = ShardProvider.named(hangs, () -> List.of(MOVABLE));
        cluster.others();
        try (OpsSidecar sidecar = start(node().shards(shards).singleNode(false).cluster(cluster))) {
            try {
                awaitText(sidecar, "/health", "the total of the cluster is not known", "\"status\":\"healthy\"");
                sidecar.runChecks();
                assertThat(sidecar.isReady()).isTrue();
                assertThat(get(sidecar, "/metrics").body())
                        .contains("\noutrigger_shard_refresh_failures_total 0\n")
                        .doesNotContain("\noutrigger_cluster_missing_shards ");
            } finally {
                release.countDown();
            }
            awaitText(sidecar, "/metrics", "\noutrigger_cluster_missing_shards 0\n");
        }
    }

    @Test
    void noLocalIdIsToldToOrComparedWithThoseOfAMemberWithNumberedShards() throws InterruptedException {
        ShardProvider numbered = ShardProvider.of(30, () -> List.of(ShardState.unreplicated(0, ShardStatus.HEALTHY)));
        NamedShard follower = NamedShard.of("a").leadership(Leadership.REMOTE).movable();
        try (OpsSidecar peer = start(node().shards(numbered).cluster(new FakeCluster()))) {
            cluster.others(member(peer));
            try (OpsSidecar sidecar = start(node(follower, MOVABLE).cluster(cluster))) {
                awaitText(sidecar, SAFETY, "\"safe\":true");

                assertThat(get(sidecar, SAFETY + "?shards=0").body())
                        .contains("\"leadership\":\"remote\",\"leader\":null");
                assertThat(get(sidecar, "/cluster/summary").body()).contains("\"shards\":null", "\"led\":\"\"");
                assertThat(get(sidecar, "/api/v1/status").body())
                        .contains(
                                "\"not_well\":[],\"missing_shards\":{\"count\":0",
                                "\"leading\":1,\"open\":2,\"impaired\":0");

                // A member of 0.6.0 shows this field, and would not count the absent member itself.
                cluster.others(member(peer), Member.of("c:1", 3, MemberStatus.UNREACHABLE));
                awaitText(sidecar, "/cluster/summary", "\"shards_allow_restart\":false");
            }
        }
    }
}
