package dev.outrigger.example.guards;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.backup.Backups;
import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.ConnectivityProbe;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.ShardRegion;
import dev.outrigger.example.guards.SteppedEngine.End;
import dev.outrigger.example.guards.SteppedEngine.Kind;
import dev.outrigger.example.guards.SteppedEngine.Layout;
import dev.outrigger.example.guards.SteppedEngine.Step;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.OpsSidecar;
import dev.outrigger.netty.OpsSidecarBuilder;
import dev.outrigger.ops.OptionalRoute;
import dev.outrigger.settings.Settings;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import dev.outrigger.shard.ShardVisitor;
import dev.outrigger.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random jobs on a whole node, whose actions hang and throw while other members fail and time jumps. The host asks its engine in all that
 * it gives to the sidecar, without a guard. The first seeds give each value of the grace an engine that closes and a liveness check, two more
 * have another host, and {@code -Dpause.seeds=200} runs more.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class ClosedEnginePropertyTest {

    private static final Duration BRIEF = ofSeconds(5);
    private static final int JOBS = 4;

    /** More would only wait for the real pauses between the tries. */
    private static final int MAX_THROWS_OF_JOB = 4;

    private static final List<Grace> GRACES = List.of(
            new Grace("none", ofMinutes(5)),
            new Grace("50ms", ofMinutes(5)),
            new Grace("9s", ofMinutes(5)),
            new Grace("5m", ofMinutes(5)),
            new Grace("7m", ofMinutes(7)),
            new Grace("30m", ofMinutes(30)),
            new Grace("24h", ofHours(24)));

    private static final List<String> READS = List.of(
            "/health?shards=true",
            "/?verbose",
            "/api/v1/status",
            "/health/cluster",
            "/cluster/members",
            "/cluster/shards?type=cart",
            "/cluster/restart-safety?shards=0");

    @RegisterExtension
    private final LogCapture log = LogCapture.of("outrigger", Level.ERROR);

    /** The time that the test has added to the real one. */
    private final AtomicLong skipped = new AtomicLong();

    private final long realStart = System.nanoTime();
    private final List<String> history = new ArrayList<>();
    private volatile boolean othersFail;
    private volatile boolean hasLeft;

    @TempDir
    private Path directory;

    private SplittableRandom random;
    private Grace grace;
    private Layout layout;
    private boolean hasLivenessCheck;
    private boolean isLeaving;
    private boolean hasHung;
    private Optional<Step> running = Optional.empty();
    private SteppedEngine engine;
    private DirectoryTables tables;
    private OpsSidecar sidecar;
    private AdminClient admin;

    /** A value of {@code liveness-grace}, and how long one action may run with it. */
    private record Grace(String setting, Duration actionLimit) {}

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("pause.seeds", GRACES.size() + 2));
    }

    @AfterEach
    void stop() throws IOException {
        running.ifPresent(step -> step.end().complete(End.RETURNS));
        engine.release();
        sidecar.close();
        tables.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aClosedEngineIsNeverCalledNorReadyNorSafeToRestart(int seed) throws Exception {
        random = new SplittableRandom(seed);
        grace = GRACES.get(seed % GRACES.size());
        layout = seed % 9 == 7 ? Layout.TWO_TABLES : seed % 2 == 0 ? Layout.ONE_DIRECTORY : Layout.ONE_OF_ITS_TABLES;
        hasLivenessCheck = seed % 9 != 8;
        start();
        try {
            runJob("/api/v1/backup?wait=0", "{\"backup_id\":\"b0\"}", 0, false);
            for (int job = 1; job <= JOBS; job++) {
                assertServes();
                runRandomJob(job);
            }
            assertThat(hasHung).isEqualTo(layout != Layout.TWO_TABLES);
            until("the leave", () -> hasLeft == isLeaving);
            sidecar.close();
            assertThat(engine.violations).isEmpty();
        } catch (Exception | AssertionError e) {
            String setup = "Seed %d, %s, %s, liveness check %s: ".formatted(seed, layout, grace, hasLivenessCheck);
            throw new AssertionError(setup + e.getMessage() + "\n" + history + "\n" + log.text(), e);
        }
    }

    private void runRandomJob(int number) throws Exception {
        boolean mayLeave = number == JOBS;
        switch (random.nextInt(5)) {
            case 0 -> runJob("/api/v1/backups/b0/prove", "{}", 0, false);
            case 1, 2 ->
                runJob(
                        "/api/v1/restore",
                        "{\"backup_id\":\"b0\",\"restore_mode\":\"overwrite\"}",
                        MAX_THROWS_OF_JOB,
                        mayLeave);
            default -> runJob("/api/v1/backup?wait=0", "{}", MAX_THROWS_OF_JOB, mayLeave);
        }
    }

    /** Returns when the job has ended, and all tables are open again. */
    private void runJob(String path, String body, int maxThrows, boolean mayLeave) throws Exception {
        history.add(path);
        String job = AdminClient.successful(admin.send("POST", path, body)).string("job_id");
        int throwsLeft = maxThrows;
        for (awaitStep(job); running.isPresent(); awaitStep(job)) {
            Step step = running.get();
            history.add(step.kind().name());
            if (!hasHung) { // Whatever the seed is, the first action of a closed engine outlasts its limit.
                hasHung = engine.isClosed() && step.kind() != Kind.COPY;
                passTime(grace.actionLimit());
                assertRules(step);
            }
            for (int jumps = random.nextInt(3); jumps > 0; jumps--) {
                passTime(randomJump());
                assertRules(step);
            }
            if (mayLeave && !isLeaving && engine.isClosed() && random.nextBoolean()) {
                history.add("leave");
                AdminClient.successful(admin.send("POST", "/cluster/leave?force=true", "{}"));
                isLeaving = true;
            }
            End end = throwsLeft > 0 ? randomEnd(step.kind()) : End.RETURNS;
            throwsLeft -= end == End.RETURNS ? 0 : 1;
            history.add(end.name());
            step.end().complete(end);
        }
    }

    private void awaitStep(String job) {
        until("an action, or the end of the job with an open engine", () -> {
            running = engine.nextStep();
            return running.isPresent()
                    || (admin.json("/api/v1/jobs/" + job).string("state").matches("completed|failed")
                            && !engine.hasClosedTable());
        });
    }

    /** With two tables each open action returns, so that one of them always works. */
    private End randomEnd(Kind kind) {
        int die = random.nextInt(6);
        return switch (kind) {
            case CLOSE -> die < 2 ? End.THROWS : die == 2 ? End.REFUSES : End.RETURNS;
            case COPY -> End.RETURNS;
            case OPEN -> die < 3 && layout != Layout.TWO_TABLES ? End.THROWS : End.RETURNS;
        };
    }

    private Duration randomJump() {
        Duration limit = grace.actionLimit();
        List<Duration> jumps = List.of(ofSeconds(1), BRIEF, ofSeconds(20), limit.minusMinutes(2), limit);
        return jumps.get(random.nextInt(jumps.size()));
    }

    private void passTime(Duration jump) throws InterruptedException {
        othersFail ^= random.nextInt(3) == 0;
        history.add(jump + (othersFail ? " alone" : ""));
        skipped.addAndGet(jump.toNanos());
        sidecar.runChecks();
    }

    private void assertRules(Step step) {
        READS.forEach(admin::get);
        String metrics = admin.get("/metrics").body();
        Duration closedFor = Duration.ofNanos(skipped.get() - engine.closedAt());
        if (!engine.isClosed()) {
            assertThat(status("/ready")).as("readiness beside an open table").isEqualTo(200);
        } else if (closedFor.compareTo(BRIEF) >= 0) {
            assertOutage(metrics, closedFor);
        }
        // The real time of the test adds to that of the action, so there is no verdict close to the limit.
        long ran =
                engine.isClosed() && hasLivenessCheck && step.kind() != Kind.COPY ? skipped.get() - step.beganAt() : 0;
        if (ran >= grace.actionLimit().toNanos()) {
            assertThat(status("/livez")).as("liveness while an action hangs").isEqualTo(503);
        } else if (ran + System.nanoTime() - realStart < grace.actionLimit().toNanos()) {
            assertThat(status("/livez")).as("liveness while no action hangs").isEqualTo(200);
        }
        assertThat(engine.violations).as("calls of the closed engine").isEmpty();
    }

    private void assertOutage(String metrics, Duration closedFor) {
        for (String probe : List.of("/ready", "/health/quick", "/cluster/restart-safety")) {
            assertThat(status(probe)).as("%s of a closed engine", probe).isEqualTo(503);
        }
        assertThat(metrics).contains("\noutrigger_ready 0").doesNotContain("\noutrigger_restart_safe 1");
        assertThat(List.of("outrigger_pause_seconds", "outrigger_source_age_seconds{source=\"engine\"}"))
                .allSatisfy(name ->
                        assertThat(valueOf(metrics, name)).as(name).isGreaterThanOrEqualTo(closedFor.toSeconds()));
        if (!isLeaving) {
            assertThat(admin.send("POST", "/cluster/leave", "{}").statusCode())
                    .as("a leave without force")
                    .isEqualTo(409);
        }
        admin.send("POST", "/cluster/down", "{\"address\":\"127.0.0.1:2\"}");
    }

    /** Shows that the rules above do not hold merely because the node is never well. */
    private void assertServes() {
        awaitVerdicts();
        othersFail = false; // So the last answers before the next pause say that all is well.
        awaitVerdicts();
        assertThat(status("/livez")).as("liveness of an open engine").isEqualTo(200);
        assertThat(admin.get("/metrics").body()).doesNotContain("outrigger_pause_seconds", "_source_age_seconds");
        READS.forEach(admin::get);
    }

    private void awaitVerdicts() {
        until("readiness, and a restart that is " + (othersFail ? "unsafe" : "safe"), () -> {
            skipped.addAndGet(BRIEF.toNanos()); // The health of the other members keeps its own schedule.
            sidecar.runChecks();
            return status("/ready") == 200 && status("/cluster/restart-safety") == (othersFail ? 503 : 200);
        });
    }

    private static double valueOf(String metrics, String series) {
        return metrics.lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line ->
                        Double.parseDouble(line.substring(series.length()).replace("Inf", "Infinity")))
                .findFirst()
                .orElse(-1);
    }

    private int status(String path) {
        return admin.get(path).statusCode();
    }

    private static void until(String event, Callable<Boolean> condition) {
        await(event).pollInSameThread().pollInterval(Duration.ofMillis(5)).until(condition);
    }

    private void start() throws Exception {
        engine = new SteppedEngine(directory.resolve("tables"), layout, skipped::get);
        tables = engine.start();
        Backups backups = Backups.builder("n1", "store", "1.0", tables, tables, directory.resolve("ops"))
                .root("file://" + Files.createDirectories(directory.resolve("backups")))
                .open();
        sidecar = host().listen("127.0.0.1", 0)
                .clocks(() -> System.nanoTime() + skipped.get(), InstantSource.system())
                .settings(Settings.of(Map.of("liveness-grace", grace.setting())))
                .drainDelay(Duration.ZERO)
                .install(backups)
                .whenDrained(engine::stop)
                .start();
        admin = new AdminClient(sidecar.address().getPort());
        assertServes();
    }

    private OpsSidecarBuilder host() {
        CheckOptions options = hasLivenessCheck ? CheckOptions.liveness() : CheckOptions.readiness();
        return OpsSidecar.builder("n1")
                .check("engine", options.timeout(ofMinutes(1)), () -> engine.ask("check", HealthResult.healthy()))
                .connectivity(ConnectivityProbe.of("remote", () -> engine.ask("probe", HealthResult.healthy())))
                .shards(new Shards())
                .cluster(new Cluster())
                .enable(OptionalRoute.CLUSTER_DOWN)
                .enable(OptionalRoute.CLUSTER_LEAVE)
                .metrics(MetricsSource.of(
                        "engine", List.of(MetricFamily.gauge("keys", "Keys.", () -> engine.ask("gauge", 7)))))
                .storage(() -> engine.ask("storage", List.of()))
                .statusLine("keys", () -> engine.ask("status line", "7 keys"));
    }

    /** One shard with a replica on each of three members. */
    private final class Shards implements ShardProvider {

        @Override
        public int totalShards() {
            return engine.ask("totalShards", 1);
        }

        @Override
        public void visitShards(ShardVisitor visitor) {
            engine.ask("visitShards", ShardState.unreplicated(0, ShardStatus.HEALTHY))
                    .accept(visitor);
        }

        @Override
        public void visitReplicas(ReplicaVisitor visitor) {
            ReplicaState others = engine.ask("visitReplicas", othersFail ? ReplicaState.OFFLINE : ReplicaState.IN_SYNC);
            visitor.shard(0, 2);
            visitor.replica(ReplicaLocation.LOCAL, ReplicaRole.VOTER, ReplicaState.IN_SYNC);
            visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.VOTER, others);
            visitor.replica(ReplicaLocation.REMOTE, ReplicaRole.VOTER, others);
        }
    }

    /** The other members have no sidecar, so nothing connects to them. */
    private final class Cluster implements ClusterProvider {

        @Override
        public ClusterState state() {
            MemberStatus others = engine.ask("state", othersFail ? MemberStatus.DOWN : MemberStatus.UP);
            Member self = Member.of("127.0.0.1:1", 1, MemberStatus.UP);
            return new ClusterState(
                    self.uniqueAddress(),
                    Optional.empty(),
                    List.of(self, Member.of("127.0.0.1:2", 2, others), Member.of("127.0.0.1:3", 3, others)));
        }

        @Override
        public Set<String> shardTypes() {
            return engine.ask("shardTypes", Set.of("cart"));
        }

        @Override
        public List<ShardRegion> shardRegions(String type) {
            return engine.ask("shardRegions", List.of());
        }

        @Override
        public void leave() {
            hasLeft = engine.ask("leave", true);
        }

        @Override
        public void down(NodeAddress address) {
            engine.ask("down", address);
        }
    }
}
