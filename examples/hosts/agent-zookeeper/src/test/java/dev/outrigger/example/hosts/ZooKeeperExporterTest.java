package dev.outrigger.example.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.agent.Exporter;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.SideBySide;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the agent with jmx_exporter in a standalone server, and in the leader of an ensemble. */
@Tag("slow")
final class ZooKeeperExporterTest {

    private static final String RULES = """
            rules:
              - pattern: 'ZooKeeperService<name0=([A-Za-z]+)_[a-z]+(\\d+)><>Packets(\\w+)'
                name: zk_packets_total
                type: COUNTER
                labels: {mode: $1, direction: $3}
              - pattern: 'ZooKeeperService<.*><>(Version|State): (.+)'
                name: zk_$1_info
                value: 1
                labels: {text: $2}
              - pattern: 'ZooKeeperService<.*><>(\\w+)_request_latency'
                attrNameSnakeCase: true
                name: zk_$1_latency_seconds
                help: The $1 latency of requests
                type: GAUGE
                valueFactor: 0.001
              # All other MBeans, also those of the JVM, get the default names.
              - pattern: '.*'
            """;

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    @ParameterizedTest
    @EnumSource
    void theAgentServesTheSeriesOfTheExporter(Exporter exporter) throws Exception {
        ZooKeeperSetup setup = ZooKeeperSetup.create(directory, 1, "");
        compare(exporter, setup);
    }

    @ParameterizedTest
    @EnumSource
    void theAgentServesTheSeriesOfTheExporterInAnEnsemble(Exporter exporter) throws Exception {
        String members =
                "standaloneEnabled=false\nserver.1=127.0.0.1:%s:%s".formatted(FreePorts.next(), FreePorts.next());
        compare(exporter, ZooKeeperSetup.create(directory, 1, members));
    }

    private void compare(Exporter exporter, ZooKeeperSetup setup) throws Exception {
        SideBySide both = SideBySide.start(processes, exporter, setup.server(ZooKeeperSetup.QUORUM_MAIN));
        await("a server that serves")
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                Http.get(setup.adminPort(), "/commands/srvr").body())
                        .contains("server_state"));
        setup.write();
        both.assertEqualWith(RULES, ".*zookeeper.*");
    }
}
