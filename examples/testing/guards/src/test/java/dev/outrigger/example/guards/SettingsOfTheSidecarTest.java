package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.Options;
import dev.outrigger.example.kv.UsageException;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real sidecar reports the settings of backups that have no effect. */
class SettingsOfTheSidecarTest {

    private static final Settings SETTINGS = Settings.fromEnvironment(
            Map.of("OUTRIGGER_BACKUP_RECIPIENTS_FILE", "recipients.txt", "OUTRIGGER_BACKUP_PAUSED", "true"));

    @TempDir
    Path directory;

    @Test
    void aHostThatPassesSettingsOnlyToTheSidecarIsDegradedAndMakesNoBackupInClear() throws IOException {
        Path root = Files.createDirectory(directory.resolve("backups"));
        Path data = Files.createDirectory(directory.resolve("data"));
        try (DirectoryTables tables =
                        DirectoryTables.builder(data, table -> {}, table -> {}).open();
                OpsSidecar sidecar = sidecar()
                        .install(Backups.builder("n", "mq", "1.0", tables, tables, directory.resolve("state"))
                                .root(root.toString())
                                .open())
                        .settings(SETTINGS)
                        .start()) {
            AdminClient client = awaitFailure(sidecar, "backup-settings", "backup-paused, backup-recipients-file");

            assertThat(client.send("POST", "/api/v1/backup", "{\"backup_id\":\"b\",\"location\":\"" + root + "\"}")
                            .body())
                    .contains("\"status\":409", "writes no unencrypted backup");
        }
    }

    @Test
    void aSidecarWithoutBackupsIsDegraded() {
        try (OpsSidecar sidecar = sidecar().settings(SETTINGS).start()) {
            awaitFailure(sidecar, "backup-settings", "have no effect: backup-recipients-file");
        }
    }

    @Test
    void aSidecarWithoutBackupsHasNoCheckIfNoSettingAsksForAnything() {
        Settings off = Settings.of(
                Map.of("port", "0", "backup-at", "none", "backup-paused", "true", "backup-allow-clear", "false"));
        try (OpsSidecar sidecar = sidecar().settings(off).start()) {
            AdminClient client = new AdminClient(sidecar.address().getPort());

            assertThat(client.get("/health/checks/backup-settings").statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void kvNodeUsesAllThatItsSidecarIsGiven() throws IOException, UsageException {
        Settings settings = Settings.of(Map.of(
                "backup-location",
                        Files.createDirectory(directory.resolve("backups")).toString(),
                "backup-at", "02:00",
                "backup-keep-daily", "7",
                "s3-region", "eu-test-1"));
        try (Node node = new Node(Options.parse(
                settings,
                "--port=0",
                "--ops-port=0",
                "--s3-region=eu-test-2",
                "--data=" + directory.resolve("data")))) {
            AdminClient client = new AdminClient(node.start().opsAddress().getPort());

            await().untilAsserted(() -> assertThat(
                            client.json("/health/checks/backup-settings").string("status"))
                    .isEqualTo("healthy"));
        }
    }

    @Test
    void kvNodeKeepsAWriterNameThatTheLibrarysSettingWouldRefuse() throws IOException, UsageException {
        Settings own = Settings.fromEnvironment(Map.of("OUTRIGGER_BACKUP_WRITER", "kv$0"), List.of("backup-writer"));
        try (Node node =
                new Node(Options.parse(own, "--port=0", "--ops-port=0", "--data=" + directory.resolve("data")))) {
            AdminClient client = new AdminClient(node.start().opsAddress().getPort());

            assertThat(client.json("/api/v1/backups").string("writer")).isEqualTo("kv$0");
            await().untilAsserted(() -> assertThat(
                            client.json("/health/checks/backup-settings").string("status"))
                    .isEqualTo("healthy"));
        }
    }

    private static OpsSidecarBuilder sidecar() {
        return OpsSidecar.builder("n").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private static AdminClient awaitFailure(OpsSidecar sidecar, String check, String words) {
        AdminClient client = new AdminClient(sidecar.address().getPort());
        await().untilAsserted(() -> {
            assertThat(client.get("/health/checks/" + check).body()).contains(words);
            assertThat(client.get("/api/v1/status").body()).contains("Failing check: " + check);
            assertThat(sidecar.isReady()).isTrue();
        });
        return client;
    }
}
