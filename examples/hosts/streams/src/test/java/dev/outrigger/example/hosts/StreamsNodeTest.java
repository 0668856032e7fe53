package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.scenario.NodeProcess;
import dev.outrigger.example.hosts.scenario.Scenario;
import dev.outrigger.shard.NamedShard;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StreamsNodeTest {

    private static final TopicPartition CHANGELOG = new TopicPartition("words-counts-changelog", 3);

    @Test
    void aClientThatHasDiedIsNotAlive(@TempDir Path directory) throws Exception {
        try (WordsBroker broker = WordsBroker.start(directory);
                NodeProcess node = new NodeProcess("n1", directory)) {
            node.start(broker.command(node));
            await().atMost(Scenario.PATIENCE).until(() -> node.status("/ready") == 200);
            assertThat(node.status("/livez")).isEqualTo(200);

            broker.deleteInput();

            await().atMost(Scenario.PATIENCE).until(() -> node.status("/livez") == 503);
            await().until(() -> node.status("/health/quick") == 503);
        }
    }

    @Test
    void progressCountsFromTheOffsetAtWhichARestorationStarts() {
        Restorations restorations = new Restorations();
        restorations.onRestoreStart(CHANGELOG, "counts", 1000, 1100);
        restorations.onBatchRestored(CHANGELOG, "counts", 1039, 7);

        assertThat(restorations.shards())
                .containsExactly(
                        NamedShard.of("words-counts-changelog-3").movable().recovering(40, 100));
    }

    @Test
    void aRestorationThatMovesToAnotherNodeIsNoLongerListed() {
        Restorations restorations = new Restorations();
        restorations.onRestoreStart(CHANGELOG, "counts", 0, 100);
        restorations.onRestoreSuspended(CHANGELOG, "counts", 0);

        assertThat(restorations.shards()).isEmpty();
    }
}
