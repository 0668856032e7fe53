package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.outrigger.testing.RespConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster in a directory with a space and an accent. */
@Tag("slow")
class UnusualDirectoryTest {

    @TempDir
    private Path directory;

    @Test
    void aClusterStartsBacksUpAndRestoresThereByTwoSpellings() throws Exception {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "needs a locale with UTF-8");
        Path home = Files.createDirectories(directory.resolve("My Projects/jürgen"));
        Path backups = home.resolve("data/backups");
        // The dot is that of --data=./data.
        try (ClusterProcesses cluster = ClusterProcesses.ofThree(home.resolve("."))) {
            BackupClient plain = new BackupClient(cluster, backups.toString());
            BackupClient encoded = new BackupClient(cluster, backups.toUri().toString());
            awaitReply(cluster, "SET greeting hello", "+OK");

            assertThat(plain.awaitEnd("n2", plain.startBackup("n2", "night")).string("state"))
                    .isEqualTo("completed");
            awaitReply(cluster, "SET greeting bye", "+OK");
            assertThat(encoded.awaitEnd("n3", encoded.startRestore("n3", "night"))
                            .string("state"))
                    .isEqualTo("completed");

            awaitReply(cluster, "GET greeting", "hello");
        }
    }

    private static void awaitReply(ClusterProcesses cluster, String command, String reply) {
        await(command).until(() -> reply.equals(RespConnection.askOnce(cluster.resp("n1"), command)));
    }
}
