package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ConnectionLimitTest {

    private static final int MAX = 4;

    private final CountDownLatch held = new CountDownLatch(1);
    private final AtomicReference<CountDownLatch> stalled = new AtomicReference<>(held);
    private final AtomicInteger handled = new AtomicInteger();
    private final CompletableFuture<Response> later = new CompletableFuture<>();
    private final RecordingBodyStream endless = RecordingBodyStream.endless(16 * 1024);
    private final TestServer server = TestServer.withMaxConnections(
            MAX,
            TestServer.PING_ROUTE,
            Route.get("/probe").access(Access.PROBE).handledBy(r -> {
                handled.incrementAndGet();
                held.await();
                return Response.text(200, "probe");
            }),
            Route.get("/stall").access(Access.PROBE).lane(Lane.LOOP).handledBy(r -> {
                handled.incrementAndGet();
                stalled.get().await();
                return Response.text(200, "stalled");
            }),
            Route.get("/later").handledBy(r -> {
                handled.incrementAndGet();
                return Response.longPoll(later, () -> {});
            }),
            Route.get("/slow").handledBy(r -> {
                held.await();
                return Response.text(200, "slow");
            }),
            Route.writing(Method.PUT, "/upload").handledBy(r -> Response.empty(204)),
            Route.get("/endless").lane(Lane.SCRAPE).handledBy(r -> Response.stream(200, Response.TEXT, endless)));
    private final List<RawClient> clients = new ArrayList<>();

    @AfterEach
    void close() {
        held.countDown();
        clients.forEach(RawClient::close);
        server.close();
    }

    private RawClient connect() {
        RawClient client = server.connect(8 * 1024);
        clients.add(client);
        server.awaitTick();
        return client;
    }

    private RawClient idle() {
        RawClient client = connect();
        client.send(TestServer.PING).readUntil("pong");
        return client;
    }

    private RawClient withHalfAHeader() {
        return connect().send("GET /pi");
    }

    private RawClient waiting(String path) {
        int before = handled.get();
        RawClient client = connect().send("GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n");
        await().until(() -> handled.get() > before);
        server.awaitTick();
        return client;
    }

    private RawClient taking() {
        RawClient client = connect().send("GET /endless HTTP/1.1\r\nHost: a\r\n\r\n");
        client.read(1);
        server.awaitTick();
        return client;
    }

    private static void assertServed(RawClient client) {
        assertThat(client.send(TestServer.PING).readUntil("pong")).isEqualTo(ExpectedResponses.PONG);
    }

    @Test
    void theOldestIdleConnectionIsClosedFirst() {
        RawClient header = withHalfAHeader();
        RawClient oldest = idle();
        RawClient other = idle();
        RawClient waiting = waiting("/later");
        assertServed(connect());
        assertThat(oldest.isClosedByServer()).isTrue();
        assertServed(other);
        later.complete(Response.text(200, "later"));
        assertThat(waiting.readUntil("later")).startsWith("HTTP/1.1 200 OK");
        assertThat(header.send("ng HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("pong"))
                .isEqualTo(ExpectedResponses.PONG);
    }

    @Test
    void thenTheOldestWithAnIncompleteRequest() {
        waiting("/later");
        RawClient oldest = connect();
        RawClient other = withHalfAHeader();
        taking();
        server.advance(Duration.ofMillis(500));
        assertServed(connect());
        assertThat(oldest.isClosedByServer()).isTrue();
        assertThat(other.send("ng HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("pong"))
                .isEqualTo(ExpectedResponses.PONG);
    }

    @Test
    void theRequestOfADistantClientMayArriveAfterItsConnection() {
        RawClient distant = connect();
        for (int i = 0; i < MAX - 1; i++) {
            connect().send("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
        }
        server.advance(Duration.ofMillis(250)); // One step of the cached clock, which can come at once.
        connect().send("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
        server.awaitTick();
        assertServed(distant);
    }

    @Test
    void probesThatArriveTogetherAreAnsweredWhileAllOthersWaitForSomethingSlow() {
        for (int i = 0; i < MAX; i++) {
            connect().send("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
        }
        server.awaitTick();
        List<RawClient> probes = Stream.generate(() -> server.connect(8 * 1024))
                .limit(MAX - 1)
                .peek(clients::add)
                .peek(probe -> probe.send(TestServer.PING)) // At once: a client that stays silent is closed early.
                .toList();
        assertThat(probes)
                .allSatisfy(probe -> assertThat(probe.readUntil("pong")).isEqualTo(ExpectedResponses.PONG));
    }

    @Test
    void thenTheOldestLongPoll() {
        taking();
        RawClient oldest = waiting("/later");
        RawClient other = waiting("/later");
        RawClient probe = waiting("/probe");
        assertServed(connect());
        assertThat(oldest.isClosedByServer()).isTrue();
        later.complete(Response.text(200, "later"));
        assertThat(other.readUntil("later")).startsWith("HTTP/1.1 200 OK");
        held.countDown();
        assertThat(probe.readUntil("probe")).startsWith("HTTP/1.1 200 OK");
    }

    @Test
    void thenTheOldestThatReadsItsResponse() {
        RawClient oldest = taking();
        taking();
        waiting("/probe");
        waiting("/probe");
        assertServed(connect());
        assertThat(oldest.seesReset()).isTrue();
        await().untilAsserted(() -> assertThat(endless.closedBy()).hasSize(1));
    }

    @Test
    void aConnectionWithAPendingProbeIsNeverClosed() {
        List<RawClient> probes = new ArrayList<>(List.of(waiting("/probe"), waiting("/probe")));
        for (int i = 2; i < MAX; i++) {
            probes.add(connect().send("GET /probe HTTP/1.1\r\nHost: a\r\n\r\n"));
        }
        server.awaitTick();
        assertThat(connect().isClosedByServer()).isTrue();
        held.countDown();
        for (RawClient probe : probes) {
            assertThat(probe.readUntil("probe")).isEqualTo(ExpectedResponses.text(200, "OK", "probe", ""));
        }
    }

    @Test
    void aProbeIsAnsweredWhileSilentClientsOccupyAllConnections() {
        for (int i = 0; i < 3 * MAX; i++) {
            connect();
        }
        assertServed(connect());
    }

    @Test
    void aBurstOfConnectionsDoesNotExceedTheMaximum() {
        connect().send("GET /stall HTTP/1.1\r\nHost: a\r\n\r\n");
        await().until(() -> handled.get() == 1);
        List<RawClient> burst = new ArrayList<>();
        for (int i = 0; i < 20 * MAX; i++) {
            burst.add(server.connect());
        }
        clients.addAll(burst);
        held.countDown(); // The event loop now accepts all of them at once.
        assertServed(burst.get(burst.size() - 1)); // A tick could come between two batches.
        assertThat(burst.stream().filter(ConnectionLimitTest::isServed)).hasSize(MAX);
    }

    @Test
    void aLongPollIsClosedBeforeARequestInProgress() {
        try (TestServer small = TestServer.withMaxConnections(
                        2,
                        Route.get("/poll").access(Access.PROBE).lane(Lane.LOOP).handledBy(r -> never()),
                        Route.get("/work")
                                .lane(Lane.LOOP)
                                .handledBy(r -> Response.async(new CompletableFuture<>(), () -> {})));
                RawClient working = small.connect();
                RawClient polling = small.connect()) {
            working.send("GET /work HTTP/1.1\r\nHost: a\r\n\r\n");
            polling.send("GET /poll HTTP/1.1\r\nHost: a\r\n\r\n");
            small.awaitTick();
            try (RawClient latest = small.connect()) {
                assertThat(polling.isClosedByServer()).isTrue();
                assertThat(latest.send("GET /none HTTP/1.0\r\n\r\n").readToEnd())
                        .startsWith("HTTP/1.1 404 ");
            }
        }
    }

    @Test
    void atMostSixtyFourLongPollsAreAllowed() {
        List<RawClient> polls = new ArrayList<>();
        try (TestServer wide = TestServer.withMaxConnections(
                100, Route.get("/poll").access(Access.PROBE).lane(Lane.LOOP).handledBy(r -> never()))) {
            for (int i = 0; i < 64; i++) {
                polls.add(wide.connect().send("GET /poll HTTP/1.1\r\nHost: a\r\n\r\n"));
            }
            wide.awaitTick();
            assertThat(wide.exchange("GET /poll HTTP/1.0\r\n\r\n"))
                    .startsWith("HTTP/1.1 503 Service Unavailable\r\n")
                    .contains("\r\nRetry-After: 1\r\n");
        } finally {
            polls.forEach(RawClient::close);
        }
    }

    @Test
    void anIncompleteUploadIsClosedBeforeANewConnection() {
        RawClient oldest = uploading();
        uploading();
        RawClient silent = connect();
        taking();
        assertServed(connect());
        assertThat(oldest.isClosedByServer()).isTrue();
        assertServed(silent);
    }

    @Test
    void newConnectionsAreReadBeforeOneReplacesAnother() {
        for (Runnable slow : List.<Runnable>of(this::uploading, this::taking, () -> waiting("/later"))) {
            clients.forEach(RawClient::close);
            clients.clear();
            server.awaitTick();
            for (int i = 1; i < MAX; i++) {
                slow.run();
            }
            List<RawClient> newClients = arrivingTogether(MAX - 1);
            assertThat(newClients)
                    .allSatisfy(
                            newClient -> assertThat(newClient.readUntil("pong")).isEqualTo(ExpectedResponses.PONG));
        }
    }

    /**
     * Returns new clients that have sent a request while the event loop was blocked, so that it accepts all of them at once.
     */
    private List<RawClient> arrivingTogether(int count) {
        CountDownLatch stall = new CountDownLatch(1);
        stalled.set(stall);
        int before = handled.get();
        connect().send("GET /stall HTTP/1.1\r\nHost: a\r\n\r\n");
        await().until(() -> handled.get() > before);
        List<RawClient> newClients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            newClients.add(server.connect().send(TestServer.PING));
        }
        clients.addAll(newClients);
        stall.countDown();
        return newClients;
    }

    private RawClient uploading() {
        RawClient client = connect()
                .send(
                        "PUT /upload HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{");
        server.awaitTick();
        return client;
    }

    private static Response never() {
        return Response.longPoll(new CompletableFuture<>(), () -> {});
    }

    private static boolean isServed(RawClient client) {
        try {
            return client.send(TestServer.PING).readUntil("pong").equals(ExpectedResponses.PONG);
        } catch (UncheckedIOException | IllegalStateException e) {
            return false;
        }
    }
}
