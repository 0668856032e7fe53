package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.example.browser.Browser;
import dev.outrigger.example.browser.Screen;
import dev.outrigger.testing.RespConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator who has only the status page does after the loss of a disk. The new node has already backed up its empty tables. */
@Tag("slow")
class ReplacementPageTest {

    private static final String REAL = "auto-20261227T070000Z-5f3a9c1e";
    private static final String EMPTY = "auto-20261227T080000Z-0b7d42aa";

    private Browser browser;
    private NodeProcess node;

    @BeforeEach
    void loseTheDisk(@TempDir Path directory) throws Exception {
        browser = Browser.start();
        Path root = Files.createDirectory(directory.resolve("backups"));
        node = NodeProcess.start(Files.createDirectory(directory.resolve("lost")), "--backup-root=" + root);
        assertThat(ask("SET greeting hello")).isEqualTo("+OK");
        backUp(REAL, root);
        node.close();

        node = NodeProcess.start(Files.createDirectory(directory.resolve("new")), "--backup-root=" + root);
        backUp(EMPTY, root);
        node.post("/api/v1/backups/" + EMPTY + "/prove", "{\"location\":\"file://" + root + "\"}");
        await().untilAsserted(() -> assertThat(node.get("/api/v1/backups").body())
                .contains("\"replacement\"", "\"proven_by\":\"restore\""));
        browser.use(Screen.DESKTOP);
        browser.open(node.opsPort());
        browser.await(() -> browser.text("#replacement").contains(REAL));
    }

    private void backUp(String id, Path root) {
        assertThat(node.post("/api/v1/backup", "{\"backup_id\":\"" + id + "\",\"location\":\"file://" + root + "\"}")
                        .statusCode())
                .isEqualTo(200);
    }

    private String ask(String command) {
        return RespConnection.askOnce(node.respPort(), command);
    }

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void theNoticeLeadsToTheBackupWithTheDataAndEndsWithItsRestore() {
        browser.await(() -> browser.text("#verdict h1").equals("Healthy"));
        assertThat(browser.count("#problems")).isZero();
        assertThat(browser.text("#facts")).contains("Uncertain").doesNotContain("just now", " ago");
        browser.lookAt("replacement-overview");

        browser.click("Backups");
        browser.await(() -> browser.text("[data-backup='" + EMPTY + "']").contains("may be empty"));
        assertThat(browser.text("[data-backup='" + REAL + "']")).contains("suggested for restore", "another node");
        browser.lookAt("replacement-backups");
        browser.click("Restore " + EMPTY);
        assertThat(browser.text("#caution")).contains("does not bring back", "You probably want " + REAL);
        browser.await(() -> browser.text("#effects").contains("This replaces"));
        browser.lookAt("replacement-restore-of-the-empty-backup");
        browser.click("Cancel");

        browser.clickOn("#replacement a");
        browser.await(() -> browser.text("#backup").contains("suggested for restore"));
        browser.lookAt("replacement-backup");
        browser.click("Restore " + REAL);
        assertThat(browser.count("#caution")).isZero();
        browser.type("#confirmed-name", "restore");
        browser.await(() -> browser.canClick("Restore"));
        browser.lookAt("replacement-restore");
        browser.click("Restore");
        browser.await(() -> browser.text("#job").contains("completed"));
        browser.lookAt("job");
        assertThat(ask("GET greeting")).isEqualTo("hello");

        browser.click("Overview");
        browser.await(() -> browser.count("#facts a") == 2 && browser.count("#replacement") == 0);
        browser.await(() -> browser.text("#facts").contains("before the last restore"));
        browser.lookAt("replacement-restored");
        browser.click("Backups");
        browser.await(() -> browser.text("[data-backup='" + EMPTY + "']").contains("before the last restore"));
    }

    @Test
    void theDialogThatDismissesTheNoticeSaysWhatItReleases() {
        browser.click("Dismiss this notice…");
        browser.type("#confirmed-name", "dismiss");
        browser.await(() -> browser.canClick("Dismiss"));
        assertThat(browser.text("#effects")).contains("the retention rule may delete them");
        browser.lookAt("replacement-dismiss");
        browser.click("Dismiss");
        browser.await(() -> browser.count("#replacement, dialog") == 0);
        assertThat(node.get("/api/v1/backups").body()).doesNotContain("\"replacement\"");
    }
}
