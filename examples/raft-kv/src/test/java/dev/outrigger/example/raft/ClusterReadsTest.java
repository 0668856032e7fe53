package dev.outrigger.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.BackupReads;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Measures how much three processes of raft-kv read together for an incremental backup. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ClusterReadsTest {

    private static final int MEGABYTES = BackupReads.megabytes(24);

    /** The keys are in few shards, so that little data makes files of 1 MiB. Smaller ones are always read. */
    private static final int HASH_TAGS = 4;

    /** LZ4 does not compress random Base64. */
    private static final int VALUE_CHARACTERS = 50_000;

    private static final int FIRST_KEYS = MEGABYTES * 1_000_000 / VALUE_CHARACTERS;

    @TempDir
    private Path directory;

    private ClusterProcesses cluster;
    private BackupClient client;
    private int keys;

    @Test
    void aLaterBackupReadsLittleAndRestoresEveryKey() throws Exception {
        Path root = Files.createDirectory(directory.resolve("incremental"));
        try (ClusterProcesses started = ClusterProcesses.ofThree(
                directory, "--backup-root=" + root, "--backup-minutes=1d", "--backup-incremental=100")) {
            cluster = started;
            client = new BackupClient(cluster, root.toString());
            double share = new BackupReads(directory.resolve("data"), MEGABYTES, cluster.pids())
                    .measure(
                            "raft-kv",
                            backup -> addKeys(backup == 0 ? FIRST_KEYS : FIRST_KEYS / 100),
                            backup -> assertCompletes(client.startBackupOfRule("n1", "b" + backup)));

            assertThat(RespConnection.askOnce(cluster.resp("n1"), "FLUSHALL")).isEqualTo("+OK");
            assertCompletes(client.startRestore("n1", "b" + BackupReads.lastBackup()));
            cluster.awaitReady();

            try (RespConnection resp = new RespConnection(cluster.resp("n2"))) {
                for (int key = 0; key < keys; key++) {
                    assertThat(resp.ask("GET " + key(key))).isEqualTo(value(key));
                }
            }
            assertThat(share).isLessThan(0.5);
        }
    }

    private void addKeys(int count) throws IOException {
        try (RespConnection resp = new RespConnection(cluster.resp("n1"))) {
            for (int end = keys + count; keys < end; keys++) {
                String command = "SET " + key(keys) + " " + value(keys);
                await().pollInSameThread().pollDelay(Duration.ZERO).until(() -> resp.ask(command), "+OK"::equals);
            }
        }
    }

    private void assertCompletes(String job) {
        assertThat(client.awaitEnd("n1", job).string("state"))
                .as(() -> client.record("n1", job))
                .isEqualTo("completed");
    }

    private static String key(int number) {
        return "{" + number % HASH_TAGS + "}" + number;
    }

    private static String value(int key) {
        byte[] bytes = new byte[VALUE_CHARACTERS / 4 * 3];
        new SplittableRandom(key).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
