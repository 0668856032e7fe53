package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.hosts.agent.AgentCheck;
import dev.outrigger.example.hosts.agent.AgentNode;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.Product;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

final class StandaloneZooKeeperTest {

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    private ZooKeeperSetup setup;

    @BeforeEach
    void configure() throws IOException {
        setup = ZooKeeperSetup.create(directory, 1, "");
    }

    @Test
    void aServerBecomesReadyIsScrapedAndEndsAsUsual() throws Exception {
        // The server starts so quickly that a probe can miss it. So its log is a pipe, and it waits for a reader.
        String pipe = directory.resolve("log").toString();
        assertThat(Running.toEnd(List.of("mkfifo", pipe), "").code()).isZero();
        Product server = setup.server(ZooKeeperSetup.STANDALONE_MAIN);
        AgentNode node = processes.start("zookeeper", server.with("-Dorg.slf4j.simpleLogger.logFile=" + pipe));
        node.awaitUnreadyBy("serving");

        processes.start(List.of("cat", pipe));
        node.awaitReady();
        setup.write();
        node.awaitHealthy();
        assertServesStandalone();

        try (ZooKeeper client = setup.connect()) {
            client.exists("/", false);
            assertThat(node.scrape()).doesNotContain("Connections\"", "data_dir_size");
        }
        AgentCheck.prometheusFinds(processes, node, "org_apache_ZooKeeperService_packets_received > 0");
        AgentCheck.endsAsWithoutTheAgent(processes, node, server, () -> {
            // ZooKeeper accepts connections before it has loaded its data. It neither serves nor closes those.
            assertServesStandalone();
            return setup.write();
        });
    }

    @Test
    void aServerWithTheMainClassOfTheStartScriptRunsBesideJmxExporter() throws Exception {
        AgentCheck.runsBesideJmxExporter(
                processes,
                "zookeeper",
                setup.server(ZooKeeperSetup.QUORUM_MAIN),
                "org.apache.ZooKeeperService:*",
                "org_apache_ZooKeeperService_");
        setup.write();
    }

    private void assertServesStandalone() {
        assertThat(Http.get(setup.adminPort(), "/commands/srvr").body()).contains("standalone");
    }
}
