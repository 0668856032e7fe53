package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.shard.Leadership;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A status page that somebody leaves open on a node that must not be restarted. */
final class OpenPageTest {

    /** What the overview of the page reads again and again. */
    private static final Map<String, Integer> REQUESTS = Map.of(
            "/api/v1/status", 200,
            "/health?shards=false", 200,
            "/health/cluster", 200,
            "/metrics?name[]=own", 200,
            "/cluster/restart-safety", 503);

    @Test
    void anOpenPageIsQuietInTheAccessLog() {
        OpsSidecarBuilder builder = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .metrics(MetricsSource.of("own", List.of()))
                .shards(new OnlyReplica());
        try (LogCapture log = LogCapture.of("outrigger.access", Level.INFO);
                OpsSidecar sidecar = builder.start()) {
            await().until(sidecar::isReady);
            REQUESTS.forEach((path, status) ->
                    assertThat(SidecarClient.statusCode(sidecar, path)).as(path).isEqualTo(status));
            SidecarClient.get(sidecar, "/none");

            await().until(() -> log.lines().stream().anyMatch(line -> line.contains("unmatched")));
            assertThat(log.lines()).hasSize(1);
        }
    }

    /** One shard, whose other replica is behind. */
    private static final class OnlyReplica implements ShardProvider {

        @Override
        public int totalShards() {
            return 1;
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            visitor.shard(0, ShardStatus.HEALTHY, Leadership.LOCAL, 5, 7, 7);
        }

        @Override
        public void visitReplicas(ReplicaVisitor visitor) {
            visitor.shard(0, 0);
            visitor.replica(ReplicaLocation.LOCAL, ReplicaRole.NON_VOTER, ReplicaState.IN_SYNC);
            visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.NON_VOTER, ReplicaState.BEHIND);
        }
    }
}
