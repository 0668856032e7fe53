package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A real process logs to its standard output, a pipe that nobody reads and that is full before the sidecar starts. */
@Tag("integration")
class UnreadOutputTest {

    private static final String LOGBACK = """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
              <root level="INFO"><appender-ref ref="out"/></root>
            </configuration>""";

    @Test
    void theSidecarStartsAnswersAndCloses(@TempDir Path directory) throws Exception {
        Path errors = directory.resolve("errors");
        Process node = ChildJvm.of(Node.class)
                .options("-Dlogback.configurationFile=" + Files.writeString(directory.resolve("logback.xml"), LOGBACK))
                .processBuilder()
                .redirectError(errors.toFile())
                .start();
        try {
            String port = await("the start").until(() -> Files.readString(errors), text -> text.contains("port "));
            InetSocketAddress address =
                    new InetSocketAddress("127.0.0.1", Integer.parseInt(port.replaceAll("(?s).*port (\\d+).*", "$1")));

            assertThat(ask(address, "\u0016\u0003\u0001\r\n\r\n")).startsWith("HTTP/1.1 400");
            for (int i = 0; i < 3; i++) { // There are two threads for each kind of route.
                assertThat(get(address, "/broken")).startsWith("HTTP/1.1 500");
                assertThat(get(address, "/metrics")).startsWith("HTTP/1.1 200");
            }
            await().until(() -> get(address, "/ready").contains("read-only"));
            assertThat(get(address, "/livez")).startsWith("HTTP/1.1 200");

            node.getOutputStream().close();
            assertThat(node.waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(node.exitValue()).isZero();
        } finally {
            node.destroyForcibly().waitFor(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static String get(InetSocketAddress address, String path) {
        return ask(address, "GET " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    }

    private static String ask(InetSocketAddress address, String request) {
        try (RawClient client = RawClient.from("127.0.0.1", address)) {
            return client.send(request).readToEnd();
        }
    }

    static final class Node {

        private Node() {}

        public static void main(String[] args) throws IOException {
            blockTheLog();
            try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                    .listen("127.0.0.1", 0)
                    .drainDelay(Duration.ZERO)
                    .check("disk", CheckOptions.readiness(), () -> HealthResult.unhealthy("read-only"))
                    .route(Route.get("/broken").handledBy(request -> {
                        throw new IllegalStateException("on purpose");
                    }))
                    .metrics(MetricsSource.named("failing", () -> {
                        throw new IllegalStateException("on purpose");
                    }))
                    .start()) {
                System.err.println("port " + sidecar.address().getPort());
                System.in.read();
            }
        }

        private static void blockTheLog() {
            Thread host = new Thread(() -> LoggerFactory.getLogger("host").info("x".repeat(2_000_000)));
            host.setDaemon(true);
            host.start();
            await().until(() -> isWriting(host.getStackTrace()));
        }

        private static boolean isWriting(StackTraceElement[] stack) {
            return stack.length > 0 && stack[0].getClassName().equals("java.io.FileOutputStream");
        }
    }
}
