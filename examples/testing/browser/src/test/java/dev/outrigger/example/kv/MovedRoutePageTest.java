package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.browser.Browser;
import dev.outrigger.example.browser.Screen;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The host of a node that has lost its disk has its own route at {@code /api/v1/replacement}. */
@Tag("slow")
class MovedRoutePageTest {

    @ParameterizedTest
    @EnumSource(names = {"DELETE", "POST"})
    void theButtonDismissesTheNoticeAndCallsNoRouteOfTheHost(Method ofHost, @TempDir Path directory) throws Exception {
        Path root = Files.createDirectory(directory.resolve("backups"));
        try (NodeProcess lost =
                NodeProcess.start(Files.createDirectory(directory.resolve("lost")), "--backup-root=" + root)) {
            assertThat(lost.post("/api/v1/backup", "{\"backup_id\":\"older\",\"location\":\"file://" + root + "\"}")
                            .statusCode())
                    .isEqualTo(200);
        }
        AtomicInteger callsOfTheHost = new AtomicInteger();
        Route route = Route.writing(ofHost, "/api/v1/replacement").handledBy(request -> {
            callsOfTheHost.incrementAndGet();
            return Response.empty(204);
        });
        Options options = Options.parse(
                "--port=0", "--ops-port=0", "--data=" + directory.resolve("new"), "--backup-root=" + root);

        try (Node node = new Node(options, backups -> {}, sidecar -> sidecar.route(route));
                Browser browser = Browser.start()) {
            int port = node.start().opsAddress().getPort();
            await().until(() -> NodeProcess.get(port, "/api/v1/outrigger/replacement")
                    .body()
                    .contains("\"older\""));
            browser.use(Screen.DESKTOP);
            browser.open(port);
            browser.await(() -> browser.text("#replacement").contains("older"));
            browser.click("Dismiss this notice…");
            browser.type("#confirmed-name", "dismiss");
            browser.await(() -> browser.canClick("Dismiss"));
            browser.click("Dismiss");

            browser.await(() -> browser.count("#replacement, dialog") == 0);
            assertThat(callsOfTheHost).hasValue(0);
        }
    }
}
