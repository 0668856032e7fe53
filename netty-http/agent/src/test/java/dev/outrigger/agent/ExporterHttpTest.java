package dev.outrigger.agent;

import static dev.outrigger.agent.ExporterServer.MESSAGE;
import static dev.outrigger.agent.ExporterServer.SERIES;
import static dev.outrigger.agent.ExporterServer.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which routes a sidecar with jmx_exporter's file serves, and to whom. */
final class ExporterHttpTest {

    private static final String EVERYWHERE = "address=0.0.0.0";
    private static final String EXPLAIN = "explain-rules=true";
    private static final String RULES = "/rules?mbeans=java.lang:type=Threading";
    private static final String PASSWORD =
            "httpServer: {authentication: {basic: {username: prom, password: 'sé:cret'}}}";
    private static final String RIGHT = basic("prom:sé:cret");
    private static final String TOKEN = "Authorization: Bearer read-me";

    private static final List<String> OTHER_ROUTES = List.of(
            "/api/v1/status",
            "/admin/clients",
            "/openapi.yaml",
            "/router/registry",
            "/health/cluster",
            "/page/main.js");

    @TempDir
    private Path directory;

    private String tokens() throws IOException {
        return "token-file=" + Files.writeString(directory.resolve("tokens"), "reader read read-me");
    }

    private static void assertRestricted(ExporterServer server, String... headers) throws IOException {
        await().until(() -> server.get("/readyz?verbose").text().contains("[-]disk"));
        for (String path : OTHER_ROUTES) {
            assertThat(server.get(path, headers).status()).as(path).isEqualTo(404);
        }
        for (String path :
                List.of("/", "/?verbose", "/health", "/livez", "/ready", "/readyz?verbose", "/readyz/disk")) {
            ExporterServer.Reply reply = server.get(path, headers);
            assertThat(reply.status()).as(path).isIn(200, 503);
            assertThat(reply.text()).as(path).doesNotContain(MESSAGE);
        }
        assertThat(server.get("/", "Accept: text/html").text()).doesNotContain("<html");
        assertThat(server.get("/metrics", headers).text()).contains(SERIES).doesNotContain(MESSAGE);
        assertThat(server.get("/-/healthy").status()).isEqualTo(200);
    }

    private static void assertComplete(ExporterServer server, String... headers) throws IOException {
        await().until(() -> server.get("/readyz?verbose", headers).text().contains(MESSAGE));
        for (String path : OTHER_ROUTES) {
            assertThat(server.get(path, headers).status()).as(path).isNotIn(401, 404, 500);
        }
    }

    @Test
    void aFileOpensOnlyMetricsAndProbesWithoutMessagesToOtherMachines() throws IOException {
        try (ExporterServer server = ExporterServer.start("", EVERYWHERE)) {
            assertRestricted(server);
            assertRestricted(server, TOKEN);
        }
    }

    @Test
    void allRoutesAreServedOnLoopbackOrWithTokens() throws IOException {
        try (ExporterServer local = ExporterServer.start("");
                ExporterServer withTokens = ExporterServer.start("", EVERYWHERE, tokens())) {
            assertComplete(local);
            assertComplete(withTokens, TOKEN);
            assertThat(withTokens.get("/metrics").status()).isEqualTo(401);
            assertThat(withTokens.get("/-/healthy").status()).isEqualTo(200);
        }
    }

    @Test
    void whatScrapersAndKubeletsSendToTheExporterIsAnswered() throws IOException {
        try (ExporterServer server = ExporterServer.start("", EVERYWHERE)) {
            for (String target : List.of("/metrics/", "/metrics?", "/metrics?module=a", "http://kafka:9404/metrics")) {
                assertThat(server.get(target, "Host: kafka_0.example:9404").text())
                        .as(target)
                        .contains(SERIES);
            }
            for (String query : List.of("name[]=queue_length", "name%5B%5D=queue_length&name%5B%5D=other")) {
                assertThat(server.get("/metrics?" + query).text())
                        .contains(SERIES)
                        .doesNotContain("outrigger_");
            }
            for (String accept : List.of("*/*", "text/html", "application/json", "application/vnd.google.protobuf")) {
                assertThat(server.get("/metrics", "Accept: " + accept).text()).contains("version=0.0.4", SERIES);
            }
            assertThat(server.get("/metrics", "Accept: application/openmetrics-text;version=1.0.0,*/*;q=0.1")
                            .text())
                    .endsWith("# EOF\n");
            for (String path : List.of("/", "/metrics", "/-/healthy", "/-/healthy/")) {
                assertThat(server.get(path, "User-Agent: kube-probe/1.33", "Accept: */*")
                                .status())
                        .isEqualTo(200);
                assertThat(server.send("HEAD", path).status()).isEqualTo(200);
            }
            assertThat(server.get("/-/healthy").text()).endsWith("\r\n\r\nExporter is healthy.\n");
        }
    }

    @Test
    void theNamesOf020AreAtTheRootToo() throws IOException {
        try (ExporterServer open = ExporterServer.start("", "exporter-names=0.20", EVERYWHERE);
                ExporterServer local = ExporterServer.start("", "exporter-names=0.20");
                ExporterServer withTokens = ExporterServer.start("", "exporter-names=0.20", tokens())) {
            assertThat(open.get("/", "Accept: text/html").text()).contains(SERIES);
            assertThat(open.get("/metrics").text()).contains(SERIES);
            assertThat(local.get("/").text()).contains(SERIES);
            assertThat(local.get("/outrigger", "Accept: text/html").text()).contains("<html");
            assertThat(local.get("/outrigger").text()).contains("\"routes\":[{\"path\":\"/\",");
            assertComplete(local);
            assertThat(withTokens.get("/").status()).isEqualTo(401);
            assertThat(withTokens.get("/", TOKEN).text()).contains(SERIES);
        }
    }

    @Test
    void theMetricsAreAtThePathOfTheFileEvenIfARouteHasIt() throws IOException {
        for (String path : List.of("/jmx/all/", "/health", "/livez/a", "/-/healthy")) {
            try (ExporterServer server =
                    ExporterServer.start("httpServer: {metrics: {path: " + path + "}}", EVERYWHERE)) {
                assertThat(server.get(path).text()).contains(SERIES);
                assertThat(server.get("/metrics").text()).contains(SERIES);
                assertThat(server.get("/outrigger/health").status()).isEqualTo(path.equals("/health") ? 200 : 404);
            }
        }
    }

    @Test
    void aPathThatCannotBeServedIsAWarning() {
        assertThat(ExporterServer.warnings("httpServer:\n  metrics:\n    path: /a:b"))
                .singleElement()
                .asString()
                .startsWith("a.yml:3: The metrics are only at /metrics");
    }

    @Test
    void keysThatProtectNothingAreNoFault() {
        assertThat(ExporterServer.warnings("httpServer:")).isEmpty();
        assertThat(ExporterServer.warnings("httpServer: {ssl: false, threads: {minimum: 1}}"))
                .isEmpty();
        assertThat(ExporterServer.warnings("httpServer: {metrics: 5, port: 1}")).hasSize(2);
        for (String value : List.of("true", "[]", "none", "{metrics: {path: [a]}}", "{maximumRequestSeconds: 60}")) {
            assertThat(ExporterServer.warnings("httpServer: " + value))
                    .as(value)
                    .hasSize(1);
        }
    }

    @Test
    void aProtectionThatIsMisplacedOrMisspelledIsAWarningSinceTheExporterIgnoresIt() {
        assertThat(ExporterServer.warnings("httpServer: {threads: {maximum: 5, ssl: {mutualTLS: true}}}"))
                .containsExactly("a.yml:1: The key 'httpServer.threads.ssl' is unknown, and has no effect.");
        assertThat(ExporterServer.warnings("httpserver: {ssl: {mutualTLS: true}}"))
                .singleElement()
                .asString()
                .endsWith("Did you mean 'httpServer'?");
    }

    @Test
    void thePasswordProtectsEachPathOfTheMetricsAndOffersBasic() throws IOException {
        String yaml = PASSWORD.replace("{authentication", "{metrics: {path: /jmx}, authentication");
        try (ExporterServer server = ExporterServer.start(yaml, "exporter-names=0.20")) {
            for (String path : List.of("/", "/jmx", "/metrics", "/metrics/", "/%6detrics")) {
                assertThat(server.get(path, RIGHT).text()).contains(SERIES);
                assertThat(server.get(path).text())
                        .contains(" 401 ", "WWW-Authenticate: Basic realm=\"outrigger\", charset=\"UTF-8\"")
                        .doesNotContain("Bearer");
                assertThat(server.send("HEAD", path).status()).isEqualTo(401);
                assertThat(server.send("HEAD", path, RIGHT).status()).isEqualTo(200);
            }
            for (String wrong : List.of(
                    basic("prom:sé"),
                    basic("Prom:sé:cret"),
                    basic("prom:"),
                    basic("prom"),
                    "Authorization: Basic %",
                    TOKEN)) {
                assertThat(server.get("/metrics", wrong).status()).as(wrong).isEqualTo(401);
            }
            assertThat(server.get("/metrics", RIGHT, RIGHT).status()).isEqualTo(401);
            assertThat(server.get("/metrics", RIGHT.replace("Basic", "basic ")).status())
                    .isEqualTo(200);
        }
    }

    @Test
    void aPasswordWithoutTokensClosesTheOtherRoutesAtAnyAddress() throws IOException {
        try (ExporterServer server = ExporterServer.start(PASSWORD)) {
            assertRestricted(server, RIGHT);
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExporterServer.start(PASSWORD, "maintenance=true"))
                .withMessageContainingAll("maintenance", "token-file");
    }

    @Test
    void besideTokensThePasswordOpensOnlyTheMetrics() throws IOException {
        try (ExporterServer server = ExporterServer.start(PASSWORD, EVERYWHERE, tokens(), EXPLAIN)) {
            assertComplete(server, TOKEN);
            for (String header : List.of(RIGHT, TOKEN, basic("any:read-me"))) {
                assertThat(server.get("/metrics", header).text()).contains(SERIES);
            }
            assertThat(server.get("/metrics").text()).contains(" 401 ", "Basic realm", "Bearer realm");
            assertThat(server.get("/api/v1/status", RIGHT).status()).isEqualTo(401);
            assertThat(server.get("/readyz?verbose", RIGHT).text()).doesNotContain(MESSAGE);
            assertThat(server.get(RULES, RIGHT).status()).isEqualTo(401);
            assertThat(server.get(RULES).status()).isEqualTo(401);
            assertThat(server.get(RULES, TOKEN, "Host: kafka-0").status()).isEqualTo(200);
        }
    }

    @Test
    void theRulesAreExplainedOnlyOnRequest() throws IOException {
        try (ExporterServer off = ExporterServer.start("");
                ExporterServer on = ExporterServer.start("", EXPLAIN)) {
            assertThat(off.get(RULES).status()).isEqualTo(404);
            assertThat(on.get(RULES).text())
                    .contains(" 200 ", "text/plain", "java.lang<type=Threading><>ThreadCount: ");
            assertThat(on.get("/rules").text()).contains(" 400 ", "/rules?mbeans=java.lang:*");
            assertThat(on.get("/rules?mbeans=nonsense").status()).isEqualTo(400);
        }
    }

    @Test
    void theRulesNeedTokensUnlessTheAddressIsLoopback() throws IOException {
        try (ExporterServer server = ExporterServer.start("", EXPLAIN, EVERYWHERE)) {
            assertThat(server.get(RULES).status()).isEqualTo(404);
            assertThat(server.get("/metrics").text()).contains(SERIES);
        }
    }

    @Test
    void theRulesDoNotShowLocalUsersWhatAPasswordProtects() throws IOException {
        try (ExporterServer server = ExporterServer.start(PASSWORD, EXPLAIN)) {
            assertThat(server.get(RULES).status()).isEqualTo(404);
            assertThat(server.get(RULES, RIGHT).status()).isEqualTo(404);
        }
    }

    @Test
    void withoutATokenTheRulesAreNotShownBehindAProxy() throws IOException {
        try (ExporterServer server = ExporterServer.start("", EXPLAIN)) {
            assertThat(server.get(RULES, "X-Forwarded-For: 192.0.2.7").text()).contains(" 403 ", "token-file");
        }
    }

    @Test
    void withoutATokenTheRulesNeedAKnownHostName() throws IOException {
        try (ExporterServer server = ExporterServer.start("", EXPLAIN, "host-names=kafka-0")) {
            for (String host : List.of("localhost:9404", "127.0.0.1", "[::1]:9404", "[::1]", "Kafka-0:80")) {
                assertThat(server.get(RULES, "Host: " + host).status()).as(host).isEqualTo(200);
            }
            assertThat(server.get(RULES, "Host: other.example").text()).contains(" 403 ", "host-names");
        }
    }
}
