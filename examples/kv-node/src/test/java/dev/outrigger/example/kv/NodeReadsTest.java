package dev.outrigger.example.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.testing.BackupReads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Measures how much a process of kv-node reads for an incremental backup. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class NodeReadsTest {

    private static final int MEGABYTES = BackupReads.megabytes(128);
    private static final int VALUE_BYTES = 10_000;
    private static final int FIRST_KEYS = MEGABYTES * 1_000_000 / VALUE_BYTES;

    @TempDir
    Path directory;

    private Path root;
    private int keys;

    @Test
    void aLaterBackupReadsLittleAndRestoresEveryKey() throws Exception {
        root = Files.createDirectory(directory.resolve("backups"));
        try (NodeProcess node = NodeProcess.start(
                        directory, "--backup-root=" + root, "--backup-minutes=1d", "--backup-incremental=100");
                RespPipe resp = new RespPipe(node.respPort())) {
            double share = new BackupReads(directory.resolve("data"), MEGABYTES, List.of(node.pid()))
                    .measure(
                            "kv-node",
                            backup -> addKeys(resp, backup == 0 ? FIRST_KEYS : FIRST_KEYS / 100),
                            backup -> run(node, "backup?wait=0", backup, "\"rule\":\"default\""));

            resp.ask(List.<byte[][]>of(new byte[][] {text("FLUSHALL")}));
            run(node, "restore", BackupReads.lastBackup(), "\"restore_mode\":\"overwrite\"");

            for (int key = 0; key < keys; key++) {
                assertThat(ask(resp, text("GET"), text("key-" + key))).isEqualTo(value(key));
            }
            assertThat(share).isLessThan(0.5);
        }
    }

    private void addKeys(RespPipe resp, int count) {
        for (int end = keys + count; keys < end; keys++) {
            ask(resp, text("SET"), text("key-" + keys), value(keys));
        }
    }

    private void run(NodeProcess node, String route, int backup, String field) {
        String request = "{\"backup_id\":\"b%d\",\"location\":\"%s\",%s}".formatted(backup, root, field);
        NodeJobs.Job job = NodeJobs.awaitEnd(node, KillRounds.accepted(node.post("/api/v1/" + route, request)));
        assertThat(job.state()).as("%s", job).isEqualTo("completed");
    }

    private static byte[] ask(RespPipe resp, byte[]... command) {
        return resp.ask(List.<byte[][]>of(command)).get(0).orElseThrow();
    }

    private static byte[] value(int key) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(key).nextBytes(value);
        return value;
    }

    private static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }
}
