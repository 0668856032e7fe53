package dev.outrigger.internal.probe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Method;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ManualExecutor;
import dev.outrigger.internal.health.ManualMonitor;
import dev.outrigger.internal.http.RouteTable;
import dev.outrigger.internal.http.RouteTable.RouteMatch;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.ops.ManualScheduler;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Sends requests to the health routes of a {@link ManualMonitor}, like a transport. */
public final class ProbeClient {

    final ManualMonitor monitor;
    final ManualExecutor lane = new ManualExecutor();
    final ManualScheduler loop;
    final HealthRoutes routes;
    private final RouteTable table;

    /** Runs each time the document of {@code /health} or {@code /ready} is encoded. */
    Runnable onEncode = () -> {};

    ProbeClient(HealthMonitorBuilder builder) {
        monitor = new ManualMonitor(builder);
        loop = new ManualScheduler(monitor.clock);
        HealthJson json = new HealthJson("node0") {
            @Override
            byte[] health(HealthReport report, DetailLevel detailLevel) {
                onEncode.run();
                return super.health(report, detailLevel);
            }

            @Override
            byte[] ready(HealthReport report, DetailLevel detailLevel, List<String> warnings, IntConsumer ages) {
                onEncode.run();
                return super.ready(report, detailLevel, warnings, ages);
            }
        };
        routes = HealthRoutes.of(json, monitor.healthMonitor, lane, loop, monitor.clock);
        table = RouteTable.of("", routes.routes());
        routes.warmUp();
        routes.tick(0);
    }

    Response send(FakeRequest request) {
        RouteMatch match = table.match(request.path()).orElseThrow();
        try {
            return match.routes()
                    .route(request.method() == Method.OPTIONS ? Method.GET : request.method())
                    .orElseThrow()
                    .handler()
                    .handle(request.parameters(match.parameters()));
        } catch (ProblemException problem) {
            return problem.problem().toResponse(request.requestId());
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Returns status and body of a complete response, as {@code 200 text}. */
    String get(String target) {
        return responseText(send(FakeRequest.get(target)));
    }

    String getAnonymously(String target) {
        return responseText(send(FakeRequest.get(target).anonymous()));
    }

    int statusCode(String target) {
        return Integer.parseInt(get(target).substring(0, 3));
    }

    /** Advances the time, with a tick of the event loop every half second. */
    void advance(Duration duration) {
        Duration beat = Duration.ofMillis(500);
        for (Duration left = duration; left.compareTo(Duration.ZERO) > 0; left = left.minus(beat)) {
            Duration step = left.compareTo(beat) < 0 ? left : beat;
            monitor.clock.advance(step);
            loop.runDue();
            routes.tick(step.toNanos());
        }
    }

    /** Returns status and body of a response. A JSON document must end with a line feed, which is left out here. */
    public static String responseText(Response response) {
        if (response instanceof CompleteResponse complete) {
            return complete.status() + " " + withoutLineFeed(header(complete, "Content-Type"), complete.body());
        }
        if (response instanceof StreamResponse stream) {
            return stream.status() + " " + withoutLineFeed(Optional.of(Response.JSON), read(stream));
        }
        return ((AsyncResponse) response)
                .stage()
                .thenApply(ProbeClient::responseText)
                .toCompletableFuture()
                .getNow("not yet");
    }

    private static String withoutLineFeed(Optional<String> contentType, byte[] body) {
        String text = new String(body, UTF_8);
        if (text.isEmpty() || !contentType.equals(Optional.of(Response.JSON))) {
            return text;
        }
        assertThat(text).endsWith("}\n").doesNotEndWith("\n\n");
        return text.substring(0, text.length() - 1);
    }

    public static Optional<String> header(Response response, String name) {
        return ((CompleteResponse) response)
                .headers().stream()
                        .filter(field -> field.name().equals(name))
                        .map(field -> field.value())
                        .findFirst();
    }

    private static byte[] read(StreamResponse stream) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var body = stream.body()) {
            for (Optional<ByteBuffer> piece = body.next(); piece.isPresent(); piece = body.next()) {
                byte[] copy = new byte[piece.get().remaining()];
                piece.get().get(copy);
                bytes.writeBytes(copy);
            }
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
        return bytes.toByteArray();
    }
}
