package dev.outrigger.example.raft;

import static dev.outrigger.testing.AgeKey.FIRST;
import static dev.outrigger.testing.AgeKey.SECOND;
import static dev.outrigger.testing.RecoveryDrill.content;
import static dev.outrigger.testing.RecoveryDrill.fill;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options for keys, on three processes of raft-kv. */
@Tag("slow")
class EncryptingClusterTest {

    @Test
    void aClusterBacksUpWithPublicKeysAndRestoresOnceAPrivateKeyIsThere(@TempDir Path directory) throws IOException {
        Path root = Files.createDirectory(directory.resolve("encrypted"));
        Path identity = directory.resolve("identity");
        try (ClusterProcesses cluster = ClusterProcesses.ofThree(
                directory,
                "--backup-root=" + root,
                "--backup-signing-key-file=" + Files.writeString(directory.resolve("key"), "the key of all members"),
                "--backup-recipient=" + FIRST.recipient(),
                "--backup-recipient=" + SECOND.recipient(),
                "--backup-identity-file=" + identity)) {
            BackupClient client = new BackupClient(cluster, root.toString());
            fill(cluster.resp("n1"), "key-", "monday");
            Map<String, String> monday = content(cluster.resp("n1"));

            assertCompletes(client, "n1", client.startBackup("n1", "b1"));
            assertThat(root.toFile().list((any, name) -> name.startsWith("shard-")))
                    .isNotEmpty()
                    .allMatch(name -> name.endsWith(".tar.zst.age"));
            fill(cluster.resp("n1"), "key-", "tuesday");
            assertThatThrownBy(() -> client.startRestore("n2", "b1"))
                    .hasMessageStartingWith("422 ")
                    .hasMessageContainingAll(FIRST.recipient(), SECOND.recipient());

            SECOND.writeTo(identity);
            assertCompletes(client, "n3", client.startProof("n3", "b1"));
            assertCompletes(client, "n2", client.startRestore("n2", "b1"));

            for (String member : cluster.names()) {
                cluster.awaitReady(member);
                assertThat(content(cluster.resp(member))).isEqualTo(monday);
                assertThat(cluster.log(member))
                        .contains("Cannot read " + identity + " (", "): it does not exist")
                        .doesNotContain("AGE-SECRET-KEY");
            }
        }
    }

    private static void assertCompletes(BackupClient client, String node, String job) {
        assertThat(client.awaitEnd(node, job).string("state"))
                .as(() -> client.record(node, job))
                .isEqualTo("completed");
    }
}
