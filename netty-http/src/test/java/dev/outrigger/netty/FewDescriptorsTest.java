package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.testing.Timeouts;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients of the host, or a leak, have used up the file descriptors of the process. */
class FewDescriptorsTest {

    private static final String PROBE = "GET /livez HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";

    @TempDir
    private Path directory;

    private Process node;

    @AfterEach
    void stop() throws InterruptedException {
        node.destroyForcibly().waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void probesAreAnsweredWithoutAFreeDescriptor() throws Exception {
        Path log = directory.resolve("log");
        node = new ProcessBuilder(
                        "sh",
                        "-c",
                        "ulimit -n 400 && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Node.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        InetSocketAddress address = new InetSocketAddress("127.0.0.1", Integer.parseInt(awaitLine(log, "port ")));
        // Loads the classes, which are no jar here, and need descriptors. The second is a warning about TLS.
        ask(address, PROBE);
        ask(address, "\u0016\u0003\u0001\r\n\r\n");
        node.getOutputStream().write('x');
        node.getOutputStream().flush();
        awaitLine(log, "used up");
        for (int i = 0; i < 50; i++) {
            assertThat(ask(address, PROBE)).startsWith("HTTP/1.1 200 OK");
        }
    }

    private static String ask(InetSocketAddress address, String request) {
        try (RawClient client = RawClient.from("127.0.0.1", address)) {
            return client.send(request).readToEnd();
        }
    }

    /** Waits for a line, and returns what follows its start. */
    private static String awaitLine(Path log, String start) {
        return await(start)
                .until(
                        () -> Files.readString(log)
                                .lines()
                                .filter(line -> line.startsWith(start))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .substring(start.length());
    }

    /** A node that opens files until it cannot open another one. */
    static final class Node {

        private Node() {}

        public static void main(String[] args) throws IOException {
            List<InputStream> files = new ArrayList<>();
            try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                    .listen("127.0.0.1", 0)
                    .drainDelay(Duration.ZERO)
                    .check("engine", CheckOptions.liveness(), HealthResult::healthy)
                    .start()) {
                System.out.println("port " + sidecar.address().getPort());
                System.in.read();
                try {
                    while (true) {
                        files.add(new FileInputStream("/dev/null"));
                    }
                } catch (IOException e) {
                    System.out.println("used up");
                }
                System.in.read();
            }
        }
    }
}
