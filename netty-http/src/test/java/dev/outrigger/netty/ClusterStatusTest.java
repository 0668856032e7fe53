package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Permission;
import dev.outrigger.http.auth.BearerAuth;
import dev.outrigger.http.auth.CertificateAuth;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.netty.internal.server.TestCertificates;
import dev.outrigger.secrets.SecretValue;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.testing.FaultTable;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code /api/v1/status} of one member says about the others. */
@Tag("slow")
@Tag("latency")
final class ClusterStatusTest {

    private static final String ALL_IS_WELL = "{\"health\":\"healthy\",\"message\":\"All is well\",";

    /** Trusts the authority of the tests' certificates. */
    private static final PeerCredentials TRUSTING =
            PeerCredentials.none().tls(TestCertificates.get().clientWithoutCertificate());

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final LogCapture log = LogCapture.of("outrigger.health", Level.INFO);

    @AfterEach
    void close() {
        cluster.close();
        log.close();
    }

    private void awaitStatus(String name, String start) {
        await(name).untilAsserted(() -> assertThat(cluster.status(name)).startsWith(start));
    }

    private static String message(String health, String message) {
        return "{\"health\":\"" + health + "\",\"message\":\"" + message + "\",";
    }

    @Test
    void aMemberThatStopsIsNamedByTheOthers() {
        cluster.start("n1", 0, 1, 2, 3);
        cluster.start("n2", 2, 3, 4, 5);
        cluster.start("n3", 0, 1, 4, 5);
        for (String name : new String[] {"n1", "n2"}) {
            await(name)
                    .until(() -> cluster.status(name)
                            .contains("{\"members\":3,\"self\":\"" + name
                                    + "\",\"not_well\":[],\"missing_shards\":{\"count\":0,"));
            awaitStatus(name, ALL_IS_WELL);
        }

        cluster.stop("n3");
        awaitStatus("n1", message("degraded", "n3 does not answer; 4 shards may have lost a replica"));
        assertThat(cluster.status("n1"))
                .contains("\"member\":\"n3\",\"cause\":\"", "\"short_message\":\"4 shards may have lost a replica\"");
        cluster.setStatus("n3", MemberStatus.UNREACHABLE);
        for (String name : new String[] {"n1", "n2"}) {
            awaitStatus(name, message("degraded", "n3 does not answer; 4 shards have lost a replica"));
            assertThat(cluster.status(name))
                    .contains("\"not_well\":[{\"address\":\"n3\",\"status\":\"unreachable\",\"answers\":false,"
                            + "\"health\":\"unknown\",\"message\":\"does not answer\","
                            + "\"shards\":{\"count\":4,\"ids\":[0,1,4,5],\"names\":{\"0\":\"shard-0\",\"1\":\"shard-1\","
                            + "\"4\":\"shard-4\",\"5\":\"shard-5\"}}}]");
            for (String path : new String[] {"/livez", "/ready", "/health/quick"}) {
                assertThat(cluster.statusCode(name, path)).as(path).isEqualTo(200);
            }
        }
    }

    @Test
    void aShardThatNoMemberHasOpenIsReportedByEveryMember() {
        cluster.start("n1", 0, 1, 2);
        cluster.start("n2", 0, 1, 4, 5);
        for (String name : new String[] {"n1", "n2"}) {
            awaitStatus(name, message("error", "1 shard is available on no member that answers"));
            assertThat(cluster.status(name)).contains("\"missing_shards\":{\"count\":1,\"ids\":[3]}");
        }
        cluster.start("n3", 3);
        awaitStatus("n1", ALL_IS_WELL);
    }

    @Test
    void theWordOfTheHostCountsMoreThanAnAnswer() {
        cluster.start("n1", 0, 1, 2, 3, 4, 5);
        cluster.start("n2", 0);
        awaitStatus("n1", ALL_IS_WELL);
        cluster.setStatus("n2", MemberStatus.UNREACHABLE);
        awaitStatus("n1", message("degraded", "n2 is unreachable; 1 shard has lost a replica"));
        assertThat(cluster.status("n1")).contains("\"status\":\"unreachable\",\"answers\":true,");
        cluster.setStatus("n2", MemberStatus.DOWN);
        awaitStatus("n1", message("degraded", "n2 is down; 1 shard has lost a replica"));
        assertThat(cluster.status("n1")).containsPattern("\"status\":\"down\",\"answers\":true,[^}]*\"away\":true");
    }

    /** Starts n1, and n3 which has the shards 2 to 5. The fault is not there yet. */
    private void startWithoutFault(OpsSidecarBuilder n1, OpsSidecarBuilder n3, String scheme) {
        cluster.start("n3", n3, scheme);
        cluster.start("n1", n1, "http");
        awaitStatus("n1", ALL_IS_WELL);
    }

    /** Waits until n1 shows a fault of n3 as {@link FaultTable} says for another node. */
    private void awaitOnAnotherNode(String fault) {
        awaitRow(fault, "another node");
    }

    private void awaitRow(String fault, String on) {
        FaultTable.Row row = FaultTable.row(fault, on);
        FaultTable.awaitShown(row.name(), () -> {
            assertThat(cluster.statusCode("n1", "/livez")).hasToString(row.livez());
            assertThat(cluster.statusCode("n1", "/ready")).hasToString(row.ready());
            assertThat(cluster.statusCode("n1", "/health/quick")).hasToString(row.quick());
            assertThat(cluster.status("n1")).contains("\"message\":\"" + row.status() + "\",");
            if (!row.metric().isEmpty()) {
                assertThat(cluster.metrics("n1").lines()).contains(row.metric());
            }
            if (!row.log().isEmpty()) {
                assertThat(log.lines()).anyMatch(line -> line.contains("node-n1: " + row.log()));
            }
        });
    }

    /** Returns the settings of n3 with a check that fails while a disk is full. */
    private OpsSidecarBuilder withCheck(String check, CheckOptions options, AtomicBoolean full) {
        return cluster.builder("n3", 2, 3, 4, 5)
                .check(
                        check,
                        options.interval(Duration.ofMillis(100)),
                        () -> full.get() ? HealthResult.unhealthy("full") : HealthResult.healthy());
    }

    private void failCheckOfN3(String fault, String check, CheckOptions options) throws IOException {
        AtomicBoolean full = new AtomicBoolean();
        startWithoutFault(cluster.builder("n1", 0, 1, 2, 3, 4, 5), withCheck(check, options, full), "http");
        full.set(true);
        awaitOnAnotherNode(fault);
        full.set(false);
        awaitStatus("n1", ALL_IS_WELL);
    }

    @Test
    void aFullDiskOfAMemberIsToldByTheOthers() throws IOException {
        failCheckOfN3("full disk", "disk", CheckOptions.readiness());
    }

    @Test
    void aFullStateDirectoryOfAMemberIsToldByTheOthers() throws IOException {
        failCheckOfN3(
                "full state directory", "backup-state", CheckOptions.readiness().nonCritical());
    }

    @Test
    void aMemberThatHangsIsNamedByTheOthersWhichStayReady() throws IOException {
        AtomicBoolean hangs = new AtomicBoolean();
        CountDownLatch repaired = new CountDownLatch(1);
        OpsSidecarBuilder n3 = cluster.builder("n3", 2, 3, 4, 5)
                .check("engine", CheckOptions.liveness().interval(Duration.ofMillis(100)), () -> {
                    if (hangs.get()) {
                        repaired.await();
                    }
                    return HealthResult.healthy();
                });
        startWithoutFault(cluster.builder("n1", 0, 1, 2, 3, 4, 5), n3, "http");
        hangs.set(true);
        awaitOnAnotherNode("hung liveness check");
        assertThat(cluster.statusCode("n3", "/livez")).isEqualTo(503);
        repaired.countDown();
        awaitStatus("n1", ALL_IS_WELL);
    }

    @Test
    void shardsOfDroppedTablesAreMissedByEveryMember() throws IOException {
        AtomicBoolean dropped = new AtomicBoolean();
        List<ShardState> shards = IntStream.range(2, 6)
                .mapToObj(id -> ShardState.unreplicated(id, ShardStatus.HEALTHY))
                .toList();
        OpsSidecarBuilder n3 =
                cluster.builder("n3").shards(ShardProvider.of(6, () -> dropped.get() ? List.of() : shards));
        startWithoutFault(cluster.builder("n1", 0, 1), n3, "http");
        dropped.set(true);
        awaitOnAnotherNode("dropped tables");
        awaitStatus("n3", message("error", "4 shards are available on no member that answers"));
        assertThat(cluster.statusCode("n3", "/ready")).isEqualTo(200);
        dropped.set(false);
        awaitStatus("n1", ALL_IS_WELL);
    }

    @Test
    void aMemberWhoseCertificateExpiresIsNamedByTheOthers(@TempDir Path directory) throws IOException {
        // For n1 the certificate stays valid, as for a member that resumes its TLS session.
        AtomicReference<Duration> passed = new AtomicReference<>(Duration.ZERO);
        startWithoutFault(
                cluster.builder("n1", 0, 1, 2, 3, 4, 5).peerCredentials(TRUSTING),
                cluster.builder("n3", 2, 3, 4, 5)
                        .tls(tls(directory, "server"))
                        .clocks(System::nanoTime, () -> Instant.now().plus(passed.get())),
                "https");
        passed.set(Duration.ofDays(3));
        awaitOnAnotherNode("expired certificate");
        passed.set(Duration.ZERO);
        awaitStatus("n1", ALL_IS_WELL);
    }

    @Test
    void aMemberThatRestartsRefusesACertificateThatHasExpired(@TempDir Path directory) throws IOException {
        cluster.start("n3", cluster.builder("n3", 2, 3, 4, 5).tls(tls(directory, "expired")), "https");
        cluster.start("n1", cluster.builder("n1", 0, 1, 2, 3, 4, 5).peerCredentials(TRUSTING), "http");
        awaitRow("expired certificate", "another node after its restart");
    }

    private static Tls tls(Path directory, String alias) throws IOException {
        TestCertificates certificates = TestCertificates.get();
        return Tls.pem(
                Files.writeString(directory.resolve("tls.crt"), certificates.chain(alias)),
                Files.writeString(directory.resolve("tls.key"), certificates.key(alias)));
    }

    @Test
    void aLogThatThrowsConcernsNoOtherMember() throws IOException {
        AtomicBoolean full = new AtomicBoolean();
        OpsSidecarBuilder n3 = withCheck("disk", CheckOptions.readiness(), full);
        startWithoutFault(cluster.builder("n1", 0, 1, 2, 3, 4, 5), n3, "http");
        long failures = LogQueue.failures();
        log.beforeAppend(() -> {
            throw new AssertionError("the log throws");
        });
        full.set(true);
        await().until(() -> LogQueue.failures() > failures);
        awaitStatus("n1", message("degraded", "n3: Failing check: disk"));
        full.set(false);
        awaitOnAnotherNode("throwing log appender");
    }

    private OpsSidecarBuilder withFullDisk(String name) {
        return cluster.builder(name, 0).check("disk", CheckOptions.readiness(), () -> HealthResult.unhealthy("full"));
    }

    @Test
    void membersShowEachOtherTheirCredentials() {
        PeerCredentials right = PeerCredentials.ofToken(() -> SecretValue.of("s3cret"));
        PeerCredentials wrong = PeerCredentials.ofToken(() -> SecretValue.of("other"));
        cluster.start("n1", cluster.builder("n1", 0, 1, 2, 3, 4, 5).peerCredentials(right), "http");
        cluster.start("n3", cluster.builder("n3", 0).peerCredentials(wrong), "http");
        cluster.start("n2", withFullDisk("n2").auth(BearerAuth.of("peer", "s3cret", Permission.READ)), "http");
        awaitStatus("n1", message("degraded", "n2: Failing check: disk"));
        awaitStatus(
                "n3",
                message(
                        "unknown",
                        "n2: its health is unknown, because it does not accept this node's credentials (401)"));
    }

    @Test
    void credentialsMayBeAClientCertificate(@TempDir Path directory) throws Exception {
        TestCertificates certificates = TestCertificates.get();
        Tls tls = tls(directory, "server")
                .trustClients(Files.writeString(directory.resolve("ca.crt"), certificates.chain("ca")));
        PeerCredentials credentials = PeerCredentials.none().tls(certificates.clientWithCertificate("reader"));
        cluster.start("n1", cluster.builder("n1", 0, 1, 2, 3, 4, 5).peerCredentials(credentials), "http");
        cluster.start(
                "n2", withFullDisk("n2").tls(tls).auth(CertificateAuth.named("reader", Permission.READ)), "https");
        awaitStatus("n1", message("degraded", "n2: Failing check: disk"));
    }

    @Test
    void aMemberThatAcceptsConnectionsAndIsPausedDoesNotAnswer() throws Exception {
        try (ServerSocket paused = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            cluster.setUrl("n2", "http://127.0.0.1:" + paused.getLocalPort());
            cluster.start("n1", 0, 1, 2, 3, 4, 5);
            awaitStatus("n1", message("degraded", "n2 does not answer"));
            assertThat(cluster.status("n1")).contains("\"message\":\"does not answer\",\"shards\":null}");
        }
    }
}
