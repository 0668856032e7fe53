package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Access;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.netty.SidecarStartException;
import dev.outrigger.netty.internal.http1.RequestSamples;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the main cases with each transport. */
final class TransportTest {

    private static final String LAST = " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
    private static final String LARGE = "l".repeat(1024 * 1024);

    private final AtomicReference<RecordingBodyStream> body = new AtomicReference<>(RecordingBodyStream.of("piece"));
    private final AtomicInteger disconnected = new AtomicInteger();

    static Stream<EventLoopTransport> transports() {
        return Stream.of(EventLoopTransport.best(), EventLoopTransport.NIO);
    }

    private TestServer server(EventLoopTransport transport) {
        Route[] samples = RequestSamples.routes();
        Route[] routes = Stream.concat(
                        Stream.of(samples),
                        Stream.of(
                                Route.get("/large").access(Access.PROBE).handledBy(r -> Response.text(200, LARGE)),
                                Route.get("/stream").handledBy(r -> Response.stream(200, Response.TEXT, body.get())),
                                Route.get("/later")
                                        .handledBy(r -> Response.async(
                                                new CompletableFuture<>(), disconnected::incrementAndGet))))
                .toArray(Route[]::new);
        return TestServer.withTransport(transport, routes);
    }

    @ParameterizedTest
    @MethodSource("transports")
    void everySampleIsAnsweredInOneByteSegmentsToo(EventLoopTransport transport) {
        try (TestServer server = server(transport)) {
            RequestSamples.all()
                    .filter(request -> request.bytes().length() < 300)
                    .forEach(request -> {
                        try (RawClient client = server.connect()) {
                            sendByteByByte(client, request.bytes());
                            assertThat(client.readUntil(" " + request.status() + " "))
                                    .as(request.name())
                                    .startsWith("HTTP/1.1 ");
                        }
                    });
        }
    }

    private static void sendByteByByte(RawClient client, String bytes) {
        try {
            bytes.chars().forEach(b -> client.send(new byte[] {(byte) b}));
        } catch (RuntimeException e) {
            assertThat(e).as("the server has rejected the request").hasCauseInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void smallLargeAndStreamedResponsesArrive(EventLoopTransport transport) {
        try (TestServer server = server(transport)) {
            assertThat(server.exchange("GET /ping" + LAST)).isEqualTo(ExpectedResponses.LAST_PONG);
            assertThat(server.exchange("GET /large" + LAST)
                            .equals(ExpectedResponses.text(200, "OK", LARGE, ExpectedResponses.CLOSE_HEADER)))
                    .isTrue();
            assertThat(server.exchange("GET /stream" + LAST)).endsWith("\r\n5\r\npiece\r\n0\r\n\r\n");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aFailedResponseIsReset(EventLoopTransport transport) {
        body.set(RecordingBodyStream.failingAfter(1, new IOException()));
        try (TestServer server = server(transport);
                RawClient client = server.connect()) {
            assertThat(client.send("GET /stream" + LAST).seesReset()).isTrue();
            await().untilAsserted(() -> assertThat(body.get().closedBy()).hasSize(1));
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aResponseThatIsNotReadIsReset(EventLoopTransport transport) {
        body.set(RecordingBodyStream.endless(16 * 1024));
        try (TestServer server = server(transport);
                RawClient client = server.connect(8 * 1024)) {
            client.send("GET /stream" + LAST);
            body.get().awaitStall();
            server.advance(Duration.ofHours(1));
            assertThat(client.seesReset()).isTrue();
            await().untilAsserted(() -> assertThat(body.get().closedBy()).hasSize(1));
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aDisconnectIsNoticed(EventLoopTransport transport) {
        try (TestServer server = server(transport);
                RawClient client = server.connect()) {
            client.send("GET /later" + LAST);
            server.awaitTick();
            client.reset();
            await().untilAsserted(() -> assertThat(disconnected).hasValue(1));
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void silenceAndErrorsEndTheConnection(EventLoopTransport transport) {
        try (TestServer server = server(transport);
                RawClient silent = server.connect();
                RawClient slow = server.connect().send("GET")) {
            server.advance(Duration.ofSeconds(6));
            assertThat(silent.readToEnd()).isEmpty();
            assertThat(slow.readToEnd()).startsWith("HTTP/1.1 408 ");
            assertThat(server.exchange("nonsense\r\n\r\n" + "x".repeat(100_000)))
                    .startsWith("HTTP/1.1 400 ");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void anAddressInUseIsNamed(EventLoopTransport transport) {
        try (TestServer server = server(transport)) {
            assertThatThrownBy(() -> TestServer.withAddress(server.address(), transport))
                    .isInstanceOf(SidecarStartException.class)
                    .hasMessageContaining(":" + server.address().getPort());
        }
    }
}
