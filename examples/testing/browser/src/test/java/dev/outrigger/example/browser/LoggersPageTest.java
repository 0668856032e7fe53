package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.ops.OptionalRoute;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An operator changes a log level on the status page. */
@Tag("slow")
class LoggersPageTest {

    @Test
    void aWriterChangesALevelAndEndsThatAndAReaderOnlySeesIt() {
        try (Browser browser = Browser.start();
                OpsSidecar sidecar = OpsSidecar.builder("node-1")
                        .listen("127.0.0.1", 0)
                        .drainDelay(Duration.ZERO)
                        .enable(OptionalRoute.ADMIN_LOGGERS)
                        .auth(BearerAuth.of("reader", "r3ad", Permission.READ).and("ann", "wr1te", Permission.WRITE))
                        .start()) {
            Logger cart = LoggerFactory.getLogger("shop.<i>Cart</i>");
            browser.open(sidecar.address().getPort());
            signIn(browser, "wr1te");
            click(browser, "Loggers");
            browser.await(() -> browser.text("#loggers").contains("ROOT"));
            browser.type("#logger-filter", "shop");
            browser.await(() -> browser.count("#loggers tbody tr") == 2);
            assertThat(browser.text("#loggers")).contains("shop.<i>Cart</i>", "inherited");

            click(browser, "Change a level");
            browser.type("#logger-duration", "soon\n");
            browser.await(() -> browser.text("dialog").contains("expected: 1s to 24h"));
            browser.lookAt("loggers-dialog");
            browser.run("document.getElementById('logger-duration').value = '5m'");
            click(browser, "Change level");
            browser.await(() -> browser.text("#level-changes").contains("shop"));
            assertThat(cart.isDebugEnabled()).isTrue();
            browser.lookAt("loggers");

            click(browser, "Sign out");
            signIn(browser, "r3ad");
            browser.await(() -> browser.text("#level-changes").contains("debug"));
            assertThat(browser.count("#view table button, #logger-search button"))
                    .isZero();

            click(browser, "Sign out");
            signIn(browser, "wr1te");
            browser.await(() -> browser.count("#level-changes button") == 1);
            browser.clickOn("#level-changes button");
            click(browser, "End change");
            browser.await(() -> browser.count("#level-changes") == 0);
            assertThat(cart.isDebugEnabled()).isFalse();
        }
    }

    private static void signIn(Browser browser, String token) {
        browser.await(() ->
                browser.count("#token") == 1 && browser.text("#verdict h1").equals("Ready"));
        browser.type("#token", token + "\n");
        browser.await(() -> browser.canClick("Sign out"));
    }

    /** Tries again if the page has just replaced the button. */
    private static void click(Browser browser, String name) {
        browser.await(() -> {
            browser.click(name);
            return true;
        });
    }
}
