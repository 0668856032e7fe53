package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.Http;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary accidents cost three processes of raft-kv no good backup, and do not go unnoticed. */
@Tag("slow")
class AccidentsTest {

    private static final String ACKNOWLEDGEMENTS = "/api/v1/acknowledgements";

    private ClusterProcesses cluster;
    private BackupClient client;

    @Test
    void theClusterKeepsItsBackupsAndNamesEachAccident(@TempDir Path directory) throws IOException {
        Path root = Files.createDirectory(directory.resolve("accidents"));
        try (ClusterProcesses started =
                ClusterProcesses.ofThree(directory, "--backup-root=" + root, "--backup-minutes=1d")) {
            cluster = started;
            client = new BackupClient(cluster, root.toString());
            for (int key = 0; key < 64; key++) {
                ask("SET {large}:" + key + " " + noise(key));
            }
            backUp("n1", "real");

            restart("n2");
            backUp("n2", "real-2");
            assertThat(findings("n2")).doesNotContain("reason");

            ask("FLUSHALL");
            backUp("n3", "e1");
            backUp("n1", "e2");
            backUp("n2", "e3");

            cluster.names().forEach(member -> restart(member, "--backup-keep=2"));
            awaitFinding("n3", "has become stricter");
            assertThat(client.backups("n3")).hasSize(5);

            acknowledge("n3", "stricter-rule");
            await().untilAsserted(() ->
                    assertThat(client.backups("n1")).contains("real-2").doesNotContain("e1"));
            awaitFinding("n3", "has shrunk");

            acknowledge("n2", "shrunk-table");
            await().untilAsserted(() -> assertThat(client.backups("n1")).containsExactly("e3", "e2"));

            Files.move(root, directory.resolve("unmounted"));
            Files.createDirectory(root);
            backUp("n1", "into-the-mount-point");
            awaitFinding("n1", "missing-backup");
        }
    }

    private void restart(String member, String... options) {
        cluster.stop(member);
        cluster.start(member, options);
        cluster.awaitReady();
    }

    private void backUp(String coordinator, String id) {
        String job = client.startBackupOfRule(coordinator, id);
        assertThat(client.awaitEnd(coordinator, job).string("state"))
                .as(() -> client.record(coordinator, job))
                .isEqualTo("completed");
    }

    private void acknowledge(String member, String reason) {
        assertThat(Http.post(cluster.ops(member), ACKNOWLEDGEMENTS, "{\"reasons\":[\"" + reason + "\"]}")
                        .body())
                .contains("\"reason\":\"" + reason + "\"");
    }

    private String findings(String member) {
        return Http.get(cluster.ops(member), ACKNOWLEDGEMENTS).body();
    }

    private void awaitFinding(String member, String text) {
        await().untilAsserted(() -> assertThat(findings(member)).contains(text));
    }

    private void ask(String command) {
        await().pollDelay(Duration.ZERO)
                .until(() -> RespConnection.askOnce(cluster.resp("n1"), command), "+OK"::equals);
    }

    private static String noise(int seed) {
        byte[] bytes = new byte[32 << 10];
        new SplittableRandom(seed).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
