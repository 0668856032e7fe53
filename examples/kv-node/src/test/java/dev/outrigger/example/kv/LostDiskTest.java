package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LostDiskTest {

    @TempDir
    Path directory;

    @Test
    void aNodeWithoutAWriterSettingNoticesTheLossAndWaits() throws Exception {
        try (DefaultNode node = new DefaultNode(directory).awaitReadiness()) {
            assertThat(StartupMessage.of(node.running))
                    .contains("lie on the disk of the data")
                    .doesNotContain("OUTRIGGER_BACKUP_WRITER");
            node.ask("SET foo bar");
            node.backUp("real");
        }
        Files.move(directory.resolve("data"), directory.resolve("lost"));

        try (DefaultNode node = new DefaultNode(directory)) {
            await().untilAsserted(() -> assertThat(node.get("/?verbose")).contains("restore its backup real"));
            assertThat(node.get("/ready")).contains("gate:backup-wait-for-restore");

            node.restore("real");

            assertThat(node.awaitReadiness().ask("EXISTS foo")).contains("1");
        }
    }

    @Test
    void aNodeWithARandomIdKeepsItAsItsWriter() throws Exception {
        String id = "kv-node-633d7ba4-a6dc-49a8-9e90-85d7d8487c1c";
        Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("node-id"), id + "\n");

        try (DefaultNode node = new DefaultNode(directory).awaitReadiness()) {
            node.backUp("b1");

            assertThat(node.json("/api/v1/backups").objects("backups").get(0).string("writer"))
                    .isEqualTo(id);
            assertThat(StartupMessage.of(node.running)).contains("Set OUTRIGGER_BACKUP_WRITER to " + id);
        }
    }
}
