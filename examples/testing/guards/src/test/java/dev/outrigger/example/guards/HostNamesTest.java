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
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.Extension;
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
import org.junit.jupiter.params.provider.CsvSource;

/** A host has the name of a check or route of backups. */
class HostNamesTest {

    private static final String PATH = "/api/v1/replacement";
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

    private static Extension taking(String kind, String name) {
        return switch (kind) {
            case "checks" -> host -> host.check(name, CheckOptions.readiness(), HostNamesTest::ofTheHost);
            case "gates" -> host -> host.gate(ReadinessGate.opened(name));
            default -> host -> host.statusLine(name, () -> "of the host");
        };
    }

    @ParameterizedTest
    @CsvSource({
        "checks, backup-latest, true",
        "checks, backup-latest, false",
        "gates, backup-jobs, true",
        "gates, backup-jobs, false",
        "status lines, note, true",
        "status lines, note, false",
        "status lines, sidecar, true"
    })
    void aNameThatIsTakenFailsTheStartInAnyOrder(String kind, String name, boolean hostFirst) {
        List<Extension> extensions = List.of(taking(kind, name), backups);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> {
                    (hostFirst ? extensions : extensions.reversed()).forEach(builder::install);
                    builder.start().close();
                })
                .withMessageContainingAll("two " + kind + " named '" + name + "'", "Give yours another name.");
    }

    @Test
    void aRequiredProbeCannotHaveTheNameOfACheck() {
        ConnectivityProbe probe =
                ConnectivityProbe.of("backup-latest", HostNamesTest::ofTheHost).asRequired();

        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        builder.install(backups).connectivity(probe).start().close())
                .withMessageContaining("two checks named 'backup-latest'");
    }

    @Test
    void aRouteThatIsTakenFailsTheStart() {
        builder.route(HOSTS_GET).install(backups);

        assertThatIllegalArgumentException()
                .isThrownBy(builder::start)
                .withMessageContainingAll("two routes for GET " + PATH, "Give yours another path.");
    }

    @Test
    void theNamesAreFreeOnANodeWithoutBackups() {
        builder.route(HOSTS_GET)
                .install(taking("checks", "backup-latest"))
                .install(taking("gates", "backup-jobs"))
                .install(taking("status lines", "note"));
        try (OpsSidecar sidecar = builder.start()) {
            AdminClient client = new AdminClient(sidecar.address().getPort());

            assertThat(client.get(PATH).body()).isEqualTo("of the host");
            await().untilAsserted(() -> assertThat(
                            client.get("/health/checks/backup-latest").body())
                    .contains("of the host"));
        }
    }

    @Test
    void backupsCannotBeInstalledTwice() {
        builder.install(backups);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.install(backups))
                .withMessage(
                        "The node has two gates named 'restoring', of which one may be Outrigger's. Give yours another name.");
    }
}
