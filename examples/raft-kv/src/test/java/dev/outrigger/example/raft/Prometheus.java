package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prometheus with the configuration of the example, for a cluster on other ports. */
final class Prometheus implements AutoCloseable {

    /** The directory of the configuration, the alerts and the dashboard. */
    static final Path FILES = Path.of("..", "observability");

    /** Matches the value in an answer with a single sample. */
    private static final Pattern ONE_VALUE = Pattern.compile("\"value\":\\[[0-9.]+,\"([^\"]+)\"\\]\\}\\]");

    private final Running program;
    private final int port;

    private Prometheus(Running program, int port) {
        this.program = program;
        this.port = port;
    }

    /** Starts Prometheus with the alerts of the example. */
    static Prometheus start(Path directory, ClusterProcesses cluster) throws IOException {
        return start(directory, cluster, List.of(FILES.resolve("alerts.yml")), "");
    }

    /**
     * Starts Prometheus.
     *
     * @param rules the files with rules
     * @param jobs more jobs, in YAML
     */
    static Prometheus start(Path directory, ClusterProcesses cluster, List<Path> rules, String jobs)
            throws IOException {
        int port = FreePorts.take(1).get(0);
        StringBuilder files = new StringBuilder();
        rules.forEach(file -> files.append("  - ").append(file.toAbsolutePath()).append('\n'));
        String configuration = Files.readString(FILES.resolve("prometheus.yml"))
                .replace("  - alerts.yml\n", files)
                .replace("127.0.0.1:8081", "127.0.0.1:" + cluster.ops("n1"))
                .replace("127.0.0.1:8082", "127.0.0.1:" + cluster.ops("n2"))
                .replace("127.0.0.1:8083", "127.0.0.1:" + cluster.ops("n3"));
        Path file = Files.writeString(directory.resolve("prometheus.yml"), configuration + jobs);
        Running program = Running.start(
                directory,
                "prometheus",
                List.of(
                        Programs.path("prometheus"),
                        "--config.file=" + file,
                        "--storage.tsdb.path=" + directory.resolve("tsdb"),
                        "--web.listen-address=127.0.0.1:" + port));
        await("Prometheus").until(() -> FreePorts.accepts(port));
        return new Prometheus(program, port);
    }

    /** Waits until a query has a single value. */
    void awaitValue(String query, String value) {
        await(query)
                .untilAsserted(
                        () -> assertThat(value(query)).as(program.output()).isEqualTo(value));
    }

    /** Returns the value of a query; an empty string if there is not exactly one. */
    private String value(String query) {
        Matcher value = ONE_VALUE.matcher(answer(query));
        return value.find() ? value.group(1) : "";
    }

    /** Returns the answer to a query in JSON. */
    String answer(String query) {
        return Http.get(port, "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .body();
    }

    @Override
    public void close() {
        program.close();
    }
}
