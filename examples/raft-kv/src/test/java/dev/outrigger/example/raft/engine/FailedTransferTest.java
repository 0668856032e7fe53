package dev.outrigger.example.raft.engine;

import static dev.outrigger.example.raft.engine.TestCluster.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.store.SetCondition;
import dev.outrigger.testing.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader gives up a transfer that its successor does not accept, because its group refuses writes meanwhile. */
@Tag("slow")
class FailedTransferTest {

    /** The followers of an idle group have the same log, so either can be the successor. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aGroupAcceptsWritesAfterATransferToAStoppedMember(int stopped, @TempDir Path directory) {
        try (TestCluster cluster =
                TestCluster.ofThree(directory, settings -> settings.callTimeout(Duration.ofHours(1)))) {
            RaftEngine leader = cluster.leaderOf(GroupName.ofShard(0));
            List<String> followers = cluster.nodes().stream()
                    .filter(node -> node != leader)
                    .map(node -> node.membership().self())
                    .toList();
            cluster.stop(followers.get(stopped));

            FutureTask<Void> transfer = new FutureTask<>(leader.membership()::transferLeadership, null);
            new Thread(transfer).start();

            assertThat(transfer).succeedsWithin(Timeouts.WAIT);
            leader.keys().set(bytes("k"), bytes("v"), SetCondition.ALWAYS);
            assertThat(leader.keys().get(bytes("k"))).hasValue(bytes("v"));
        }
    }
}
