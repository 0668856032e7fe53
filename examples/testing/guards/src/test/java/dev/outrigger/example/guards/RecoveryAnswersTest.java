package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.BackupsBuilder;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells an operator who wants lost data back. Each start has a new disk. */
@NeedsUnix("DirectoryTables")
class RecoveryAnswersTest {

    private static final String LOST = "This node may have lost its data";

    @TempDir
    Path directory;

    private Path root;
    private UnaryOperator<BackupsBuilder> settings = builder -> builder;
    private UnaryOperator<OpsSidecarBuilder> host = builder -> builder;
    private DirectoryTables tables;
    private OpsSidecar sidecar;
    private AdminClient client;

    @BeforeEach
    void createTheRoot() throws IOException {
        root = Files.createDirectory(directory.resolve("backups"));
    }

    @AfterEach
    void stop() throws IOException {
        if (sidecar != null) {
            sidecar.close();
            tables.close();
        }
    }

    private void start(String id) throws IOException {
        stop();
        Path disk = Files.createTempDirectory(directory, "disk");
        Files.writeString(Files.createDirectories(disk.resolve("data/queue")).resolve("journal"), "");
        tables = DirectoryTables.builder(disk.resolve("data"), table -> {}, table -> {})
                .open();
        BackupsBuilder backups = Backups.builder(id, "mq", "1.0", tables, tables, disk.resolve("state"))
                .root(root.toString());
        sidecar = host.apply(OpsSidecar.builder(id).listen("127.0.0.1", 0).drainDelay(Duration.ZERO))
                .install(settings.apply(backups).open())
                .start();
        client = new AdminClient(sidecar.address().getPort());
    }

    private void backUp(Path location) {
        assertThat(client.send("POST", "/api/v1/backup", "{\"backup_id\":\"real\",\"location\":\"" + location + "\"}")
                        .body())
                .contains("\"status\":\"completed\"}");
    }

    private void awaitText(String start, String part) {
        await().untilAsserted(() ->
                assertThat(client.get("/?verbose").body()).contains(part).doesNotContain("No first result"));
        assertThat(client.get("/?verbose").body()).startsWith(start);
    }

    @Test
    void anEmptyListNamesTheAllowedLocationsBelowIt() throws IOException {
        start("mq-1");
        backUp(root.resolve("cluster/2025-01-15"));
        backUp(root.resolve("moved"));
        Files.createSymbolicLink(
                root.resolve("cluster/link"), Files.move(root.resolve("moved"), directory.resolve("outside")));
        start("mq-1");

        String below =
                "\"locations_below\":[\"file://" + root + "/cluster/2025-01-15\"],\"locations_below_complete\":true";
        assertThat(client.get("/api/v1/backups?location=" + root + "/cluster").body())
                .contains("\"backups\":[]", below);
        assertThat(client.get("/api/v1/backups").body()).contains("\"backups\":[]", below);
        assertThat(client.get("/api/v1/backups?location=" + root + "/none").body())
                .doesNotContain("below");
        backUp(root);
        assertThat(client.get("/api/v1/backups").body()).doesNotContain("below");
    }

    @Test
    void aLocationWhoseBackupsAreDeletedIsNotNamed() throws IOException {
        start("mq-1");
        backUp(root.resolve("old"));
        client.complete("DELETE", "/api/v1/backups/real?last=true&location=" + root.resolve("old"), "");
        assertThat(client.get("/api/v1/backups?location=" + root).body()).doesNotContain("below");
    }

    @Test
    void anEmptyListSaysThatThereWereTooManyDirectoriesToSearch() throws IOException {
        for (int i = 0; i < 201; i++) {
            Files.createDirectory(root.resolve("d" + i));
        }
        start("mq-1");
        assertThat(client.get("/api/v1/backups?location=" + root).body())
                .contains("\"locations_below\":[],\"locations_below_complete\":false");
    }

    @Test
    void aNodeIsStartingUntilItAcceptsJobs() throws IOException {
        List<Lifecycle> duringHook = new ArrayList<>();
        host = builder -> builder.whenStarted(context -> duringHook.add(context.lifecycle()));
        start("mq-1");
        assertThat(duringHook).containsExactly(Lifecycle.STARTING);
        await().until(sidecar::isReady);
        backUp(root);
    }

    @Test
    void aHostThatStartsTheJobsItselfIsReadyWithoutThem() throws IOException {
        settings = BackupsBuilder::startedByHost;
        start("mq-1");
        await().until(sidecar::isReady);
    }

    @Test
    void aNodeThatHasLostItsDiskSaysSoFirstUntilItIsRestored() throws IOException {
        start("mq-1");
        backUp(root);
        start("mq-1");
        awaitText("DEGRADED  " + LOST + " (see 'note' below)\n", "If data is missing, restore its backup real (");
        assertThat(client.get("/?verbose").body()).doesNotContain("replaces", "All is well");
        assertThat(client.get("/api/v1/status").body())
                .contains("\"health\":\"degraded\",\"message\":\"" + LOST + "\"", "\"headline\":\"" + LOST + "\"");
        assertThat(List.of("/ready", "/health", "/startup"))
                .allMatch(probe -> client.get(probe).statusCode() == 200);
        assertThat(client.get("/metrics").body())
                .as("the series for which the alert CheckFailing fires")
                .containsPattern(
                        "outrigger_health_status\\{check=\"backup-replacement\",.*critical=\"false\"} 0(\\.0)?\n");

        client.send(
                "POST",
                "/api/v1/restore",
                "{\"backup_id\":\"real\",\"location\":\"" + root + "\",\"restore_mode\":\"overwrite\"}");
        awaitText("HEALTHY", "All is well");
        assertThat(client.get("/api/v1/status").body()).doesNotContain("headline");
    }

    @Test
    void aNodeSaysSoTooIfItCannotReadItsBackupsAndIsNotReady() throws IOException {
        start("mq-1");
        backUp(root);
        settings = builder -> builder.signingKey(new byte[16]);
        host = builder -> builder.gate(ReadinessGate.closed("recovery", "no log"));
        start("mq-1");
        awaitText(
                "DEGRADED  " + LOST + " (see 'note' below)",
                "why the node cannot read them (often a wrong signing key)");
    }

    @Test
    void aNodeThatWaitsForARestoreIsUnreadyButLiveAndStarted() throws IOException {
        start("mq-1");
        backUp(root);
        settings = BackupsBuilder::waitForRestore;
        start("mq-1");
        assertThat(client.get("/ready").body()).contains("gate:backup-wait-for-restore");
        await().untilAsserted(() -> assertThat(client.get("/ready?verbose").body())
                .contains("restore its backup real (", "Dismiss the replacement notice only if"));
        assertThat(List.of("/ready", "/readyz", "/health/quick"))
                .allMatch(probe -> client.get(probe).statusCode() == 503);
        assertThat(List.of("/livez", "/health", "/startup"))
                .allMatch(probe -> client.get(probe).statusCode() == 200);

        client.complete(
                "POST",
                "/api/v1/restore",
                "{\"backup_id\":\"real\",\"location\":\"" + root + "\",\"restore_mode\":\"overwrite\"}");
        await().until(sidecar::isReady);
    }

    @Test
    void theBackupsOfAnotherNodeAreOnlyANote() throws IOException {
        start("mq-1");
        backUp(root);
        start("mq-2");
        awaitText("HEALTHY   All is well", "If this node replaces mq-1");
    }
}
