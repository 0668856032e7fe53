package dev.outrigger.example.hosts.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Prometheus with {@code examples/observability/alerts.yml} as it is shipped, and with a copy in which a minute of waiting takes two
 * seconds. Only the alerts of the copy can fire during a test. The label {@code instance} is the name of a node.
 */
public final class Prometheus implements AutoCloseable {

    private static final String CONFIGURATION = """
            global:
              scrape_interval: 2s
              scrape_timeout: 2s
              evaluation_interval: 1s
            rule_files: ['%s', short-alerts.yml]
            scrape_configs:
              - job_name: nodes
                file_sd_configs:
                  - files: [targets.yml]
                    refresh_interval: 1s
            """;

    /** Long enough for two scrapes and the evaluations after them. */
    private static final Duration QUIET = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(500);

    private final Running program;
    private final Path directory;
    private final int port;
    private List<NodeProcess> targets = List.of();

    private Prometheus(Running program, Path directory, int port) {
        this.program = program;
        this.directory = directory;
        this.port = port;
    }

    static Prometheus start(Path directory) throws IOException {
        int port = FreePorts.next();
        Path shipped = ProjectFiles.file("examples/observability/alerts.yml");
        Files.writeString(directory.resolve("short-alerts.yml"), ShortenedRules.of(Files.readString(shipped)));
        Path file = Files.writeString(directory.resolve("prometheus.yml"), CONFIGURATION.formatted(shipped));
        List<String> command = List.of(
                Programs.path("prometheus"),
                "--config.file=" + file,
                "--storage.tsdb.path=" + directory.resolve("tsdb"),
                "--web.listen-address=127.0.0.1:" + port);
        return new Prometheus(Running.start(directory, "prometheus", command), directory, port);
    }

    /** Waits until all nodes that were ever started are scraped, and no alert has been pending or firing for 5 seconds. */
    public void awaitNoAlert() {
        await("no alert")
                .pollInterval(POLL)
                .during(QUIET)
                .atMost(Scenario.PATIENCE)
                .untilAsserted(() -> {
                    assertThat(labels("instance", "up == 1"))
                            .as("scraped nodes")
                            .hasSameSizeAs(targets);
                    assertThat(query("ALERTS")).contains("\"result\":[]");
                });
    }

    /** Waits until an alert of the copy fires for a node. */
    public void awaitFiring(String alert, NodeProcess node) {
        await(alert + " of " + node)
                .pollInterval(POLL)
                .atMost(Scenario.PATIENCE)
                .untilAsserted(() -> assertThat(alerts("ALERTS{alertstate='firing',instance='" + node + "'}"))
                        .contains(alert));
    }

    /** Returns the names of the alerts that have fired in the copy since a time. */
    public List<String> firedSince(Instant start) {
        long millis = Duration.between(start, Instant.now()).toMillis() + 1;
        return alerts("max_over_time(ALERTS{alertstate='firing'}[" + millis + "ms])");
    }

    /** Returns the names of the shipped alerts that are pending now. */
    public List<String> pending() {
        return alerts("ALERTS{alertname!~'" + ShortenedRules.PREFIX + ".*'}");
    }

    /** Returns the different values of a label in the result of a query, sorted. */
    public List<String> labels(String label, String query) {
        return Pattern.compile("\"" + label + "\":\"([^\"]*)\"")
                .matcher(query(query))
                .results()
                .map(match -> match.group(1))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the answer to a query in JSON. */
    public String query(String query) {
        String answer = Http.get(port, "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8))
                .body();
        assertThat(answer).as(query).startsWith("{\"status\":\"success\"");
        return answer;
    }

    @Override
    public void close() {
        program.close();
    }

    void awaitReady() {
        await("Prometheus")
                .untilAsserted(() -> assertThat(Http.status(port, "/-/ready"))
                        .as(program.output())
                        .isEqualTo(200));
    }

    /** Replaces the targets, as service discovery does. */
    void scrape(List<NodeProcess> nodes) {
        targets = nodes;
        String text = nodes.stream()
                .map(node -> "- {targets: ['127.0.0.1:%d'], labels: {instance: %s}}\n".formatted(node.opsPort(), node))
                .collect(joining());
        try {
            Path next = Files.writeString(directory.resolve("targets.next"), text);
            Files.move(next, directory.resolve("targets.yml"), ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> alerts(String query) {
        return labels("alertname", query).stream()
                .map(name -> name.replace(ShortenedRules.PREFIX, ""))
                .toList();
    }
}
