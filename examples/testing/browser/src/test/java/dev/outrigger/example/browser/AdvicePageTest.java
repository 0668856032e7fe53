package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No line of the page contradicts the banner. */
class AdvicePageTest extends RestartableNodeFixture {

    private void startWithAShard() throws IOException {
        node.start(builder -> builder.singleNode(true)
                .shards(ShardProvider.of(1, () -> List.of(ShardState.unreplicated(0, ShardStatus.HEALTHY)))));
    }

    /** Changes each status with a script before the page sees it. */
    private void changeStatus(String script) {
        changeResponse("status", script);
    }

    /** Changes each response of a route with a script, in which it has the name of the route. */
    private void changeResponse(String route, String script) {
        browser.run("""
                const fetch = window.fetch;
                window.fetch = async (url, options) => {
                    const response = await fetch(url, options);
                    if (!url.pathname.endsWith('/%1$s')) {
                        return response;
                    }
                    const %1$s = await response.json();
                    %2$s;
                    return Response.json(%1$s);
                };
                """.formatted(route, script));
    }

    @Test
    void aPartlyFailedRestoreAdvisesARestoreAndOnlyThenABackup() throws IOException {
        node.start();
        node.backUp("good");
        node.backUp("damaged");
        try (Stream<Path> files = Files.walk(node.backups())) {
            Path archive = files.filter(file ->
                            node.backups().relativize(file).toString().matches("(?=.*damaged)(?=.*users).*\\.zst"))
                    .findFirst()
                    .orElseThrow();
            Files.write(archive, new byte[(int) Files.size(archive)]);
        }
        open("#/", "#facts a");
        watchFor(
                "/make a new backup( now|\\. )/i.test(document.body.textContent.replace(/before you make a new backup/g, ''))");

        go(node.restore("damaged"), "#job > .next");

        awaitText("#verdict h1", "A restore has partly failed");
        assertThat(browser.text("#job > .next")).contains("has not restored table users");
        browser.lookAt("partial-restore-job");
        go("#/", "#partial-restore");
        assertThat(browser.text("main")).doesNotContain("All is well");
        browser.lookAt("partial-restore-overview");
        assertThat(Http.get(node.port(), "/?verbose").body()).contains("partly failed", "has not restored table users");
        assertNeverSeen();

        go(node.restore("good"), "#job");
        awaitText("#job > .next", "Make a new backup now");
        awaitText("#verdict", "All is well");
        node.backUp("after");
        browser.await(() -> browser.count("#job > .next") == 0);
    }

    @Test
    void membersThatAreBehindInARestoreAreNamedWithoutALinkToAJobOfAnotherMember() throws IOException {
        node.start();
        open("#/", "#facts a");

        changeResponse(
                "backups", "backups.partial_restore = { job_id: null, message: 'It is not yet in place on n3.' }");

        awaitText("#partial-restore", "Members are behind in a restore");
        assertThat(browser.text("#partial-restore"))
                .contains("not yet in place on n3")
                .doesNotContain("Show the job");
    }

    @Test
    void aRestartIsNotCalledSafeBelowTheAdviceToWaitForAJob() throws IOException {
        startWithAShard();
        open("#/", "#facts");
        awaitText("#facts", "Safe to restart?\nYes");
        watchFor("document.querySelector('#problems') && document.querySelector('#facts b').textContent === 'Yes'");

        changeStatus(
                "status.problems = [{ reason: 'pause:7', member: 'node-1', message: 'A job blocks the engine', action: 'Wait.' }]");

        awaitText("#facts", "Safe to restart?\nNo\nA job has closed or blocked the engine.");
        assertNeverSeen();
    }

    @Test
    void whileAMemberIsAwayAShardIsOnlyCalledHealthyOnThisNode() throws IOException {
        startWithAShard();
        open("#/shards", "#legend");
        assertThat(browser.text("#legend")).isEqualTo("1 healthy");

        changeStatus("status.cluster = { nodes: [{ address: 'n1', away: false }, { address: 'n3', away: true }] }");

        awaitText("#legend", "1 healthy on this node");
        assertThat(browser.text("#view")).contains("can still lack its replica on n3");
    }

    @Test
    void oldMembersShowTheirAge() throws IOException {
        startWithAShard();
        open("#/", "#facts");

        changeStatus("status.cluster = { self: 'n1', not_well: [], members_age_seconds: 20,"
                + " nodes: ['n1', 'n2'].map(address => ({ address, answers: true, health: 'healthy' })) }");

        awaitText("#members.old caption", "as the host listed them 20 s ago");
    }

    @Test
    void theDialogOfABackupDoesNotPromiseThatTheNodeKeepsWorking() throws IOException {
        node.start();
        open("#/backups", "#view button");

        browser.click("Back up now…");

        awaitText("#effects", "serve no requests meanwhile");
        assertThat(browser.text("#effects")).doesNotContain("keeps working");
    }

    @Test
    void theDeletionOfTheLastBackupIsRefusedBeforeAWordIsTyped() throws IOException {
        node.start();
        node.backUp("night");
        open("#/backups", "[data-backup]");

        browser.click("Delete night");

        awaitText("dialog", "last good");
        assertThat(browser.text("dialog")).doesNotContain("to confirm");
        assertThat(browser.canClick("Delete")).isFalse();
        browser.lookAt("last-backup-refused");
    }
}
