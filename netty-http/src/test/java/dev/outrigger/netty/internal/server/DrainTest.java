package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.testing.Timeouts;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DrainTest {

    private static final String HOST = " HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String LARGE = "z".repeat(2 * 1024 * 1024);

    /** Longer than any wait, so that no test passes because it has expired. */
    private static final Duration CLOSE_TIMEOUT = Timeouts.WAIT.multipliedBy(2);

    private final CountDownLatch held = new CountDownLatch(1);
    private final AtomicInteger handled = new AtomicInteger();
    private final CompletableFuture<Response> later = new CompletableFuture<>();
    private final TestServer server = TestServer.withRoutes(
            TestServer.PING_ROUTE,
            Route.get("/large").lane(Lane.LOOP).handledBy(r -> Response.text(200, LARGE)),
            Route.get("/later").handledBy(r -> {
                handled.incrementAndGet();
                return Response.async(later, () -> {});
            }),
            Route.get("/held").handledBy(r -> {
                handled.incrementAndGet();
                held.await();
                return Response.text(200, "held");
            }));

    @AfterEach
    void close() {
        held.countDown();
        server.close();
    }

    private CompletableFuture<Void> closing() {
        return CompletableFuture.runAsync(() -> server.close(CLOSE_TIMEOUT));
    }

    @Test
    void aDrainingServerClosesConnectionsAfterTheirResponse() {
        try (RawClient client = server.connect()) {
            client.send("GET /ping" + HOST).readUntil("pong");
            server.drain();
            assertThat(client.send("GET /ping" + HOST).readToEnd()).isEqualTo(ExpectedResponses.LAST_PONG);
        }
        assertThat(server.exchange("GET /none HTTP/1.1\r\nHost: a\r\nX-Request-Id: r-1\r\n\r\n"))
                .isEqualTo(ExpectedResponses.problem(
                        404,
                        "Not Found",
                        "",
                        ExpectedResponses.CLOSE_HEADER,
                        "No route has this path. Check the path and the port, and that the route is enabled.",
                        "r-1"));
    }

    @Test
    void theResponseToAnEarlierRequestIsTheLastToo() {
        try (RawClient client = server.connect()) {
            client.send("GET /later" + HOST);
            await().until(() -> handled.get() == 1);
            server.drain();
            later.complete(Response.text(200, "drained"));
            assertThat(client.readToEnd())
                    .isEqualTo(ExpectedResponses.text(
                            200,
                            "OK",
                            "drained",
                            ExpectedResponses.ASSIGNED_ID_HEADER + ExpectedResponses.CLOSE_HEADER));
        }
    }

    @Test
    void aClientThatHasSentMoreStillGetsItsResponse() {
        server.drain();
        try (RawClient client = server.connect()) {
            client.send("GET /ping" + HOST);
            client.send("GET /ping" + HOST + "x".repeat(50_000));
            assertThat(client.readToEnd()).isEqualTo(ExpectedResponses.LAST_PONG);
        }
    }

    @Test
    void closingWaitsForARequestInProgressAndAnswersProbesMeanwhile() {
        try (RawClient client = server.connect()) {
            client.send("GET /held" + HOST);
            await().until(() -> handled.get() == 1);
            CompletableFuture<Void> closed = closing();
            await().until(() -> server.exchange("GET /ping" + HOST.replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n"))
                    .equals(ExpectedResponses.LAST_PONG));
            assertThat(closed).isNotDone();
            held.countDown();
            assertThat(client.readToEnd())
                    .isEqualTo(ExpectedResponses.text(
                            200, "OK", "held", ExpectedResponses.ASSIGNED_ID_HEADER + ExpectedResponses.CLOSE_HEADER));
            assertThat(closed).succeedsWithin(Timeouts.WAIT);
        }
    }

    @Test
    void closingWaitsUntilAResponseIsRead() {
        try (RawClient client = server.connect(8 * 1024)) {
            client.send("GET /large" + HOST);
            String first = client.read(1000);
            CompletableFuture<Void> closed = closing();
            assertThat((first + client.readToEnd()).length()).isGreaterThan(LARGE.length());
            assertThat(closed).succeedsWithin(Timeouts.WAIT);
        }
    }

    @Test
    void closingHasATimeLimit() {
        try (RawClient client = server.connect()) {
            client.send("GET /held" + HOST);
            await().until(() -> handled.get() == 1);
            server.close(Duration.ofMillis(50));
            assertThat(client.isClosedByServer()).isTrue();
        }
    }

    @Test
    void aClosedServerRefusesConnections() {
        RawClient idle = server.connect();
        server.awaitTick();
        server.close();
        assertThat(idle.isClosedByServer()).isTrue();
        assertThatThrownBy(server::connect)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("refused");
    }

    @Test
    void theAddressIsFreeAgain() {
        server.close();
        try (java.net.ServerSocket socket = new java.net.ServerSocket()) {
            socket.bind(server.address());
            assertThat(socket.isBound()).isTrue();
        } catch (java.io.IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
