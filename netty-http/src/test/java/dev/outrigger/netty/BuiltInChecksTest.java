package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.secrets.KeystorePassword;
import dev.outrigger.testing.Http;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a whole sidecar does with the checks for the faults of a JVM. */
class BuiltInChecksTest {

    private static final String FRAME = "Engine.flush(Engine.java:7)";

    @TempDir
    private Path directory;

    @Test
    void theVolumeOfTheKeystoreIsWatched() throws IOException {
        Path file = directory.resolve("keystore");
        Path password = Files.writeString(directory.resolve("password"), "correct horse battery staple");
        AtomicLong skipped = new AtomicLong();
        try (Keystore keystore = Keystore.builder(file, KeystorePassword.fromFile(password))
                        .open();
                OpsSidecar sidecar = builder()
                        .secrets(keystore)
                        .clocks(() -> System.nanoTime() + skipped.get(), Clock.systemUTC())
                        .start()) {
            skipped.set(Duration.ofSeconds(15).toNanos());

            String label = file.toString().replace("\\", "\\\\");
            await().untilAsserted(() -> assertThat(get(sidecar, "/metrics"))
                    .contains("outrigger_volume_free_bytes{path=\"" + label + "\"}"));
        }
    }

    @Test
    void strangersSeeADeadlockButNotItsStacksEvenAfterARestart() throws InterruptedException {
        HealthResult deadlock =
                HealthResult.unhealthy("2 threads are deadlocked").withDetail("deadlocked_threads", List.of(FRAME));
        try (OpsSidecar sidecar = builder()
                .runFile(directory)
                .check("deadlock", CheckOptions.liveness(), () -> deadlock)
                .start()) {
            sidecar.runChecks();
            for (String path : List.of("/health", "/ready", "/health/checks/deadlock")) {
                assertOnlyLocalClientsSeeTheStack(sidecar, path);
            }
            await().until(() ->
                    Files.readString(directory.resolve("outrigger-run.json")).contains(FRAME));
        }
        try (OpsSidecar next = builder().runFile(directory).start()) {
            assertOnlyLocalClientsSeeTheStack(next, "/api/v1/status");
        }
    }

    private static void assertOnlyLocalClientsSeeTheStack(OpsSidecar sidecar, String path) {
        assertThat(get(sidecar, path)).as(path).contains(FRAME);
        assertThat(get(sidecar, path, "X-Forwarded-For", "192.0.2.1"))
                .as(path)
                .contains("2 threads are deadlocked")
                .doesNotContain(FRAME);
    }

    private static String get(OpsSidecar sidecar, String path, String... headers) {
        return Http.get(((InetSocketAddress) sidecar.address()).getPort(), path, headers)
                .body();
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }
}
