package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.netty.OpsSidecar;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A character that reverses the text after it must not make one name look like another. */
@Tag("slow")
class InvisibleCharacterPageTest {

    private static final String OVERRIDE = Character.toString(0x202e);

    @Test
    void thePageShowsItsCode() {
        try (Browser browser = Browser.start();
                OpsSidecar sidecar = OpsSidecar.builder("node-1")
                        .listen("127.0.0.1", 0)
                        .check(
                                "tables",
                                CheckOptions.readiness(),
                                () -> HealthResult.degraded("a" + OVERRIDE + "b is closed"))
                        .drainDelay(Duration.ZERO)
                        .start()) {
            browser.open(sidecar.address().getPort());
            browser.await(() -> browser.text("body").contains("is closed"));

            assertThat(browser.run("return document.documentElement.outerHTML"))
                    .contains("a\\u202eb is closed")
                    .doesNotContain(OVERRIDE);
        }
    }
}
