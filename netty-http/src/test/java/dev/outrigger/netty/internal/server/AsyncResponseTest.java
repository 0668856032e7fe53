package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class AsyncResponseTest {

    private static final String FIELDS = " HTTP/1.1\r\nHost: a\r\nX-Request-Id: r-1\r\n\r\n";
    private static final String FAILED = ExpectedResponses.problem(
            500,
            "Internal Server Error",
            "",
            "",
            "The request has failed in the node. Search the node's log for this request_id to" + " find the cause.",
            "r-1");

    private final CompletableFuture<Response> stage = new CompletableFuture<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger disconnected = new AtomicInteger();
    private final TestServer server = TestServer.withRoutes(
            TestServer.PING_ROUTE,
            Route.get("/loop").access(Access.PROBE).lane(Lane.LOOP).handledBy(r -> later()),
            Route.get("/poll").lane(Lane.LOOP).handledBy(r -> {
                asked.incrementAndGet();
                return Response.longPoll(stage, disconnected::incrementAndGet);
            }),
            Route.get("/ops").handledBy(r -> later()));

    @AfterEach
    void close() {
        server.close();
    }

    private Response later() {
        asked.incrementAndGet();
        return Response.async(stage, disconnected::incrementAndGet);
    }

    private RawClient waiting(String path) {
        RawClient client = server.connect().send("GET " + path + FIELDS);
        await().until(() -> asked.get() > 0);
        server.awaitTick();
        return client;
    }

    @ParameterizedTest
    @ValueSource(strings = {"/loop", "/ops"})
    void aResponseMayBeCompletedByAnyThread(String path) {
        try (RawClient client = waiting(path)) {
            stage.complete(Response.text(200, "at last"));
            assertThat(client.readUntil("last"))
                    .isEqualTo(ExpectedResponses.text(200, "OK", "at last", ExpectedResponses.requestIdHeader("r-1")));
            assertThat(client.send(TestServer.LAST_PING).readToEnd()).isEqualTo(ExpectedResponses.LAST_PONG);
        }
        assertThat(disconnected).hasValue(0);
    }

    @Test
    void aResponseMayBeCompleteAtOnce() {
        stage.complete(Response.text(200, "there"));
        String answer = ExpectedResponses.text(200, "OK", "there", ExpectedResponses.requestIdHeader("r-1"));
        assertThat(server.exchange("GET /loop" + FIELDS + "GET /ops" + FIELDS + TestServer.LAST_PING))
                .isEqualTo(answer + answer + ExpectedResponses.LAST_PONG);
    }

    @Test
    void anAsyncResponseMayBeAsyncOrStreamed() {
        RecordingBodyStream body = RecordingBodyStream.of("piece");
        try (RawClient client = waiting("/loop")) {
            stage.complete(Response.async(
                    CompletableFuture.completedFuture(Response.stream(200, Response.TEXT, body)), () -> {}));
            assertThat(client.readUntil("\r\n0\r\n\r\n")).endsWith("\r\n\r\n5\r\npiece\r\n0\r\n\r\n");
        }
        await().untilAsserted(() -> assertThat(body.closedBy()).hasSize(1));
    }

    @ParameterizedTest
    @MethodSource
    void aFailedStageIsAnsweredLikeAFailedHandler(Throwable failure) {
        try (RawClient client = waiting("/loop")) {
            stage.completeExceptionally(failure);
            assertThat(client.readUntil("}\n")).isEqualTo(FAILED);
            assertThat(client.send(TestServer.LAST_PING).readToEnd()).isEqualTo(ExpectedResponses.LAST_PONG);
        }
    }

    static Stream<Throwable> aFailedStageIsAnsweredLikeAFailedHandler() {
        return Stream.of(
                new IllegalStateException("secret"),
                new CompletionException(new IllegalStateException("secret")),
                new CompletionException("secret", null),
                new StackOverflowError("secret"));
    }

    @ParameterizedTest
    @MethodSource
    void aProblemKeepsItsCode(Throwable failure) {
        try (RawClient client = waiting("/ops")) {
            stage.completeExceptionally(failure);
            assertThat(client.readUntil("}\n"))
                    .isEqualTo(ExpectedResponses.problem(
                            503, "Service Unavailable", "Retry-After: 2\r\n", "", "Not yet", "r-1"));
        }
    }

    static Stream<Throwable> aProblemKeepsItsCode() {
        RuntimeException problem = Problem.busy("Not yet", 2).asException();
        return Stream.of(problem, new CompletionException(problem));
    }

    @Test
    void aNullResponseIsAnError() {
        try (RawClient client = waiting("/loop")) {
            stage.complete(null);
            assertThat(client.readUntil("}\n")).isEqualTo(FAILED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/loop", "/ops"})
    void aHandlerIsNotifiedOnceOfADisconnect(String path) {
        try (RawClient client = waiting(path)) {
            client.reset();
        }
        await().untilAsserted(() -> assertThat(disconnected).hasValue(1));
        stage.complete(Response.text(200, "too late"));
        server.awaitTick();
        server.close();
        assertThat(disconnected).hasValue(1);
    }

    @Test
    void aDisconnectAfterMuchInputIsNoticed() {
        try (RawClient client = waiting("/poll")) {
            client.send("G".repeat(10_000));
            server.awaitTick();
            client.reset();
        }
        await().untilAsserted(() -> assertThat(disconnected).hasValue(1));
    }

    @Test
    void aBodyIsClosedIfTheClientHasDisconnected() {
        RecordingBodyStream body = RecordingBodyStream.of("piece");
        waiting("/loop").reset();
        await().untilAsserted(() -> assertThat(disconnected).hasValue(1));
        stage.complete(Response.stream(200, Response.TEXT, body));
        await().untilAsserted(() -> assertThat(body.closedBy()).hasSize(1));
        assertThat(body.readCount()).isZero();
    }

    @Test
    void aBodyIsClosedIfTheServerIsClosed() {
        RecordingBodyStream body = RecordingBodyStream.of("piece");
        try (RawClient client = waiting("/ops")) {
            server.close();
            assertThat(client.isClosedByServer()).isTrue();
        }
        assertThat(disconnected).hasValue(1);
        stage.complete(Response.stream(200, Response.TEXT, body));
        await().untilAsserted(() -> assertThat(body.closedBy()).hasSize(1));
    }

    @Test
    void optionsOfAnAsyncProbeAreAsyncToo() {
        try (RawClient client = server.connect().send("OPTIONS /loop" + FIELDS)) {
            await().until(() -> asked.get() > 0);
            client.reset();
        }
        await().untilAsserted(() -> assertThat(disconnected).hasValue(1));
    }
}
