package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StreamResponseTest {

    private static final String HEAD_11 =
            "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nTransfer-Encoding: chunked\r\n"
                    + ExpectedResponses.COMMON_HEADERS + ExpectedResponses.requestIdHeader("r-1");
    private static final String GET = "GET /stream HTTP/1.1\r\nHost: a\r\nX-Request-Id: r-1\r\n\r\n";
    private static final String LAST_GET =
            "GET /stream HTTP/1.1\r\nHost: a\r\nConnection: close\r\nX-Request-Id: r-1\r\n\r\n";
    private static final String LARGE = random(3 * 1024 * 1024 + 17);

    private final AtomicReference<RecordingBodyStream> body = new AtomicReference<>(RecordingBodyStream.of());
    private final CountDownLatch eventLoopBusy = new CountDownLatch(1);
    private final TestServer server = TestServer.withRoutes(
            TestServer.PING_ROUTE,
            Route.get("/stream").lane(Lane.SCRAPE).handledBy(r -> Response.stream(200, "text/plain", body.get())),
            Route.get("/loop")
                    .access(Access.PROBE)
                    .lane(Lane.LOOP)
                    .handledBy(r -> Response.stream(200, "text/plain", body.get())),
            Route.get("/status/{code}")
                    .handledBy(
                            r -> Response.stream(Integer.parseInt(r.pathParameter("code")), "text/plain", body.get())),
            Route.get("/busy").access(Access.PROBE).lane(Lane.LOOP).handledBy(r -> {
                eventLoopBusy.countDown();
                await().until(() -> body.get().readCount() == 2);
                return Response.text(200, "pong");
            }),
            Route.get("/large").lane(Lane.LOOP).handledBy(r -> Response.text(200, LARGE)));

    @AfterEach
    void close() {
        server.close();
    }

    private static String random(int length) {
        return new Random(1)
                .ints(length, 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private RecordingBodyStream serve(RecordingBodyStream served) {
        body.set(served);
        return served;
    }

    private void awaitClosedOnce(String thread) {
        await().untilAsserted(() -> assertThat(body.get().closedBy()).hasSize(1));
        assertThat(body.get().closedBy().get(0)).startsWith(thread);
    }

    @Test
    void http11GetsABodyInChunks() {
        serve(RecordingBodyStream.of("hello", "x".repeat(17), "!"));
        String chunks = "5\r\nhello\r\n11\r\n" + "x".repeat(17) + "\r\n1\r\n!\r\n0\r\n\r\n";
        try (RawClient client = server.connect()) {
            client.send(GET);
            assertThat(client.readUntil("\r\n0\r\n\r\n")).isEqualTo(HEAD_11 + "\r\n" + chunks);
            awaitClosedOnce("outrigger-scrape-");
            client.send(TestServer.LAST_PING);
            assertThat(client.readToEnd()).isEqualTo(ExpectedResponses.LAST_PONG);
        }
    }

    @Test
    void http10GetsABodyThatEndsWithTheConnection() {
        serve(RecordingBodyStream.of("hello", " ", "world"));
        assertThat(server.exchange("GET /stream HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"))
                .isEqualTo("HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n"
                        + ExpectedResponses.COMMON_HEADERS + ExpectedResponses.ASSIGNED_ID_HEADER
                        + ExpectedResponses.CLOSE_HEADER
                        + "\r\nhello world");
        awaitClosedOnce("outrigger-scrape-");
    }

    @Test
    void aPieceWithoutBytesDoesNotEndTheBody() {
        serve(RecordingBodyStream.of("", "a", "", "", "b", ""));
        assertThat(server.exchange(LAST_GET))
                .isEqualTo(HEAD_11 + ExpectedResponses.CLOSE_HEADER + "\r\n1\r\na\r\n1\r\nb\r\n0\r\n\r\n");
    }

    @Test
    void aBodyWithoutPiecesIsEmpty() {
        serve(RecordingBodyStream.of());
        assertThat(server.exchange(LAST_GET)).isEqualTo(HEAD_11 + ExpectedResponses.CLOSE_HEADER + "\r\n0\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void headClosesTheBodyWithoutReadingIt(String version) {
        serve(RecordingBodyStream.of("hello"));
        assertThat(server.exchange("HEAD /stream HTTP/" + version + "\r\nHost: a\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n")
                .endsWith(ExpectedResponses.CLOSE_HEADER + "\r\n");
        awaitClosedOnce("outrigger-scrape-");
        assertThat(body.get().readCount()).isZero();
    }

    @Test
    void theOptionsOfAStreamCloseIt() {
        serve(RecordingBodyStream.of("hello"));
        assertThat(server.exchange("OPTIONS /loop HTTP/1.0\r\n\r\n"))
                .isEqualTo("HTTP/1.1 200 OK\r\nAllow: GET, HEAD, OPTIONS\r\nContent-Length: 0\r\n"
                        + ExpectedResponses.COMMON_HEADERS + ExpectedResponses.CLOSE_HEADER + "\r\n");
        await().untilAsserted(() -> assertThat(body.get().closedBy()).hasSize(1));
        assertThat(body.get().readCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {204, 304})
    void aStatusWithoutABodyClosesTheBodyWithoutReadingIt(int status) {
        serve(RecordingBodyStream.of("hello"));
        assertThat(server.exchange("GET /status/" + status + " HTTP/1.1\r\nHost: a\r\n\r\n" + TestServer.LAST_PING))
                .startsWith("HTTP/1.1 " + status + " ")
                .doesNotContain("Transfer-Encoding", "hello")
                .endsWith("\r\n\r\n" + ExpectedResponses.LAST_PONG);
        awaitClosedOnce("outrigger-ops-");
        assertThat(body.get().readCount()).isZero();
    }

    @Test
    void aStreamFromTheEventLoopIsReadOnALane() {
        serve(RecordingBodyStream.of("hello"));
        assertThat(server.exchange("GET /loop HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"))
                .endsWith("hello\r\n0\r\n\r\n");
        awaitClosedOnce("outrigger-ops-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void aFailureBeforeTheFirstByteGetsAnErrorResponse(String version) {
        serve(RecordingBodyStream.failingAfter(0, new IOException("secret path")));
        assertThat(server.exchange("GET /stream HTTP/" + version
                        + "\r\nHost: a\r\nConnection: close\r\nX-Request-Id: r-1\r\n\r\n"))
                .isEqualTo(ExpectedResponses.problem(
                        500,
                        "Internal Server Error",
                        "",
                        ExpectedResponses.CLOSE_HEADER,
                        "The request has failed in the node. Search the node's log for this request_id to"
                                + " find the cause.",
                        "r-1"));
        awaitClosedOnce("outrigger-scrape-");
    }

    @Test
    void aProblemBeforeTheFirstByteKeepsItsStatusAndTheConnection() {
        serve(RecordingBodyStream.failingAfter(
                0, Problem.notFound("No such thing").asException()));
        assertThat(server.exchange(GET + TestServer.LAST_PING))
                .isEqualTo(ExpectedResponses.problem(404, "Not Found", "", "", "No such thing", "r-1")
                        + ExpectedResponses.LAST_PONG);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void aFailureAfterTheFirstByteResetsTheConnection(String version) {
        serve(RecordingBodyStream.failingAfter(3, new AssertionError("secret path")));
        try (RawClient client = server.connect()) {
            client.send(GET.replace("1.1", version));
            assertThat(client.seesReset()).isTrue();
        }
        awaitClosedOnce("outrigger-scrape-");
    }

    @Test
    void aPieceThatIsNullFailsTheBody() {
        serve(RecordingBodyStream.supplying(() -> null));
        assertThat(server.exchange(LAST_GET)).startsWith("HTTP/1.1 500 ");
        awaitClosedOnce("outrigger-scrape-");
    }

    @Test
    void theNextPiecesAreReadWhileTheEventLoopIsBusy() {
        serve(RecordingBodyStream.supplying(() -> {
            eventLoopBusy.await();
            return Optional.of("piece");
        }));
        try (RawClient client = server.connect()) {
            client.send(GET);
            await().until(() -> body.get().readCount() == 1);
            assertThat(server.exchange(TestServer.LAST_PING.replace("/ping", "/busy")))
                    .isEqualTo(ExpectedResponses.LAST_PONG);
        }
        awaitClosedOnce("outrigger-scrape-");
    }

    @Test
    void aDisconnectClosesTheBodyOnItsLane() {
        serve(RecordingBodyStream.endless(32 * 1024));
        try (RawClient client = server.connect()) {
            client.send(GET).read(100_000);
            client.reset();
        }
        awaitClosedOnce("outrigger-scrape-");
    }

    @Test
    @NeedsUnix("connections that are reset")
    void aDisconnectWhileAPieceIsReadClosesTheBodyAfterwards() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        serve(RecordingBodyStream.supplying(() -> {
            begun.countDown();
            proceed.await();
            return Optional.of("late");
        }));
        try (RawClient client = server.connect()) {
            client.send(GET);
            begun.await();
            client.reset();
        }
        server.awaitTick();
        assertThat(body.get().closedBy()).isEmpty();
        proceed.countDown();
        awaitClosedOnce("outrigger-scrape-");
        assertThat(body.get().readCount()).isEqualTo(1);
    }

    @Test
    void aDisconnectOfAnHttp10ClientClosesTheBody() {
        serve(RecordingBodyStream.endless(1024));
        try (RawClient client = server.connect()) {
            client.send("GET /stream HTTP/1.0\r\n\r\n");
            await().until(() -> body.get().readCount() > 3);
            client.reset();
        }
        awaitClosedOnce("outrigger-scrape-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0", "1.1"})
    void aSlowClientOccupiesNoThread(String version) {
        serve(RecordingBodyStream.endless(64 * 1024));
        try (RawClient client = server.connect(8 * 1024)) {
            client.send(GET.replace("1.1", version));
            awaitStill();
            // Limited by the buffers of both sockets and one high-water mark.
            assertThat(body.get().readCount()).isBetween(2, 200);
            assertThat(server.exchange(TestServer.LAST_PING)).isEqualTo(ExpectedResponses.LAST_PONG);
        }
        awaitClosedOnce("outrigger-scrape-");
    }

    private void awaitStill() {
        int[] before = {-1};
        await().until(() -> {
            server.awaitTick();
            int asked = body.get().readCount();
            boolean still = asked > 0 && asked == before[0];
            before[0] = asked;
            return still;
        });
    }

    @Test
    void pipelinedLargeBodiesArriveComplete() {
        String get = "GET /large HTTP/1.1\r\nHost: a\r\n\r\n";
        String answer = ExpectedResponses.text(200, "OK", LARGE, ExpectedResponses.ASSIGNED_ID_HEADER);
        assertThat(server.exchange(get + get + "HEAD /large HTTP/1.1\r\nHost: a\r\n\r\n" + get + TestServer.LAST_PING)
                        .equals(answer
                                + answer
                                + ExpectedResponses.withoutBody(answer)
                                + answer
                                + ExpectedResponses.LAST_PONG))
                .isTrue();
    }

    @Test
    void aLargeBodyThatIsReadSlowlyAtFirstArrivesComplete() {
        try (RawClient client = server.connect(4 * 1024)) {
            client.send("GET /large HTTP/1.0\r\n\r\n");
            String first = client.readUntil("\r\n\r\n");
            server.awaitTick();
            assertThat((first + client.readToEnd())
                            .equals(ExpectedResponses.text(
                                    200,
                                    "OK",
                                    LARGE,
                                    ExpectedResponses.ASSIGNED_ID_HEADER + ExpectedResponses.CLOSE_HEADER)))
                    .isTrue();
        }
    }
}
