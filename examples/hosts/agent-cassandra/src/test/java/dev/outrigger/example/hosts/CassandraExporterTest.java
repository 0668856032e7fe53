package dev.outrigger.example.hosts;

import static org.awaitility.Awaitility.await;

import dev.outrigger.example.hosts.agent.Exporter;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.SideBySide;
import dev.outrigger.testing.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the agent with jmx_exporter in a Cassandra node. */
@Tag("slow")
final class CassandraExporterTest {

    private static final String RULES = """
            lowercaseOutputLabelNames: true
            includeObjectNames:
              - org.apache.cassandra.metrics:type=ClientRequest,*
              - org.apache.cassandra.metrics:type=Table,keyspace=system,scope=local,*
              - org.apache.cassandra.db:type=StorageService
              - org.apache.cassandra.net:*
            rules:
              - pattern: 'type=ClientRequest, scope=([\\w-]+), name=(\\w+)><>Count'
                name: node_requests_$2_total
                type: COUNTER
                labels: {Operation: $1}
              - pattern: 'type=StorageService><>OperationMode: (\\w+)'
                name: node_mode
                help: The mode of the node
                value: 1
                labels: {mode: $1}
              - pattern: '><>(?!\\w+_rate)'
                attrNameSnakeCase: true
            """;

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    @ParameterizedTest
    @EnumSource
    void theAgentServesTheSeriesOfTheExporter(Exporter exporter) throws Exception {
        CassandraSetup setup = new CassandraSetup(directory.resolve("seed"));
        SideBySide both = SideBySide.start(processes, exporter, setup.server(setup));
        await("the port for clients").until(() -> FreePorts.accepts(setup.clientPort()));
        await("a query").ignoreExceptions().untilAsserted(setup::query);
        both.assertEqualWith(RULES, ".*cassandra.*");
    }
}
