package dev.outrigger.netty;

import static dev.outrigger.health.CheckOptions.readiness;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Access;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.TestCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sidecars that listen on several IP addresses. */
final class ListenerTest {

    private static final TestCertificates CERTIFICATES = TestCertificates.get();
    private static final String OK = "HTTP/1.1 200 OK";
    private static final String NOT_FOUND = "HTTP/1.1 404 Not Found";

    @TempDir
    private Path directory;

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    private static Listener anyPort() {
        return Listener.on("127.0.0.1", 0);
    }

    private Tls withMandatoryCertificates() throws IOException {
        Path chain = Files.writeString(directory.resolve("tls.crt"), CERTIFICATES.chain("server"));
        Path key = Files.writeString(directory.resolve("tls.key"), CERTIFICATES.key("server"));
        Path authorities = Files.writeString(directory.resolve("ca.crt"), CERTIFICATES.chain("ca"));
        return Tls.pem(chain, key).trustClients(authorities).requireClientCertificate();
    }

    private static InetSocketAddress second(OpsSidecar sidecar) {
        return (InetSocketAddress) sidecar.addresses().get(1);
    }

    private static RawClient connect(InetSocketAddress address) {
        return new RawClient(address, 8 * 1024);
    }

    private static String get(RawClient client, String path) {
        return client.send("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
                .readToEnd();
    }

    private static String get(InetSocketAddress address, String path) {
        try (RawClient client = connect(address)) {
            return get(client, path);
        }
    }

    private static String getWithTls(InetSocketAddress address, SSLContext context, String path) {
        try {
            Socket socket = context.getSocketFactory().createSocket(address.getAddress(), address.getPort());
            try (RawClient client = new RawClient(socket)) {
                return get(client, path);
            }
        } catch (IOException | UncheckedIOException e) {
            return "no answer: " + e.getMessage();
        }
    }

    @Test
    void aKubeletWithoutCertificateProbesANodeThatAsksAllOthersForOne() throws IOException {
        try (OpsSidecar sidecar = builder()
                .tls(withMandatoryCertificates())
                .listener(anyPort().probesOnly())
                .start()) {
            assertThat(get(second(sidecar), "/ready")).startsWith(OK);
            assertThat(get(second(sidecar), "/livez")).startsWith(OK);
            assertThat(getWithTls(sidecar.address(), CERTIFICATES.clientWithoutCertificate(), "/ready"))
                    .startsWith("no answer");
            assertThat(getWithTls(sidecar.address(), CERTIFICATES.clientWithCertificate("reader"), "/metrics"))
                    .startsWith(OK);
        }
    }

    @Test
    void aListenerForProbesHasNoOtherRoutes() {
        try (OpsSidecar sidecar = builder()
                .route(Route.get("/both").access(Access.PROBE).handledBy(r -> Response.text(200, "read")))
                .route(Route.writing(Method.POST, "/both").handledBy(r -> Response.text(200, "written")))
                .listener(anyPort().probesOnly())
                .start()) {
            assertThat(get(second(sidecar), "/metrics")).startsWith(NOT_FOUND);
            assertThat(get(second(sidecar), "/api/v1/status")).startsWith(NOT_FOUND);
            assertThat(get(sidecar.address(), "/metrics")).startsWith(OK);
            try (RawClient client = connect(second(sidecar))) {
                assertThat(client.send("POST /both HTTP/1.0\r\nContent-Length: 0\r\n\r\n")
                                .readToEnd())
                        .startsWith("HTTP/1.1 405 ")
                        .contains("\r\nAllow: GET, HEAD, OPTIONS\r\n");
            }
            assertThat(get(sidecar.address(), "/metrics"))
                    .contains("_http_requests_total{route=\"/both\",method=\"POST\",code=\"405\"} 1");
        }
    }

    @Test
    void aListenerForProbesShowsNoDetails() {
        try (OpsSidecar sidecar = builder()
                .check("disk", readiness(), () -> HealthResult.unhealthy("/data/secret is full"))
                .listener(anyPort().probesOnly())
                .start()) {
            await().untilAsserted(
                            () -> assertThat(get(sidecar.address(), "/ready")).contains("disk", "secret"));
            assertThat(get(second(sidecar), "/ready")).contains("disk").doesNotContain("secret");
        }
    }

    @Test
    void eachListenerHasItsOwnAllowlist() {
        try (OpsSidecar sidecar = builder()
                .allow("127.0.0.1")
                .listener(anyPort().allow("127.0.0.2"))
                .start()) {
            assertThat(get(sidecar.address(), "/livez")).startsWith(OK);
            assertThat(get(second(sidecar), "/livez")).startsWith("HTTP/1.1 403 ");
            try (RawClient other = RawClient.from("127.0.0.2", second(sidecar))) {
                assertThat(get(other, "/livez")).startsWith(OK);
            }
        }
    }

    /** Returns the status line that a client at this address gets from the second listener. */
    private static String statusFrom(String client, OpsSidecar sidecar) {
        try (RawClient raw = RawClient.from(
                client, new InetSocketAddress("127.0.0.1", second(sidecar).getPort()))) {
            return get(raw, "/livez").lines().findFirst().orElseThrow();
        }
    }

    @Test
    void aListenerThatOtherMachinesCanReachInheritsTheAllowlist() {
        try (OpsSidecar sidecar =
                builder().listener(Listener.on("0.0.0.0", 0)).allow("127.0.0.1").start()) {
            assertThat(statusFrom("127.0.0.1", sidecar)).isEqualTo(OK);
            assertThat(statusFrom("127.0.0.2", sidecar)).isEqualTo("HTTP/1.1 403 Forbidden");
        }
    }

    @Test
    void aListenerOnLoopbackOrForProbesOrWithItsOwnAllowlistInheritsNone() {
        Listener everywhere = Listener.on("0.0.0.0", 0);
        for (Listener listener : List.of(anyPort(), everywhere.probesOnly(), everywhere.allow("127.0.0.2"))) {
            try (OpsSidecar sidecar =
                    builder().allow("127.0.0.1").listener(listener).start()) {
                assertThat(statusFrom("127.0.0.2", sidecar)).isEqualTo(OK);
            }
        }
    }

    @Test
    void aListenerMustNotSpareOtherMachinesTheRequiredCertificate() throws IOException {
        Tls required = withMandatoryCertificates();
        Tls serverOnly = Tls.pem(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        Listener everywhere = Listener.on("0.0.0.0", 0);
        for (Listener listener : List.of(everywhere, everywhere.tls(serverOnly), everywhere.allow("10.0.0.0/8"))) {
            assertThatThrownBy(builder().tls(required).insecureWrites().listener(listener)::start)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("The sidecar does not listen on 0.0.0.0:0, since other machines would need"
                            + " no client certificate there");
        }
    }

    @Test
    void besideRequiredCertificatesAListenerMayBeLocalOrForProbesOrRequireACertificateOrAToken() throws IOException {
        Tls required = withMandatoryCertificates();
        Listener everywhere = Listener.on("0.0.0.0", 0);
        for (OpsSidecarBuilder builder : List.of(
                builder().listener(anyPort()),
                builder().listener(everywhere.probesOnly()),
                builder().listener(everywhere.tls(required)).insecureWrites(),
                builder().listener(everywhere).auth(BearerAuth.of("reader", "read-me", Permission.READ)))) {
            builder.route(Route.writing(Method.POST, "/write").handledBy(r -> Response.text(200, "written")));
            try (OpsSidecar sidecar = builder.tls(required).start()) {
                assertThat(sidecar.addresses()).hasSize(2);
            }
        }
    }

    @Test
    void eachListenerHasItsOwnTls() throws IOException {
        try (OpsSidecar sidecar =
                builder().listener(anyPort().tls(withMandatoryCertificates())).start()) {
            assertThat(get(sidecar.address(), "/metrics")).contains("outrigger_certificate_remaining_seconds ");
            assertThat(get(second(sidecar), "/metrics")).startsWith("HTTP/1.1 400 ");
            assertThat(getWithTls(second(sidecar), CERTIFICATES.clientWithCertificate("reader"), "/metrics"))
                    .startsWith(OK);
        }
    }

    @Test
    void allListenersAskForTheSameTokens() {
        try (OpsSidecar sidecar = builder()
                .auth(BearerAuth.of("reader", "read-me", Permission.READ))
                .listener(anyPort())
                .start()) {
            assertThat(get(second(sidecar), "/metrics")).startsWith("HTTP/1.1 401 ");
            assertThat(get(second(sidecar), "/livez")).startsWith(OK);
        }
    }

    @Test
    void manyConnectionsToOneAddressCloseNoneToAnother() {
        try (OpsSidecar sidecar =
                builder().listener(anyPort().maxConnections(2)).start()) {
            assertThatOneIsKept(second(sidecar), sidecar.address(), 300);
            assertThatOneIsKept(sidecar.address(), second(sidecar), 20);
        }
    }

    private static void assertThatOneIsKept(InetSocketAddress quiet, InetSocketAddress busy, int count) {
        List<RawClient> clients = new ArrayList<>();
        try (RawClient kept = connect(quiet)) {
            assertThat(kept.send("GET /ping HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("pong"))
                    .startsWith(OK);
            for (int i = 0; i < count; i++) {
                RawClient client = connect(busy);
                clients.add(client);
                assertThat(client.send("GET /ping HTTP/1.1\r\nHost: a\r\n\r\n").readUntil("pong"))
                        .startsWith(OK);
            }
            assertThat(clients.get(0).isClosedByServer()).isTrue();
            assertThat(get(kept, "/ping")).startsWith(OK);
        } finally {
            clients.forEach(RawClient::close);
        }
    }

    @Test
    void writesOfOtherMachinesNeedAuthentication() {
        OpsSidecarBuilder open = builder()
                .insecureWrites()
                .route(Route.writing(Method.POST, "/write").handledBy(r -> Response.text(200, "written")))
                .listener(Listener.on("0.0.0.0", 0));
        assertThatThrownBy(open::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(
                        "The sidecar does not listen on 0.0.0.0:0, since other machines could call its routes"
                                + " that write without authentication. Set token-file or auth(...), or use a loopback"
                                + " address, or make the listener probesOnly().");
    }

    @Test
    void noAddressStaysOpenIfOneIsInUse() throws IOException {
        try (OpsSidecar other = builder().start()) {
            InetSocketAddress free = freeAddress();
            OpsSidecarBuilder second = OpsSidecar.builder("node-2")
                    .listen("127.0.0.1", free.getPort())
                    .listener(Listener.on("127.0.0.1", other.address().getPort()));
            assertThatThrownBy(second::start)
                    .isInstanceOf(SidecarStartException.class)
                    .hasMessageStartingWith("The sidecar cannot listen on 127.0.0.1:"
                            + other.address().getPort() + ": the port is in use.");
            assertThatThrownBy(() -> connect(free)).isInstanceOf(UncheckedIOException.class);
        }
    }

    private static InetSocketAddress freeAddress() {
        try (OpsSidecar sidecar = builder().start()) {
            return sidecar.address();
        }
    }

    @Test
    void wrongSettingsAreNamed() {
        assertThatThrownBy(() -> Listener.on("127.0.0.1", 65_536)).hasMessage("port: 65536 (expected: 0 to 65535)");
        assertThatThrownBy(() -> anyPort().maxConnections(0)).hasMessage("max connections: 0 (expected: 1 to 128)");
        assertThatThrownBy(() -> anyPort().allow("10.0.0.0/33")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Listener.onUnixSocket(Path.of("x".repeat(97))))
                .hasMessageContaining("at most 96 bytes");
        assertThatThrownBy(() -> Listener.onUnixSocket(Path.of("s")).allow("10.0.0.1"))
                .hasMessage("allow: 10.0.0.1 (expected: the mode of the file instead, for s)");
        OpsSidecarBuilder tooMany = builder()
                .listener(anyPort().maxConnections(100))
                .listener(anyPort().maxConnections(29));
        assertThatThrownBy(tooMany::start).hasMessageStartingWith("max connections of all listeners: 129");
    }
}
