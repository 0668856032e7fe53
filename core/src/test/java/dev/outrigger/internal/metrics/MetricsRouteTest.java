package dev.outrigger.internal.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ch.qos.logback.classic.Level;
import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.HeaderField;
import dev.outrigger.http.Method;
import dev.outrigger.http.ProblemException;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.ops.LaneExecutor;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.ManualClock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MetricsRouteTest {

    private static final MetricFamily SMALL = MetricFamily.gauge("small", "Small.", () -> 1);

    @RegisterExtension
    final LogCapture log = LogCapture.of("outrigger.metrics", Level.WARN);

    private final ManualClock clock = new ManualClock();
    private final ManualScheduler timer = new ManualScheduler(clock);
    private final AtomicInteger collections = new AtomicInteger();

    @Test
    void aSmallExpositionIsSentWithItsLength() throws Exception {
        CompleteResponse response = complete(answer(route(SMALL), FakeRequest.get("/metrics")));
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.headers())
                .containsExactly(
                        new HeaderField("Content-Type", "text/plain; version=0.0.4; charset=utf-8"),
                        new HeaderField("Vary", "Accept, Accept-Encoding"));
        assertThat(new String(response.body(), StandardCharsets.UTF_8)).contains("\nsmall 1\n");
    }

    @Test
    void belowOneKibibyteNothingIsCompressed() throws Exception {
        Response response = answer(route(SMALL), FakeRequest.get("/metrics").header("Accept-Encoding", "gzip"));
        assertThat(complete(response).headers()).extracting(HeaderField::name).doesNotContain("Content-Encoding");
    }

    @Test
    void fromOneKibibyteOnABodyIsCompressed() throws Exception {
        Route route = route(many(100));
        byte[] plain = complete(answer(route, FakeRequest.get("/metrics"))).body();
        CompleteResponse response =
                complete(answer(route, FakeRequest.get("/metrics").header("Accept-Encoding", "gzip")));
        assertThat(response.headers()).contains(new HeaderField("Content-Encoding", "gzip"));
        assertThat(response.body().length).isLessThan(plain.length / 2);
        assertThat(unzipped(response.body())).isEqualTo(plain);
    }

    @Test
    void aLargeExpositionIsSentPieceByPiece() throws Exception {
        Route route = route(many(100_000));
        byte[] plain = drained(answer(route, FakeRequest.get("/metrics")));
        assertThat(new String(plain, StandardCharsets.UTF_8)).hasLineCount(2 + 2 + 1 + 100_000);
        Response zipped = answer(route, FakeRequest.get("/metrics").header("Accept-Encoding", "gzip"));
        assertThat(((StreamResponse) zipped).headers()).contains(new HeaderField("Content-Encoding", "gzip"));
        assertThat(unzipped(drained(zipped))).isEqualTo(plain);
    }

    @Test
    void fourCollectionsAreKeptForSlowScrapersAndTheOldestIsAbortedForAFifth() throws Exception {
        Route route = route(many(100_000));
        List<StreamResponse> slow = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            StreamResponse response = (StreamResponse) answer(route, FakeRequest.get("/metrics"));
            response.body().next();
            slow.add(response);
        }

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> slow.get(0).body().next());
        slow.get(0).body().close();
        for (StreamResponse response : slow.subList(1, 5)) {
            assertThat(drained(response)).asString(UTF_8).endsWith("many{i=\"s99999\"} 1\n");
        }
    }

    @Test
    void openMetricsEndsWithEof() throws Exception {
        Response response =
                answer(route(SMALL), FakeRequest.get("/metrics").header("Accept", "application/openmetrics-text"));
        assertThat(complete(response).headers())
                .contains(
                        new HeaderField("Content-Type", "application/openmetrics-text; version=1.0.0; charset=utf-8"));
        assertThat(new String(complete(response).body(), StandardCharsets.UTF_8))
                .endsWith("small 1\n# EOF\n");
    }

    @Test
    void onlySelectedMetricsAreWritten() throws Exception {
        MetricFamily other = MetricFamily.gauge("other", "Other.", () -> 2);
        Response response = answer(route(SMALL, other), FakeRequest.get("/metrics?name%5B%5D=other&name[]=nothing"));
        assertThat(new String(complete(response).body(), StandardCharsets.UTF_8))
                .isEqualTo("# HELP other Other.\n# TYPE other gauge\nother 2\n");
    }

    @Test
    void headCollectsNothing() throws Exception {
        StreamResponse response = (StreamResponse)
                answer(route(SMALL), FakeRequest.get("/metrics").withMethod(Method.HEAD));
        assertThat(response.headers())
                .contains(new HeaderField("Content-Type", "text/plain; version=0.0.4; charset=utf-8"));
        assertThat(response.body().next()).isEmpty();
        assertThat(collections).hasValue(0);
    }

    @Test
    void scrapesThatWaitTogetherShareOneCollection() throws Exception {
        Queue<Runnable> lane = new ArrayDeque<>();
        Route route = route(lane::add, many(100_000));
        AsyncResponse text = (AsyncResponse) route.handler().handle(FakeRequest.get("/metrics"));
        AsyncResponse zipped = (AsyncResponse)
                route.handler().handle(FakeRequest.get("/metrics").header("Accept-Encoding", "gzip"));
        assertThat(lane).hasSize(1);
        lane.remove().run();
        assertThat(collections).hasValue(1);
        assertThat(unzipped(drained(finished(zipped)))).isEqualTo(drained(finished(text)));
    }

    @Test
    void aScrapeForWhichTheLaneHasNoTimeIsAnsweredWith503() throws Exception {
        Queue<Runnable> lane = new ArrayDeque<>();
        Route route = route(lane::add, SMALL);
        FakeRequest hurried = FakeRequest.get("/metrics").header("X-Prometheus-Scrape-Timeout-Seconds", "0.02");
        for (int i = 0; i < 2; i++) {
            AsyncResponse response = (AsyncResponse) route.handler().handle(hurried);
            clock.advance(Duration.ofMillis(20));
            timer.runDue();
            assertThatExceptionOfType(CompletionException.class)
                    .isThrownBy(() -> finished(response))
                    .withCauseInstanceOf(ProblemException.class)
                    .satisfies(e -> assertThat(
                                    ((ProblemException) e.getCause()).problem().status())
                            .isEqualTo(503));
        }
        while (!lane.isEmpty()) {
            lane.remove().run();
        }
        AsyncResponse next = (AsyncResponse) route.handler().handle(FakeRequest.get("/metrics"));
        lane.remove().run();
        assertThat(complete(finished(next)).status()).isEqualTo(200);
    }

    @Test
    void aCollectionCanBeTriedAgainAfterTheLaneHadNoThread() throws Exception {
        AtomicInteger tries = new AtomicInteger();
        Route route = route(
                task -> {
                    if (tries.getAndIncrement() == 0) {
                        throw new OutOfMemoryError("unable to create native thread");
                    }
                    task.run();
                },
                SMALL);
        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> answer(route, FakeRequest.get("/metrics")));
        assertThat(complete(answer(route, FakeRequest.get("/metrics"))).status())
                .isEqualTo(200);
        assertThat(timer.timers()).isZero();
    }

    @Test
    void aCollectionThatHasLostItsTicksIsNotJoinedAfterItsTime() throws Exception {
        Queue<Runnable> lane = new ArrayDeque<>();
        Route route = route(lane::add, SMALL);
        route.handler().handle(FakeRequest.get("/metrics"));
        lane.clear();
        clock.advance(Duration.ofSeconds(10));
        AsyncResponse next = (AsyncResponse) route.handler().handle(FakeRequest.get("/metrics"));
        lane.remove().run();
        assertThat(complete(finished(next)).status()).isEqualTo(200);
    }

    @Test
    void aFullLaneIsA503() {
        Route route = route(
                task -> {
                    throw new RejectedExecutionException("full");
                },
                SMALL);
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> route.handler().handle(FakeRequest.get("/metrics")))
                .satisfies(e -> assertThat(e.problem().headers()).contains(new HeaderField("Retry-After", "1")));
    }

    @Test
    void aLackOfMemoryWhileWritingIsAnsweredAtOnceAndLoggedOnceAsThat() {
        Route route = route(withoutMemoryWhileWritten());

        for (int i = 0; i < 3; i++) {
            assertThatExceptionOfType(CompletionException.class)
                    .isThrownBy(() -> answer(route, FakeRequest.get("/metrics")))
                    .withMessageContaining("too little memory");
        }
        assertThat(log.lines())
                .singleElement()
                .asString()
                .contains("out of memory (Java heap space)")
                .doesNotContain("scrape_timeout");
    }

    @Test
    void aLackOfMemoryAfterTheFirstPieceIsLoggedAsThat() throws Exception {
        Response response = answer(route(many(100_000), withoutMemoryWhileWritten()), FakeRequest.get("/metrics"));

        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> drained(response));
        assertThat(log.lines()).singleElement().asString().contains("out of memory (Java heap space)");
    }

    @Test
    void aFamilyThatFindsNoMemoryCostsOnlyItselfAndIsLoggedAsThat() throws Exception {
        MetricFamily collecting = MetricFamily.gauge("collecting", "", () -> {
            throw new OutOfMemoryError();
        });
        MetricFamily repairing = family((suffixes, losses) -> {
            throw new OutOfMemoryError();
        });

        byte[] body = complete(answer(route(collecting, repairing, SMALL), FakeRequest.get("/metrics")))
                .body();

        assertThat(new String(body, StandardCharsets.UTF_8)).endsWith("\nsmall 1\n");
        assertThat(log.lines()).hasSize(2).allMatch(line -> line.contains("out of memory"));
    }

    @Test
    void aLackOfMemoryIsLoggedForAFamilyThatFailsAlready() throws Exception {
        Route route = route(MetricFamily.gauge("bad", "", () -> {
            if (collections.get() == 1) {
                throw new IllegalStateException();
            }
            throw new OutOfMemoryError();
        }));

        for (int i = 0; i < 3; i++) {
            answer(route, FakeRequest.get("/metrics"));
        }

        assertThat(log.lines()).hasSize(2).last().asString().contains("out of memory");
    }

    private static MetricFamily withoutMemoryWhileWritten() {
        return family((suffixes, losses) -> new SampleReader(suffixes, losses) {
            @Override
            protected boolean readStep() {
                throw new OutOfMemoryError("Java heap space");
            }
        });
    }

    private static MetricFamily family(Samples samples) {
        return new Family(FamilyMetadata.of("large", MetricType.GAUGE, "", ""), samples, false);
    }

    private Route route(MetricFamily... families) {
        return route(Runnable::run, families);
    }

    private Route route(Executor lane, MetricFamily... families) {
        MetricsSource source = MetricsSource.named("test", () -> {
            collections.incrementAndGet();
            return List.of(families);
        });
        return MetricsRoute.of(
                () -> MetricsCollector.of("outrigger", List.of(source)), new Lane(lane), timer, clock, Set.of());
    }

    private record Lane(Executor executor) implements LaneExecutor {

        @Override
        public void execute(Runnable task) {
            executor.execute(task);
        }

        @Override
        public void addSpareThread() {}

        @Override
        public void removeSpareThread() {}
    }

    private static MetricFamily many(int series) {
        List<Labels> labels = IntStream.range(0, series)
                .mapToObj(i -> Labels.of("i", "s" + i))
                .toList();
        return MetricFamily.ofEach(MetricType.GAUGE, "many", "Many.", () -> labels, each -> each, each -> 1);
    }

    private static Response answer(Route route, FakeRequest request) throws Exception {
        Response response = route.handler().handle(request);
        return response instanceof AsyncResponse later ? finished(later) : response;
    }

    private static Response finished(AsyncResponse response) {
        return response.stage().toCompletableFuture().join();
    }

    private static CompleteResponse complete(Response response) {
        return (CompleteResponse) response;
    }

    private static byte[] drained(Response response) throws Exception {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (var body = ((StreamResponse) response).body()) {
            for (Optional<ByteBuffer> piece = body.next(); piece.isPresent(); piece = body.next()) {
                assertThat(piece.get().remaining()).isBetween(1, 40 * 1024);
                byte[] bytes = new byte[piece.get().remaining()];
                piece.get().get(bytes);
                all.writeBytes(bytes);
            }
        }
        return all.toByteArray();
    }

    private static byte[] unzipped(byte[] bytes) throws IOException {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return in.readAllBytes();
        }
    }
}
