package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code /cluster/restart-safety?shards=} says about single shards. */
class ShardReplicasTest {

    private static final String PATH = "/cluster/restart-safety";

    @Test
    void theNamedShardsHaveTheirLeadersAndReplicas() {
        try (OpsSidecar sidecar = OpsSidecar.builder("n1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .shards(new ThreeShards())
                .start()) {
            assertThat(SidecarClient.get(sidecar, PATH + "?shards=2,0,9,0").body())
                    .endsWith("""
                    "shards":[{"id":0,"leadership":"local","leader":null,"in_sync":2,"behind":0,"offline":0},\
                    {"id":2,"leadership":"none","leader":null,"in_sync":1,"behind":0,"offline":1},\
                    {"id":9,"leadership":null,"leader":null,"in_sync":0,"behind":0,"offline":0}]}""");
            assertThat(SidecarClient.get(sidecar, PATH).body()).doesNotContain("\"shards\"");
            for (String ids : List.of("x", "1,", "-1", "2147483648", "1,".repeat(200) + "1")) {
                assertThat(SidecarClient.get(sidecar, PATH + "?shards=" + ids).body())
                        .contains("Query parameter shards: expected up to 200 ids", "\"status\":400");
            }
        }
    }

    @Test
    @Tag("slow")
    void theLeaderIsTheOneMemberThatSaysSo() {
        try (SimulatedCluster cluster = new SimulatedCluster()) {
            cluster.start("n2", 1);
            OpsSidecar n1 = cluster.start("n1", cluster.builder("n1").shards(new ThreeShards()), "http");
            awaitLeader(n1, "\"n2\"");
            cluster.start("n3", 1);
            awaitLeader(n1, "null");
            cluster.setStatus("n2", MemberStatus.UNREACHABLE);
            awaitLeader(n1, "\"n3\"");
        }
    }

    private static void awaitLeader(OpsSidecar sidecar, String leader) {
        await().untilAsserted(() -> assertThat(
                        SidecarClient.get(sidecar, PATH + "?shards=1").body())
                .contains("{\"id\":1,\"leadership\":\"remote\",\"leader\":" + leader + ",\"in_sync\":1,\"behind\":1,"));
    }

    /** Each shard has another leadership, and another state of its second replica. */
    private static final class ThreeShards implements ShardProvider {

        @Override
        public int totalShards() {
            return 3;
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            for (int id = 0; id < 3; id++) {
                visitor.shard(id, ShardStatus.HEALTHY, Leadership.values()[id], 1, 1, 1);
            }
        }

        @Override
        public void visitReplicas(ReplicaVisitor visitor) {
            for (int id = 0; id < 3; id++) {
                visitor.shard(id, 0);
                visitor.replica(ReplicaLocation.LOCAL, ReplicaRole.VOTER, ReplicaState.IN_SYNC);
                visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.VOTER, ReplicaState.values()[id]);
            }
        }
    }
}
