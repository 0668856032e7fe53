package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the page shows before, during and after a sign-in. */
class SignInPageTest extends RestartableNodeFixture {

    private static final String TOKEN = "wr1te";

    private static void protect(OpsSidecarBuilder builder) {
        builder.auth(BearerAuth.of("ann", TOKEN, Permission.WRITE))
                .enable(OptionalRoute.ADMIN_THREADS)
                .metrics(JmxSource.of("java.lang:*"));
    }

    private void signIn() {
        awaitElement("#token");
        browser.type("#token", TOKEN + "\n");
        awaitText("#signed-in", "read and write");
    }

    @ParameterizedTest
    @ValueSource(strings = {"overview", "checks", "threads", "backups", "backup", "job"})
    void nothingThatWasReadWithATokenOutlastsTheSignOut(String view) throws IOException {
        node.start();
        node.backUp("night");
        String address = switch (view) {
            case "overview" -> "#/";
            case "backup" -> node.viewOfBackup("night");
            case "job" -> node.viewOfNewestJob();
            default -> "#/" + view;
        };
        node.start(SignInPageTest::protect);
        open("#/", "#token");
        signIn();
        String secret = "#facts, #passing-checks, #threads, #backups, #backup, #job";
        go(address, view.equals("overview") ? "#facts a" : view.equals("checks") ? "#passing-checks" : "#" + view);
        browser.await(() -> !browser.run("return sessionStorage.length").equals("1")); // The charts have points.

        String left = browser.run("document.querySelector('#signed-in button').click();"
                + "return document.querySelectorAll('" + secret + "').length + ' ' + sessionStorage.length");

        assertThat(left).as("elements and stored items").isEqualTo("0 0");
        awaitText("#verdict h1", "Ready");
        assertThat(browser.text("body")).doesNotContain("night", "file:", "outrigger-");
    }

    @Test
    void aNodeThatHangsIsNotShownAsItWasBeforeTheSignIn() throws IOException {
        node.start(SignInPageTest::protect);
        open("#/", "#probes");
        signIn();
        watchFor("document.querySelector('#verdict h1').textContent === 'Ready'");

        browser.run("""
                window.fetch = (url, { signal }) => new Promise((resolve, reject) => signal.addEventListener('abort', reject));
                """);

        awaitText("#verdict h1", "No answer");
        awaitText("#view", "Check that the process is running");
        assertNeverSeen();
        browser.lookAt("hung-node");
    }

    @Test
    void beforeTheSignInANodeIsNeverGreenAndOneThatMayHaveLostItsDataIsDegraded() throws IOException {
        node.start();
        node.backUp("night");
        node.start(SignInPageTest::protect);
        open("#/", "#probes");
        awaitText("#verdict", "Sign in to see whether all is well");
        watchFor("document.querySelector('#verdict.good')");
        browser.lookAt("anonymous");

        node.loseTheDisk();
        node.write("orders");
        node.start(SignInPageTest::protect);

        awaitText("#verdict", "Failing: backup-replacement");
        assertThat(browser.count("#verdict.warn")).isEqualTo(1);
        assertNeverSeen();
        browser.lookAt("anonymous-lost-data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"“wr1te”", "wr1te\u200b"})
    void aTokenThatNoBrowserCanSendLeavesTheForm(String pasted) throws IOException {
        node.start(SignInPageTest::protect);
        open("#/", "#token");

        browser.type("#token", pasted + "\n");

        awaitText("#token-note", "curly quote");
        awaitText("#verdict h1", "Ready");
        assertThat(browser.run("return document.activeElement.id")).isEqualTo("token");
        browser.lookAt("malformed-token");
        browser.reload();
        signIn();
    }

    @Test
    void aNodeThatRestartsWithoutTokensAsksForNone() throws IOException {
        node.start(SignInPageTest::protect);
        open("#/", "#token");
        node.close();
        awaitText("#verdict h1", "No answer");

        node.start();

        awaitElement("#facts");
        assertThat(browser.count("#token")).isZero();
    }
}
