package dev.outrigger.example.raft.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.example.raft.engine.MemberAddress;
import dev.outrigger.example.raft.engine.RaftEngine;
import dev.outrigger.example.raft.engine.RaftEngineSettings;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sidecar closes last, so its checks also see an engine that is closed. */
@Tag("slow")
class StoppingNodeTest {

    @Test
    void aNodeThatStopsIsNotJoiningAndHasNoFailedReplicas(@TempDir Path directory) throws IOException {
        MemberAddress self = new MemberAddress("n1", "127.0.0.1", FreePorts.next(), FreePorts.next(), FreePorts.next());
        RaftEngine engine = new RaftEngine(
                RaftEngineSettings.builder(self, List.of(self), directory).build());
        RaftClusterProvider cluster = new RaftClusterProvider(
                engine,
                self,
                new MetadataReplicaReports(engine, self.id()),
                new LeaderTracker(System::nanoTime),
                new RaftClusterProvider.MemberInfo("http", "1"));
        try (engine) {
            engine.listen();
            engine.start();
            await().atMost(Duration.ofMinutes(1)).until(() -> cluster.state().selfStatus() == MemberStatus.UP);
        }

        assertThat(cluster.state().selfStatus()).isEqualTo(MemberStatus.UP);
        assertThat(new ReplicasCheck(engine::divisions).check().status()).isEqualTo(HealthStatus.HEALTHY);
    }
}
