package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.Options;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonObject;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.secrets.FastKeystore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A route of the library that writes either has a dry run, or refuses a request for one. */
final class RefusedDryRunTest {

    private static final Set<String> WITH_DRY_RUN = Set.of(
            "POST /api/v1/restore",
            "POST /api/v1/acknowledgements",
            "POST /api/v1/gc",
            "DELETE /api/v1/backups",
            "DELETE /api/v1/backups/{id}");

    @Test
    void eachOtherRouteThatWritesRefusesADryRun(@TempDir Path directory) throws Exception {
        try (Node node = new Node(Options.parse(
                "--port=0",
                "--ops-port=0",
                "--drain-seconds=0",
                "--data=" + directory.resolve("data"),
                "--keystore-password-file=" + FastKeystore.createIn(directory.resolve("data")),
                "--token=" + AdminClient.TOKEN))) {
            AdminClient admin = new AdminClient(node.start().opsAddress().getPort());
            List<String> routes = writingRoutes(admin);
            assertThat(routes)
                    .containsAll(WITH_DRY_RUN)
                    .contains("POST /cluster/leave", "POST /admin/jfr", "POST /api/v1/jobs/{id}/cancel");
            routes.removeAll(WITH_DRY_RUN);
            routes.forEach(route -> assertRefuses(admin, route));

            String secret = "/api/v1/secrets/key?dry_run=false";
            assertThat(admin.send("PUT", secret, "{\"value\":\"dry_run\",\"dryRun\":false}")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(admin.send("DELETE", secret, "no JSON").statusCode()).isEqualTo(204);
        }
    }

    private static List<String> writingRoutes(AdminClient admin) {
        List<String> routes = new ArrayList<>();
        for (JsonObject route : admin.json("/").objects("routes")) {
            route.optionalStrings("methods").orElseThrow().stream()
                    .filter(method -> !method.equals("GET"))
                    .forEach(method -> routes.add(method + " " + route.string("path")));
        }
        return routes;
    }

    private static void assertRefuses(AdminClient admin, String route) {
        String method = route.substring(0, route.indexOf(' '));
        String path = route.substring(method.length() + 1).replaceAll("\\{\\w+}", "none");
        for (String query : List.of("dry_run=true", "dry_run", "dry-run=files", "dry_run=false&dry_run=true")) {
            assertThat(admin.send(method, path + "?" + query, "").body())
                    .as("%s?%s", route, query)
                    .contains("This route has no dry run", "\"status\":400");
        }
        for (String body : List.of("{\"dry_run\":true}", "{\"dryRun\":1}")) {
            assertThat(admin.send(method, path, body).body())
                    .as("%s with %s", route, body)
                    .contains("{\"error\":\"This route has no dry run", "\"status\":400");
        }
        for (String body : List.of("{\"dry_run\":true", "dry_run=true")) {
            assertThat(admin.send(method, path, body).body())
                    .as("%s with %s", route, body)
                    .contains("{\"error\":\"The body seems to ask for a dry run, so nothing", "\"status\":400");
        }
    }

    @Test
    void aRouteOfTheHostDecidesForItself() {
        OpsSidecar sidecar = OpsSidecar.builder("host")
                .listen("127.0.0.1", 0)
                .route(accepting("/compact"))
                .routes(context -> List.of(accepting("/flush")))
                .start();
        try {
            AdminClient admin = new AdminClient(sidecar.address().getPort());
            for (String path : List.of("/compact", "/flush")) {
                assertThat(admin.send("POST", path + "?dry_run=true", "{\"dry_run\":true}")
                                .statusCode())
                        .isEqualTo(204);
            }
        } finally {
            sidecar.close(Duration.ZERO);
        }
    }

    private static Route accepting(String path) {
        return Route.writing(Method.POST, path).handledBy(request -> Response.empty(204));
    }
}
