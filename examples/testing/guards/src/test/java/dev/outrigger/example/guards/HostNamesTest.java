package dev.outrigger.example.guards;

import static dev.outrigger.testing.Systems.fileUrl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.testing.Http;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host has the name of a check or route of backups. */
class HostNamesTest {

    private static final String PATH = "/api/v1/replacement";
    private static final String MOVED = "/api/v1/outrigger/replacement";
    private static final Route HOSTS_GET = Route.get(PATH).handledBy(request -> Response.text(200, "of the host"));

    @TempDir
    Path directory;

    private final OpsSidecarBuilder builder =
            OpsSidecar.builder("notes-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    private Backups backups;

    @BeforeEach
    void open() throws IOException {
        Path root = Files.createDirectory(directory.resolve("backups"));
        backups = new NotesHost(directory).backups().root(fileUrl(root)).open();
    }

    @AfterEach
    void close() {
        backups.close();
    }

    private static HealthResult ofTheHost() {
        return HealthResult.unhealthy("of the host");
    }

    private static AdminClient client(OpsSidecar sidecar) {
        return new AdminClient(sidecar.address().getPort());
    }

    private static List<String> warnings(LogCapture log) {
        return log.text()
                .lines()
                .filter(line -> line.startsWith("WARN outrigger.sidecar"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup-latest", "backup-locations", "backup-replacement"})
    void theHostKeepsItsCheck(String name) {
        builder.install(backups).check(name, CheckOptions.readiness().nonCritical(), HostNamesTest::ofTheHost);
        try (LogCapture log = LogCapture.ofRoot();
                OpsSidecar sidecar = builder.start()) {
            AdminClient client = client(sidecar);

            await().untilAsserted(() -> {
                assertThat(client.get("/health/checks/" + name).body()).contains("of the host");
                assertThat(client.get("/health/checks/outrigger-" + name).body())
                        .contains("\"status\":\"healthy\"");
                assertThat(client.get("/metrics").body())
                        .contains("check=\"" + name + "\"", "check=\"outrigger-" + name + "\"");
            });
            assertThat(warnings(log))
                    .singleElement()
                    .asString()
                    .contains("The host has a check named " + name + ", so that of the library is named outrigger-"
                            + name);
        }
    }

    @Test
    void theHostKeepsItsGate() throws IOException {
        backups.close();
        backups = new NotesHost(directory)
                .backups()
                .root(fileUrl(directory.resolve("backups")))
                .waitForRestore()
                .open();
        builder.install(backups).gate(ReadinessGate.opened("backup-wait-for-restore"));
        try (OpsSidecar sidecar = builder.start()) {
            await().until(() -> client(sidecar).get("/ready").statusCode() == 200);
            assertThat(client(sidecar).get("/api/v1/status").body()).contains("outrigger-backup-wait-for-restore");
        }
    }

    @Test
    void aProblemOfTheLibraryHasTheOtherName() throws IOException {
        Path root = Files.writeString(directory.resolve("no-directory"), "");
        backups.close();
        backups = new NotesHost(directory).backups().root(fileUrl(root)).open();
        builder.check("backup-locations", CheckOptions.readiness(), HealthResult::healthy);
        try (OpsSidecar sidecar = builder.install(backups).start()) {
            AdminClient client = client(sidecar);

            await().untilAsserted(() -> assertThat(client.json("/api/v1/status").objects("problems"))
                    .singleElement()
                    .satisfies(problem -> {
                        assertThat(problem.string("reason")).isEqualTo("check:outrigger-backup-locations");
                        assertThat(problem.string("message")).contains("no-directory");
                    }));
            assertThat(client.get("/?verbose").body()).contains("outrigger-backup-locations");
        }
    }

    @Test
    void aRequiredProbeKeepsItsName() {
        builder.install(backups)
                .connectivity(ConnectivityProbe.of("backup-latest", HostNamesTest::ofTheHost)
                        .asRequired());
        try (OpsSidecar sidecar = builder.start()) {
            await().untilAsserted(() ->
                    assertThat(client(sidecar).get("/health/cluster").body()).contains("backup-latest", "of the host"));
            assertThat(client(sidecar).get("/health").body()).contains("outrigger-backup-latest");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHostKeepsItsRoute(boolean inOneExtension) {
        if (inOneExtension) {
            builder.install(registrar -> {
                backups.install(registrar);
                registrar.routes(sidecar -> List.of(HOSTS_GET));
            });
        } else {
            builder.route(HOSTS_GET).install(backups);
        }
        try (LogCapture log = LogCapture.ofRoot();
                OpsSidecar sidecar = builder.start()) {
            AdminClient client = client(sidecar);

            assertThat(client.get(PATH).body()).isEqualTo("of the host");
            assertThat(client.send("DELETE", PATH, "").statusCode()).isEqualTo(405);
            assertThat(client.json(MOVED).names()).containsExactly("replacement", "state");
            assertThat(client.send("DELETE", MOVED + "?dry_run=true", "").statusCode())
                    .isEqualTo(400);
            assertThat(client.send("DELETE", MOVED, "").statusCode()).isEqualTo(204);
            assertThat(OpenApiFacts.of(client.get("/openapi.yaml").body()).promises())
                    .contains("GET " + PATH, "GET " + MOVED, "DELETE " + MOVED)
                    .doesNotContain("DELETE " + PATH);
            for (String list : List.of("/", "/router/registry", "/metrics", "/api/v1/status")) {
                await().untilAsserted(() ->
                        assertThat(client.get(list).body()).as(list).contains(MOVED + "\""));
            }
            assertThat(warnings(log))
                    .singleElement()
                    .asString()
                    .contains("The host has a route at " + PATH + ", so the library serves GET and DELETE at " + MOVED);
        }
    }

    @Test
    void openingThePathOfTheHostDoesNotOpenTheRouteOfTheLibrary() throws Exception {
        builder.auth(BearerAuth.fromFile(Files.writeString(directory.resolve("token"), AdminClient.TOKEN)))
                .route(Route.writing(Method.POST, PATH).handledBy(request -> Response.empty(204)))
                .anonymous(PATH);
        try (OpsSidecar sidecar = builder.install(backups).start()) {
            assertThat(anonymousGet(sidecar, PATH)).isEqualTo(401);
            assertThat(anonymousGet(sidecar, MOVED)).isEqualTo(401);
            assertThat(client(sidecar).send("POST", PATH, "").statusCode()).isEqualTo(204);
        }
    }

    private static int anonymousGet(OpsSidecar sidecar, String path) throws Exception {
        return Http.get(sidecar.address().getPort(), path).statusCode();
    }

    @Test
    void backupsCannotBeInstalledTwice() {
        builder.install(backups);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.install(backups))
                .withMessage("gate: 'restoring' (expected: a name that no other gate has)");
    }
}
