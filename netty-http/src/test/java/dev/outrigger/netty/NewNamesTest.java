package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.ops.Extension;
import dev.outrigger.ops.Registrar;
import dev.outrigger.ops.internal.LibraryRegistrar;
import dev.outrigger.testing.ProjectFiles;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library gets a feature whose check, gate, route and status line are all named {@code upkeep}. */
final class NewNamesTest {

    private static final Extension LIBRARY = registrar -> add(new LibraryRegistrar(registrar), "upkeep", "library");
    private static final Extension HOST = registrar -> add(registrar, "upkeep", "host");

    private static void add(Registrar registrar, String name, String owner) {
        registrar
                .check(name, CheckOptions.readiness(), () -> HealthResult.degraded("check of the " + owner))
                .gate(ReadinessGate.closed(name, "gate of the " + owner))
                .route(Route.get("/" + name).handledBy(request -> Response.text(200, owner)))
                .statusLine(name, () -> "line of the " + owner);
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private static String body(OpsSidecar sidecar, String path) {
        return SidecarClient.get(sidecar, path).body();
    }

    @Test
    void theLineWithTheVersionGivesWayToo() {
        String version = " +Outrigger " + ProjectFiles.version() + "\nsee ";
        try (OpsSidecar sidecar = builder().start()) {
            assertThat(body(sidecar, "/?verbose")).containsPattern("\nsidecar" + version);
        }
        try (OpsSidecar sidecar = builder().statusLine("sidecar", () -> "Envoy").start()) {
            assertThat(body(sidecar, "/?verbose")).containsPattern("\nsidecar +Envoy\noutrigger-sidecar" + version);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHostKeepsEachKindOfNameInAnyOrder(boolean hostFirst) {
        OpsSidecarBuilder builder = hostFirst
                ? builder().install(HOST).install(LIBRARY)
                : builder().install(LIBRARY).install(HOST);
        try (OpsSidecar sidecar = builder.pathPrefix("/ops").start()) {
            await().untilAsserted(() -> {
                assertThat(body(sidecar, "/ops/health/checks/upkeep")).contains("check of the host");
                assertThat(body(sidecar, "/ops/health/checks/outrigger-upkeep")).contains("check of the library");
            });
            assertThat(body(sidecar, "/ops/upkeep")).isEqualTo("host");
            assertThat(body(sidecar, "/ops/outrigger/upkeep")).isEqualTo("library");
            assertThat(body(sidecar, "/ops/?verbose"))
                    .containsPattern("\nupkeep +line of the host\n")
                    .containsPattern("\noutrigger-upkeep +line of the library\n");
            assertThat(body(sidecar, "/ops/api/v1/status"))
                    .contains("\"reason\":\"gate:upkeep\",\"message\":\"gate of the host\"")
                    .contains("\"reason\":\"gate:outrigger-upkeep\",\"message\":\"gate of the library\"")
                    .contains("\"renamed\":["
                            + "{\"kind\":\"check\",\"from\":\"upkeep\",\"to\":\"outrigger-upkeep\"},"
                            + "{\"kind\":\"gate\",\"from\":\"upkeep\",\"to\":\"outrigger-upkeep\"},"
                            + "{\"kind\":\"line\",\"from\":\"upkeep\",\"to\":\"outrigger-upkeep\"},"
                            + "{\"kind\":\"route\",\"from\":\"GET /upkeep\",\"to\":\"GET /outrigger/upkeep\"}]");
        }
    }

    @Test
    void aDiscoveredExtensionKeepsItsNames() {
        try (OpsSidecar sidecar = builder()
                .install(registrar -> add(new LibraryRegistrar(registrar), "discovered", "library"))
                .installDiscovered(getClass().getClassLoader())
                .start()) {
            assertThat(body(sidecar, "/discovered")).isEqualTo("found");
            assertThat(body(sidecar, "/outrigger/discovered")).isEqualTo("library");
            assertThat(body(sidecar, "/health")).contains("\"discovered\"", "\"outrigger-discovered\"");
        }
    }

    @Test
    void nothingChangesWithoutAClash() {
        try (OpsSidecar sidecar = builder().install(LIBRARY).start()) {
            assertThat(sidecar.notReadyReasons()).contains("gate:upkeep");
            assertThat(body(sidecar, "/upkeep")).isEqualTo("library");
            assertThat(body(sidecar, "/api/v1/status")).contains("\"renamed\":[]");
        }
    }

    @Test
    void theHostKeepsTheOtherNameToo() {
        try (OpsSidecar sidecar = builder()
                .install(LIBRARY)
                .install(HOST)
                .install(registrar -> add(registrar, "outrigger-upkeep", "host"))
                .start()) {
            await().untilAsserted(() -> {
                assertThat(body(sidecar, "/health/checks/outrigger-upkeep")).contains("check of the host");
                assertThat(body(sidecar, "/health/checks/outrigger-upkeep-2")).contains("check of the library");
            });
            assertThat(sidecar.notReadyReasons())
                    .contains("gate:upkeep", "gate:outrigger-upkeep", "gate:outrigger-upkeep-2");
        }
    }

    @Test
    void twoNamesOfOneOwnerAreAnErrorAtOnce() {
        for (Extension again : new Extension[] {HOST, LIBRARY}) {
            OpsSidecarBuilder builder = builder().install(LIBRARY).install(HOST);

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> builder.install(again))
                    .withMessage("check: 'upkeep' (expected: a name that no other check has)");
        }
    }

    @Test
    void aFixedCheckDoesNotGiveWay() {
        OpsSidecarBuilder builder = builder().check("cluster-up", CheckOptions.readiness(), HealthResult::healthy);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.cluster(new FakeCluster()))
                .withMessage("check: 'cluster-up' (expected: a name that no other check has)");
    }

    @Test
    void aFixedRouteDoesNotGiveWay() {
        OpsSidecarBuilder builder = builder().route(Route.get("/ready").handledBy(request -> Response.empty(204)));

        assertThatIllegalArgumentException()
                .isThrownBy(builder::start)
                .withMessage("route: GET /ready (expected: one route a method and path)");
    }
}
