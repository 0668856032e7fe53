package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.ops.OptionalRoute;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The data of a process that keeps running is read again, or marked as old. */
class OldDataPageTest extends RestartableNodeFixture {

    private void letTwoMinutesPass() {
        browser.run("const now = Date.now; Date.now = () => now() + 120000;");
    }

    @Test
    void aBackupThatAnotherBrowserDeletesIsNoLongerComplete() throws IOException {
        node.start();
        node.backUp("night");
        open(node.viewOfBackup("night"), "#backup .word.good");

        node.delete("night");

        awaitElement("#backup .word.bad");
        assertThat(browser.text("#view")).doesNotContain("complete", "Restore", "orders");
        browser.lookAt("backup-deleted");
    }

    @Test
    void theOverviewNoticesAJobThatItNeverSawRunning() throws IOException {
        node.start();
        node.backUp("night");
        open("#/", "#facts a[href^='#/backup/']");
        browser.requests();

        node.delete("night");

        int[] looks = {0};
        browser.await(() -> {
            looks[0] += (int) browser.requests().stream()
                    .filter(address -> address.contains("state=running"))
                    .count();
            return looks[0] >= 3; // The regular reading of the backups comes only with every tenth.
        });
        assertThat(browser.text("#facts")).contains("Last good backup\nNone");
    }

    @Test
    void aThreadDumpIsMarkedAsOldUntilTheOperatorAsksAgain() throws IOException {
        node.start(builder -> builder.enable(OptionalRoute.ADMIN_THREADS));
        open("#/threads", "#threads");
        assertThat(browser.text("#dump")).contains("as of 20");
        browser.requests();

        letTwoMinutesPass();

        awaitText("#age", "Old data. Some of this view was read 2 min");
        awaitText("#verdict h1", "Healthy");
        browser.lookAt("old-threads");
        assertThat(browser.requests()).noneMatch(address -> address.contains("threads"));
        browser.click("Refresh");
        browser.await(() -> browser.count("#age p, .old") == 0);
    }

    @Test
    void aRecordingTakesNoThreadDump() throws IOException {
        node.start(builder -> builder.enable(OptionalRoute.ADMIN_THREADS).enable(OptionalRoute.ADMIN_JFR));
        open("#/threads", "#threads");
        browser.run("""
                const real = fetch;
                window.fetch = (address, options) => String(address).includes('jfr')
                    ? Promise.resolve(Response.json({ error: 'It is busy.' }, { status: 409 }))
                    : real(address, options);
                """);
        browser.requests();

        browser.click("Record 10 s");

        awaitText("#recording", "Nothing was recorded. It is busy.");
        assertThat(browser.requests()).noneMatch(address -> address.contains("threads"));
    }

    @Test
    void aHiddenTabDoesNotCallTheNodeHealthy() throws IOException {
        node.start();
        node.backUp("night");
        open("#/", "#facts a");
        awaitText("#verdict h1", "Healthy");

        browser.run("Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
        letTwoMinutesPass();

        awaitText("#verdict h1", "Not up to date");
        assertThat(browser.run("return document.title")).startsWith("Not up to date");
        browser.lookAt("old-overview");
        browser.run("delete document.hidden");
        awaitText("#verdict h1", "Healthy");
        browser.await(() -> browser.count("#age p") == 0);
    }

    @Test
    void aListWhoseAnswerIsLateIsMarkedAsOld() throws IOException {
        node.start();
        node.backUp("night");
        open("#/backups", "[data-backup]");

        browser.run("""
                const fetch = window.fetch;
                window.fetch = (url, options) => (url.pathname.endsWith('/backups') ? new Promise(() => {}) : fetch(url, options));
                """);

        awaitText("#age", "Old data");
        assertThat(browser.text("#verdict h1")).isEqualTo("Healthy");
        browser.lookAt("old-backups");
    }
}
