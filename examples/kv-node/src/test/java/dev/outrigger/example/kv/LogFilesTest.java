package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log files of a node, which must not contain secrets. */
@Tag("slow")
final class LogFilesTest {

    private static final String TOKEN = "c4n4ry-token";
    private static final String WRONG_TOKEN = "c4n4ry-wrong";
    private static final String VALUE = "c4n4ry-value";
    private static final String QUERY = "c4n4ry-query";

    @TempDir
    private Path directory;

    @Test
    void requestsAreSplitByOutcomeAndNothingSecretIsInThem() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "c4n4ry-password");
        try (NodeProcess node =
                NodeProcess.start(directory, "--token=" + TOKEN, "--keystore-password-file=" + password)) {
            int port = node.opsPort();
            assertThat(send(port, "GET", "/openapi.yaml?token=" + QUERY, "", TOKEN))
                    .isEqualTo(200);
            // A successful scrape gets no line at the default level, like a probe.
            assertThat(send(port, "GET", "/metrics?token=" + QUERY, "", TOKEN)).isEqualTo(200);
            assertThat(send(port, "GET", "/metrics?password=" + QUERY, "", WRONG_TOKEN))
                    .isEqualTo(401);
            assertThat(send(port, "GET", "/none/" + QUERY + "?secret=" + QUERY, "", TOKEN))
                    .isEqualTo(404);
            assertThat(send(port, "PUT", "/api/v1/secrets/s3.key", "{\"value\":\"" + VALUE + "\"}", TOKEN))
                    .isEqualTo(200);
            assertThat(send(port, "PUT", "/api/v1/secrets/s3.key", "{\"value\":\"" + VALUE + "\"", TOKEN))
                    .isEqualTo(400);
            assertThat(send(port, "PUT", "/api/v1/secrets/s3.key?value=" + VALUE, "{}", WRONG_TOKEN))
                    .isEqualTo(401);
            assertThat(send(port, "GET", "/health/quick", "", WRONG_TOKEN)).isEqualTo(200);

            await().untilAsserted(() -> {
                assertThat(lines("success.log"))
                        .satisfiesExactly(
                                line -> assertThat(line)
                                        .contains(
                                                " INFO request_id=\"",
                                                "principal=\"operator\"",
                                                "route=\"/openapi.yaml\"")
                                        .contains(" status=\"200\" outcome=\"ok\""),
                                line -> assertThat(line).contains("method=\"PUT\" route=\"/api/v1/secrets/{key}\""));
                assertThat(lines("error.log"))
                        .satisfiesExactly(
                                line -> assertThat(line).contains(" WARN request_id=\"", "status=\"401\""),
                                line -> assertThat(line).contains("route=\"unmatched\"", "status=\"404\""),
                                line -> assertThat(line).contains("status=\"400\""),
                                line -> assertThat(line).contains("status=\"401\""));
                assertThat(lines("audit.log"))
                        .satisfiesExactly(
                                line -> assertThat(line)
                                        .contains("phase=\"before\"", "path=\"/api/v1/secrets/s3.key\""),
                                line -> assertThat(line).contains("phase=\"after\"", "status=\"200\" outcome=\"ok\""),
                                line -> assertThat(line).contains("phase=\"before\""),
                                line -> assertThat(line).contains("phase=\"after\"", "status=\"400\""),
                                line -> assertThat(line).contains("phase=\"refused\"", "status=\"401\""));
            });
            assertThat(node.log()).doesNotContain("request_id", "c4n4ry");
        }
        assertThat(everyLogLine()).isNotEmpty().noneMatch(line -> line.contains("c4n4ry"));
    }

    private int send(int port, String method, String path, String body, String token) throws Exception {
        return Http.send(port, method, path, body, Http.jsonHeaders("Authorization", "Bearer " + token))
                .statusCode();
    }

    private List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve("data/logs").resolve(file), UTF_8);
    }

    private List<String> everyLogLine() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("data/logs"))) {
            return files.flatMap(LogFilesTest::read).toList();
        }
    }

    private static Stream<String> read(Path file) {
        try {
            return Files.readAllLines(file, UTF_8).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
