package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.ServerSentEvent;
import dev.outrigger.netty.internal.server.EventLoopTransport;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.RecordingEventFeed;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.netty.internal.server.TestServer;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests event streams over TLS, with each transport. */
@ParameterizedClass
@MethodSource("transports")
@Tag("slow")
final class EventsOverTlsTest {

    private static final TestCertificates CERTIFICATES = TestCertificates.get();

    @Parameter
    private EventLoopTransport transport;

    private final RecordingEventFeed feed = new RecordingEventFeed();
    private TestServer server;
    private RawClient client;

    static Stream<EventLoopTransport> transports() {
        return Stream.of(EventLoopTransport.best(), EventLoopTransport.NIO);
    }

    @BeforeEach
    void subscribe(@TempDir Path directory) throws IOException {
        Path chain = Files.writeString(directory.resolve("tls.crt"), CERTIFICATES.chain("server"));
        Path key = Files.writeString(directory.resolve("tls.key"), CERTIFICATES.key("server"));
        TlsHandlerFactory source = Tls.pem(chain, key).open(InstantSource.system());
        server = TestServer.withTls(
                TestServer.ALLOW_ALL, source, transport, Route.get("/events").handledBy(r -> Response.events(feed)));
        client = new RawClient(CERTIFICATES
                .clientWithoutCertificate()
                .getSocketFactory()
                .createSocket(server.address().getAddress(), server.address().getPort()));
        client.send("GET /events HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("\r\n\r\n");
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private void awaitClosed() {
        await().untilAsserted(() -> assertThat(feed.closedBy()).hasSize(1));
    }

    @Test
    void eventsOfAllSizesArrive() {
        for (int i = 0; i < 10; i++) {
            feed.send(ServerSentEvent.of("small"));
            assertThat(client.readUntil("small\n\n\r\n")).isEqualTo("d\r\ndata: small\n\n\r\n");
            feed.send(ServerSentEvent.of("x".repeat(60 * 1024)));
            assertThat(client.read("f008\r\n\r\n".length() + 0xf008)).startsWith("f008\r\ndata: xx");
            server.awaitTick();
        }
    }

    @Test
    void aDisconnectEndsTheSubscription() {
        client.close();
        awaitClosed();
    }

    @Test
    void aSlowClientIsDisconnected() {
        feed.sendUntilRejected(ServerSentEvent.of("x".repeat(1000)));
        server.awaitTick();
        awaitClosed();
        assertThat(client.seesReset()).isTrue();
    }

    @Test
    void aClientThatReadsNothingForThirtySecondsIsDisconnected() {
        ServerSentEvent event = ServerSentEvent.of("x".repeat(60 * 1024));
        int sent = 0;
        while (sent < 500 && feed.sink(0).send(event)) {
            server.advance(Duration.ofSeconds(31));
            sent++;
        }
        assertThat(sent).isBetween(2, 499);
        awaitClosed();
    }

    @Test
    void closingTheServerEndsAStreamRegularly() {
        server.close(Duration.ofSeconds(10));
        assertThat(client.readToEnd()).isEqualTo("0\r\n\r\n");
        awaitClosed();
    }
}
