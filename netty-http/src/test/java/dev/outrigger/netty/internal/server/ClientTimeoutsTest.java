package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Method;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientTimeoutsTest {

    private static final String TOO_SLOW = "The request was not complete in time. Send it again, without pauses.";

    private final CompletableFuture<Response> later = new CompletableFuture<>();
    private final SynchronousQueue<Optional<String>> pieces = new SynchronousQueue<>();
    private final RecordingBodyStream endless = RecordingBodyStream.endless(16 * 1024);
    private final TestServer server = TestServer.withRoutes(
            TestServer.PING_ROUTE,
            Route.get("/later").handledBy(r -> Response.async(later, () -> {})),
            Route.get("/endless").handledBy(r -> Response.stream(200, Response.TEXT, endless)),
            Route.get("/slow")
                    .handledBy(r -> Response.stream(200, Response.TEXT, RecordingBodyStream.supplying(pieces::take))),
            Route.writing(Method.POST, "/echo").handledBy(r -> Response.of(200, Response.TEXT, r.body())));
    private final RawClient client = server.connect(8 * 1024);

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private void advance(long millis) {
        server.advance(Duration.ofMillis(millis));
    }

    @Test
    void aSilentNewConnectionIsClosedAfterFiveSeconds() {
        advance(4_000);
        advance(1_500);
        assertThat(client.readToEnd()).isEmpty();
    }

    @Test
    void aNewConnectionHasNearlyFiveSecondsForItsFirstHeader() {
        advance(2_000);
        client.send("GET /ping HTTP/1.1\r\nHost: a");
        advance(2_000);
        client.send("\r\n\r\n");
        assertThat(client.readUntil("pong")).isEqualTo(ExpectedResponses.PONG);
    }

    @Test
    void theFirstByteDoesNotRestartTheTimeLimitOfANewConnection() {
        advance(4_000);
        client.send("G");
        advance(1_500);
        assertThat(client.readToEnd())
                .startsWith("HTTP/1.1 408 Request Timeout\r\n")
                .contains(TOO_SLOW, ExpectedResponses.CLOSE_HEADER);
    }

    @Test
    void receivedBytesDoNotRestartTheTimeLimitOfAHeader() {
        client.send(TestServer.PING).readUntil("pong");
        advance(100_000);
        client.send("GET /ping HTTP/1.1\r\n");
        advance(2_000);
        client.send("X-Request-Id: r-7\r\n");
        advance(2_000);
        client.send("X-A: b");
        advance(1_500);
        assertThat(client.readToEnd())
                .isEqualTo(ExpectedResponses.problem(
                        408, "Request Timeout", "", ExpectedResponses.CLOSE_HEADER, TOO_SLOW, "r-7"));
    }

    @Test
    void theTimeLimitOfALaterHeaderStartsWithItsFirstByte() {
        client.send(TestServer.PING).readUntil("pong");
        advance(100_000);
        client.send("GET /ping HTTP/1.1\r\n");
        advance(4_000);
        client.send("Host: a\r\n\r\n");
        assertThat(client.readUntil("pong")).isEqualTo(ExpectedResponses.PONG);
    }

    @Test
    void aConnectionMayBeIdleForTwoMinutes() {
        client.send(TestServer.PING).readUntil("pong");
        advance(119_000);
        client.send(TestServer.PING);
        assertThat(client.readUntil("pong")).isEqualTo(ExpectedResponses.PONG);
    }

    @Test
    void aConnectionThatIsIdleForLongerIsClosedSilently() {
        client.send(TestServer.PING).readUntil("pong");
        advance(121_000);
        assertThat(client.readToEnd()).isEmpty();
    }

    @Test
    void aBodyMayTakeTenSeconds() {
        client.send("POST /echo HTTP/1.1\r\nHost: a\r\nContent-Length: 5\r\n\r\nhell");
        advance(9_000);
        client.send("o");
        assertThat(client.readUntil("hello"))
                .isEqualTo(ExpectedResponses.text(200, "OK", "hello", ExpectedResponses.ASSIGNED_ID_HEADER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 50", "Transfer-Encoding: chunked"})
    void receivedBytesDoNotRestartTheTimeLimitOfABody(String framing) {
        client.send("POST /echo HTTP/1.1\r\nHost: a\r\nX-Request-Id: r-7\r\n" + framing + "\r\n\r\n");
        advance(5_000);
        client.send("1");
        advance(4_000);
        client.send("1");
        advance(1_500);
        assertThat(client.readToEnd())
                .isEqualTo(ExpectedResponses.problem(
                        408, "Request Timeout", "", ExpectedResponses.CLOSE_HEADER, TOO_SLOW, "r-7"));
    }

    @Test
    void theTimeOfAHandlerDoesNotCount() {
        client.send("GET /later HTTP/1.1\r\nHost: a\r\n\r\n");
        advance(3_600_000);
        later.complete(Response.text(200, "at last"));
        assertThat(client.readUntil("last"))
                .isEqualTo(ExpectedResponses.text(200, "OK", "at last", ExpectedResponses.ASSIGNED_ID_HEADER));
    }

    @Test
    void theTimeToProduceAPieceDoesNotCount() throws Exception {
        client.send("GET /slow HTTP/1.1\r\nHost: a\r\n\r\n");
        pieces.put(Optional.of("one"));
        client.readUntil("one\r\n");
        advance(3_600_000);
        advance(3_600_000);
        pieces.put(Optional.of("two"));
        assertThat(client.readUntil("two\r\n")).isEqualTo("3\r\ntwo\r\n");
        pieces.put(Optional.empty());
        assertThat(client.readUntil("0\r\n\r\n")).isEqualTo("0\r\n\r\n");
    }

    @Test
    void aResponseThatIsNotReadIsReset() {
        client.send("GET /endless HTTP/1.1\r\nHost: a\r\n\r\n");
        endless.awaitStall();
        advance(25_000);
        assertThat(endless.closedBy()).isEmpty();
        advance(3_600_000);
        await().untilAsserted(() -> assertThat(endless.closedBy()).hasSize(1));
        assertThat(client.seesReset()).isTrue();
    }

    @Test
    void readingAResponseExtendsItsTimeLimit() {
        client.send("GET /endless HTTP/1.1\r\nHost: a\r\n\r\n");
        endless.awaitStall();
        client.read(20 * 1024 * 1024); // This extends the time limit by over 20 minutes.
        advance(29_000);
        advance(600_000);
        client.read(1024 * 1024);
        assertThat(endless.closedBy()).isEmpty();
    }

    @Test
    void aClientThatDoesNotCloseAfterAnErrorIsDisconnected() {
        client.send("nonsense\r\n\r\n");
        assertThat(client.readUntil("}")).startsWith("HTTP/1.1 400 ");
        advance(3_000);
        await().until(() -> isRejected("more"));
    }

    @Test
    void aClientThatSendsTooMuchAfterAnErrorIsDisconnected() {
        client.send("nonsense\r\n\r\n");
        await().until(() -> isRejected("x".repeat(2 * 1024 * 1024)));
    }

    @Test
    void aPauseOfTheProcessDoesNotCount() {
        client.send("GET /ping HTTP/1.1\r\nHost: a");
        server.pause(Duration.ofMinutes(1));
        client.send("\r\n\r\n");
        assertThat(client.readUntil("pong")).isEqualTo(ExpectedResponses.PONG);
    }

    /** Returns whether the server has closed the connection, so that sending fails. */
    private boolean isRejected(String bytes) {
        try {
            client.send(bytes);
            return false;
        } catch (RuntimeException e) {
            return true;
        }
    }
}
