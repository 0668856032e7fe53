package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** An operator who uses a keyboard keeps the focus. */
class KeyboardPageTest extends RestartableNodeFixture {

    @BeforeEach
    void openTheBackups() throws IOException {
        node.start();
        node.backUp("monday");
        open("#/backups", "[data-backup]");
    }

    private void focus(String selector) {
        browser.run("document.querySelector(`" + selector + "`).focus()");
    }

    private String focused() {
        return browser.run(
                "const { ariaLabel, id, textContent } = document.activeElement; return ariaLabel || id || textContent");
    }

    @Test
    void theLinkThatSkipsTheNavigationKeepsTheView() {
        focus(".skip");

        browser.press(Keys.ENTER);

        assertThat(focused()).isEqualTo("main");
        assertThat(browser.run("return location.hash")).isEqualTo("#/backups");
    }

    @Test
    void theFocusStaysInTheNavigationAndGoesToTheContentIfItsLinkIsGone() {
        focus("[data-backup] a");
        browser.press(Keys.ENTER);
        awaitElement("#backup");
        assertThat(focused()).isEqualTo("main");

        focus("nav a[href='#/checks']");
        browser.press(Keys.ENTER);
        awaitElement("#passing");
        assertThat(focused()).isEqualTo("Checks");
    }

    @Test
    void theFocusFollowsItsRowWhileRowsAndTimesChange() {
        focus("[aria-label='Delete monday']");

        node.backUp("tuesday");
        browser.run("const now = Date.now; Date.now = () => now() + 120000;");

        awaitText("[data-backup=tuesday]", "2 min ago");
        assertThat(focused()).isEqualTo("Delete monday");

        node.delete("monday");
        browser.await(() -> browser.count("[data-backup]") == 1);
        assertThat(focused()).as("never the button of another backup").isEqualTo("main");
    }

    @Test
    void theFocusIsInTheContentAfterADialogHasOpenedItsJob() {
        browser.click("Verify monday");
        browser.await(() -> browser.canClick("Verify"));

        browser.click("Verify");

        awaitElement("#job");
        browser.await(() -> focused().equals("main"));
    }
}
