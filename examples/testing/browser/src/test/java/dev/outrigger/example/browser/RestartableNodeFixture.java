package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a node with the tables {@code orders} and {@code users} that has not started yet, and fails it for an error of a script. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RestartableNodeFixture {

    Browser browser;
    RestartableNode node;

    @BeforeAll
    void startBrowser() {
        browser = Browser.start();
    }

    @AfterAll
    void stopBrowser() {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void createNode(@TempDir Path directory) throws IOException {
        node = new RestartableNode(directory);
        node.write("orders", "users");
    }

    @AfterEach
    void checkAndStop() throws IOException {
        List<String> messages = browser.consoleMessages();
        browser.leave();
        node.close();
        assertThat(messages).noneMatch(message -> message.contains("Uncaught"));
    }

    /** Opens a view, and waits for one of its elements. */
    void open(String view, String selector) {
        browser.use(Screen.DESKTOP);
        browser.open(node.port());
        go(view, selector);
    }

    void go(String view, String selector) {
        browser.run("location.hash = '" + view + "'");
        awaitElement(selector);
    }

    void awaitElement(String selector) {
        await().untilAsserted(() -> assertThat(browser.count(selector))
                .as("%s in %s", selector, browser.text("body"))
                .isPositive());
    }

    void awaitText(String selector, String text) {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(browser.text(selector)).contains(text));
    }

    /** Notes each state of the page, however short, for which a condition in JavaScript holds. */
    void watchFor(String condition) {
        browser.run("""
                window.seen = [];
                new MutationObserver(() => (%s) && seen.push(document.body.innerText))
                    .observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
                """.formatted(condition));
    }

    void assertNeverSeen() {
        assertThat(browser.run("return seen.slice(0, 1).join()")).isEmpty();
    }
}
