package dev.outrigger.example.guards;

import static dev.outrigger.testing.Systems.fileUrl;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.example.kv.Node;
import dev.outrigger.example.kv.Options;
import dev.outrigger.example.kv.RunningNode;
import dev.outrigger.health.HealthResult;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.Tls;
import dev.outrigger.secrets.FastKeystore;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.testing.Jdk;
import dev.outrigger.testing.MetricFacts;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.RespConnection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of each release of the library and of kv-node are still served, with their types and labels. */
final class ReleasedMetricsTest {

    private static final String OF_LIBRARY = "metric outrigger_";
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(outrigger_\\w+)(?:\\{([\\w,]+)})?` \\| (\\w+) \\|");
    private static final String PASSWORD = "for-tests";

    private static final Set<String> SERVED = new TreeSet<>();

    @BeforeAll
    static void scrape(@TempDir Path directory) throws Exception {
        SERVED.addAll(MetricFacts.of(scrapeNode(directory)));
        SERVED.addAll(MetricFacts.of(scrapeWithTls(directory.resolve("server.p12"))));
        SERVED.addAll(MetricFacts.of(scrapeInPause()));
        SERVED.addAll(MetricFacts.of(scrapeMember()));
        SERVED.addAll(MetricFacts.of(scrapeJvmChecks(directory.resolve("run"))));
    }

    @Test
    void eachReleasedMetricOfTheLibraryIsServedWithItsLabels() throws IOException {
        MetricFacts.list("library")
                .assertKeptIn(SERVED.stream()
                        .filter(fact -> fact.startsWith(OF_LIBRARY))
                        .toList());
    }

    @Test
    void eachReleasedMetricOfKvNodeIsServedWithItsLabels() throws IOException {
        MetricFacts.list("kv-node")
                .assertKeptIn(SERVED.stream()
                        .filter(fact -> !fact.startsWith(OF_LIBRARY))
                        .toList());
    }

    /** Otherwise the list of the next release would lack a metric that appears only after some event. */
    @Test
    void theScrapesHaveEachMetricAndLabelOfTheReference() throws IOException {
        List<String> documented = new ArrayList<>();
        ROW.matcher(Files.readString(ProjectFiles.file("docs/reference/metrics.md")))
                .results()
                .forEach(row -> {
                    documented.add("metric " + row.group(1) + " is a " + row.group(3));
                    for (String label :
                            row.group(2) == null ? new String[0] : row.group(2).split(",", -1)) {
                        documented.add("metric " + row.group(1) + " has the label " + label);
                    }
                });

        assertThat(documented)
                .isNotEmpty()
                .filteredOn(fact -> !SERVED.contains(fact))
                .as("in the reference, but in no scrape of this test: correct the page, or make the node show it")
                .isEmpty();
    }

    /** Scrapes a node with all features but TLS, after the events without which some metrics have no series. */
    private static String scrapeNode(Path directory) throws Exception {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        String at = "\"location\":\"" + fileUrl(backups) + "\"";
        try (Node node = new Node(Options.parse(
                "--port=0",
                "--ops-port=0",
                "--data=" + directory.resolve("data"),
                "--backup-root=" + backups,
                "--backup-minutes=1d",
                "--backup-incremental=2",
                "--token-file=" + Files.writeString(directory.resolve("token"), AdminClient.TOKEN),
                "--keystore-password-file=" + FastKeystore.createIn(directory.resolve("data"))))) {
            RunningNode addresses = node.start();
            AdminClient admin = new AdminClient(addresses.opsAddress().getPort());
            await("readiness").until(() -> admin.get("/ready").statusCode() == 200);
            try (RespConnection client =
                    new RespConnection(addresses.respAddress().getPort())) {
                client.ask("SET key value");
            }
            admin.complete("POST", "/api/v1/backup", "{\"backup_id\":\"b1\",\"rule\":\"default\"," + at + "}");
            for (Path piece : ReleaseSample.files(backups.resolve("pieces"))) {
                Files.write(piece, new byte[(int) Files.size(piece)]);
            }
            String restore = "{\"backup_id\":\"b1\",\"restore_mode\":\"overwrite\"," + at + "}";
            assertThat(admin.send("POST", "/api/v1/restore", restore).statusCode())
                    .isEqualTo(202);
            await("the failure of the restore")
                    .until(() -> admin.jobs().stream()
                            .anyMatch(job -> job.string("state").equals("failed")));
            admin.complete("POST", "/api/v1/gc", "{" + at + "}");
            return admin.get("/metrics").body();
        }
    }

    /** Scrapes a sidecar whose checks of the JVM have begun. */
    private static String scrapeJvmChecks(Path directory) throws Exception {
        AtomicLong skipped = new AtomicLong();
        try (OpsSidecar sidecar = OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .runFile(directory)
                .clocks(() -> System.nanoTime() + skipped.get(), Clock.systemUTC())
                .start()) {
            skipped.set(Duration.ofSeconds(15).toNanos());
            AdminClient admin = new AdminClient(sidecar.address().getPort());
            List<String> checks = List.of("deadlock", "heap", "descriptors", "disk");
            await("the first results").untilAsserted(() -> {
                for (String check : checks) {
                    assertThat(admin.get("/health").body()).contains("outrigger-" + check);
                }
            });
            return admin.get("/metrics").body();
        }
    }

    /** Scrapes a sidecar with TLS, with named shards, and with a probe that is online from its first test on, unlike that of kv-node. */
    private static String scrapeWithTls(Path file) throws Exception {
        Jdk.generateKeyPair(file, PASSWORD, "-keyalg EC -dname CN=node -ext san=ip:127.0.0.1");
        KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(keys);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);

        try (OpsSidecar sidecar = OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .tls(Tls.keyStore(keys, PASSWORD.toCharArray()))
                .connectivity(ConnectivityProbe.of("database", HealthResult::healthy))
                .shards(ShardProvider.named(List::of))
                .start()) {
            sidecar.runChecks();
            URI root = URI.create("https://127.0.0.1:" + sidecar.address().getPort());
            await("the first test of the probe")
                    .until(() -> get(root.resolve("/health/cluster"), context).contains("\"online\""));
            return get(root.resolve("/metrics"), context);
        }
    }

    /** Scrapes a sidecar that has ceased to call its host. The source was never read, so its values are missing. */
    private static String scrapeInPause() {
        try (OpsSidecar sidecar = OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .storage(List::of)
                .start()) {
            sidecar.drainAndWait();
            String scrape =
                    new AdminClient(sidecar.address().getPort()).get("/metrics").body();
            assertThat(scrape).contains("\noutrigger_source_age_seconds{source=\"storage\"} +Inf\n");
            return scrape;
        }
    }

    /** Scrapes a member that expects others, once it has looked for the shards of its cluster. */
    private static String scrapeMember() {
        try (OpsSidecar sidecar = OpsSidecar.builder("node")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .singleNode(false)
                .cluster(() -> ClusterState.standalone(Member.of("node", 0, MemberStatus.UP)))
                .start()) {
            AdminClient admin = new AdminClient(sidecar.address().getPort());
            return await("the search for missing shards")
                    .until(
                            () -> admin.get("/metrics").body(),
                            scrape -> scrape.contains("\noutrigger_cluster_missing_shards 0\n"));
        }
    }

    private static String get(URI url, SSLContext context) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection) url.toURL().openConnection();
        connection.setSSLSocketFactory(context.getSocketFactory());
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
