package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.http.Access;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.netty.internal.server.EventLoopTransport;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.netty.internal.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clients that do more with a TLS session than to send requests, with each transport. */
@ParameterizedClass
@EnumSource(EventLoopTransport.class)
final class TlsSessionTest {

    private static final TestCertificates CERTIFICATES = TestCertificates.get();
    private static final String LARGE = "l".repeat(1024 * 1024);

    @Parameter
    private EventLoopTransport transport;

    private final AtomicInteger waiting = new AtomicInteger();
    private final CompletableFuture<Response> later = new CompletableFuture<>();
    private TestServer server;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Path chain = Files.writeString(directory.resolve("tls.crt"), CERTIFICATES.chain("server"));
        Path key = Files.writeString(directory.resolve("tls.key"), CERTIFICATES.key("server"));
        server = TestServer.withTls(
                TestServer.ALLOW_ALL,
                Tls.pem(chain, key).open(InstantSource.system()),
                transport,
                Route.get("/ping").access(Access.PROBE).handledBy(r -> Response.text(200, "pong")),
                Route.get("/large").handledBy(r -> Response.text(200, LARGE)),
                Route.get("/later").handledBy(r -> {
                    waiting.incrementAndGet();
                    return Response.longPoll(later, () -> {});
                }));
    }

    @AfterEach
    void close() {
        if (server != null) { // Only Linux has epoll.
            server.close();
        }
    }

    private SSLSocket connect(String protocol) throws IOException {
        SSLSocket socket = (SSLSocket) CERTIFICATES
                .clientWithoutCertificate()
                .getSocketFactory()
                .createSocket(server.address().getAddress(), server.address().getPort());
        socket.setEnabledProtocols(new String[] {protocol});
        return socket;
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: a\r\n\r\n";
    }

    @Test
    void aClientThatEndsItsHalfIsAnswered() throws IOException {
        try (RawClient client = new RawClient(connect("TLSv1.3"))) {
            client.send(get("/later") + get("/large") + get("/ping")).endOutput();
            await().until(() -> waiting.get() == 1);
            server.awaitTick();
            later.complete(Response.text(200, "later"));
            assertThat(client.readToEnd()).contains("\r\n\r\nlater", LARGE).endsWith("\r\n\r\npong");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void anIdleClientThatEndsItsHalfIsDisconnected(String protocol) throws IOException {
        try (RawClient client = new RawClient(connect(protocol))) {
            client.send(get("/ping")).readUntil("pong");
            assertThat(client.endOutput().isClosedByServer()).isTrue();
        }
    }

    /** A client of TLS 1.2 could otherwise keep the event loop busy with handshakes. */
    @Test
    void aSecondHandshakeEndsTheConnection() throws IOException {
        try (SSLSocket socket = connect("TLSv1.2");
                RawClient client = new RawClient(socket)) {
            client.send(get("/ping")).readUntil("pong");
            socket.startHandshake();
            assertThat(client.isClosedByServer()).isTrue();
        }
    }
}
