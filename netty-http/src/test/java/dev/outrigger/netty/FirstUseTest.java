package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.ChildJvm;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loading classes takes most of the time of a start. These tests read the JVM's log of a new host with one check and one shard. */
final class FirstUseTest {

    /** Before you raise this, try to load the new types at their first use, and run {@code examples/benchmarks/start.sh}. */
    private static final int MAX_TYPES_AT_START = 300;

    /** Matches the classes that are read from a file, which those of lambdas are not. */
    private static final Pattern LOAD = Pattern.compile("\\[(\\d+) *] dev\\.outrigger\\.\\S+\\.(\\S+) source: file:");

    private static List<Load> loads;

    private record Load(String thread, String type) {

        boolean is(Class<?> marker) {
            return marker.getName().endsWith("." + type);
        }
    }

    @BeforeAll
    static void runNode(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("classes");
        Running.toEnd(
                ChildJvm.of(Node.class)
                        .options("-Xlog:class+load=info:file=" + log + ":tid")
                        .command(),
                "");
        loads = LOAD.matcher(Files.readString(log, StandardCharsets.ISO_8859_1))
                .results()
                .map(match -> new Load(match.group(1), match.group(2)))
                .toList();
        assertThat(loads).as("the node has answered all requests").anyMatch(load -> load.is(OnEventLoop.class));
    }

    @Test
    void theStartAndTheFirstProbeNeedFewTypes() {
        assertThat(typesAtStart().filter(type -> !type.contains("$"))).hasSizeLessThanOrEqualTo(MAX_TYPES_AT_START);
    }

    @Test
    void featuresAreLoadedAtTheirFirstUse() {
        List<String> features = List.of(
                "HealthMetrics", "OpenApiDocument", "Operation$ResponseSpec", "SharedCollector", "StatusProblems");

        assertThat(typesAtStart()).doesNotContainAnyElementsOf(features).doesNotContain("JsonReader");
        assertThat(loads).extracting(Load::type).containsAll(features);
    }

    @Test
    void theEventLoopLoadsNoClassForAFirstRequest() {
        Load marker = loads.stream()
                .filter(load -> load.is(OnEventLoop.class))
                .findFirst()
                .orElseThrow();

        assertThat(loads.stream()
                        .dropWhile(load -> !load.is(Started.class))
                        .filter(load -> load.thread().equals(marker.thread()) && !load.equals(marker))
                        .map(Load::type))
                .as("classes that are missing in the LazyHandler of their route, or in the warm-up of the probes")
                .isEmpty();
    }

    @Test
    void aWrongPrefixOfMetricsFailsTheStartAndNotTheFirstScrape() {
        OpsSidecarBuilder builder =
                OpsSidecar.builder("node-1").listen("127.0.0.1", 0).metricsPrefix("my-node");

        assertThatIllegalArgumentException().isThrownBy(builder::start).withMessageContaining("my-node");
    }

    @Test
    void theStartLoadsHandlersThatTheHostWraps() {
        assertThat(handlersAfterStart(route -> route)).isNotEmpty().noneMatch(LazyHandler::isLoaded);
        assertThat(handlersAfterStart(route ->
                        Route.get(route.path().toString()).lane(route.lane()).handledBy(route.handler()::handle)))
                .isNotEmpty()
                .allMatch(LazyHandler::isLoaded);
    }

    private static List<LazyHandler> handlersAfterStart(UnaryOperator<Route> edit) {
        List<Route> originals = new ArrayList<>();
        OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .editRoutes(routes -> {
                    originals.addAll(routes);
                    return routes.stream().map(edit).toList();
                })
                .start()
                .close(Duration.ZERO);
        return originals.stream()
                .map(Route::handler)
                .filter(LazyHandler.class::isInstance)
                .map(LazyHandler.class::cast)
                .toList();
    }

    private static Stream<String> typesAtStart() {
        return loads.stream().takeWhile(load -> !load.is(Answered.class)).map(Load::type);
    }

    /** Marks the end of the start in the log. */
    private record Started() {}

    /** Marks the first 200 in the log. */
    private record Answered() {}

    /** Marks the thread of the event loop in the log. */
    private record OnEventLoop() {}

    static final class Node {

        private Node() {}

        public static void main(String[] arguments) throws IOException {
            OpsSidecar sidecar = OpsSidecar.builder("node-1")
                    .listen("127.0.0.1", 0)
                    .check("engine", CheckOptions.readiness(), HealthResult::healthy)
                    .shards(ShardProvider.of(1, () -> List.of(ShardState.unreplicated(0, ShardStatus.HEALTHY))))
                    .route(Route.get("/mark").lane(Lane.LOOP).handledBy(request -> {
                        new OnEventLoop();
                        return Response.text(200, "");
                    }))
                    .start();
            new Started();
            while (!sidecar.isReady()) {
                Thread.onSpinWait();
            }
            ask(sidecar, "GET /ready");
            new Answered();
            ask(sidecar, "OPTIONS /");
            for (String path : List.of(
                    "/health/quick",
                    "/health",
                    "/metrics",
                    "/",
                    "/?verbose",
                    "/page/main.js",
                    "/api/v1/status",
                    "/health/cluster",
                    "/admin/clients",
                    "/router/registry",
                    "/openapi.yaml",
                    "/mark")) {
                ask(sidecar, "GET " + path);
            }
        }

        private static void ask(OpsSidecar sidecar, String request) throws IOException {
            try (Socket socket = new Socket("127.0.0.1", sidecar.address().getPort())) {
                String head = request + " HTTP/1.0\r\nAccept: text/html, */*;q=0.1\r\nAccept-Encoding: gzip\r\n\r\n";
                socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
                String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
                if (!response.startsWith("HTTP/1.1 200")) {
                    throw new IOException(request + ": " + response);
                }
            }
        }
    }
}
