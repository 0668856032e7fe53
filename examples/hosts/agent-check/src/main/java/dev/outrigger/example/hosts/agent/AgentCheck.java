package dev.outrigger.example.hosts.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.Timings;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** What must hold for the agent in each product. */
public final class AgentCheck {

    private static final Pattern JVM_WARNING = Pattern.compile("^WARNING: |VM warning|\\[warning *]");

    private AgentCheck() {}

    /** Asserts that a real Prometheus stores each sample of a node, and that a query then has a result. */
    public static void prometheusFinds(Processes processes, AgentNode node, String query) throws IOException {
        Path configuration =
                Files.writeString(processes.directory().resolve("prometheus.yml"), """
                scrape_configs:
                  - job_name: node
                    scrape_interval: 2s
                    static_configs:
                      - targets: ['127.0.0.1:%s']
                """.formatted(node.port()));
        int port = FreePorts.next();
        try (Running prometheus = processes.start(List.of(
                Programs.path("prometheus"),
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + processes.directory().resolve("tsdb"),
                "--web.listen-address=127.0.0.1:" + port))) {
            await("Prometheus").until(() -> FreePorts.accepts(port));
            for (String each : List.of("up == 1", "java_lang_heap_memory_usage_used > 0", query)) {
                String path = "/api/v1/query?query=" + URLEncoder.encode(each, UTF_8);
                await(each)
                        .untilAsserted(
                                () -> assertThat(Http.get(port, path).body()).contains("\"value\":"));
            }
            assertThat(prometheus.output()).doesNotContain("Error on ingesting");
        }
    }

    /** Starts a product with both agents, and asserts that both serve the MBeans of a pattern as metrics with this prefix. */
    public static void runsBesideJmxExporter(
            Processes processes, String preset, Product product, String mbeans, String prefix) throws IOException {
        Path jar = Exporter.V1_0_1.jar();
        Path rules = Files.writeString(processes.directory().resolve("jmx-exporter.yml"), """
                includeObjectNames: ['%s']
                """.formatted(mbeans));
        int port = FreePorts.next();
        AgentNode node =
                processes.start(preset, product.with("-javaagent:" + jar + "=127.0.0.1:" + port + ":" + rules));
        node.awaitHealthy();
        assertThat(node.scrape()).contains("\n" + prefix);
        assertThat(Http.get(port, "/metrics").body()).contains("\n" + prefix, "\njmx_scrape_error 0.0");
    }

    /**
     * Stops a node, and then starts and stops the product without the agent. Asserts that the agent changes neither the exit code nor the
     * warnings of the JVM, and reports the two times to stop.
     *
     * @param client uses the product, and throws until it is served
     */
    public static void endsAsWithoutTheAgent(Processes processes, AgentNode node, Product product, Callable<?> client) {
        Duration taken = stop(node.process());
        Running plain = processes.start(product.command());
        await("the product without the agent").ignoreExceptions().untilAsserted(client::call);
        Timings.report("stop with the agent, against without it", stop(plain), taken);
        assertThat(node.process().end()).isEqualTo(plain.end());
        assertThat(warnings(node.process())).isSubsetOf(warnings(plain));
    }

    private static Duration stop(Running process) {
        long start = System.nanoTime();
        process.terminate();
        process.awaitEnd();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static List<String> warnings(Running process) {
        return process.output().lines().filter(JVM_WARNING.asPredicate()).toList();
    }
}
