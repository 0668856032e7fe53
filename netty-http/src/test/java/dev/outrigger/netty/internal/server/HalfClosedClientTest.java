package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that end their half of the connection behind the request, such as {@code nc -N}, socat and some monitors. */
final class HalfClosedClientTest {

    private static final String LARGE = "z".repeat(3 * 1024 * 1024);

    private final CountDownLatch held = new CountDownLatch(1);
    private final AtomicInteger handled = new AtomicInteger();
    private final AtomicInteger disconnected = new AtomicInteger();
    private final CompletableFuture<Response> later = new CompletableFuture<>();
    private TestServer server;

    @AfterEach
    void close() {
        held.countDown();
        if (server != null) { // Only Linux has epoll.
            server.close();
        }
    }

    private void start(EventLoopTransport transport) {
        server = TestServer.withTransport(
                transport,
                TestServer.PING_ROUTE,
                Route.get("/large").lane(Lane.LOOP).handledBy(r -> Response.text(200, LARGE)),
                Route.get("/stream")
                        .handledBy(r -> Response.stream(200, "text/plain", RecordingBodyStream.of("a", "b"))),
                Route.get("/later").handledBy(r -> {
                    handled.incrementAndGet();
                    return Response.async(later, disconnected::incrementAndGet);
                }),
                Route.get("/poll").handledBy(r -> Response.longPoll(later, () -> {})),
                Route.get("/held").handledBy(r -> {
                    handled.incrementAndGet();
                    held.await();
                    return Response.text(200, "held");
                }));
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n";
    }

    @ParameterizedTest
    @EnumSource(EventLoopTransport.class)
    void eachOfItsRequestsIsAnswered(EventLoopTransport transport) {
        start(transport);
        try (RawClient client = server.connect()) {
            client.send(get("/held") + get("/later") + get("/poll") + get("/large") + get("/stream") + get("/ping"))
                    .endOutput();
            await().until(() -> handled.get() == 1);
            server.awaitTick();
            held.countDown();
            await().until(() -> handled.get() == 2);
            server.awaitTick();
            later.complete(Response.text(200, "later"));
            String answers = client.readToEnd();
            assertThat(ExpectedResponses.count(answers)).isEqualTo(6);
            assertThat(answers).endsWith("pong");
        }
    }

    @Tag("newest") // Netty 4.1 notices such a reset only when it writes.
    @Test
    @EnabledOnOs(OS.LINUX) // NIO notices a reset only when it writes.
    void aResetBehindItsEndIsADisconnect() {
        start(EventLoopTransport.best());
        try (RawClient client = server.connect()) {
            client.send(get("/later")).endOutput();
            await().until(() -> handled.get() == 1);
            server.awaitTick();
            client.reset();
            await().untilAsserted(() -> assertThat(disconnected).hasValue(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET /ping HT", "POST /ping HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhe"})
    void anIncompleteRequestEndsTheConnection(String request) {
        start(EventLoopTransport.best());
        try (RawClient client = server.connect()) {
            client.send(request).endOutput();
            assertThat(client.readToEnd()).doesNotStartWith("HTTP/1.1 200");
        }
    }
}
