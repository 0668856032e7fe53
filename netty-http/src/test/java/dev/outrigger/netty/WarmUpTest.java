package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host may use up its heap right after the start. A class whose initialiser fails then is unusable until the process ends. */
final class WarmUpTest {

    @Test
    void theClassesOfAProbeAndOfAFailureAreInitialisedWhenTheStartReturns(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("classes");
        Running.toEnd(
                ChildJvm.of(Node.class)
                        .options("-Xlog:class+init=info:file=" + log)
                        .command(),
                "");

        List<String> afterStart = Files.readAllLines(log).stream()
                .filter(line -> line.contains("Initializing"))
                .dropWhile(line -> !line.contains("WarmUpTest$Started"))
                .toList();
        assertThat(afterStart)
                .anyMatch(line -> line.contains("WarmUpTest$Failed"))
                .filteredOn(line -> !line.contains("(no method)"))
                .noneMatch(line -> line.contains("dev/outrigger/") || line.contains("java/util/stream/"));
    }

    /** Marks the end of the start in the JVM's log. */
    private record Started() {}

    /** Marks the reported failure in the JVM's log. */
    private record Failed() {}

    static final class Node {

        private Node() {}

        public static void main(String[] arguments) throws IOException {
            AtomicReference<HealthResult> engine = new AtomicReference<>(HealthResult.healthy());
            OpsSidecar sidecar = OpsSidecar.builder("node-1")
                    .listen("127.0.0.1", 0)
                    .check("engine", CheckOptions.readiness().interval(Duration.ofMillis(100)), () -> engine.get())
                    .start();
            new Started();
            awaitReadiness(sidecar, true);
            engine.set(HealthResult.unhealthy("broken"));
            awaitReadiness(sidecar, false);
            for (String path : List.of("/livez", "/ready?verbose", "/health", "/health/quick", "/startup")) {
                ask(sidecar, path);
            }
            new Failed();
        }

        private static void ask(OpsSidecar sidecar, String path) throws IOException {
            try (Socket socket = new Socket("127.0.0.1", sidecar.address().getPort())) {
                socket.getOutputStream()
                        .write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().readAllBytes();
            }
        }

        /** Without Awaitility, whose own classes would be in the log. */
        private static void awaitReadiness(OpsSidecar sidecar, boolean ready) {
            while (sidecar.isReady() != ready) {
                Thread.onSpinWait();
            }
        }
    }
}
