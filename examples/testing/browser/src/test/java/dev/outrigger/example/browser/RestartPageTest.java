package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node restarts while a view is open. Each run has its own version, check and shard, so the page shows whose data it has. */
class RestartPageTest extends RestartableNodeFixture {

    private void start(int run) throws IOException {
        node.start(builder -> builder.version("run-" + run)
                .enable(OptionalRoute.ADMIN_THREADS)
                .check("of-run-" + run, CheckOptions.readiness(), HealthResult::healthy)
                .shards(ShardProvider.of(3, () -> List.of(ShardState.unreplicated(run, ShardStatus.HEALTHY)))));
    }

    /** A node that keeps its disk finds its backups gone, so that the views of backups change in both cases. */
    private void restart(boolean keepsDisk) throws IOException {
        node.close();
        if (keepsDisk) {
            awaitText("#verdict h1", "No answer");
            assertThat(browser.text("#view")).isEqualTo("Check that the process is running, and read its log.");
            Files.move(node.backups(), node.backups().resolveSibling("gone"));
        } else {
            node.loseTheDisk();
        }
        start(2);
    }

    /** Restarts the node. Checks that the page has nothing of the old process when it first names the new one, before it can have read more. */
    private void assertIsForgottenAtRestart(String selector, boolean keepsDisk) throws IOException {
        browser.run("""
                new MutationObserver(() => {
                    if (document.getElementById('node').textContent.includes('run-2')) {
                        window.leftOver ??= document.querySelectorAll(`%s`).length;
                    }
                }).observe(document.body, { subtree: true, childList: true, characterData: true });
                """.formatted(selector));
        restart(keepsDisk);
        awaitText("#node", "run-2");
        assertThat(browser.run("return leftOver")).isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            overview | true  | #facts a[href^='#/backup/'] | #facts   | None
            overview | false | #facts a[href^='#/backup/'] | #facts   | Uncertain
            checks   | true  | [data-check=of-run-1]       | #view    | of-run-2
            checks   | false | [data-check=of-run-1]       | #view    | may have lost its data
            shards   | true  | [data-shard='1']            | #shards  | 2 Healthy
            shards   | false | [data-shard='1']            | #shards  | 2 Healthy
            backups  | true  | [data-backup]               | #view    | There is no backup yet
            backups  | false | #jobs [data-job]            | #backups | suggested for restore
            backup   | true  | #backup .word.good          | #backup  | There is no backup 'night'
            backup   | false | #backup:not(:has(.mark))    | #backup  | suggested for restore
            job      | true  | #job                        | #job     | completed
            job      | false | #job                        | #view    | has no job with this id
            """)
    void noViewShowsDataOfThePreviousProcess(String view, boolean keepsDisk, String old, String selector, String text)
            throws IOException {
        start(1);
        node.backUp("night");
        open(addressOf(view), old);

        assertIsForgottenAtRestart(old, keepsDisk);

        awaitText(selector, text);
        browser.screenshot("restart-" + view + (keepsDisk ? "-with" : "-without") + "-disk");
        boolean isStillTrue = view.equals("job") && keepsDisk;
        assertThat(browser.count(old)).isEqualTo(isStillTrue ? 1 : 0);
    }

    private String addressOf(String view) {
        return switch (view) {
            case "overview" -> "#/";
            case "backup" -> node.viewOfBackup("night");
            case "job" -> node.viewOfNewestJob();
            default -> "#/" + view;
        };
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void theThreadsAreThoseOfTheNewProcess(boolean keepsDisk) throws Exception {
        start(1);
        node.backUp("night");
        CountDownLatch end = new CountDownLatch(1);
        Thread thread = new Thread(
                () -> {
                    try {
                        end.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "of-run-1");
        String old = "[data-thread='" + thread.threadId() + "']";
        thread.start();
        try {
            open("#/threads", old);
        } finally {
            end.countDown();
            thread.join();
        }

        assertIsForgottenAtRestart(old, keepsDisk);

        awaitText("#threads", "outrigger-");
        assertThat(browser.count(old)).isZero();
    }

    @Test
    void aDialogDoesNotOutlastItsProcess() throws IOException {
        start(1);
        node.backUp("night");
        open("#/backups", "[data-backup]");
        browser.click("Restore night");
        browser.type("#confirmed-name", "restore");
        browser.await(() -> browser.canClick("Restore"));

        restart(false);

        awaitText("dialog", "The node has restarted");
        assertThat(browser.count("dialog button")).isEqualTo(1);
        browser.lookAt("restart-under-a-dialog");
        browser.click("Close");
        browser.await(() -> browser.count("dialog") == 0);
    }
}
