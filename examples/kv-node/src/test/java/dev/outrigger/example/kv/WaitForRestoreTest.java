package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.settings.Settings;
import dev.outrigger.testing.RespConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The wait for a restore protects a node that loses its data directory. */
@Tag("slow")
class WaitForRestoreTest {

    private static final String WAIT = "backup-wait-for-restore";

    @TempDir
    Path directory;

    @Test
    void aNodeWithAWriterNameIsUnreadyUntilItsDataIsBack() throws Exception {
        Map<String, String> settings = Map.of(BackupWriter.SETTING, "kv-0", "backup-roots", root());
        String request = "{\"backup_id\":\"b1\",\"location\":\"" + root() + "\"";
        try (Node node = node("lost", settings)) {
            RunningNode running = node.start();
            int port = running.opsAddress().getPort();
            await().until(() -> NodeProcess.get(port, "/ready").statusCode() == 200);
            ask(running, "SET foo bar");
            complete(port, "/api/v1/backup", request + "}");
        }
        try (Node node = node("new", settings)) {
            RunningNode running = node.start();
            int port = running.opsAddress().getPort();
            await().until(() -> NodeProcess.get(port, "/api/v1/status").body().contains("DELETE /api/v1/replacement"));
            assertThat(NodeProcess.get(port, "/ready").body()).contains("gate:" + WAIT);

            complete(port, "/api/v1/restore", request + ",\"restore_mode\":\"overwrite\"}");

            await().until(() -> NodeProcess.get(port, "/ready").statusCode() == 200);
            assertThat(ask(running, "EXISTS foo")).contains("1");
        }
    }

    private static void complete(int port, String path, String request) {
        String job = "/api/v1/jobs/"
                + NodeJobs.json(NodeProcess.post(port, path, request)).string("job_id");
        await().untilAsserted(() -> assertThat(
                        NodeJobs.json(NodeProcess.get(port, job)).string("state"))
                .isEqualTo("completed"));
    }

    private String root() throws Exception {
        return Files.createDirectories(directory.resolve("backups")).toUri().toString();
    }

    private Node node(String data, Map<String, String> settings) throws UsageException {
        return new Node(Options.parse(
                Settings.of(settings, List.of(BackupWriter.SETTING)),
                "--port=0",
                "--ops-port=0",
                "--data=" + directory.resolve(data)));
    }

    private static String ask(RunningNode node, String command) {
        return RespConnection.askOnce(node.respAddress().getPort(), command);
    }
}
