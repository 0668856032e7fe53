package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.RespConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator requests a backup from one member, and at once a restore from another. */
@Tag("slow")
class RestoreDuringBackupTest {

    private static final int KEYS = 200;
    private static final int RANDOM_BYTES_PER_VALUE = 8_000;

    @Test
    void theBackupHasTheDataThatTheRestoreReplaces(@TempDir Path directory) throws Exception {
        // The rate does not limit restores, so a restore that did not wait would overtake the backup.
        try (ClusterProcesses cluster = new ClusterProcesses(directory, List.of("n1", "n2", "n3"), List.of())
                .startAll(List.of("OUTRIGGER_BACKUP_BYTES_PER_SECOND=100000"), List.of())) {
            BackupClient client = new BackupClient(cluster, "file://" + directory.resolve("data/backups"));
            assertCompletes(client, "n1", client.startBackup("n1", "yesterday"));
            for (int key = 0; key < KEYS; key++) {
                String command = "SET key-" + key + " " + value(key);
                await().pollDelay(Duration.ZERO)
                        .until(() -> RespConnection.askOnce(cluster.resp("n1"), command), "+OK"::equals);
            }

            String backup = client.startBackup("n1", "safety");
            String restore = client.startRestore("n2", "yesterday");

            assertCompletes(client, "n1", backup);
            assertCompletes(client, "n2", restore);
            assertThat(keysOfToday(cluster)).isZero();
            assertCompletes(client, "n3", client.startRestore("n3", "safety"));
            assertThat(keysOfToday(cluster)).isEqualTo(KEYS);
            assertThat(client.record("n2", restore)).contains(backup);
        }
    }

    private static void assertCompletes(BackupClient client, String node, String job) {
        assertThat(client.awaitEnd(node, job).optionalObject("result").map(result -> result.string("status")))
                .as(client.record(node, job))
                .contains("completed");
    }

    private static long keysOfToday(ClusterProcesses cluster) {
        return IntStream.range(0, KEYS)
                .filter(key -> RespConnection.askOnce(cluster.resp("n1"), "GET key-" + key)
                        .contains(value(key)))
                .count();
    }

    private static String value(int key) {
        byte[] bytes = new byte[RANDOM_BYTES_PER_VALUE];
        new Random(key).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
