package dev.outrigger.example.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.JmxCheck;
import dev.outrigger.http.Route;
import dev.outrigger.json.JsonObject;
import dev.outrigger.metrics.JmxSource;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.secrets.SecretStore;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.Programs;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every kind of callback throws an exception with a password, and a sidecar without authentication answers all its routes. */
@Tag("slow")
@EnabledOnOs(OS.LINUX) // Other systems lack 127.0.0.2.
final class ExceptionTextTest {

    private static final String PASSWORD = "hunter2";
    private static final String MESSAGE = "No suitable driver found for jdbc:x?password=" + PASSWORD;
    private static final String CLASS = "java.lang.IllegalStateException (its message is in the node's log";
    private static final String FOR_READERS = "The disk of rack 7 is nearly full";
    private static final List<String> NAMES = List.of("live", "db", "jmx", "cluster-up", "cart");
    private static final List<String> QUERIES = List.of("verbose", "exclude=disk");

    /** The answers in which a local client finds the message, and any other one the class. */
    private static final List<String> EXPLAINING = Stream.of(
                    "/?verbose",
                    "/health",
                    "/health?verbose",
                    "/ready",
                    "/ready?verbose",
                    "/ready?exclude=disk",
                    "/health/checks/db",
                    "/health/checks/jmx",
                    "/health/cluster",
                    "/api/v1/status",
                    "/admin/transitions",
                    "/cluster/summary")
            .map(path -> "GET " + path)
            .toList();

    @TempDir
    private Path directory;

    private volatile String failingCallback = "";
    private final AtomicInteger failures = new AtomicInteger();

    /** An MBean of the host. */
    public interface Pool {
        int getSize();
    }

    @Test
    void onlyALocalClientReadsTheExceptionsOfANode() throws JMException {
        try (OpsSidecar node = startFailingNode()) {
            Map<String, String> local = local(node).readAll(NAMES, QUERIES);

            assertThat(EXPLAINING)
                    .allSatisfy(route -> assertThat(local.get(route)).as(route).contains(MESSAGE));
            others(node).forEach(ExceptionTextTest::assertReadsOnlyTheClass);
        }
    }

    @Test
    @Tag("integration")
    void theRemoteClientsOfHaproxyAreNotLocal() throws JMException, IOException {
        String program = Programs.path("haproxy");
        int front = FreePorts.next();
        try (OpsSidecar node = startFailingNode();
                Running haproxy = Running.start(
                        directory, "haproxy", List.of(program, "-db", "-f", haproxyFile(front, port(node))))) {
            RouteReader local = new RouteReader("127.0.0.1", front, "");
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(local.send("GET /ready"))
                            .as(haproxy.output())
                            .contains(MESSAGE));

            // The client claims to be local, and HAProxy adds its real address.
            assertReadsOnlyTheClass(new RouteReader("127.0.0.2", front, "X-Forwarded-For: 127.0.0.1"));
        }
    }

    @Test
    void aMemberRelaysTheMessageOnlyToItsLocalClients() throws JMException {
        try (OpsSidecar failing = startFailingNode();
                OpsSidecar relay =
                        sidecar("b").cluster(() -> clusterWith(failing)).start()) {
            await().untilAsserted(() ->
                    assertThat(local(relay).send("GET /api/v1/status")).contains(MESSAGE));

            for (RouteReader other : others(relay)) {
                Map<String, String> answers = other.readAll(NAMES, QUERIES);
                assertHasNoPassword(answers);
                assertThat(answers.get("GET /api/v1/status")).contains(CLASS);
            }
        }
    }

    @Test
    void thePreviousRunShowsTheMessageOnlyToLocalClients() throws JMException {
        Path file = directory.resolve("run/outrigger-run.json");
        try (OpsSidecar node = startFailingNode()) {
            await("the record of " + node).until(() -> Files.readString(file).contains(MESSAGE));
        }
        try (OpsSidecar next = sidecar("a").runFile(file.getParent()).start()) {
            assertThat(local(next).send("GET /api/v1/status")).contains(MESSAGE);

            for (RouteReader other : others(next)) {
                Map<String, String> answers = other.readAll(NAMES, QUERIES);
                assertHasNoPassword(answers);
                assertThat(answers.get("GET /api/v1/status")).contains(CLASS);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tables, backup", "snapshots, backup", "snapshot, backup", "close, backup", "open, backup",
        "excluded, backup", "throttle, backup", "task, task", "exists, restore", "usableBytes, restore",
        "stage, restore", "commit, restore", "close, restore", "open, restore", "rehearse, backups/good/prove"
    })
    void noJobShowsTheMessage(String callback, String job) throws IOException, InterruptedException {
        String location = "file://" + Files.createDirectory(directory.resolve("backups"));
        Backups backups = openBackups(location, callback);
        try (OpsSidecar node = sidecar("a").install(backups).start()) {
            AdminClient admin = new AdminClient(port(node));
            await().until(() -> admin.send("POST", "/api/v1/backup", "{\"backup_id\":\"good\"}")
                            .statusCode()
                    < 300);
            await().until(() -> admin.jobs().stream().allMatch(ExceptionTextTest::hasOutcome));
            failingCallback = callback;

            switch (job) {
                case "task" -> backups.enqueue(TaskRequest.of("host", "{}"));
                case "backup" -> admin.send("POST", "/api/v1/backup?wait=0", "{\"backup_id\":\"bad\"}");
                case "restore" ->
                    admin.send("POST", "/api/v1/restore", "{\"backup_id\":\"good\",\"restore_mode\":\"overwrite\"}");
                default -> admin.send("POST", "/api/v1/" + job, "{}");
            }
            await().until(() -> failures.get() > 0 && admin.jobs().stream().allMatch(ExceptionTextTest::hasOutcome));
            node.runChecks();

            List<String> values = new ArrayList<>(List.of("good", "bad"));
            admin.jobs().forEach(each -> values.add(each.string("id")));
            others(node)
                    .forEach(other ->
                            assertHasNoPassword(other.readAll(values, List.of("verbose&location=" + location))));
            failingCallback = "";
        }
    }

    private static boolean hasOutcome(JsonObject job) {
        return job.has("finished_at")
                || job.has("last_error")
                || job.string("type").equals("schedule");
    }

    private static void assertReadsOnlyTheClass(RouteReader reader) {
        Map<String, String> answers = reader.readAll(NAMES, QUERIES);
        assertHasNoPassword(answers);
        assertThat(EXPLAINING)
                .allSatisfy(route -> assertThat(answers.get(route)).as(route).contains(CLASS));
        assertThat(answers.get("GET /ready")).contains(FOR_READERS).doesNotContain("ExceptionTextTest");
        assertThat(answers.get("GET /api/v1/status")).contains("\"may_write\":false");
        assertThat(reader.routes())
                .filteredOn(route -> !route.startsWith("GET "))
                .isNotEmpty()
                .allSatisfy(route -> assertThat(reader.send(RouteReader.withParameters(route, "x")))
                        .as(route)
                        .contains(" 403 ", "only a local client may write"));
    }

    private static void assertHasNoPassword(Map<String, String> answers) {
        assertThat(answers)
                .allSatisfy((route, answer) -> assertThat(answer).as(route).doesNotContain(PASSWORD));
    }

    private static RouteReader local(OpsSidecar sidecar) {
        return new RouteReader("127.0.0.1", port(sidecar), "");
    }

    /** Returns a remote client, and one behind a local proxy. */
    private static List<RouteReader> others(OpsSidecar sidecar) {
        return List.of(
                new RouteReader("127.0.0.2", port(sidecar), ""),
                new RouteReader("127.0.0.1", port(sidecar), "X-Forwarded-For: 192.0.2.7"));
    }

    private static int port(OpsSidecar sidecar) {
        return sidecar.address().getPort();
    }

    private static OpsSidecarBuilder sidecar(String id) {
        return OpsSidecar.builder(id)
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .enable(OptionalRoute.ADMIN_TRANSITIONS)
                .enable(OptionalRoute.ADMIN_THREADS)
                .enable(OptionalRoute.ADMIN_MAINTENANCE);
    }

    private OpsSidecar startFailingNode() throws JMException {
        MBeanServer mbeans = MBeanServerFactory.newMBeanServer();
        mbeans.registerMBean(new StandardMBean((Pool) () -> fail(), Pool.class), new ObjectName("db:type=Pool"));
        OpsSidecar node = sidecar("a")
                .runFile(directory.resolve("run"))
                .check("live", CheckOptions.liveness().fall(1), () -> fail())
                .check("db", CheckOptions.readiness(), () -> fail())
                .check("disk", CheckOptions.readiness(), () -> HealthResult.degraded(FOR_READERS))
                .check(
                        "jmx",
                        CheckOptions.readiness(),
                        JmxCheck.of(mbeans, "db:type=Pool").atLeast("Size", 1))
                .connectivity(ConnectivityProbe.of("database", () -> fail()))
                .shards(failing(ShardProvider.class))
                .cluster(failing(ClusterProvider.class))
                .enable(OptionalRoute.CLUSTER_DOWN)
                .secrets(failing(SecretStore.class))
                .storage(() -> fail())
                .metrics(() -> fail())
                .metrics(MetricsSource.of("families", List.of(failing(MetricFamily.class))))
                .metrics(JmxSource.of(mbeans, "db:*"))
                .statusLine("pool", () -> fail())
                .onVerdict(verdict -> fail())
                .route(Route.get("/own").handledBy(request -> fail()))
                .start();
        await().untilAsserted(() -> assertThat(EXPLAINING)
                .allSatisfy(
                        route -> assertThat(local(node).send(route)).as(route).contains(MESSAGE)));
        return node;
    }

    private static ClusterState clusterWith(OpsSidecar other) {
        Member self = Member.of("b:1", 2, MemberStatus.UP);
        Member member = Member.of("a:1", 1, MemberStatus.UP).opsUrl("http://127.0.0.1:" + port(other));
        return new ClusterState(self.uniqueAddress(), Optional.empty(), List.of(member, self));
    }

    private Backups openBackups(String location, String callback) throws IOException {
        Path root = directory.resolve("tables");
        for (String table : List.of("orders", "users")) {
            Files.writeString(Files.createDirectories(root.resolve(table)).resolve("rows"), "1,2,3");
        }
        DirectoryTables tables = DirectoryTables.builder(root, table -> call("close"), table -> call("open"))
                .excluded(file -> !call("excluded"))
                .open();
        Object host = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BackupSource.class, RestoreTarget.class},
                (proxy, method, arguments) -> {
                    call(method.getName());
                    try {
                        return method.getName().equals("snapshots") ? Map.of() : method.invoke(tables, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        boolean ofTables = List.of("close", "open", "excluded").contains(callback);
        return Backups.builder(
                        "a",
                        "shop",
                        "1.0",
                        ofTables ? tables : (BackupSource) host,
                        ofTables ? tables : (RestoreTarget) host,
                        directory.resolve("ops"))
                .root(location)
                .throttle(bytes -> call("throttle") ? Duration.ZERO : Duration.ofSeconds(1))
                .task("host", TaskOptions.defaults(), context -> fail())
                .open();
    }

    /** Returns true, unless this is the callback that fails. */
    private boolean call(String callback) {
        return !callback.equals(failingCallback) || this.<Boolean>fail();
    }

    private <T> T failing(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "equals" -> System.identityHashCode(proxy) == System.identityHashCode(arguments[0]);
                    case "toString" -> type.getSimpleName();
                    default -> method.getReturnType() == boolean.class && method.isDefault() ? false : fail();
                }));
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // It fits every callback, since it never returns.
    private <T> T fail() {
        failures.incrementAndGet();
        throw new IllegalStateException(MESSAGE, new IOException(MESSAGE));
    }

    private String haproxyFile(int front, int port) throws IOException {
        String configuration = """
                global
                    maxconn 200
                listen sidecar
                    mode http
                    option forwardfor
                    timeout connect 30s
                    timeout client 60s
                    timeout server 60s
                    bind 127.0.0.1:%d
                    server node 127.0.0.1:%d
                """.formatted(front, port);
        return Files.writeString(directory.resolve("haproxy.cfg"), configuration)
                .toString();
    }
}
