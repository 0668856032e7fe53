package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.http.Access;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.ops.OptionalRoute;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A host that changes the routes of the library. */
final class EditedRoutesTest {

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private static List<Route> withCopyOfMetrics(List<Route> routes, String path) {
        Route metrics = routes.stream()
                .filter(route -> route.path().toString().equals("/metrics"))
                .findFirst()
                .orElseThrow();
        Route copy = Route.get(path).lane(metrics.lane()).handledBy(metrics.handler());
        return Stream.concat(routes.stream(), Stream.of(copy)).toList();
    }

    @Test
    void eachEditorGetsTheResultOfTheOneBefore() {
        try (OpsSidecar sidecar = builder()
                .editRoutes(routes -> withCopyOfMetrics(routes, "/prometheus"))
                .editRoutes(routes -> routes.stream()
                        .filter(route -> route.access() == Access.PROBE
                                || route.path().toString().equals("/prometheus"))
                        .toList())
                .start()) {
            assertThat(SidecarClient.get(sidecar, "/prometheus").body()).contains("# TYPE outrigger_");
            assertThat(SidecarClient.statusCode(sidecar, "/metrics")).isEqualTo(404);
            assertThat(SidecarClient.get(sidecar, "/").body())
                    .contains("/prometheus")
                    .doesNotContain("/metrics");
        }
    }

    @Test
    void authenticationAppliesToTheResult() {
        try (OpsSidecar sidecar = builder()
                .auth(BearerAuth.of("reader", "read-me", Permission.READ))
                .anonymous("/open")
                .editRoutes(routes -> withCopyOfMetrics(withCopyOfMetrics(routes, "/open"), "/closed"))
                .start()) {
            assertThat(SidecarClient.statusCode(sidecar, "/open")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/closed")).isEqualTo(401);
        }
    }

    @Test
    void anEditorCannotAddARouteThatTheLibraryHas() {
        OpsSidecarBuilder builder = builder()
                .enable(OptionalRoute.ADMIN_MAINTENANCE)
                .editRoutes(EditedRoutesTest::wrapped)
                .editRoutes(routes -> withCopyOfMetrics(routes, "/admin/maintenance"));

        assertThatIllegalArgumentException()
                .isThrownBy(builder::start)
                .withMessageContaining("two routes for GET /admin/maintenance");
    }

    private static List<Route> wrapped(List<Route> routes) {
        return routes.stream()
                .map(route -> new Route.Builder(
                                route.method(),
                                route.path(),
                                route.access(),
                                route.lane(),
                                route.summary(),
                                route.operation())
                        .handledBy(request -> route.handler().handle(request)))
                .toList();
    }

    @Test
    void theRootStaysFirstInTheListSinceTheStatusPageTakesItForThePrefix() {
        Route own = Route.get("/own").handledBy(request -> Response.text(200, "own"));
        try (OpsSidecar sidecar = builder()
                .editRoutes(
                        routes -> Stream.concat(Stream.of(own), routes.stream()).toList())
                .start()) {
            assertThat(SidecarClient.get(sidecar, "/").body()).contains("\"routes\":[{\"path\":\"/\",");
        }
    }

    @Test
    void aConflictInTheResultFailsTheStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(builder().editRoutes(routes -> withCopyOfMetrics(routes, "/ping"))::start)
                .withMessageContaining("GET /ping");
    }
}
