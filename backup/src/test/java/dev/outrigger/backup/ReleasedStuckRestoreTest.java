package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.testing.ReleasedSample;
import dev.outrigger.testing.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts clusters whose restores were canceled after their tables had gone live. */
class ReleasedStuckRestoreTest {

    @TempDir
    Path directory;

    static Stream<String> origins() throws IOException {
        return ReleasedSample.origins(Releases.BEFORE_0_8);
    }

    private TestCluster start(String sample) throws IOException {
        TestCluster cluster = ClusterSample.load(directory.resolve(sample), builder -> builder);
        for (TestCluster.Node node : cluster.nodes.values()) {
            node.start();
        }
        return cluster;
    }

    @ParameterizedTest
    @MethodSource("origins")
    void aRetiredPlanLeavesTheMembersReadyAndASuccessorCompletes(String origin) throws Exception {
        StuckRestoreSampleWriter.SAMPLE.copy(origin, directory);

        try (TestCluster cluster = start("retired")) {
            await().until(() -> cluster.nodes.values().stream().allMatch(TestCluster.Node::isReady));
            assertThat(new RestorePlans(cluster.plans).list().plans())
                    .singleElement()
                    .matches(RestorePlan::isRetired);
            assertThat(cluster.node("n3").files(TestCluster.LOWER)).containsValues("a at n3", "b at n3");
            new StuckRestore(cluster).restoreAgain();
        }
        try (TestCluster cluster = start("superseding")) {
            new StuckRestore(cluster).assertRestored();
        }
    }
}
