package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.file.WatchedResource;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Access;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Principal;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.http.auth.CertificateAuth;
import dev.outrigger.netty.internal.server.AccessControl;
import dev.outrigger.netty.internal.server.AddressFilter;
import dev.outrigger.netty.internal.server.EventLoopTransport;
import dev.outrigger.netty.internal.server.ExpectedResponses;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.RecordingBodyStream;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.netty.internal.server.TestServer;
import dev.outrigger.netty.internal.server.TlsHandlerFactory;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a port with TLS. */
final class TlsTest {

    private static final TestCertificates CERTIFICATES = TestCertificates.get();
    private static final String LAST = " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
    private static final String NEXT = " HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final String LARGE = "l".repeat(1024 * 1024);

    private static final Authenticator AUTH = BearerAuth.of("token", "token", Permission.WRITE)
            .or(CertificateAuth.named("reader", Permission.READ).and("spiffe://tests/writer", Permission.WRITE));

    @TempDir
    private Path directory;

    private Path chain;
    private Path key;
    private Path authorities;
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicReference<RecordingBodyStream> body = new AtomicReference<>(RecordingBodyStream.of("piece"));

    @BeforeEach
    void writeFiles() throws IOException {
        chain = Files.writeString(directory.resolve("tls.crt"), CERTIFICATES.chain("server"));
        key = Files.writeString(directory.resolve("tls.key"), CERTIFICATES.key("server"));
        authorities = Files.writeString(directory.resolve("ca.crt"), CERTIFICATES.chain("ca"));
    }

    private Route[] routes() {
        return new Route[] {
            Route.get("/ping").access(Access.PROBE).handledBy(r -> Response.text(200, "pong")),
            Route.get("/who").handledBy(r -> Response.text(200, name(r.principal()))),
            Route.get("/probed-by").access(Access.PROBE).handledBy(r -> Response.text(200, name(r.principal()))),
            Route.writing(Method.POST, "/write").handledBy(r -> Response.text(200, "written")),
            Route.get("/large").access(Access.PROBE).handledBy(r -> Response.text(200, LARGE)),
            Route.get("/stream").access(Access.PROBE).handledBy(r -> Response.stream(200, Response.TEXT, body.get()))
        };
    }

    private static String name(Optional<Principal> principal) {
        return principal.map(Principal::name).orElse("nobody");
    }

    private Tls withClients() {
        return Tls.pem(chain, key).trustClients(authorities);
    }

    private TlsHandlerFactory source(Tls settings) {
        return settings.open(InstantSource.system(), nanos::get);
    }

    private void trustAnotherAuthority(TlsHandlerFactory source) throws IOException {
        Files.writeString(authorities, CERTIFICATES.chain("other-ca"));
        source.watchedFiles().forEach(WatchedResource::refresh);
        nanos.addAndGet(Duration.ofSeconds(5).toNanos());
        source.watchedFiles().forEach(WatchedResource::refresh);
    }

    private TestServer server(TlsHandlerFactory source, EventLoopTransport transport) {
        return TestServer.withTls(
                new AccessControl(AddressFilter.NONE, Optional.of(AUTH), false, Set.of(), "test"),
                source,
                transport,
                routes());
    }

    private TestServer server(Tls settings) {
        return server(source(settings), EventLoopTransport.best());
    }

    private static RawClient connect(TestServer server, SSLContext client, String... protocols) {
        try {
            SSLSocket socket = (SSLSocket) client.getSocketFactory()
                    .createSocket(
                            server.address().getAddress(), server.address().getPort());
            if (protocols.length > 0) {
                socket.setEnabledProtocols(protocols);
            }
            return new RawClient(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String answer(TestServer server, SSLContext client, String request) {
        try (RawClient raw = connect(server, client)) {
            return raw.send(request).readToEnd();
        }
    }

    private static String nameOfServer(TestServer server) throws IOException {
        try (SSLSocket socket = (SSLSocket) CERTIFICATES
                .clientWithoutCertificate()
                .getSocketFactory()
                .createSocket(server.address().getAddress(), server.address().getPort())) {
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getSubjectX500Principal()
                    .getName();
        }
    }

    static Stream<EventLoopTransport> transports() {
        return Stream.of(EventLoopTransport.best(), EventLoopTransport.NIO);
    }

    @ParameterizedTest
    @MethodSource("transports")
    void smallLargeAndStreamedResponsesArrive(EventLoopTransport transport) {
        try (TestServer server = server(source(Tls.pem(chain, key)), transport)) {
            assertThat(answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /ping" + LAST))
                    .isEqualTo(ExpectedResponses.LAST_PONG);
            assertThat(answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /large" + LAST)
                            .equals(ExpectedResponses.text(200, "OK", LARGE, ExpectedResponses.CLOSE_HEADER)))
                    .isTrue();
            assertThat(answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /stream" + LAST))
                    .endsWith("\r\n5\r\npiece\r\n0\r\n\r\n");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aConnectionIsKept(EventLoopTransport transport) {
        try (TestServer server = server(source(Tls.pem(chain, key)), transport);
                RawClient client = connect(server, CERTIFICATES.clientWithoutCertificate())) {
            for (int i = 0; i < 20; i++) {
                assertThat(client.send("GET /ping" + NEXT).readUntil("pong")).startsWith("HTTP/1.1 200 ");
            }
            assertThat(client.send(("GET /ping" + NEXT).repeat(50) + "GET /ping" + LAST)
                            .readToEnd()
                            .split("pong"))
                    .hasSize(51);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void tls12And13AreSupported(String protocol) {
        try (TestServer server = server(withClients());
                RawClient client = connect(server, CERTIFICATES.clientWithCertificate("reader"), protocol)) {
            assertThat(client.send("GET /who" + LAST).readToEnd()).endsWith("\r\n\r\nreader");
        }
    }

    @Test
    void aHostThatUsesTheNameOfTheCertificateCheckDoesNotStart() {
        OpsSidecarBuilder builder = OpsSidecar.builder("n1")
                .listen("127.0.0.1", 0)
                .check("tls-certificate", CheckOptions.readiness(), HealthResult::healthy)
                .tls(Tls.pem(chain, key));

        assertThatThrownBy(builder::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("'tls-certificate'", "Give yours another name.");
    }

    @Test
    void olderVersionsAreNotSupported() {
        assertThat(source(Tls.pem(chain, key))
                        .newHandler(ByteBufAllocator.DEFAULT)
                        .engine()
                        .getEnabledProtocols())
                .containsExactlyInAnyOrder("TLSv1.2", "TLSv1.3");
    }

    @Test
    void theJavaClientIsServed() throws Exception {
        try (TestServer server = server(withClients())) {
            HttpClient client = HttpClient.newBuilder()
                    .sslContext(CERTIFICATES.clientWithCertificate("reader"))
                    .build();
            for (int i = 0; i < 3; i++) {
                HttpRequest request = HttpRequest.newBuilder(URI.create(
                                "https://localhost:" + server.address().getPort() + "/who"))
                        .build();
                assertThat(client.send(request, BodyHandlers.ofString()).body()).isEqualTo("reader");
            }
        }
    }

    @Test
    void aCertificateIsAPrincipalWithItsPermission() {
        try (TestServer server = server(withClients())) {
            assertThat(answer(server, CERTIFICATES.clientWithCertificate("reader"), "GET /who" + LAST))
                    .endsWith("\r\n\r\nreader");
            assertThat(answer(server, CERTIFICATES.clientWithCertificate("reader"), "GET /probed-by" + LAST))
                    .endsWith("\r\n\r\nreader");
            assertThat(answer(server, CERTIFICATES.clientWithCertificate("reader"), "POST /write" + LAST))
                    .startsWith("HTTP/1.1 403 ");
            assertThat(answer(server, CERTIFICATES.clientWithCertificate("writer"), "POST /write" + LAST))
                    .endsWith("written");
        }
    }

    @Test
    void aTokenIsAcceptedToo() {
        try (TestServer server = server(withClients())) {
            String token = " HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer token\r\nConnection: close\r\n\r\n";
            assertThat(answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /who" + token))
                    .endsWith("\r\n\r\ntoken");
            assertThat(answer(server, CERTIFICATES.clientWithCertificate("reader"), "POST /write" + token))
                    .endsWith("written");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"stranger", "expired", "server"})
    void aCertificateThatIsNotTrustedOrHasNoPermissionIsIgnored(String alias) {
        try (TestServer server = server(withClients())) {
            assertThat(answer(server, CERTIFICATES.clientWithCertificate(alias), "GET /ping" + LAST))
                    .isEqualTo(ExpectedResponses.LAST_PONG);
            assertThat(answer(server, CERTIFICATES.clientWithCertificate(alias), "GET /probed-by" + LAST))
                    .endsWith("nobody");
            assertThat(answer(server, CERTIFICATES.clientWithCertificate(alias), "GET /who" + LAST))
                    .startsWith("HTTP/1.1 401 ");
        }
    }

    @Test
    void aProbeNeedsNoCertificate() {
        try (TestServer server = server(withClients())) {
            assertThat(answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /ping" + LAST))
                    .isEqualTo(ExpectedResponses.LAST_PONG);
            assertThat(answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /who" + LAST))
                    .startsWith("HTTP/1.1 401 ")
                    .contains("WWW-Authenticate: Bearer realm=\"test\"");
        }
    }

    @Test
    void aRequiredCertificateIsRequiredFromEveryClient() {
        try (TestServer server = server(withClients().requireClientCertificate())) {
            assertThat(answer(server, CERTIFICATES.clientWithCertificate("reader"), "GET /ping" + LAST))
                    .isEqualTo(ExpectedResponses.LAST_PONG);
            for (SSLContext client : new SSLContext[] {
                CERTIFICATES.clientWithoutCertificate(),
                CERTIFICATES.clientWithCertificate("stranger"),
                CERTIFICATES.clientWithCertificate("expired")
            }) {
                assertThatThrownBy(() -> answer(server, client, "GET /ping" + LAST))
                        .isInstanceOf(UncheckedIOException.class)
                        .hasCauseInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void plainTextIsAnsweredInPlainText() {
        try (TestServer server = server(Tls.pem(chain, key))) {
            assertThat(server.exchange("GET /ping" + LAST))
                    .startsWith("HTTP/1.1 400 Bad Request\r\n")
                    .contains("{\"error\":\"This port speaks TLS only. Use https:// in the URL.\",\"status\":400,");
            assertThat(server.exchange("x".repeat(100_000))).startsWith("HTTP/1.1 400 ");
            assertThat(answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /ping" + LAST))
                    .isEqualTo(ExpectedResponses.LAST_PONG);
        }
    }

    @Test
    void aTlsClientOnAPlainTextPortFails() {
        try (TestServer server = TestServer.withRoutes(routes())) {
            assertThatThrownBy(() -> answer(server, CERTIFICATES.clientWithoutCertificate(), "GET /ping" + LAST))
                    .hasCauseInstanceOf(SSLException.class);
            assertThat(server.exchange("GET /ping" + LAST)).isEqualTo(ExpectedResponses.LAST_PONG);
        }
    }

    @Test
    void garbageAfterTheFirstByteEndsTheConnection() {
        try (TestServer server = server(Tls.pem(chain, key));
                RawClient client = server.connect()) {
            client.send("\u0016nonsense".repeat(100));
            await().until(client::isClosedByServer); // The server may send an alert before it closes.
        }
    }

    @Test
    void theTimeLimitForTheFirstHeaderIncludesTheHandshake() {
        try (TestServer server = server(Tls.pem(chain, key));
                RawClient silent = server.connect();
                RawClient slow = server.connect().send("\u0016\u0003\u0001\u0001\u0000");
                RawClient idle =
                        connect(server, CERTIFICATES.clientWithoutCertificate()).send("GET /pi")) {
            for (int i = 0; i < 50; i++) {
                server.awaitTick(); // A handshake needs several messages.
            }
            server.advance(Duration.ofSeconds(6));
            assertThat(silent.readToEnd()).isEmpty();
            assertThat(slow.isClosedByServer() || slow.readToEnd().length() < 100)
                    .isTrue();
            assertThat(idle.readToEnd()).startsWith("HTTP/1.1 408 ");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aMalformedRequestGetsAResponse(EventLoopTransport transport) {
        try (TestServer server = server(source(Tls.pem(chain, key)), transport)) {
            for (String protocol : new String[] {"TLSv1.2", "TLSv1.3"}) {
                try (RawClient client = connect(server, CERTIFICATES.clientWithoutCertificate(), protocol)) {
                    client.send("nonsense\r\n\r\n" + "x".repeat(100_000));
                    assertThat(client.readToEnd()).startsWith("HTTP/1.1 400 ").endsWith("}\n");
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aResponseThatIsNotReadIsReset(EventLoopTransport transport) {
        body.set(RecordingBodyStream.endless(16 * 1024));
        try (TestServer server = server(source(Tls.pem(chain, key)), transport);
                RawClient client = connect(server, CERTIFICATES.clientWithoutCertificate())) {
            client.send("GET /stream" + LAST);
            await().until(() -> body.get().readCount() > 20);
            AtomicReference<Integer> before = new AtomicReference<>(-1);
            await().pollInterval(Duration.ofMillis(100)).until(() -> {
                int asked = body.get().readCount();
                return before.getAndSet(asked) == asked;
            });
            server.advance(Duration.ofHours(1));
            await().untilAsserted(() -> assertThat(body.get().closedBy()).hasSize(1));
            assertThat(client.seesReset()).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void aTruncatedResponseIsReset(EventLoopTransport transport) {
        body.set(RecordingBodyStream.failingAfter(1, new IOException()));
        try (TestServer server = server(source(Tls.pem(chain, key)), transport);
                RawClient client = connect(server, CERTIFICATES.clientWithoutCertificate())) {
            assertThat(client.send("GET /stream" + LAST).seesReset()).isTrue();
        }
    }

    @Test
    void aNewCertificateIsForNewConnections() throws IOException {
        TlsHandlerFactory source = source(Tls.pem(chain, key));
        try (TestServer server = server(source, EventLoopTransport.best());
                RawClient open = connect(server, CERTIFICATES.clientWithoutCertificate())) {
            assertThat(open.send("GET /ping" + NEXT).readUntil("pong")).isNotEmpty();
            Files.writeString(chain, CERTIFICATES.chain("renewed"));
            Files.writeString(key, CERTIFICATES.key("renewed"));
            source.watchedFiles().forEach(WatchedResource::refresh);
            assertThat(nameOfServer(server)).isEqualTo("CN=renewed");
            assertThat(open.send("GET /ping" + NEXT).readUntil("pong")).startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void aCertificateWithoutItsKeyChangesNothing() throws IOException {
        TlsHandlerFactory source = source(Tls.pem(chain, key));
        WatchedResource watched = source.watchedFiles().get(0);
        try (TestServer server = server(source, EventLoopTransport.best())) {
            Files.writeString(chain, CERTIFICATES.chain("renewed"));
            watched.refresh();
            watched.refresh();
            assertThat(watched.isStale()).isTrue();
            assertThat(watched.failures()).isEqualTo(1);
            assertThat(nameOfServer(server)).isEqualTo("CN=localhost");
            Files.writeString(key, CERTIFICATES.key("renewed"));
            watched.refresh();
            assertThat(watched.isStale()).isFalse();
            assertThat(nameOfServer(server)).isEqualTo("CN=renewed");
        }
    }

    @Test
    void aConnectionDoesNotOutliveTheTrustInIt() throws IOException {
        TlsHandlerFactory source = source(withClients());
        try (TestServer server = server(source, EventLoopTransport.best());
                RawClient open = connect(server, CERTIFICATES.clientWithCertificate("reader"))) {
            assertThat(open.send("GET /who" + NEXT).readUntil("reader")).startsWith("HTTP/1.1 200 ");
            trustAnotherAuthority(source);
            assertThat(open.send("GET /who" + LAST).readToEnd()).startsWith("HTTP/1.1 401 ");
            assertThat(answer(server, CERTIFICATES.clientWithCertificate("stranger"), "GET /who" + LAST))
                    .endsWith("reader");
        }
    }

    @Test
    void aConnectionEndsWhenItsRequiredCertificateIsNotTrustedAnyMore() throws IOException {
        TlsHandlerFactory source = source(withClients().requireClientCertificate());
        try (TestServer server = server(source, EventLoopTransport.best());
                RawClient open = connect(server, CERTIFICATES.clientWithCertificate("writer"))) {
            assertThat(open.send("POST /write" + NEXT).readUntil("written")).startsWith("HTTP/1.1 200 ");
            trustAnotherAuthority(source);
            assertThat(open.send("POST /write" + NEXT).readToEnd()).isEmpty();
        }
    }

    @Test
    void aConnectionEndsWhenItsRequiredCertificateExpires() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        TlsHandlerFactory source = withClients().requireClientCertificate().open(now::get);
        try (TestServer server = server(source, EventLoopTransport.best());
                RawClient open = connect(server, CERTIFICATES.clientWithCertificate("reader"))) {
            assertThat(open.send("GET /ping" + NEXT).readUntil("pong")).startsWith("HTTP/1.1 200 ");
            now.set(now.get().plus(Duration.ofDays(3)));
            assertThat(open.send("GET /ping" + NEXT).readToEnd()).isEmpty();
        }
    }

    @Test
    void keyStoresAreSupported() throws Exception {
        Path file = directory.resolve("server.p12");
        try (var out = Files.newOutputStream(file)) {
            CERTIFICATES.keyStore("server").store(out, TestCertificates.PASSWORD);
        }
        for (Tls settings : new Tls[] {
            Tls.keyStore(file, TestCertificates.PASSWORD),
            Tls.keyStore(CERTIFICATES.keyStore("server"), TestCertificates.PASSWORD)
                    .trustClients(CERTIFICATES.trustStore("ca"))
        }) {
            try (TestServer server = server(settings)) {
                assertThat(nameOfServer(server)).isEqualTo("CN=localhost");
            }
        }
        assertThat(source(Tls.keyStore(CERTIFICATES.keyStore("server"), TestCertificates.PASSWORD))
                        .watchedFiles())
                .isEmpty();
    }

    @Test
    void aDrainingServerClosesConnectionsWithCloseNotify() {
        try (TestServer server = server(Tls.pem(chain, key));
                RawClient client = connect(server, CERTIFICATES.clientWithoutCertificate())) {
            client.send("GET /ping" + NEXT).readUntil("pong");
            server.drain();
            assertThat(client.send("GET /ping" + NEXT).readToEnd()).isEqualTo(ExpectedResponses.LAST_PONG);
        }
    }
}
