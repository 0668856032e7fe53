package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Authenticator;
import dev.outrigger.http.EventSink;
import dev.outrigger.http.Route;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.netty.Tls;
import dev.outrigger.secrets.Keystore;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.testing.PageExample;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.ProjectFiles;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the programs and the commands of the guides for the sidecar as they are printed, with free ports in place of theirs. The guide on metrics
 * has its test in {@code examples/hosts/registries}. Tags are on the methods, since a run of {@code documents} includes its slow tests.
 */
final class SidecarGuidesTest {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String TOKEN = "t0ken";
    private static final String CERTIFICATES = "Use client certificates and several addresses";
    private static final Pattern COMMANDS = Pattern.compile("^```sh\\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);

    private final List<OpsSidecar> sidecars = new ArrayList<>();

    @TempDir
    Path files;

    @AfterEach
    void closeSidecars() {
        sidecars.forEach(sidecar -> sidecar.close(Duration.ZERO));
    }

    @Test
    @Tag("documents")
    void aSidecarCanServeOnlyTheFourRoutes() throws Exception {
        try (PageExample page = compile("embed")) {
            OpsSidecar node = start(page, "FourRoutes.start", 0);
            for (String path : List.of("/health", "/ready", "/health/quick", "/metrics")) {
                assertThat(get(node, path)).startsWith("200");
            }
            for (String path : List.of("/", "/livez", "/api/v1/status", "/openapi.yaml")) {
                assertThat(get(node, path)).startsWith("404");
            }
        }
    }

    @Test
    @Tag("documents")
    void theEmbeddedSidecarIsReadyAfterRecoveryAndStopsTheEngine() throws Exception {
        ReadinessGate recovery = ReadinessGate.closed("recovery", "reading the log");
        Map<String, String> environment = Map.of("OUTRIGGER_PORT", "0", "OUTRIGGER_DRAIN_SECONDS", "0");
        AtomicBoolean stopped = new AtomicBoolean();
        Runnable stop = () -> stopped.set(true);
        try (PageExample page = compile("embed")) {
            OpsSidecar node = start(page, "MyNode.start", files, recovery, environment, stop);
            assertThat(get(node, "/ready")).startsWith("503").contains("gate:recovery");

            recovery.open();
            await().until(node::isReady);
            assertThat(run(commands("embed", 0), node))
                    .startsWith("{\"ok\":true,\"status\":\"ready\",")
                    .contains("node-1, version 1.0");

            node.close();
            assertThat(stopped).isTrue();
        }
    }

    @Test
    @Tag("documents")
    void eachKindOfCheckFailsTheProbesThatTheTableNames() throws Exception {
        Thread alive = Thread.currentThread();
        try (PageExample page = compile("checks")) {
            assertThat(probes(page, alive, 2_000_000_000, true)).containsExactly("200", "200", "200");
            assertThat(probes(page, new Thread(() -> {}), 2_000_000_000, true)).containsExactly("503", "503", "503");
            assertThat(probes(page, alive, 0, true)).containsExactly("200", "503", "503");
            assertThat(probes(page, alive, 2_000_000_000, false)).containsExactly("200", "503", "200");
            assertThat(probes(page, alive, 500_000_000, true)).containsExactly("200", "200", "200");
            assertThat(get(sidecars.get(sidecars.size() - 1), "/health"))
                    .contains("\"status\":\"degraded\"", "\"free_bytes\":500000000", "Free space on the disk");
        }
    }

    private List<String> probes(PageExample page, Thread writer, long free, boolean database) throws Exception {
        Callable<Long> freeBytes = () -> free;
        Callable<Boolean> ping = () -> database;
        OpsSidecar node =
                start(page, "CheckedNode.start", 0, writer, freeBytes, ping, ReadinessGate.opened("recovery"));
        await().until(() -> !get(node, "/ready").contains("unknown"));
        List<String> codes = new ArrayList<>();
        for (String probe : List.of("/livez", "/ready", "/health/quick")) {
            codes.add(get(node, probe).substring(0, 3));
        }
        return codes;
    }

    @Test
    @Tag("documents")
    void theSecureNodeServesMetricsOverTlsOnlyWithAToken() throws Exception {
        run(commands("security", 0));
        try (PageExample page = compile("security")) {
            OpsSidecar node = start(page, "SecureNode.start", files, 0);
            assertThat(run(commands("security", 1), node))
                    .containsSubsequence("pong", "\"status\":401", "outrigger_certificate_remaining_seconds");
            assertThat(get(node, "/ping")).startsWith("400");
        }
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX) // It has a Unix domain socket and runs curl.
    void eachListenerServesItsClients() throws Exception {
        run(commands("security", 0) + commands("security", CERTIFICATES, 0));
        try (PageExample page = compile("security")) {
            OpsSidecar node = start(page, "NodeWithCertificates.start", files, LOOPBACK, 0, 0);
            String probePort = ":" + ((InetSocketAddress) node.addresses().get(1)).getPort() + "/";
            assertThat(run(commands("security", CERTIFICATES, 1).replace(":8081/", probePort), node))
                    .containsSubsequence("\"node_id\":\"node-1\"", "pong", "outrigger_ready");
            assertThat(run("curl http://127.0.0.1" + probePort + "metrics")).contains("\"status\":404");
            assertThat(run("curl --cacert certificate.pem https://127.0.0.1:8443/ping || echo refused", node))
                    .isEqualTo("refused\n");

            Tls tls = Tls.pem(files.resolve("certificate.pem"), files.resolve("key.pem"));
            OpsSidecar named = start(builder()
                    .tls(tls.trustClients(files.resolve("authority.pem")))
                    .auth(page.call(Authenticator.class, "Callers.of", files.resolve("tokens"))));
            assertThat(run(
                            commands("security", CERTIFICATES, 1)
                                    .lines()
                                    .findFirst()
                                    .orElseThrow(),
                            named))
                    .contains("\"auth_enabled\":true", "\"may_write\":true");
        }
    }

    @Test
    @Tag("documents")
    void namedShardsShowTheirReasonAndTheirProgress() throws Exception {
        try (PageExample page = compile("clusters")) {
            List<Object> partitions = new CopyOnWriteArrayList<>();
            OpsSidecar node = start(page.call(OpsSidecarBuilder.class, "Partition.sidecar", partitions)
                    .listen(LOOPBACK, 0));
            await().until(node::isReady);

            partitions.add(page.create("Partition", "orders-0", "disk full", 0L, 0L));
            partitions.add(page.create("Partition", "orders-1", null, 5L, 10L));
            node.runChecks();

            assertThat(get(node, "/?verbose"))
                    .contains("orders-0 (disk full) is unavailable", "orders-1 (50%) is recovering");
            assertThat(get(node, "/cluster/restart-safety")).startsWith("503").contains("no_ready_member");
        }
    }

    @Test
    @Tag("documents")
    void aRebalancingNodeWaitsOnlyForItsFirstRecovery() throws Exception {
        try (PageExample page = compile("clusters")) {
            Object moving = page.create("Partition", "orders-1", null, 5L, 10L);
            List<Object> partitions =
                    new CopyOnWriteArrayList<>(List.of(page.create("Partition", "orders-0", null, 1L, 1L), moving));
            OpsSidecar node = start(page.call(OpsSidecarBuilder.class, "RebalancingNode.sidecar", partitions)
                    .listen(LOOPBACK, 0));
            node.runChecks();
            assertThat(get(node, "/ready")).startsWith("503");

            partitions.remove(moving);
            node.runChecks();
            partitions.add(moving);
            node.runChecks();
            assertThat(get(node, "/ready")).startsWith("200");
        }
    }

    @Test
    @Tag("documents")
    void theGateOpensOnceTheEngineListsItsShardsAndBeforeTheyRecover() throws Exception {
        try (PageExample page = compile("clusters")) {
            List<Object> partitions = new CopyOnWriteArrayList<>();
            Object recovering = page.create("Partition", "orders-0", null, 5L, 10L);
            AtomicBoolean stopped = new AtomicBoolean();
            Runnable stop = () -> stopped.set(true);
            OpsSidecar node = start(page, "GatedNode.startSidecar", 0, partitions, stop);
            node.runChecks();
            assertThat(get(node, "/startup")).startsWith("503");
            assertThat(get(node, "/ready")).startsWith("503").contains("gate:engine");
            assertThat(get(node, "/cluster/restart-safety")).contains("\"recovered_percent\":0.0");

            Runnable open = () -> partitions.add(recovering);
            page.call(Void.class, "GatedNode.startEngine", open);

            assertThat(get(node, "/ready")).startsWith("503").doesNotContain("gate:engine");
            assertThat(get(node, "/startup")).startsWith("200");
            await().until(() -> get(node, "/metrics").contains("\noutrigger_waits_for_recovery 1\n"));

            partitions.set(0, page.create("Partition", "orders-0", null, 10L, 10L));
            node.runChecks();
            assertThat(get(node, "/ready")).startsWith("200");
            assertThat(get(node, "/cluster/restart-safety")).contains("\"recovered_percent\":100.0");

            node.close(Duration.ZERO);
            assertThat(stopped).isTrue();
        }
    }

    @Test
    @Tag("documents")
    void aLostShardDegradesTheNodeAndALostReplicaForbidsARestart() throws Exception {
        IntPredicate works = id -> id != 2;
        try (PageExample page = compile("clusters")) {
            OpsSidecar single = start(page, "ShardedNode.start", 0, 3, works);
            await().until(() -> single.isReady() && single.status() == HealthStatus.DEGRADED);
            await().until(() -> get(single, "/health").contains("\"name\":\"orders-2\",\"status\":\"unavailable\""));
            assertThat(get(single, "/cluster/restart-safety")).startsWith("200");

            SortedMap<Integer, Map<String, ReplicaState>> groups = new TreeMap<>();
            groups.put(0, Map.of("n1", ReplicaState.IN_SYNC, "n2", ReplicaState.IN_SYNC, "n3", ReplicaState.IN_SYNC));
            groups.put(1, Map.of("n1", ReplicaState.IN_SYNC, "n2", ReplicaState.IN_SYNC, "n3", ReplicaState.OFFLINE));
            OpsSidecar member =
                    start(page.call(OpsSidecarBuilder.class, "RaftShards.sidecar", "n1", 2, groups, Map.of(0, "n1"))
                            .listen(LOOPBACK, 0));
            assertThat(get(member, "/cluster/restart-safety")).startsWith("503").contains("\"quorum_loss\":[1]");
        }
    }

    @Test
    @Tag("slow")
    void aMemberShowsTheHealthOfAnother() throws Exception {
        Predicate<String> alive = member -> true;
        String unused = "http://127.0.0.1:1";
        try (PageExample page = compile("clusters")) {
            OpsSidecar other = start(page, "FixedCluster.start", "n2", LOOPBACK, 0, TOKEN, Map.of("n2", unused), alive);
            await().until(other::isReady);
            Map<String, String> urls = Map.of("n1", unused, "n2", url(other));
            OpsSidecar node = start(page, "FixedCluster.start", "n1", LOOPBACK, 0, TOKEN, urls, alive);

            assertThat(get(node, "/cluster/members")).contains("\"address\":\"n1\"", "\"address\":\"n2\"");
            await().untilAsserted(() -> assertThat(get(node, "/api/v1/status"))
                    .contains("{\"address\":\"n2\",\"status\":\"up\",\"answers\":true,\"health\":\"healthy\""));
        }
    }

    @Test
    @Tag("slow")
    void theNodeReadsTheSecretThatAnOperatorHasStored() throws Exception {
        run(commands("security", "Keep secrets", 0));
        try (PageExample page = compile("security");
                Keystore secrets = page.call(Keystore.class, "NodeWithSecrets.open", files)) {
            OpsSidecar node = start(page, "NodeWithSecrets.start", files, 0, secrets);
            assertThat(run(commands("security", "Keep secrets", 1), node))
                    .contains("{\"secrets\":[{\"key\":\"db.password\"")
                    .doesNotContain("correct horse");
            Object password = page.call(Optional.class, "NodeWithSecrets.databasePassword", secrets);
            assertThat(password).isEqualTo(Optional.of("correct horse"));
        }
    }

    @Test
    @Tag("documents")
    void theRoutesOfTheHostAnswerAndAreDescribed() throws Exception {
        try (PageExample page = compile("embed")) {
            OpsSidecar node = start(page, "QuotaRoutes.start", 0, new ConcurrentHashMap<String, Long>());
            assertThat(get(node, "/quotas/orders")).startsWith("404").contains("The table has no quota");
            assertThat(run(commands("embed", "Add routes", 0), node)).isEqualTo("{\"bytes\":1000}\n");
            assertThat(get(node, "/openapi.yaml")).contains("/quotas/{table}", "The quota is set.");

            Set<EventSink> clients = ConcurrentHashMap.newKeySet();
            OpsSidecar feed = start(builder().route(page.call(Route.class, "CompactionEvents.route", clients)));
            List<String> curl = List.of(Programs.path("curl"), "-sN", "--noproxy", "*", url(feed) + "/compactions");
            try (Running client = Running.start(files, "curl", curl)) {
                await().until(() -> !clients.isEmpty());
                page.call(Void.class, "CompactionEvents.publish", clients, 7L, "orders");
                await().until(() -> client.output().contains("id: 7\nevent: compacted\ndata: orders\n\n"));
            }
        }
    }

    private PageExample compile(String guide) throws IOException {
        return PageExample.compile("docs/guides/" + guide + ".md", files.resolve("classes"));
    }

    private OpsSidecar start(PageExample page, String method, Object... arguments) throws Exception {
        OpsSidecar sidecar = page.call(OpsSidecar.class, method, arguments);
        sidecars.add(sidecar);
        return sidecar;
    }

    private OpsSidecar start(OpsSidecarBuilder builder) {
        OpsSidecar sidecar = builder.start();
        sidecars.add(sidecar);
        return sidecar;
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen(LOOPBACK, 0);
    }

    private static String commands(String guide, int block) throws IOException {
        return commands(guide, "", block);
    }

    /** Returns a block of commands, counted from the first heading that starts with this text. */
    private static String commands(String guide, String heading, int block) throws IOException {
        String text = Files.readString(ProjectFiles.file("docs/guides/" + guide + ".md"));
        String section = text.substring(text.indexOf("# " + heading));
        return COMMANDS.matcher(section).results().toList().get(block).group(1);
    }

    private String run(String commands, OpsSidecar node) {
        return run(commands.replaceAll(":(8080|8443)/", ":" + node.address().getPort() + "/"));
    }

    /** Runs commands in the directory of the files, and returns their output. curl shows no progress, as in a terminal. */
    private String run(String commands) {
        String script = "cd \"$1\"; curl=$2; openssl=$3\n"
                + "curl() { \"$curl\" -s --noproxy '*' \"$@\"; }; openssl() { \"$openssl\" \"$@\"; }\n" + commands;
        Running.Outcome outcome = Running.toEnd(
                List.of("sh", "-ec", script, "sh", files.toString(), Programs.path("curl"), Programs.path("openssl")),
                "");
        assertThat(outcome.code()).as("%s%s", commands, outcome.output()).isZero();
        return outcome.output();
    }

    private static String url(OpsSidecar node) {
        return "http://127.0.0.1:" + node.address().getPort();
    }

    /** Returns the status code and the body. A sidecar without authentication ignores the token. */
    private static String get(OpsSidecar node, String path) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(url(node) + path).toURL().openConnection();
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Authorization", "Bearer " + TOKEN);
        connection.setRequestProperty("Connection", "close");
        int status = connection.getResponseCode();
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
