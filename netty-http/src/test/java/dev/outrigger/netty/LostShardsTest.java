package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.NamedShard;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shards that no member had reached no metric, and a member could leave with the only copy of a shard. */
final class LostShardsTest {

    private static final String GAUGE = "\noutrigger_cluster_missing_shards ";
    private static final NamedShard ONLY_COPY = NamedShard.of("orders");

    private final FakeCluster cluster = new FakeCluster();

    @Test
    @Tag("slow")
    void aGaugeCountsTheShardsThatNoMemberHas() {
        try (SimulatedCluster members = new SimulatedCluster()) {
            members.start("n1", 0, 1, 2, 3);
            members.start("n2", 3, 4, 5);
            await().until(() -> members.metrics("n1").contains(GAUGE + "0\n"));

            members.stop("n2");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> members.metrics("n1").contains(GAUGE + "2\n"));
            assertThat(members.status("n1")).contains("2 shards are available on no member");
        }
    }

    @Test
    void aNodeThatCannotTellHasNoGauge() {
        try (OpsSidecar sidecar = start(ONLY_COPY)) {
            await().until(() -> SidecarClient.get(sidecar, "/metrics").body().contains("\noutrigger_restart_safe "));
            assertThat(SidecarClient.get(sidecar, "/metrics").body()).doesNotContain(GAUGE);
        }
    }

    @Test
    void theOnlyCopyLeavesOnlyWithForce() {
        try (OpsSidecar sidecar = start(ONLY_COPY)) {
            assertThat(leave(sidecar, ""))
                    .contains("cannot leave safely now: single_replica. It has the only known copy of 1 shard,", "409");
            assertThat(sidecar.isReady()).isTrue();
            assertThat(cluster.calls).isEmpty();

            leave(sidecar, "?force=true");
            await().until(() -> cluster.calls.equals(List.of("leave")));
        }
    }

    @Test
    void aNodeThatHasNotStartedMayHaveAnOnlyCopy() {
        ReadinessGate engine = ReadinessGate.closed("engine", "looking for the partitions");
        try (OpsSidecar sidecar = builder().gate(engine).start()) {
            assertThat(leave(sidecar, "")).contains("It has not started yet", "409");
            assertThat(cluster.calls).isEmpty();

            engine.open();
            assertThat(leave(sidecar, "")).contains("leaving");
        }
    }

    @Test
    void anOnlyCopyThatIsUnavailableDoesNotLeaveEither() {
        assertRefused(
                ONLY_COPY.status(ShardStatus.UNAVAILABLE),
                NamedShard.of("carts").replicas(2, 1));
    }

    @Test
    void theOnlyMemberMayRestartButNotLeave() {
        cluster.others();
        try (OpsSidecar sidecar = start(ONLY_COPY)) {
            assertThat(SidecarClient.statusCode(sidecar, "/cluster/restart-safety"))
                    .isEqualTo(200);
            assertThat(leave(sidecar, "")).contains("single_replica", "409");
        }
    }

    @Test
    void aMemberWhoseRemovalHasBegunKeepsItsOnlyCopy() {
        try (OpsSidecar sidecar = start(ONLY_COPY)) {
            cluster.self(MemberStatus.LEAVING);
            assertThat(leave(sidecar, "")).contains("single_replica", "409");
        }
    }

    @Test
    void aMemberWhoseRemovalHasBegunKeepsTheLastCopyInSync() {
        try (OpsSidecar sidecar = start(NamedShard.of("carts").replicas(0, 1))) {
            cluster.self(MemberStatus.LEAVING);
            assertThat(leave(sidecar, "")).contains("offline", "409");
        }
    }

    @Test
    void aHostThatHandsShardsOverMayLeave() {
        cluster.handOver();
        try (OpsSidecar sidecar = start(ONLY_COPY)) {
            assertThat(leave(sidecar, "")).contains("leaving");
            await().until(() -> cluster.calls.equals(List.of("leave")));
        }
    }

    @Test
    void aHandOverNeedsAnotherMemberThatIsUp() {
        cluster.handOver();
        cluster.others(Member.of("b:1", 2, MemberStatus.DOWN));
        assertRefused(ONLY_COPY);
    }

    private void assertRefused(NamedShard... shards) {
        try (OpsSidecar sidecar = start(shards)) {
            assertThat(leave(sidecar, "")).contains("single_replica", "409");
        }
    }

    private OpsSidecar start(NamedShard... shards) {
        OpsSidecar sidecar = builder(shards).start();
        await().until(sidecar::isReady);
        return sidecar;
    }

    private OpsSidecarBuilder builder(NamedShard... shards) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .shards(ShardProvider.named(() -> List.of(shards)))
                .cluster(cluster)
                .enable(OptionalRoute.CLUSTER_LEAVE);
    }

    private static String leave(OpsSidecar sidecar, String query) {
        return SidecarClient.send(sidecar, "POST", "/cluster/leave" + query).body();
    }
}
