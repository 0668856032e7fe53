package dev.outrigger.example.hosts.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import dev.outrigger.testing.Running;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A running product with the agent.
 *
 * @param port the port of the agent
 * @param option the option of the JVM that has loaded the agent
 */
public record AgentNode(Running process, int port, String option) {

    private static final Pattern TROUBLED_CHECK =
            Pattern.compile("\"([a-z-]+)\":\\{\"ok\":\\w+,\"status\":\"(?!healthy)");

    /** Waits until the node is ready. */
    public void awaitReady() {
        awaitAsserted(() -> assertStatus("/ready", 200));
    }

    /** Waits until the node is ready and all checks pass. */
    public void awaitHealthy() {
        awaitAsserted(() -> {
            assertThat(health()).startsWith("{\"ok\":true,\"status\":\"healthy\"");
            assertTraffic(200);
        });
    }

    /** Waits until the checks of the JVM have begun, and all checks pass. That takes 15 seconds from the start. */
    public void awaitHealthyJvm() {
        awaitAsserted(() -> assertThat(health())
                .contains("outrigger-deadlock", "outrigger-heap", "outrigger-descriptors", "outrigger-disk"));
        awaitHealthy();
    }

    /** Waits until exactly these checks do not pass, and asserts that the node is ready all the time. */
    public void staysReadyUntilDegradedBy(String... checks) {
        await("a degraded node").failFast(() -> assertTraffic(200)).untilAsserted(() -> {
            String health = health();
            assertThat(health).startsWith("{\"ok\":true,\"status\":\"degraded\"");
            assertThat(troubledChecks(health)).as(health).containsExactlyInAnyOrder(checks);
        });
        assertTraffic(200);
    }

    /** Waits until the node is live but not ready, and this check does not pass. */
    public void awaitUnreadyBy(String check) {
        awaitAsserted(() -> {
            String health = health();
            assertThat(troubledChecks(health)).as(health).contains(check);
            assertTraffic(503);
        });
    }

    /** Returns the report of a node that is live. */
    public String health() {
        return assertStatus("/health", 200);
    }

    /** Returns the metrics, and asserts that no scrape has lost any. */
    public String scrape() {
        String metrics = assertStatus("/metrics", 200);
        // A scrape may write this counter before it has counted its own errors.
        assertThat(assertStatus("/metrics", 200)
                        .lines()
                        .filter(line -> line.startsWith("outrigger_scrape_errors_total")))
                .allMatch(line -> line.endsWith(" 0"));
        return metrics;
    }

    /** Waits until the metrics contain a text. */
    public void awaitMetric(String text) {
        await(text).until(() -> assertStatus("/metrics", 200).contains(text));
    }

    /** Runs a tool that inherits the option of this node, asserts that the agent stays silent in it, and returns its output. */
    public String runTool(Product tool) {
        String variable = "\"" + option + "\"";
        String notice = "Picked up JAVA_TOOL_OPTIONS: " + variable + "\n";
        String output = tool.run("JAVA_TOOL_OPTIONS=" + variable);
        assertThat(output).startsWith(notice);
        String own = output.substring(notice.length());
        assertThat(own).doesNotContainIgnoringCase("outrigger");
        return own;
    }

    private static List<String> troubledChecks(String health) {
        return TROUBLED_CHECK
                .matcher(health)
                .results()
                .map(check -> check.group(1))
                .toList();
    }

    private void awaitAsserted(Runnable assertion) {
        await().failFast("the process has ended", () -> !process.isAlive()).untilAsserted(assertion::run);
    }

    private void assertTraffic(int status) {
        assertStatus("/ready", status);
        assertStatus("/health/quick", status);
    }

    private String assertStatus(String path, int status) {
        HttpResponse<String> response = Http.get(port, path);
        assertThat(response.statusCode()).as("%s: %s", path, response.body()).isEqualTo(status);
        return response.body();
    }
}
