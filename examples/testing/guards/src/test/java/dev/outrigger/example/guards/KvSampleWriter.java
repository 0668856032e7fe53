package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.Options;
import dev.outrigger.example.kv.RunningNode;
import dev.outrigger.testing.RespConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the sample for {@link ReleasedDataTest}. Runs as a test only if it is named, as {@code add-release.sh} does. */
final class KvSampleWriter {

    private ReleaseSample sample;
    private AdminClient admin;

    @Test
    void aNodeWithBackupsJobsAndSecretsThatWasStoppedInOrder(@TempDir Path root) throws Exception {
        sample = new ReleaseSample(root, "kv");
        try (Node node = new Node(Options.parse(
                "--port=0",
                "--ops-port=0",
                "--drain-seconds=0",
                "--data=" + sample.data(),
                "--backup-root=" + Files.createDirectories(sample.backups()),
                "--keystore-password-file=" + Files.writeString(root.resolve("password"), ReleasedDataTest.PASSWORD),
                "--token=" + AdminClient.TOKEN))) {
            RunningNode addresses = node.start();
            admin = new AdminClient(addresses.opsAddress().getPort());
            await("readiness").until(() -> admin.get("/ready").statusCode() == 200);
            putSecret("s3.access_key", "fixture-access");
            putSecret("app.greeting", "Grüße \\\"世界\\\"");

            setKeys(addresses, 1, 500);
            post("/backup", "\"backup_id\":\"monday\",");
            post("/backup", "\"backup_id\":\"deleted\",");
            setKeys(addresses, 501, 600);
            post("/backup", "\"backup_id\":\"tuesday\",");
            post("/backups/tuesday/verify", "");
            admin.complete("DELETE", "/api/v1/backups/deleted?location=" + sample.location(), "");
            post("/restore", "\"backup_id\":\"tuesday\",\"restore_mode\":\"overwrite\",");
            assertThat(admin.jobs()).hasSize(6);
        }
        // Each start writes these again. They would add megabytes, and details of the machine.
        Files.delete(sample.data().resolve("rocksdb/LOG"));
        Path libraries = Files.createDirectories(sample.data().resolve("native"));
        for (Path library : ReleaseSample.files(libraries)) {
            Files.delete(library);
        }
        sample.saveAsNext();
    }

    private void putSecret(String name, String escaped) {
        assertThat(admin.send("PUT", "/api/v1/secrets/" + name, "{\"value\":\"" + escaped + "\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    private static void setKeys(RunningNode node, int first, int last) throws Exception {
        try (RespConnection client = new RespConnection(node.respAddress().getPort())) {
            for (int i = first; i <= last; i++) {
                assertThat(client.ask("SET key:" + i + " value-" + i)).contains("OK");
            }
        }
    }

    private void post(String path, String fields) {
        admin.complete("POST", "/api/v1" + path, "{" + fields + "\"location\":\"" + sample.location() + "\"}");
    }
}
