package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.agent.AgentCheck;
import dev.outrigger.example.hosts.agent.AgentNode;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.Product;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CassandraAgentTest {

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    private CassandraSetup setup;
    private Product server;

    @BeforeEach
    void configure() throws IOException {
        setup = new CassandraSetup(directory.resolve("seed"));
        server = setup.server(setup);
    }

    @Test
    void aNodeBecomesReadyIsScrapedAndEndsAsUsual() throws IOException {
        AgentNode node = processes.start("cassandra", server);
        node.awaitUnreadyBy("clients");
        node.awaitReady();
        assertThat(setup.query()).isEqualTo("example");
        node.awaitHealthy();

        assertThat(node.scrape()).doesNotContain("Recent");
        AgentCheck.prometheusFinds(
                processes,
                node,
                "org_apache_cassandra_metrics_count{type='ClientRequest',scope='Read',name='Latency'} > 0");
        node.awaitHealthyJvm();
        AgentCheck.endsAsWithoutTheAgent(processes, node, server, setup::query);
    }

    @Test
    void aNodeIsReadyAsLongAsItServesClients() {
        AgentNode node = processes.start("cassandra", server);
        node.awaitHealthy();

        node.runTool(setup.nodetool("disablebinary"));
        node.awaitUnreadyBy("clients");
        node.runTool(setup.nodetool("enablebinary"));
        node.awaitHealthy();

        node.runTool(setup.nodetool("disablegossip"));
        node.staysReadyUntilDegradedBy("gossip");
        setup.query();

        node.runTool(setup.nodetool("drain"));
        node.awaitUnreadyBy("clients");
        awaitReported(node, "DRAINED");
    }

    @Test
    void aSeedInWriteSurveyModeIsDegraded() {
        AgentNode node = processes.start("cassandra", server.with("-Dcassandra.write_survey=true"));
        node.awaitReady();
        node.staysReadyUntilDegradedBy("ring");
    }

    @Test
    void aNodeThatServesClientsOutsideTheRingIsDegradedUntilItJoins() {
        AgentNode node = processes.start("cassandra", server.with("-Dcassandra.join_ring=false"));
        node.awaitReady();
        node.staysReadyUntilDegradedBy("ring");

        node.runTool(setup.nodetool("join"));
        node.awaitHealthy();
    }

    @Test
    void aSecondNodeIsReadyOnlyWhileItIsInTheRingAndTheFirstStaysReady() throws IOException {
        AgentNode first = processes.start("cassandra,check-peers-effect=degraded", server);
        first.awaitHealthy();
        CassandraSetup other = new CassandraSetup(directory.resolve("other"));
        AgentNode second = processes.start("cassandra", other.server(setup));
        awaitReported(second, "JOINING");
        second.awaitUnreadyBy("clients");
        second.awaitHealthy();
        other.query();

        second.runTool(other.nodetool("decommission", "--force"));
        second.awaitUnreadyBy("clients");
        awaitReported(second, "DECOMMISSIONED");
        second.process().kill();
        // Cassandra counts the node that has left as down, which is why this check is off in the preset.
        first.staysReadyUntilDegradedBy("peers");
    }

    @Test
    void aNodeRunsBesideJmxExporter() throws IOException {
        AgentCheck.runsBesideJmxExporter(
                processes,
                "cassandra",
                server,
                "org.apache.cassandra.metrics:type=Storage,*",
                "org_apache_cassandra_metrics_");
        setup.query();
    }

    private static void awaitReported(AgentNode node, String text) {
        await(text).untilAsserted(() -> assertThat(node.health()).contains(text));
    }
}
