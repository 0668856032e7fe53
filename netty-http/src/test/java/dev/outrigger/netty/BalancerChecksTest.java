package dev.outrigger.netty;

import static dev.outrigger.netty.internal.server.ProxyHeaders.V1;
import static dev.outrigger.netty.internal.server.ProxyHeaders.V2_LOCAL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Access;
import dev.outrigger.http.Method;
import dev.outrigger.http.Permission;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.http.auth.CertificateAuth;
import dev.outrigger.netty.internal.server.ProxyHeaders;
import dev.outrigger.netty.internal.server.RawClient;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a whole sidecar gives to requests that follow a PROXY header, or have the name of Envoy's cluster as their host. */
final class BalancerChecksTest {

    private static final String OK = "HTTP/1.1 200 ";
    private static final String BAD_REQUEST = "HTTP/1.1 400 ";
    private static final String FORBIDDEN = "HTTP/1.1 403 ";
    private static final String DETAIL = "the disk of customer 7";
    private static final String TOKEN = "Authorization: Bearer t0ken\r\n";
    private static final List<String> REPORTS = List.of(
            "/health",
            "/health?verbose",
            "/livez?shards=false",
            "/ready",
            "/readyz?verbose&only=disk",
            "/health/checks/disk",
            "/readyz/disk");
    private static final List<String> NO_PROBES = List.of(
            "GET /metrics",
            "OPTIONS /metrics",
            "GET /api/v1/status",
            "GET /",
            "GET /?verbose",
            "GET /page/index.html",
            "GET /redy",
            "GET /%6detrics/",
            "POST /ready",
            "POST /own");

    @TempDir
    private Path directory;

    private final AtomicInteger writes = new AtomicInteger();
    private final OpsSidecarBuilder builder = OpsSidecar.builder("node-1")
            .listen("127.0.0.1", 0)
            .drainDelay(Duration.ZERO)
            .check("disk", CheckOptions.readiness(), () -> HealthResult.degraded(DETAIL))
            .route(Route.get("/own")
                    .access(Access.PROBE)
                    .handledBy(r -> Response.text(
                            200,
                            r.clientAddress().orElseThrow().getHostAddress() + " "
                                    + r.principal().isPresent() + " " + r.canSeeDetails())))
            .route(Route.writing(Method.POST, "/own")
                    .handledBy(r -> Response.text(200, "write " + writes.incrementAndGet())));
    private OpsSidecar sidecar;

    @AfterEach
    void close() {
        sidecar.close();
    }

    @Test
    void aCheckWithAProxyHeaderFollowsTheVerdict() throws Exception {
        start();
        assertThat(send(V2_LOCAL + last("GET /health/quick", "")))
                .startsWith(OK)
                .endsWith("\r\n\r\nOK");
        assertThat(send(V1 + "OPTIONS / HTTP/1.0\r\n\r\n")).startsWith(OK);

        sidecar.drain();

        assertThat(send(V2_LOCAL + last("GET /health/quick", ""))).startsWith("HTTP/1.1 503 ");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProxyHeaderHidesTheDetailsThatTheCallerWouldSee(boolean withAuth) throws Exception {
        if (withAuth) {
            builder.auth(BearerAuth.of("operator", "t0ken", Permission.WRITE));
        }
        start();
        for (String path : REPORTS) {
            String request = last("GET " + path, TOKEN);
            assertThat(send(request)).contains(DETAIL);
            assertThat(send(V1 + request)).startsWith(OK).doesNotContain(DETAIL);
            assertThat(send(V2_LOCAL + "GET /ping HTTP/1.1\r\nHost: a\r\n\r\n" + request))
                    .contains("pong" + OK)
                    .doesNotContain(DETAIL);
        }
        assertThat(send(V1 + last("GET /own", TOKEN))).endsWith("127.0.0.1 false false");
    }

    @Test
    void aProxyHeaderHidesTheListOfShards() throws Exception {
        ShardState shard = ShardState.unreplicated(0, ShardStatus.HEALTHY).withName("customer-7");
        builder.shards(ShardProvider.of(1, () -> List.of(shard)));
        start();
        for (String path : List.of("/health", "/livez?shards=true", "/health?limit=1")) {
            String request = last("GET " + path, "");
            assertThat(send(request)).contains("customer-7");
            assertThat(send(V1 + request)).startsWith(OK).doesNotContain("customer-7");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterAProxyHeaderAllOtherRoutesGive400AndEndTheConnection(boolean withAuth) throws Exception {
        if (withAuth) {
            builder.auth(BearerAuth.of("operator", "t0ken", Permission.WRITE)).anonymous("/metrics");
        }
        start();
        for (String line : NO_PROBES) {
            String request = line + " HTTP/1.1\r\nHost: localhost\r\n" + TOKEN + "\r\n";
            assertThat(send(V1 + request + last("GET /ping", "")))
                    .startsWith(BAD_REQUEST)
                    .contains("The request begins with a PROXY protocol header")
                    .doesNotContain("pong");
            assertThat(send(V2_LOCAL + "GET /ping HTTP/1.1\r\nHost: a\r\n\r\n" + request))
                    .contains("pong" + BAD_REQUEST);
        }
        assertThat(writes).hasValue(0);
    }

    @Test
    void aProtectedProbeStillNeedsATokenAfterAProxyHeader() throws Exception {
        builder.auth(BearerAuth.of("operator", "t0ken", Permission.WRITE)).protectProbes();
        start();

        assertThat(send(V1 + last("GET /ready", ""))).startsWith("HTTP/1.1 401 ");
        assertThat(send(V1 + last("GET /ready", TOKEN))).startsWith(OK).doesNotContain(DETAIL);
    }

    @Test
    void theAllowlistJudgesThePeerAndNoHeader() throws Exception {
        builder.allow("127.0.0.1", "127.0.0.3", "192.0.2.1").trustedProxies("127.0.0.2", "127.0.0.3");
        start();
        String allowed = last("GET /own", "X-Forwarded-For: 192.0.2.1\r\n");
        String stranger = last("GET /own", "X-Forwarded-For: 192.0.2.9\r\n");

        assertThat(sendFrom("127.0.0.1", "PROXY TCP4 192.0.2.9 192.0.2.2 1 2\r\n" + stranger))
                .endsWith("127.0.0.1 false false");
        assertThat(sendFrom("127.0.0.4", V1 + allowed)).startsWith(FORBIDDEN);
        assertThat(sendFrom("127.0.0.2", allowed)).startsWith(OK);
        assertThat(sendFrom("127.0.0.2", V1 + allowed)).startsWith(FORBIDDEN);
        assertThat(sendFrom("127.0.0.3", V1 + stranger)).endsWith("127.0.0.3 false false");
    }

    @Test
    void aProxyHeaderComesBeforeTls() throws Exception {
        builder.tls(tls());
        start();
        SSLContext client = TestCertificates.get().clientWithoutCertificate();
        String ready = last("GET /ready", "");

        for (String header : ProxyHeaders.valid()) {
            assertThat(sendWithTls(client, header, ready)).startsWith(OK).doesNotContain(DETAIL);
        }
        assertThat(sendWithTls(client, "", ready)).contains(DETAIL);
        assertThat(sendWithTls(client, "", V1 + ready)).startsWith(BAD_REQUEST);
        assertThat(send(V1 + ready)).startsWith(BAD_REQUEST).contains("TLS only");
        assertThat(send("PROXY \r\n" + ready)).startsWith(BAD_REQUEST).contains("malformed");
    }

    @Test
    void aCertificateIsStillRequiredAfterAProxyHeaderAndOpensNothingMore() throws Exception {
        TestCertificates certificates = TestCertificates.get();
        Path authority = Files.writeString(directory.resolve("ca.crt"), certificates.chain("ca"));
        builder.tls(tls().trustClients(authority).requireClientCertificate())
                .auth(CertificateAuth.anyTrusted(Permission.WRITE));
        start();
        SSLContext client = certificates.clientWithCertificate("reader");
        String ready = last("GET /ready", "");

        assertThat(sendWithTls(client, V1, ready)).startsWith(OK).doesNotContain(DETAIL);
        assertThat(sendWithTls(client, V1, last("POST /own", ""))).startsWith(BAD_REQUEST);
        assertThatRuntimeException()
                .isThrownBy(() -> sendWithTls(certificates.clientWithoutCertificate(), V1, ready))
                .withCauseInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbound|6001||kv.default.svc.cluster.local", "default/kv/6001/da39a3ee5e", "db:kv:6001"})
    void onlyProbesAcceptTheNameOfACluster(String name) throws Exception {
        start();
        String rest = " HTTP/1.1\r\nHost: " + name + "\r\n\r\n";

        assertThat(send("GET /ping" + rest + last("GET /metrics", ""))).contains("pong" + OK);
        assertThat(send(V2_LOCAL + "GET /health/quick" + rest + last("GET /ping", "")))
                .startsWith(OK);
        for (String line : NO_PROBES) {
            assertThat(send(line + rest)).startsWith(BAD_REQUEST).contains("exactly one valid Host header");
        }
        assertThat(writes).hasValue(0);
    }

    private void start() throws InterruptedException {
        sidecar = builder.start();
        sidecar.runChecks();
    }

    private Tls tls() throws IOException {
        return Tls.pem(
                Files.writeString(
                        directory.resolve("tls.crt"), TestCertificates.get().chain("server")),
                Files.writeString(
                        directory.resolve("tls.key"), TestCertificates.get().key("server")));
    }

    private static String last(String line, String fields) {
        return line + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + fields + "\r\n";
    }

    private String send(String bytes) {
        return sendFrom("127.0.0.1", bytes);
    }

    private String sendFrom(String source, String bytes) {
        try (RawClient client = RawClient.from(source, sidecar.address())) {
            return client.send(bytes).readToEnd();
        }
    }

    private String sendWithTls(SSLContext context, String header, String request) throws IOException {
        int port = sidecar.address().getPort();
        try (Socket plain = new Socket(sidecar.address().getAddress(), port)) {
            plain.getOutputStream().write(header.getBytes(ISO_8859_1));
            try (RawClient client =
                    new RawClient(context.getSocketFactory().createSocket(plain, "localhost", port, true))) {
                return client.send(request).readToEnd();
            }
        }
    }
}
