package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.hosts.agent.AgentCheck;
import dev.outrigger.example.hosts.agent.AgentNode;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** One node that is both broker and controller. */
@Tag("slow")
final class CombinedKafkaTest {

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    private KafkaSetup setup;
    private Product server;

    @BeforeEach
    void format() throws IOException {
        setup = new KafkaSetup(directory, 1);
        server = setup.format(0, "broker,controller");
    }

    @Test
    void aNodeBecomesReadyIsScrapedAndEndsAsUsual() throws Exception {
        AgentNode node = processes.start("kafka", server);
        node.awaitUnreadyBy("broker");
        node.awaitReady();
        setup.write(0);
        node.awaitHealthy();

        assertThat(node.scrape()).doesNotContain("AvgIdleRatio", "poll_idle_ratio_avg");
        AgentCheck.prometheusFinds(processes, node, "kafka_server_count{name='MessagesInPerSec',topic='orders'} == 1");
        node.awaitHealthyJvm();
        AgentCheck.endsAsWithoutTheAgent(processes, node, server, () -> setup.write(0));
        assertThat(node.process().output()).contains("Transition from SHUTTING_DOWN to SHUTDOWN");
    }

    @Test
    void aToolWithTheOptionInItsEnvironmentWorksWhileTheBrokerRuns() throws Exception {
        AgentNode node = processes.start("kafka", server);
        node.awaitReady();
        setup.write(0);

        Product tool =
                Product.of("org.apache.kafka.tools.TopicCommand", "--bootstrap-server", setup.address(0), "--list");
        assertThat(node.runTool(tool).lines()).contains(KafkaSetup.TOPIC);
        node.awaitHealthy();
    }

    @Test
    void aFailedLogDirectoryOnlyDegrades() throws Exception {
        AgentNode node = processes.start("kafka", server);
        node.awaitHealthy();

        Files.move(setup.logDirectory(0, 1), directory.resolve("lost"));
        Files.createFile(setup.logDirectory(0, 1));
        setup.createTopic(0, "on-both-disks", Map.of(0, List.of(0), 1, List.of(0)));
        node.staysReadyUntilDegradedBy("log-directories");
    }

    @Test
    void aPartitionWithoutALeaderDegradesTheNodeUntilItsBrokerReturns() throws Exception {
        AgentNode node = processes.start("kafka", server);
        Product broker = setup.format(1, "broker");
        AgentNode other = processes.start("kafka", broker);
        List.of(node, other).forEach(AgentNode::awaitHealthy);
        setup.createTopic(0, "only-on-the-other", Map.of(0, List.of(1)));

        other.process().kill();
        node.staysReadyUntilDegradedBy("partitions");

        List.of(processes.start("kafka", broker), node).forEach(AgentNode::awaitHealthy);
    }

    @Test
    void aNodeRunsBesideJmxExporter() throws Exception {
        AgentCheck.runsBesideJmxExporter(
                processes, "kafka", server, "kafka.server:type=ReplicaManager,*", "kafka_server_");
        setup.write(0);
    }
}
