package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.RecordingEventFeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a whole sidecar whose token file has a fault. */
final class AccessFilesCheckTest {

    private static final String CHECK = "/health/checks/outrigger-access-files";

    @TempDir
    private Path directory;

    private static OpsSidecar start(BearerAuth tokens) {
        RecordingEventFeed feed = new RecordingEventFeed();
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .auth(tokens)
                .route(Route.get("/events").handledBy(r -> Response.events(feed)))
                .start();
    }

    private static RawClient request(OpsSidecar sidecar, String path, String token) {
        return new RawClient(sidecar.address(), 8 * 1024)
                .send("GET " + path + " HTTP/1.0\r\nAuthorization: Bearer " + token + "\r\n\r\n");
    }

    private static String get(OpsSidecar sidecar, String path, String token) {
        try (RawClient client = request(sidecar, path, token)) {
            return client.readToEnd();
        }
    }

    @Test
    void aBadLineDegradesTheNodeAndLeavesItReady() throws IOException {
        Path file = Files.writeString(directory.resolve("tokens"), "prometheus read kept\noperator canary\n");
        try (OpsSidecar sidecar = start(BearerAuth.fromFile(file))) {
            await().untilAsserted(() -> assertThat(get(sidecar, CHECK, "kept"))
                    .contains("Line 2 does not have three words", "Repair the file.")
                    .doesNotContain("canary"));
            await().untilAsserted(() -> assertThat(get(sidecar, "/health", "wrong"))
                    .contains("degraded", "outrigger-access-files")
                    .doesNotContain("Line 2"));
            assertThat(get(sidecar, "/ready", "wrong")).startsWith("HTTP/1.1 200 ");
            assertThat(get(sidecar, "/metrics", "kept")).contains("outrigger_files_stale{source=\"tokens\"} 1");
        }
    }

    @Test
    void withoutSuchFilesThereIsNoCheck() {
        try (OpsSidecar sidecar = start(BearerAuth.of("prometheus", "kept", Permission.READ))) {
            assertThat(get(sidecar, CHECK, "kept")).startsWith("HTTP/1.1 404 ");
        }
    }

    @Test
    @Tag("slow")
    void emptyingTheFileRevokesItsTokenAndEndsItsEventStream() throws IOException {
        Path file = Files.writeString(directory.resolve("tokens"), "old");
        try (OpsSidecar sidecar = start(BearerAuth.fromFile(file));
                RawClient events = request(sidecar, "/events", "old")) {
            assertThat(events.readUntil("\r\n\r\n")).startsWith("HTTP/1.1 200 ");
            Files.writeString(file, "");

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> get(sidecar, "/metrics", "old").startsWith("HTTP/1.1 401 "));
            assertThat(events.readToEnd()).doesNotContain("data");
        }
    }
}
