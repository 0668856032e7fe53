package dev.outrigger.example.hosts;

import dev.outrigger.example.hosts.agent.Exporter;
import dev.outrigger.example.hosts.agent.Processes;
import dev.outrigger.example.hosts.agent.SideBySide;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the agent with jmx_exporter in a node that is both broker and controller. */
@Tag("slow")
final class KafkaExporterTest {

    private static final String RULES = """
            lowercaseOutputName: true
            whitelistObjectNames: ['kafka.*:*']
            blacklistObjectNames: ['kafka.network:type=RequestMetrics,request=Describe*,*']
            rules:
              - pattern: '^kafka\\.(\\w+)<type=(\\w+), name=(\\w+)PerSec(?:, topic=([^,>]+))?><>Count'
                name: broker_$1_$3_total
                type: COUNTER
                labels: {topic: $4}
              - pattern: '^kafka\\.network<type=RequestMetrics, name=(\\w+)Ms, request=(\\w+)><>(\\d+)thPercentile'
                name: broker_request_$1_seconds
                type: GAUGE
                valueFactor: 0.001
                cache: true
                labels: {request: $2, quantile: 0.$3}
              # The partitions of a topic get equal labels.
              - pattern: '^kafka\\.log<type=Log, name=(\\w+), topic=([^,]+),'
                name: broker_log_$1
                labels: {topic: $2}
              - pattern: '<>current-state: (\\w+)'
                name: broker_raft_state
                value: 1
                labels: {state: $1}
              - pattern: '><>(Value|[a-z-]+):'
            """;

    @TempDir
    Path directory;

    @RegisterExtension
    final Processes processes = new Processes(() -> directory);

    @ParameterizedTest
    @EnumSource
    void theAgentServesTheSeriesOfTheExporter(Exporter exporter) throws Exception {
        KafkaSetup setup = new KafkaSetup(directory, 1);
        SideBySide both = SideBySide.start(processes, exporter, setup.format(0, "broker,controller"));
        setup.createTopic(0, KafkaSetup.TOPIC, Map.of(0, List.of(0), 1, List.of(0), 2, List.of(0)));
        setup.write(0);
        both.assertEqualWith(RULES, ".*kafka(?!-client|-connect).*");
    }
}
