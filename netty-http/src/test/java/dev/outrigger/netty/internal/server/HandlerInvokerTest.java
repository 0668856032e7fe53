package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Access;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.http.LaneHandOffHandler;
import dev.outrigger.internal.http.LazyHandler;
import dev.outrigger.netty.internal.http1.RequestIds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HandlerInvokerTest {

    private static final int THREADS = 2;
    private static final int MAX_QUEUED = 64;

    private final CountDownLatch held = new CountDownLatch(1);
    private final AtomicInteger handled = new AtomicInteger();
    private final AtomicReference<Handler> handler = new AtomicReference<>(r -> Response.text(200, ""));
    private final List<String> loaders = new CopyOnWriteArrayList<>();
    private volatile Runnable whileLoading = () -> {};
    private final TestServer server = TestServer.withRoutes(
            TestServer.PING_ROUTE,
            Route.get("/loop").lane(Lane.LOOP).handledBy(r -> handler.get().handle(r)),
            Route.get("/ops").lane(Lane.OPS).handledBy(r -> handler.get().handle(r)),
            Route.get("/scrape").lane(Lane.SCRAPE).handledBy(r -> handler.get().handle(r)),
            Route.writing(Method.PUT, "/write").handledBy(r -> handler.get().handle(r)),
            Route.get("/thread-non-blocking").lane(Lane.OPS).handledBy((LaneHandOffHandler)
                    HandlerInvokerTest::threadName),
            Route.get("/lazy").access(Access.PROBE).lane(Lane.LOOP).handledBy(new LazyHandler(this::load)),
            Route.get("/thread-loop").lane(Lane.LOOP).handledBy(HandlerInvokerTest::threadName),
            Route.get("/thread-ops").lane(Lane.OPS).handledBy(HandlerInvokerTest::threadName),
            Route.get("/thread-scrape").lane(Lane.SCRAPE).handledBy(HandlerInvokerTest::threadName));

    @AfterEach
    void close() {
        held.countDown();
        server.close();
    }

    private Handler load() {
        loaders.add(Thread.currentThread().getName());
        whileLoading.run();
        return HandlerInvokerTest::threadName;
    }

    private static Response threadName(Object request) {
        return Response.text(200, Thread.currentThread().getName());
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\nX-Request-Id: r-1\r\n\r\n";
    }

    @ParameterizedTest
    @EnumSource
    void aHandlerRunsOnItsLane(Lane lane) {
        String name = lane.name().toLowerCase(java.util.Locale.ROOT);
        assertThat(server.exchange(get("/thread-" + name))).contains("\r\n\r\noutrigger-" + name);
    }

    @Test
    void aHandlerThatOnlyHandsItsWorkOnRunsOnTheEventLoop() {
        assertThat(server.exchange(get("/thread-non-blocking"))).contains("\r\n\r\noutrigger-loop");
    }

    @Test
    void aLazyHandlerIsLoadedOnceWhileTheEventLoopGoesOn() {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        whileLoading = read::join;
        try (RawClient pipelining =
                        server.connect().send("GET /lazy HTTP/1.1\r\nHost: a\r\n\r\n" + TestServer.LAST_PING);
                RawClient keptAlive = server.connect().send("GET /lazy HTTP/1.1\r\nHost: a\r\n\r\n")) {
            server.connect().send(get("/lazy")).close();
            await().until(() -> !loaders.isEmpty());
            assertThat(server.exchange(TestServer.LAST_PING)).isEqualTo(ExpectedResponses.LAST_PONG);
            read.complete(true);

            assertThat(pipelining.readToEnd()).endsWith("outrigger-loop" + ExpectedResponses.LAST_PONG);
            assertThat(keptAlive.readUntil("outrigger-loop")).startsWith("HTTP/1.1 200 ");
            assertThat(loaders).containsExactly("outrigger-load-1");
        } finally {
            read.complete(true);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD", "OPTIONS"})
    void aLazyHandlerThatCouldNotBeLoadedIsLoadedForTheNextRequest(String method) {
        String request = get("/lazy").replace("GET", method);
        whileLoading = () -> {
            throw new OutOfMemoryError("for a test");
        };
        assertThat(server.exchange(request)).startsWith("HTTP/1.1 503 ").containsIgnoringCase("Retry-After: 1");

        whileLoading = () -> {
            throw new IllegalStateException("for a test");
        };
        assertThat(server.exchange(request)).startsWith("HTTP/1.1 500 ");

        whileLoading = () -> {};
        assertThat(server.exchange(request)).startsWith("HTTP/1.1 200 ");
        assertThat(loaders).hasSize(3).containsOnly("outrigger-load-1");
    }

    @Test
    void aFullLaneAnswers503AndDelaysNothingElse() {
        handler.set(r -> {
            handled.incrementAndGet();
            held.await();
            return Response.text(200, "done");
        });
        List<RawClient> clients = new ArrayList<>();
        for (int i = 0; i < THREADS + MAX_QUEUED; i++) {
            clients.add(server.connect().send(get("/ops")));
        }
        await().until(() -> handled.get() == THREADS);
        server.awaitTick();

        assertThat(server.exchange(get("/ops")))
                .isEqualTo(ExpectedResponses.problem(
                        503,
                        "Service Unavailable",
                        "Retry-After: 1\r\n",
                        ExpectedResponses.CLOSE_HEADER,
                        "The node is busy with too many requests. Try again in a second.",
                        "r-1"));
        assertThat(server.exchange(TestServer.LAST_PING)).isEqualTo(ExpectedResponses.LAST_PONG);
        assertThat(server.exchange(get("/thread-scrape"))).contains("outrigger-scrape-");
        assertThat(server.exchange(get("/thread-non-blocking"))).startsWith("HTTP/1.1 503 ");
        assertThat(server.exchange(get("/lazy"))).startsWith("HTTP/1.1 200 ");

        held.countDown();
        for (RawClient client : clients) {
            assertThat(client.readToEnd())
                    .isEqualTo(ExpectedResponses.text(
                            200,
                            "OK",
                            "done",
                            ExpectedResponses.requestIdHeader("r-1") + ExpectedResponses.CLOSE_HEADER));
            client.close();
        }
        assertThat(handled).hasValue(THREADS + MAX_QUEUED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/loop", "/ops", "/scrape"})
    void theMessageOfAnExceptionIsNotSent(String path) {
        for (Throwable failure : List.of(
                new IllegalStateException("secret"),
                new AssertionError("secret"),
                new OutOfMemoryError("secret"),
                new Exception("secret"))) {
            handler.set(r -> {
                throw RecordingBodyStream.<Exception>sneaky(failure);
            });
            assertThat(server.exchange(get(path)))
                    .isEqualTo(ExpectedResponses.problem(
                            500,
                            "Internal Server Error",
                            "",
                            ExpectedResponses.CLOSE_HEADER,
                            "The request has failed in the node. Search the node's log for this request_id to"
                                    + " find the cause.",
                            "r-1"));
        }
        assertThat(server.exchange(TestServer.LAST_PING)).isEqualTo(ExpectedResponses.LAST_PONG);
    }

    /** Without heap, the response to an error fails like the handler. */
    @Test
    void aClientDoesNotWaitForALaneThatCannotAnswer() {
        handler.set(r -> Response.async(new CompletableFuture<>() {
            @Override
            public CompletableFuture<Response> whenComplete(BiConsumer<? super Response, ? super Throwable> action) {
                throw new OutOfMemoryError("for a test");
            }
        }));
        try (RawClient client = server.connect()) {
            assertThat(client.send("PUT /write HTTP/1.1\r\nHost: a\r\n\r\n").seesReset())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/loop", "/ops", "/scrape"})
    void aHandlerThatReturnsNullHasFailed(String path) {
        handler.set(r -> null);
        assertThat(server.exchange(get(path))).startsWith("HTTP/1.1 500 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/loop", "/ops"})
    void aHandlerMayThrowAProblem(String path) {
        handler.set(r -> {
            throw Problem.of(409, "It is \"busy\"\n\u00e4").asException();
        });
        assertThat(server.exchange(get(path)))
                .startsWith("HTTP/1.1 409 Conflict\r\n")
                .contains("{\"error\":\"It is \\\"busy\\\"\\n")
                .endsWith("\",\"status\":409,\"request_id\":\"r-1\"}\n");
    }

    @Test
    void aMalformedQueryGets400OnlyIfTheHandlerReadsIt() {
        handler.set(r -> Response.text(200, r.query().first("a").orElse("none")));
        assertThat(server.exchange(get("/loop?a=%zz"))).startsWith("HTTP/1.1 400 ");
        assertThat(server.exchange(get("/ops?a=%zz"))).startsWith("HTTP/1.1 400 ");
        assertThat(server.exchange(get("/loop?a=b%20c+d"))).endsWith("\r\n\r\nb c d");
        assertThat(server.exchange(get("/ping?a=%zz"))).startsWith("HTTP/1.1 200 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "0123-abc_DEF.=", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"})
    void aWellFormedRequestIdIsKept(String id) {
        handler.set(r -> Response.text(200, r.requestId()));
        assertThat(server.exchange("GET /ops HTTP/1.0\r\nX-Request-Id: " + id + "\r\n\r\n"))
                .endsWith("\r\n\r\n" + id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "\"", "a,b", "<script>", "\u00e4", "\\"})
    void aMalformedRequestIdIsReplaced(String id) {
        handler.set(r -> Response.text(200, r.requestId()));
        assertThat(server.exchange("GET /ops HTTP/1.0\r\nX-Request-Id: " + id + "\r\n\r\n"))
                .containsPattern("\r\n\r\n[0-9a-f]{16}$");
        assertThat(server.exchange("GET /none HTTP/1.0\r\nX-Request-Id: " + "x".repeat(129) + "\r\n\r\n"))
                .containsPattern("\"request_id\":\"[0-9a-f]{16}\"}\n$");
    }

    @Test
    void eachRequestHasItsOwnId() {
        RequestIds ids = new RequestIds();
        assertThat(Stream.generate(ids::next).limit(10_000))
                .doesNotHaveDuplicates()
                .allMatch(id -> id.matches("[0-9a-f]{16}"));
    }

    @Test
    void aRequestOnALaneIsNotReusedForTheNextOne() {
        AtomicReference<dev.outrigger.http.Request> first = new AtomicReference<>();
        handler.set(r -> {
            first.compareAndSet(null, r);
            return Response.text(200, "x");
        });
        server.exchange("GET /ops?a=1 HTTP/1.1\r\nHost: a\r\nX-A: first\r\n\r\n"
                + "GET /ops?a=2 HTTP/1.1\r\nHost: a\r\nX-A: other\r\nConnection: close\r\n\r\n");
        assertThat(first.get().header("x-a")).contains("first");
        assertThat(first.get().query().all("a")).containsExactly("1");
    }

    @Test
    void aRequestSeesNothingOfThePreviousOne() {
        handler.set(r -> Response.text(
                200, r.header("X-A").orElse("-") + r.query().first("q").orElse("-") + r.body().length));
        String answers = server.exchange("GET /loop?q=1 HTTP/1.1\r\nHost: a\r\nX-A: a\r\nContent-Length: 3\r\n\r\nabc"
                + "GET /loop HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
        assertThat(answers)
                .isEqualTo(ExpectedResponses.text(200, "OK", "a13", ExpectedResponses.ASSIGNED_ID_HEADER)
                        + ExpectedResponses.text(
                                200,
                                "OK",
                                "--0",
                                ExpectedResponses.ASSIGNED_ID_HEADER + ExpectedResponses.CLOSE_HEADER));
    }
}
