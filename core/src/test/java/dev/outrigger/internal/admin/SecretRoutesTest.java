package dev.outrigger.internal.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Method;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.RouteTable.RouteMatch;
import dev.outrigger.internal.probe.ProbeClient;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.TestKeystore;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretRoutesTest {

    private static final String KEY = "/api/v1/secrets/s3.access_key";
    private static final String VALUE = "{\"value\":\"canary-7f3a\"}";
    private static final String KEPT = """
            {"key":"s3.access_key","status":"configured_keystore","env_var":"S3_ACCESS_KEY",\
            "created_at":"2026-11-21T12:00:00.000Z","updated_at":"2026-11-21T12:00:00.000Z"}""";
    private static final String NONE = "200 {\"secrets\":[]}";

    @TempDir
    Path directory;

    private TestKeystore testKeystore;
    private Keystore keystore;
    private boolean singleNode = true;
    private boolean draining;

    @BeforeEach
    void open() {
        testKeystore = new TestKeystore(directory);
        keystore = testKeystore.open("s3.access_key", "from.env");
    }

    @AfterEach
    void close() {
        keystore.close();
    }

    @Test
    void aStoredSecretIsListedWithoutItsValue() {
        assertThat(put(KEY, VALUE)).isEqualTo("200 " + KEPT);
        assertThat(get("/api/v1/secrets")).isEqualTo("200 {\"secrets\":[" + KEPT + "]}");
        assertThat(get("/api/v1/secrets/")).isEqualTo("200 {\"secrets\":[" + KEPT + "]}");
    }

    @Test
    void puttingAgainKeepsTheTimeOfCreation() {
        put(KEY, VALUE);
        testKeystore.clock().advance(Duration.ofMillis(1234));

        assertThat(put(KEY, "{\"value\":\"other\"}"))
                .isEqualTo("200 "
                        + KEPT.replace(
                                "\"updated_at\":\"2026-11-21T12:00:00.000Z\"",
                                "\"updated_at\":\"2026-11-21T12:00:01.234Z\""));
    }

    @Test
    void aSecretOfTheEnvironmentHasNoTimes() {
        testKeystore.environment().put("FROM_ENV", "canary-7f3a");

        assertThat(get("/api/v1/secrets")).isEqualTo("""
                200 {"secrets":[{"key":"from.env","status":"configured_env","env_var":"FROM_ENV",\
                "created_at":null,"updated_at":null}]}""");
        assertThat(delete("/api/v1/secrets/from.env"))
                .isEqualTo(problem(
                        404,
                        "The keystore has no secret with this key. Check the key in the list of secrets. A"
                                + " secret from the environment cannot be deleted here."));
    }

    @Test
    void deletingASecretLeavesItsEnvironmentVariable() {
        testKeystore.environment().put("S3_ACCESS_KEY", "canary-7f3a");
        assertThat(put(KEY, VALUE)).contains("\"status\":\"configured_both\"");

        assertThat(delete(KEY)).isEqualTo("204 ");
        assertThat(get("/api/v1/secrets")).contains("\"status\":\"configured_env\"");
        assertThat(delete(KEY))
                .isEqualTo(problem(
                        404,
                        "The keystore has no secret with this key. Check the key in the list of secrets. A"
                                + " secret from the environment cannot be deleted here."));
    }

    @Test
    void unknownFieldsAreIgnored() {
        assertThat(put(KEY, "{\"other\":[1],\"value\":\"x\"}")).isEqualTo("200 " + KEPT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%2e%2e%2fx", "a..b", ".a", "a.", "a%20b", "a%0a", "%c3%a4"})
    void aMalformedKeyIs400BeforeAnyOtherError(String key) {
        singleNode = false;
        draining = true;
        String expected =
                problem(400, "key: malformed (expected: [A-Za-z0-9._-]{1,128}, no leading or trailing dot, no '..')");

        assertThat(responseText(FakeRequest.put("/api/v1/secrets/" + key, "no json")))
                .isEqualTo(expected);
        assertThat(delete("/api/v1/secrets/" + key)).isEqualTo(expected);
    }

    @Test
    void aMalformedBodyIs400BeforeTheNodeIsChecked() {
        singleNode = false;

        assertThat(responseText(FakeRequest.put(KEY, VALUE)))
                .isEqualTo(problem(415, "Send the body as JSON, with the header 'Content-Type: application/json'."));
        assertThat(put(KEY, ""))
                .isEqualTo(problem(400, "Cannot read the body as JSON: empty. Send one valid JSON object."));
        assertThat(put(KEY, "{}")).isEqualTo(problem(400, "value: missing (expected: a text)"));
        assertThat(put(KEY, "{\"value\":7}")).isEqualTo(problem(400, "value: a number (expected: a text)"));
        assertThat(put(KEY, "{\"value\":\"\"}"))
                .isEqualTo(problem(400, "value: empty (expected: at least one character)"));
        assertThat(get("/api/v1/secrets")).isEqualTo(NONE);
    }

    @Test
    void aClusterNodeListsSecretsButChangesNone() {
        put(KEY, VALUE);
        singleNode = false;
        draining = true;
        String expected = problem(
                503,
                "Secrets can be changed on a single node only, and this is one of several. Change the secret where each node gets it: in its environment or its keystore file.");

        assertThat(put(KEY, VALUE)).isEqualTo(expected);
        assertThat(delete(KEY)).isEqualTo(expected);
        assertThat(delete("/api/v1/secrets/unknown")).isEqualTo(expected);
        assertThat(get("/api/v1/secrets")).isEqualTo("200 {\"secrets\":[" + KEPT + "]}");
    }

    @Test
    void aDrainingNodeListsSecretsButChangesNone() {
        put(KEY, VALUE);
        draining = true;
        String expected =
                problem(503, "The node is draining, and changes no secrets. Send the request again after the restart.")
                        + " Retry-After: 5";

        assertThat(put(KEY, VALUE)).isEqualTo(expected);
        assertThat(delete("/api/v1/secrets/unknown")).isEqualTo(expected);
        assertThat(get("/api/v1/secrets")).isEqualTo("200 {\"secrets\":[" + KEPT + "]}");
    }

    @Test
    void aKeystoreThatCannotBeReadIsListedButNotChanged() throws IOException {
        put(KEY, VALUE);
        Files.writeString(testKeystore.file(), "damaged");
        String expected = problem(
                        503,
                        "The keystore cannot be read, so nothing was changed. Check its file and its"
                                + " password. The node's log says which is wrong.")
                + " Retry-After: 5";

        assertThat(put(KEY, VALUE)).isEqualTo(expected);
        assertThat(delete(KEY)).isEqualTo(expected);
        assertThat(get("/api/v1/secrets")).isEqualTo("200 {\"secrets\":[" + KEPT + "]}");
    }

    @Test
    void aClosedKeystoreIsNotReportedAsUnreadable() {
        keystore.close();

        assertThat(put(KEY, VALUE)).startsWith("503 ").contains("The application has closed the keystore");
    }

    @Test
    @NeedsUnix("its error for a directory")
    void aKeystoreThatCannotBeWrittenIs500WithTheCauseAndWithoutThePath() throws IOException {
        Path lock = testKeystore.file().resolveSibling("." + testKeystore.file().getFileName() + ".lock");
        Files.deleteIfExists(lock);
        Files.createDirectory(lock);

        assertThat(put(KEY, VALUE)).isEqualTo(problem(500, IoCause.IS_DIRECTORY.explain("Cannot write the keystore")));
    }

    private String get(String path) {
        return responseText(FakeRequest.get(path));
    }

    private String put(String path, String body) {
        return responseText(FakeRequest.put(path, body).header("Content-Type", "application/json"));
    }

    private String delete(String path) {
        return responseText(FakeRequest.get(path).withMethod(Method.DELETE));
    }

    private static String problem(int status, String error) {
        return status + " {\"error\":\"" + error + "\",\"status\":" + status + ",\"request_id\":\"request-1\"}";
    }

    /** Returns the status, the body, and the value of {@code Retry-After}. */
    private String responseText(FakeRequest request) {
        Response answer = answer(request);
        return ProbeClient.responseText(answer)
                + ProbeClient.header(answer, "Retry-After")
                        .map(seconds -> " Retry-After: " + seconds)
                        .orElse("");
    }

    private Response answer(FakeRequest request) {
        RouteTable table = RouteTable.of("", SecretRoutes.of(keystore, "/api/v1", singleNode, () -> draining));
        RouteMatch match = table.match(request.path()).orElseThrow();
        try {
            return match.routes()
                    .route(request.method())
                    .orElseThrow()
                    .handler()
                    .handle(request.parameters(match.parameters()));
        } catch (ProblemException problem) {
            return problem.problem().toResponse(request.requestId());
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
