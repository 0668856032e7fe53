package dev.outrigger.internal.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.HeaderField;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.ops.FakeRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusPageTest {

    private static final Path DIRECTORY = Path.of("src/main/resources/dev/outrigger/internal/admin/page");

    private final StatusPage page = new StatusPage("", "/api/v1", List.of("orders_total", "queue_length"), List.of());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "text/html",
                "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
                "application/json;q=0.5, text/html;q=0.6"
            })
    void browsersGetThePage(String accept) throws Exception {
        CompleteResponse response = root(FakeRequest.get("/").header("Accept", accept));

        assertThat(header(response, "Content-Type")).isEqualTo("text/html; charset=utf-8");
        assertThat(header(response, "Vary")).isEqualTo("Accept");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "*/*",
                "text/*",
                "application/json",
                "application/json, text/html",
                "text/html;q=0.1, */*",
                "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2", // Java 17, unless a program sets the field
                "text/html, image/gif, image/jpeg, */*; q=0.2", // newer versions
                "text/html;q=0"
            })
    void otherClientsGetJson(String accept) throws Exception {
        CompleteResponse response = root(FakeRequest.get("/").header("Accept", accept));

        assertThat(header(response, "Content-Type")).isEqualTo("application/json");
        assertThat(header(response, "Vary")).isEqualTo("Accept");
        assertThat(new String(response.body(), UTF_8)).endsWith("\"routes\":[]}\n");
    }

    private CompleteResponse root(FakeRequest request) throws Exception {
        RouteTable table = RouteTable.of("", List.of(page.filesRoute()));
        Route root = RootRoute.of("node0", "1.2", () -> table, Optional.of(page), () -> any -> Response.text(200, ""));
        return (CompleteResponse) root.handler().handle(request);
    }

    @Test
    void thePageLoadsNothingFromElsewhereAndRunsNoInlineScript() throws Exception {
        for (CompleteResponse response : List.of(page.document(), file("main.js"))) {
            assertThat(header(response, "Content-Security-Policy"))
                    .startsWith("default-src 'none'; ")
                    .doesNotContain("unsafe", "http", "*");
        }
        for (Path file : files()) {
            assertThat(Files.readString(file))
                    .as(file.toString())
                    .doesNotContain("innerHTML", "insertAdjacentHTML", "outerHTML", "style=", "<style", "eval(")
                    .doesNotContainPattern("https?://(?!www\\.w3\\.org/)");
        }
    }

    @Test
    void allFilesAreServed() throws Exception {
        List<String> served = new ArrayList<>(StatusPage.FILES);
        served.add("index.html");
        assertThat(files()).extracting(file -> file.getFileName().toString()).hasSameElementsAs(served);
        assertThat(header(file("main.js"), "Content-Type")).isEqualTo("text/javascript; charset=utf-8");
        assertThatThrownBy(() -> file("../StatusPage.class")).isInstanceOf(ProblemException.class);
    }

    @Test
    void theDocumentFindsItsFilesWithAndWithoutASlashAtTheEnd() {
        String html = new String(
                new StatusPage("/a/ops", "/admin", List.of(), List.of())
                        .document()
                        .body(),
                UTF_8);
        String link = html.replaceAll("(?s).*src=\"([^\"]*)\".*", "$1");

        assertThat(URI.create("http://node/a/ops/").resolve(link)).hasToString("http://node/a/ops/page/main.js");
        assertThat(URI.create("http://proxy/x/a/ops/").resolve(link)).hasToString("http://proxy/x/a/ops/page/main.js");
        assertThat(link).isEqualTo("../../a/ops/page/main.js"); // A browser ignores the second .. from /a/ops.
        assertThat(html).contains("data-admin=\"/admin\"");
    }

    @Test
    void theDocumentNamesTheChartsOfTheHost() {
        assertThat(new String(page.document().body(), UTF_8)).contains("data-charts=\"orders_total queue_length\"");
    }

    private CompleteResponse file(String name) throws Exception {
        FakeRequest request = FakeRequest.get("/page/" + name).parameters(Map.of("file", name));
        return (CompleteResponse) page.filesRoute().handler().handle(request);
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.toList();
        }
    }

    private static String header(CompleteResponse response, String name) {
        return response.headers().stream()
                .filter(field -> field.name().equals(name))
                .map(HeaderField::value)
                .findFirst()
                .orElse("");
    }
}
