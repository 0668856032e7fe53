package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.secrets.SecretStoreException;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets, reads and uses secrets of a node, and checks that they never leak. */
@Tag("slow")
class SecretsTest {

    private static final String CANARY = "canary-7f3a";
    private static final String PASSWORD = "canary-password";
    private static final String KEY = "/api/v1/secrets/s3.access_key";

    private final List<String> answers = new ArrayList<>();

    @TempDir
    Path directory;

    private Path passwordFile;
    private Path data;

    @BeforeEach
    void writeThePassword() throws IOException {
        passwordFile = Files.writeString(directory.resolve("password"), PASSWORD + "\n");
        data = directory.resolve("data");
    }

    @Test
    void withoutAPasswordThereAreNoSecrets() throws Exception {
        Options without = Options.parse("--port=0", "--ops-port=0", "--data=" + data);
        try (Node node = new Node(without)) {
            assertThat(send(node.start(), "GET", "/api/v1/secrets", "").statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    @NeedsUnix("file modes")
    void aSecretOutlivesTheNode() throws Exception {
        try (Node node = new Node(options())) {
            assertThat(put(node.start(), KEY, CANARY).statusCode()).isEqualTo(200);
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("secrets.keystore"))))
                .isEqualTo("rw-------");
        try (Node node = new Node(options())) {
            assertThat(send(node.start(), "GET", "/api/v1/secrets", "").body())
                    .startsWith("{\"secrets\":[{\"key\":\"s3.access_key\",\"status\":\"configured_keystore\",");
        }
    }

    @Test
    void aWrongPasswordKeepsTheNodeFromStarting() throws Exception {
        try (Node node = new Node(options())) {
            node.start();
        }
        Files.writeString(passwordFile, "another");
        try (Node node = new Node(options())) {
            assertThatThrownBy(node::start)
                    .isInstanceOf(SecretStoreException.class)
                    .hasMessageContaining("secrets.keystore does not open with this password (from the file ");
        }
    }

    @Test
    void secretsThatEverybodyCouldChangeAreAWrongOption() {
        Running.Outcome outcome = Running.toEnd(
                ChildJvm.of(
                                KvNode.class,
                                "--port=0",
                                "--ops-port=0",
                                "--ops-address=0.0.0.0",
                                "--data=" + data,
                                "--keystore-password-file=" + passwordFile)
                        .options("-Djava.io.tmpdir=" + directory)
                        .command(),
                "");

        assertThat(outcome.code()).isEqualTo(2);
        assertThat(outcome.output())
                .contains("kv-node: The sidecar does not listen on 0.0.0.0:0, since other machines");
    }

    @Test
    void noAnswerNoLogAndNoFileHoldsAValue() throws Exception {
        try (LogCapture log = LogCapture.ofRoot()) {
            try (Node node = new Node(options())) {
                RunningNode running = node.start();
                callEverything(running);
                provokeEveryError(running);
                assertThat(running.toString() + options()).doesNotContain(CANARY, PASSWORD);
            }
            assertThat(log.text()).contains("secrets.keystore").doesNotContain(CANARY, PASSWORD);
        }
        assertThat(answers)
                .hasSizeGreaterThan(20)
                .allSatisfy(answer -> assertThat(answer).doesNotContain(CANARY, PASSWORD));
        try (Stream<Path> files = Files.walk(data).filter(Files::isRegularFile)) {
            assertThat(files)
                    .allSatisfy(file -> assertThat(new String(Files.readAllBytes(file), ISO_8859_1))
                            .doesNotContain(CANARY, PASSWORD));
        }
    }

    private void callEverything(RunningNode node) throws Exception {
        assertThat(put(node, KEY, CANARY).statusCode()).isEqualTo(200);
        assertThat(put(node, KEY, CANARY + "2").statusCode()).isEqualTo(200);
        assertThat(put(node, "/api/v1/secrets/other", CANARY).statusCode()).isEqualTo(200);
        assertThat(send(node, "DELETE", "/api/v1/secrets/other", "").statusCode())
                .isEqualTo(204);
        for (String path : List.of("/", "/health", "/ready", "/startup", "/metrics", "/api/v1/secrets", "/nowhere")) {
            send(node, "GET", path, "");
        }
    }

    private void provokeEveryError(RunningNode node) throws Exception {
        String body = "{\"value\":\"" + CANARY + "\"}";
        List<String> malformed = List.of(
                CANARY,
                "\"" + CANARY + "\"",
                "{\"value\":" + CANARY + "}",
                "{\"value\":\"" + CANARY,
                "{\"value\":[\"" + CANARY + "\"]}",
                "{\"value\":\"" + CANARY + "\",\"value\":\"" + CANARY + "\"}",
                "{\"" + CANARY + "\":1,\"" + CANARY + "\":1}",
                body + CANARY);
        for (String each : malformed) {
            assertThat(send(node, "PUT", KEY, each, "Content-Type", "application/json")
                            .statusCode())
                    .as(each)
                    .isEqualTo(400);
        }
        assertThat(send(node, "PUT", KEY, body).statusCode()).isEqualTo(415);
        assertThat(put(node, "/api/v1/secrets/%2e%2e%2f" + CANARY, CANARY).statusCode())
                .isEqualTo(400);
        assertThat(put(node, KEY, CANARY.repeat(6_000)).statusCode()).isEqualTo(413);
        assertThat(send(node, "POST", KEY, body).statusCode()).isEqualTo(405);

        Path temporary = data.resolve(".secrets.keystore.tmp");
        Files.createDirectories(temporary.resolve("in-the-way"));
        assertThat(put(node, KEY, CANARY).statusCode()).isEqualTo(500);
        Files.writeString(data.resolve("secrets.keystore"), "damaged");
        assertThat(put(node, KEY, CANARY).statusCode()).isEqualTo(503);
        assertThat(send(node, "GET", "/metrics", "").body()).contains("\noutrigger_secret_store_stale 1\n");
    }

    private Options options() throws UsageException {
        return Options.parse("--port=0", "--ops-port=0", "--data=" + data, "--keystore-password-file=" + passwordFile);
    }

    private HttpResponse<String> put(RunningNode node, String path, String value) throws Exception {
        return send(node, "PUT", path, "{\"value\":\"" + value + "\"}", "Content-Type", "application/json");
    }

    private HttpResponse<String> send(RunningNode node, String method, String path, String body, String... headers)
            throws Exception {
        HttpResponse<String> response = Http.sendVerbatim(node.opsAddress().getPort(), method, path, body, headers);
        answers.add(response.headers().map() + response.body());
        return response;
    }
}
