package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.browser.Browser;
import dev.outrigger.example.browser.Screen;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator who has only the status page accepts a stricter retention rule. */
@Tag("slow")
class FindingPageTest {

    @Test
    void theDialogNamesTheBackupThatGoesAndEndsTheFinding(@TempDir Path directory) throws Exception {
        String root = "--backup-root=" + Files.createDirectory(directory.resolve("backups"));
        Path data = Files.createDirectory(directory.resolve("node"));
        try (NodeProcess node = NodeProcess.start(data, root, "--backup-minutes=1d", "--backup-keep=2")) {
            backUp(node, "monday");
            backUp(node, "tuesday");
        }
        try (Browser browser = Browser.start();
                NodeProcess node = NodeProcess.start(data, root, "--backup-minutes=1d", "--backup-keep=1")) {
            browser.use(Screen.DESKTOP);
            browser.open(node.opsPort());
            browser.await(() -> browser.text("#findings").contains("keeps the backup monday"));
            browser.lookAt("finding-overview");

            browser.click("Acknowledge…");
            browser.await(() -> browser.text("#effects").contains("keeps the backup monday"));
            assertThat(browser.canClick("Acknowledge")).isFalse();
            browser.type("#confirmed-name", "accept");
            browser.await(() -> browser.canClick("Acknowledge"));
            browser.lookAt("finding-dialog");
            assertThat(node.get("/api/v1/backups").body()).contains("\"backup_id\":\"monday\"");
            browser.click("Acknowledge");

            await().untilAsserted(() ->
                    assertThat(node.get("/api/v1/backups").body()).doesNotContain("\"backup_id\":\"monday\""));
            browser.await(() -> browser.count("#findings") == 0);
        }
    }

    private static void backUp(NodeProcess node, String id) {
        assertThat(node.post("/api/v1/backup", "{\"backup_id\":\"" + id + "\",\"rule\":\"default\"}")
                        .statusCode())
                .isEqualTo(200);
    }
}
