package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what {@code /api/v1/status} tells about the process before this one. */
final class PreviousRunTest {

    @TempDir
    private Path directory;

    @Test
    void theFirstRunHasNoneAndTheNextOnesSeeAnOrderlyEnd() throws Exception {
        assertThat(status()).doesNotContain("previous_run");
        assertThat(status())
                .contains("\"previous_run\":{\"ended\":\"in_order\",\"at\":\"20")
                .contains("\"last_liveness_failure\":null}");
    }

    @Test
    void aKilledProcessLeavesTheStackOfTheThreadThatHung() throws Exception {
        Process node = ChildJvm.of(HungNode.class, directory)
                .processBuilder()
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            await().until(this::hangIsRecorded);
        } finally {
            node.destroyForcibly().waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
        }
        assertThat(status())
                .contains("\"previous_run\":{\"ended\":\"killed\",\"at\":\"20")
                .contains("\"reasons\":[\"check:engine\"]", "HungNode.lambda");
    }

    @Test
    void aProcessThatCannotStartLeavesWhatIsKnownAboutTheLastOne() throws Exception {
        Files.writeString(
                directory.resolve("outrigger-run.json"),
                "{\"ended\":\"killed\",\"at\":\"2026-03-01T03:12:07.120Z\"}\n\n");
        OpsSidecarBuilder failing = builder(directory).whenStarted(context -> {
            throw new IllegalStateException("the store is taken");
        });
        assertThatThrownBy(failing::start).hasMessage("the store is taken");
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            OpsSidecarBuilder builder = builder(directory).listen("127.0.0.1", other.getLocalPort());
            assertThatThrownBy(builder::start).isInstanceOf(SidecarStartException.class);
        }
        assertThat(status()).contains("\"previous_run\":{\"ended\":\"killed\",\"at\":\"2026-03-01T03:12:07.120Z\"");
    }

    @Test
    void aDirectoryThatCannotBeUsedDoesNotKeepTheNodeFromStarting() throws Exception {
        Path file = Files.createFile(directory.resolve("file"));
        try (OpsSidecar sidecar = builder(file).start()) {
            assertThat(SidecarClient.statusCode(sidecar, "/ping")).isEqualTo(200);
        }
    }

    private boolean hangIsRecorded() throws IOException {
        Path file = directory.resolve("outrigger-run.json");
        return Files.exists(file) && Files.readString(file).contains("check:engine");
    }

    private String status() throws Exception {
        try (OpsSidecar sidecar = builder(directory).start()) {
            return SidecarClient.get(sidecar, "/api/v1/status").body();
        }
    }

    private static OpsSidecarBuilder builder(Path directory) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .runFile(directory);
    }

    /** A node whose engine hangs. */
    static final class HungNode {

        private HungNode() {}

        public static void main(String[] args) throws InterruptedException {
            CountDownLatch never = new CountDownLatch(1);
            CheckOptions options = CheckOptions.liveness().timeout(Duration.ofMillis(100));
            try (OpsSidecar sidecar = builder(Path.of(args[0]))
                    .check("engine", options, () -> {
                        never.await();
                        throw new IllegalStateException();
                    })
                    .start()) {
                never.await();
            }
        }
    }
}
