package dev.outrigger.internal.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.secrets.SecretValue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.security.cert.CertificateExpiredException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerSummaryCheckTest {

    private static final MemberSummary SUMMARY = new MemberSummary(
            OverallStatus.DEGRADED,
            "Failing check: disk",
            false,
            Optional.of(new ShardSummary(
                    9, ShardIdSet.parse("0-3,7"), ShardIdSet.parse("7"), ShardIdSet.NONE, new TreeMap<>())),
            Optional.of(new MemberDetails(
                    false,
                    true,
                    2,
                    Optional.of(true),
                    List.of(
                            new MemberProblem("check:disk", "nearly full", "Free space", ""),
                            new MemberProblem(
                                    "shards",
                                    "none",
                                    "",
                                    "",
                                    Optional.of(new MemberProblem.Since(Instant.EPOCH, true)))),
                    ShardIdSet.parse("0-1,7"),
                    Optional.empty(),
                    false)));

    private ServerSocket peer;

    @BeforeEach
    void listen() throws IOException {
        peer = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        peer.close();
    }

    @Test
    void aSummaryIsSentOnceAndThenOnlyConfirmed() throws Exception {
        PeerSummaryCheck check = check("/ops/", PeerCredentials.ofToken(() -> SecretValue.of("s3cret")));
        CompletableFuture<String> asked = answer("HTTP/1.1 200 OK\r\nETag: \"x-1\"\r\n" + withLength(SUMMARY));
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
        assertThat(asked.join())
                .isEqualTo("GET /ops/cluster/summary HTTP/1.1\r\nHost: 127.0.0.1:" + peer.getLocalPort()
                        + "\r\nUser-Agent: outrigger\r\nConnection: close\r\nAuthorization: Bearer s3cret\r\n\r\n");
        assertThat(check.latest()).isEqualTo(new PeerHealth(true, Optional.of(SUMMARY), Optional.empty()));

        asked = answer("HTTP/1.1 304 Not Modified\r\n\r\n");
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
        assertThat(asked.join()).contains("\r\nIf-None-Match: \"x-1\"\r\n");
        assertThat(check.latest().refusal()).isEmpty();
    }

    @Test
    void aPeerOfAnOlderVersionTakesTrafficIfItIsReady() {
        JsonObject details = JsonReader.object("{\"ready\":true,\"leading\":2,\"problems\":[]}".getBytes(US_ASCII));
        assertThat(MemberDetails.read(details).takesTraffic()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1 200 OK, HEALTHY, this node cannot read its answer, no proxy changes",
        "HTTP/1.0 200, HEALTHY, this node cannot read its answer, no proxy changes",
        "HTTP/1.1 401 Unauthorized, HEALTHY, does not accept this node's credentials (401), Give this node a token",
        "HTTP/1.1 403 Forbidden, HEALTHY, denies this node access (403), read permission",
        "HTTP/1.1 404 Not Found, HEALTHY, has no route /cluster/summary (404), path prefix",
        "HTTP/1.1 503 Service Unavailable, UNHEALTHY, fails with status 503, overload"
    })
    void aPeerThatTellsNoHealthMayBeReachable(String statusLine, HealthStatus verdict, String cause, String action)
            throws Exception {
        CompletableFuture<String> asked = answer(statusLine + "\r\n\r\n");
        PeerSummaryCheck check = check("", PeerCredentials.none());
        HealthResult result = check.check();
        assertThat(result.status()).isEqualTo(verdict);
        PeerFault fault = check.latest().refusal().orElseThrow();
        assertThat(check.latest()).isEqualTo(new PeerHealth(true, Optional.empty(), Optional.of(fault)));
        assertThat(fault.cause()).endsWith(cause);
        assertThat(fault.action()).contains(action);
        asked.join();
    }

    @Test
    void aPeerThatRefusesIsAskedForItsSummaryEachHalfMinute() throws Exception {
        PeerSummaryCheck check = check("", PeerCredentials.none());
        CompletableFuture<String> asked = answer("HTTP/1.1 404 Not Found\r\n\r\n");
        check.check();
        assertThat(asked.join()).startsWith("GET /cluster/summary ");
        for (int i = 0; i < 14; i++) {
            asked = answer("HTTP/1.1 200 OK\r\n\r\npong");
            assertThat(check.check()).isEqualTo(HealthResult.healthy());
            assertThat(asked.join()).startsWith("GET /ping ");
        }
        asked = answer("HTTP/1.1 200 OK\r\n" + withLength(SUMMARY));
        check.check();
        assertThat(asked.join()).startsWith("GET /cluster/summary ");
        assertThat(check.latest().summary()).hasValue(SUMMARY);
    }

    @Test
    void withoutATokenAPeerIsOnlyPinged() throws Exception {
        PeerSummaryCheck check = check("", PeerCredentials.ofToken(() -> SecretValue.of("a\r\nX: b")));
        CompletableFuture<String> asked = answer("HTTP/1.1 200 OK\r\n\r\npong");
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
        assertThat(asked.join()).startsWith("GET /ping ").doesNotContain("X: b");
        assertThat(check.latest().refusal()).hasValue(PeerFault.NO_TOKEN);
    }

    @ParameterizedTest
    @CsvSource({"SSH-2.0-OpenSSH", "HTTP/1.1 200OK", "''"})
    void whatIsNoHttpIsAFailure(String line) throws Exception {
        CompletableFuture<String> asked = answer(line + "\r\n\r\n");
        assertThat(check("", PeerCredentials.none()).check().message().orElseThrow())
                .startsWith("The member does not answer, because its port sends no complete HTTP answer.");
        asked.join();
    }

    @Test
    void aClosedPortIsAFailureThatIsNamedWithItsRemedy() throws Exception {
        PeerSummaryCheck check = check("", PeerCredentials.none());
        peer.close();

        assertThat(check.check().message().orElseThrow())
                .startsWith("The member does not answer, because the connection is refused. Start the member.");
        assertThat(check.lastFailure().cause()).isEqualTo("the connection is refused");
    }

    @Test
    void aConnectionThatAFirewallForbidsIsNoMatterOfFilePermissions() {
        assertThat(PeerFault.of(new SocketException("Operation not permitted")).action())
                .contains("firewall")
                .doesNotContain("owner");
    }

    @Test
    void nobodyIsToldToStartAMemberThatIsSlowOrHasABadCertificate() {
        IOException untrusted = new SSLHandshakeException("canary");
        untrusted.initCause(new CertificateExpiredException("canary"));

        assertThat(PeerFault.of(new SocketTimeoutException("canary"))).isEqualTo(PeerFault.TIMEOUT);
        assertThat(PeerFault.of(untrusted).explainSilence())
                .contains("does not accept its certificate", "must not have expired")
                .doesNotContain("Start", "canary");
        assertThat(PeerFault.of(new SSLHandshakeException("canary")).explainSilence())
                .contains("the TLS handshake has failed", "client certificate")
                .doesNotContain("Start", "canary");
    }

    @Test
    void anEndlessLineIsNotReadToItsEnd() throws Exception {
        CompletableFuture<String> asked = answer("x".repeat(10_000_000));
        assertThat(check("", PeerCredentials.none()).check().message().orElseThrow())
                .startsWith("The member does not answer, because its port sends no complete HTTP answer.");
        asked.join();
    }

    @Test
    void aSummaryOfAGigabyteIsNotRead() throws Exception {
        CompletableFuture<String> asked =
                answer("HTTP/1.1 200 OK\r\nContent-Length: 1000000000\r\n\r\n" + "{".repeat(1_000));
        PeerSummaryCheck check = check("", PeerCredentials.none());
        assertThat(check.check()).isEqualTo(HealthResult.healthy());
        assertThat(check.latest().refusal()).hasValue(PeerFault.UNREADABLE);
        asked.join();
    }

    @Test
    void aCheckThatHangsEndsWithAnInterrupt() throws Exception {
        PeerSummaryCheck check = check("", PeerCredentials.none());
        Thread asking = new Thread(check::check);
        asking.start();
        try (Socket accepted = peer.accept()) {
            assertThat(accepted.getInputStream().read()).isEqualTo('G');
            asking.interrupt();
            await().until(() -> !asking.isAlive());
        }
    }

    private PeerSummaryCheck check(String prefix, PeerCredentials credentials) {
        URI url = URI.create("http://127.0.0.1:" + peer.getLocalPort() + prefix);
        return new PeerSummaryCheck(new PeerCheckClient(url, credentials.tls()), credentials);
    }

    private static String withLength(MemberSummary summary) {
        String body = new String(summary.toJson(), US_ASCII);
        return "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }

    /** Sends a response to one connection, and returns the request. */
    private CompletableFuture<String> answer(String bytes) {
        return CompletableFuture.supplyAsync(() -> {
            try (Socket socket = peer.accept()) {
                StringBuilder request = new StringBuilder();
                while (!request.toString().endsWith("\r\n\r\n")) {
                    request.append((char) socket.getInputStream().read());
                }
                send(socket, bytes);
                return request.toString();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static void send(Socket socket, String bytes) {
        try {
            socket.getOutputStream().write(bytes.getBytes(US_ASCII));
        } catch (IOException e) {
            // The client disconnects after it has read enough.
            assertThat(bytes.length()).isGreaterThan(1_000);
        }
    }
}
