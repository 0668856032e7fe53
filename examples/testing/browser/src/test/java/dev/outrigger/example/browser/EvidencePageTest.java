package dev.outrigger.example.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.testing.Http;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The threads that an earlier process has stored. */
@Tag("slow")
class EvidencePageTest {

    @TempDir
    private Path directory;

    @Test
    void theThreadsViewLeadsToTheThreadThatHeldTheLock() throws Exception {
        Files.writeString(directory.resolve("outrigger-evidence-1-first.json"), "{");
        hang();

        try (Browser browser = Browser.start();
                OpsSidecar next = node().start()) {
            browser.open(next.address().getPort());
            browser.click("Threads");
            browser.await(() -> browser.count("#failures a") == 1 && browser.count("#threads") == 1);
            assertThat(browser.text("#failures"))
                    .contains("The node failed liveness at ", "Cannot read outrigger-evidence-1-first.json");
            browser.lookAt("threads-with-evidence");

            browser.clickOn("#failures a");
            browser.await(() -> browser.count("#stored-checks") == 1);
            browser.clickOn("#threads li:nth-child(2) summary");
            String owner = Thread.currentThread().getName();
            assertThat(browser.text("#evidence")).contains("of heap");
            assertThat(browser.text("#stored-checks")).contains("engine", "hung");
            assertThat(browser.text("#threads li")).startsWith(owner);
            assertThat(browser.text("#threads li:nth-child(2)")).contains("owned by " + owner);
            browser.lookAt("evidence");

            browser.clickOn("#stored-changes summary");
            browser.clickOn("#stored-checks summary");
            assertThat(browser.text("#stored-transitions")).contains("→ hung");
            browser.lookAt("evidence-opened");

            browser.run("location.hash = '#/threads/gone'");
            browser.await(() -> browser.text("#evidence").contains("no longer stored"));
            browser.click("Show the current threads");
            browser.await(() -> browser.count("#dump") == 1);
            assertThat(browser.consoleMessages()).isEmpty();
        }
    }

    private void hang() {
        ReentrantLock engine = new ReentrantLock();
        OpsSidecarBuilder node = node().check("engine", CheckOptions.liveness().timeout(Duration.ofMillis(500)), () -> {
            engine.lock();
            engine.unlock();
            return HealthResult.healthy();
        });
        engine.lock();
        try (OpsSidecar sidecar = node.start()) {
            try {
                int port = sidecar.address().getPort();
                await().until(() -> Http.get(port, "/admin/evidence").body().contains("\"hung\""));
            } finally {
                engine.unlock();
            }
        }
    }

    private OpsSidecarBuilder node() {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .runFile(directory)
                .enableDiagnostics();
    }
}
