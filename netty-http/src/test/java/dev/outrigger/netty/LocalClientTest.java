package dev.outrigger.netty;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.ops.OptionalRoute;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without authentication, only a local client writes and sees the text of exceptions. */
@EnabledOnOs(OS.LINUX) // Other systems lack 127.0.0.2.
final class LocalClientTest {

    private static final String MESSAGE = "No suitable driver found for jdbc:x?password=hunter2";
    private static final String REMOTE = "X-Forwarded-For: 192.0.2.7";

    @TempDir
    private Path directory;

    private volatile boolean failing = true;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true  | 127.0.0.1 | Accept: */*",
                "true  | 127.0.0.1 | X-Forwarded-For: 127.0.0.1, ::1, [::1]:4711, ::ffff:127.0.0.1",
                "true  | 127.0.0.1 | X-Real-IP: unix:",
                "true  | 127.0.0.1 | Forwarded: for=\"[::1]:4711\";proto=https;by=10.0.0.1, for=127.0.0.1",
                "false | 127.0.0.2 | Accept: */*",
                "false | 127.0.0.2 | X-Forwarded-For: 127.0.0.1",
                "false | 127.0.0.1 | x-forwarded-for: 127.0.0.1, 192.0.2.7",
                "false | 127.0.0.1 | X-Forwarded-For: 192.0.2.7, 127.0.0.1",
                "false | 127.0.0.1 | X-Forwarded-For: unknown",
                "false | 127.0.0.1 | X-Real-IP: 127.0.0.6",
                "false | 127.0.0.1 | Forwarded: proto=https; For=192.0.2.7",
                "false | 127.0.0.1 | Forwarded: for=_hidden",
                "false | 127.0.0.1 | Forwarded: for=127.0.0.1;host=\"open, for=192.0.2.7"
            })
    void theAddressAndTheHeadersDecideWhetherOrNotTheProxyIsTrusted(boolean local, String source, String header)
            throws InterruptedException {
        try (OpsSidecar plain = start(builder());
                OpsSidecar trusting = start(builder().trustedProxies("127.0.0.2"))) {
            assertRights(local, request -> send(plain, source, request, header));
            assertRights(local, request -> send(trusting, source, request, header));
        }
    }

    @Test
    void aTrustedProxyOnLoopbackDoesNotMakeItsClientsLocal() throws InterruptedException {
        try (OpsSidecar sidecar = start(builder().trustedProxies("127.0.0.1"))) {
            assertRights(false, request -> send(sidecar, "127.0.0.1", request, REMOTE));
        }
    }

    /** That is how members on one machine call each other. */
    @Test
    void aClientOfAnotherLoopbackAddressIsLocal() throws InterruptedException {
        try (OpsSidecar sidecar = start(builder().listen("127.0.0.3", 0));
                RawClient client = new RawClient(sidecar.address(), 65_536)) {
            assertThat(client.send(request("POST /write", "Accept: */*")).readToEnd())
                    .endsWith("written");
        }
    }

    @Test
    void aClientOfAUnixSocketIsLocalUnlessItIsAProxy() throws InterruptedException {
        Path socket = directory.resolve("ops.sock");
        try (OpsSidecar sidecar = start(builder().listener(Listener.onUnixSocket(socket)))) {
            assertThat(sidecar.addresses()).hasSize(2);
            assertRights(true, request -> send(socket, request, "Accept: */*"));
            assertRights(false, request -> send(socket, request, REMOTE));
        }
    }

    @Test
    void insecureWritesLetEverybodyWriteButShowNoException() throws InterruptedException {
        try (OpsSidecar sidecar = start(builder().insecureWrites())) {
            assertThat(send(sidecar, "127.0.0.2", "POST /write", REMOTE)).endsWith("written");
            assertThat(send(sidecar, "127.0.0.2", "GET /api/v1/status", REMOTE))
                    .contains("\"may_write\":true", "java.lang.IllegalStateException")
                    .doesNotContain(MESSAGE);
        }
    }

    @Test
    void aTokenCountsFromAnywhereAndBeingLocalThenCountsForNothing() throws InterruptedException {
        try (OpsSidecar sidecar = start(builder()
                .auth(BearerAuth.of("test", "token", Permission.WRITE))
                .enable(OptionalRoute.ADMIN_TRANSITIONS)
                .anonymous("/admin/transitions"))) {
            assertRights(true, request -> send(sidecar, "127.0.0.2", request, "Authorization: Bearer token"));
            assertThat(send(sidecar, "127.0.0.1", "GET /admin/transitions", "Accept: */*"))
                    .contains("java.lang.IllegalStateException")
                    .doesNotContain(MESSAGE);
        }
    }

    @Test
    void aVerifiedCertificateCountsAsAuthentication() throws IOException, InterruptedException {
        TestCertificates certificates = TestCertificates.get();
        Tls tls = Tls.pem(
                        Files.writeString(directory.resolve("tls.crt"), certificates.chain("server")),
                        Files.writeString(directory.resolve("tls.key"), certificates.key("server")))
                .trustClients(Files.writeString(directory.resolve("clients.crt"), certificates.chain("ca")))
                .requireClientCertificate();
        try (OpsSidecar sidecar = start(builder().tls(tls))) {
            assertRights(true, request -> {
                try (RawClient client = new RawClient(certificates
                        .clientWithCertificate("reader")
                        .getSocketFactory()
                        .createSocket("127.0.0.1", sidecar.address().getPort()))) {
                    return client.send(request(request, REMOTE)).readToEnd();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
        }
    }

    @Test
    void anExceptionThatKeepsTheVerdictReachesOnlyLocalProbes() throws InterruptedException {
        failing = false;
        try (OpsSidecar sidecar = start(builder(CheckOptions.readiness().nonCritical()))) {
            assertThat(send(sidecar, "127.0.0.1", "GET /ready", "Accept: */*")).contains("\"message\":\"no pool\"");

            failing = true;
            sidecar.runChecks();

            await().untilAsserted(
                            () -> assertRights(true, request -> send(sidecar, "127.0.0.1", request, "Accept: */*")));
            assertRights(false, request -> send(sidecar, "127.0.0.1", request, REMOTE));
        }
    }

    private static void assertRights(boolean granted, UnaryOperator<String> client) {
        if (granted) {
            assertThat(client.apply("POST /write")).endsWith("written");
            assertThat(client.apply("GET /ready")).contains(MESSAGE, "\"stack\"");
        } else {
            assertThat(client.apply("POST /write"))
                    .startsWith("HTTP/1.1 403 ")
                    .contains("token-file", "insecureWrites()");
            assertThat(client.apply("GET /ready"))
                    .contains("java.lang.IllegalStateException (its message is in the node's log")
                    .doesNotContain(MESSAGE, "\"stack\"");
        }
        assertThat(client.apply("GET /api/v1/status")).contains("\"may_write\":" + granted);
    }

    private OpsSidecarBuilder builder() {
        return builder(CheckOptions.readiness());
    }

    private OpsSidecarBuilder builder(CheckOptions options) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .check("db", options, () -> {
                    if (failing) {
                        throw new IllegalStateException(MESSAGE);
                    }
                    return HealthResult.unhealthy("no pool");
                })
                .route(Route.writing(Method.POST, "/write").handledBy(request -> Response.text(200, "written")));
    }

    private static OpsSidecar start(OpsSidecarBuilder builder) throws InterruptedException {
        OpsSidecar sidecar = builder.start();
        sidecar.runChecks();
        return sidecar;
    }

    private static String request(String request, String header) {
        return request + " HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\nConnection: close\r\n\r\n";
    }

    private static String send(OpsSidecar sidecar, String source, String request, String header) {
        try (RawClient client = RawClient.from(source, sidecar.address())) {
            return client.send(request(request, header)).readToEnd();
        }
    }

    private static String send(Path socket, String request, String header) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            channel.write(ByteBuffer.wrap(request(request, header).getBytes(UTF_8)));
            return new String(Channels.newInputStream(channel).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
