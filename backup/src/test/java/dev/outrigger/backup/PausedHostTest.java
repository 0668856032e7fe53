package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.awaitResponse;
import static dev.outrigger.backup.TestNode.backupRequest;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static dev.outrigger.backup.TestNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.DirectoryTablesBuilder;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Method;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthMonitorBuilder;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host that guards its engine, and whose liveness check fails whenever a job pauses it. Each pause lasts until the check has noticed it. */
@Tag("slow")
@NeedsUnix("DirectoryTables")
class PausedHostTest {

    private static final String OVERWRITE = ",\"restore_mode\":\"overwrite\"";

    private final TestSidecar sidecar = new TestSidecar();
    private final AtomicLong skippedNanos = new AtomicLong();
    private final AtomicBoolean wasDead = new AtomicBoolean();
    private final AtomicInteger failingOpens = new AtomicInteger();
    private final List<String> excuses = new CopyOnWriteArrayList<>();
    private volatile boolean serves = true;
    private volatile Runnable beforeOpen = () -> {};

    private final HealthMonitorBuilder health = HealthMonitor.builder()
            .pauseHostCalls(false)
            .check(
                    "engine",
                    CheckOptions.liveness().interval(Duration.ofMillis(5)).timeout(Duration.ofHours(1)),
                    () -> serves ? HealthResult.healthy() : HealthResult.unhealthy("closed"))
            .clocks(() -> System.nanoTime() + skippedNanos.get(), InstantSource.system());

    /** Starts with the sidecar, which knows the pauses. */
    private volatile HealthMonitor monitor;

    @TempDir
    Path directory;

    private DirectoryTables tables;

    @BeforeEach
    void createTable() throws IOException {
        TestFiles.write(directory.resolve("data/orders/file"), "one");
        sidecar.watcher = this::startMonitor;
    }

    private void startMonitor(JobPauses pauses) {
        monitor = health.pauses(pauses).build();
        monitor.addListener(report -> wasDead.compareAndSet(false, !report.isLive()));
        monitor.start();
        await(() -> monitor.report().isReady());
    }

    @AfterEach
    void stop() throws Exception {
        sidecar.close();
        if (tables != null) {
            tables.close();
        }
        monitor.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableThatABackupOrARestoreClosesIsAPauseOfThatJob(boolean isWrapped) throws Exception {
        start(closing(), isWrapped);

        String backup = run("/backup", "").string("id");
        String restore = run("/restore", OVERWRITE).string("id");

        assertThat(excuses).containsExactly("backup job " + backup, "restore job " + restore);
        assertPausesHaveEnded();
    }

    @Test
    void theWaitForTheWriteLockIsAPause() throws Exception {
        @SuppressWarnings("serial")
        ReentrantLock lock = new ReentrantLock(true) {
            @Override
            public void lock() {
                stopServing(); // As readers do who queue behind a waiting writer.
                super.lock();
            }

            @Override
            public void unlock() {
                super.unlock();
                serveAgain();
            }
        };
        start(
                DirectoryTables.builder(directory.resolve("data"), table -> {}, table -> {})
                        .writeLock(table -> lock),
                false);

        String backup = run("/backup", "").string("id");

        assertThat(excuses).containsExactly("backup job " + backup);
        assertPausesHaveEnded();
    }

    @Test
    void aCheckpointIsNoPause() throws Exception {
        DirectoryTables.Checkpoint checkpoint = (table, copy) -> {
            stopServing();
            TestFiles.write(copy.resolve("file"), "one");
        };
        start(closing().checkpoint(checkpoint), false);

        run("/backup", "");

        assertThat(excuses).containsExactly("none");
        assertThat(wasDead).isTrue();
    }

    @Test
    void theUndoOfAFailedRestoreIsPartOfThePause() throws Exception {
        start(closing(), false);
        run("/backup", "");
        failingOpens.set(3); // The restored table, the old one, and the restored one in the repeated commit.

        String restore = run("/restore", OVERWRITE).string("id");

        assertThat(excuses.subList(1, excuses.size())).hasSizeGreaterThan(2).containsOnly("restore job " + restore);
        assertPausesHaveEnded();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableThatStaysClosedIsAPauseUntilItOpens(boolean isWrapped) throws Exception {
        start(closing(), isWrapped);
        failingOpens.set(Integer.MAX_VALUE);
        String backup = run("/backup", "").string("id");
        awaitCalls();
        assertThat(excuse()).isEqualTo("backup job " + backup);

        failingOpens.set(0);
        assertPausesHaveEnded();
    }

    @Test
    void neitherTheTriesToOpenATableNorTheNextBackupRenewTheGrace() throws Exception {
        start(closing(), false);
        failingOpens.set(Integer.MAX_VALUE);
        run("/backup", "");
        skippedNanos.set(Duration.ofMinutes(25).toNanos());
        run("/backup", "");
        int opens = failingOpens.get();
        await(() -> failingOpens.get() < opens);
        assertThat(wasDead).isFalse();

        skippedNanos.set(Duration.ofMinutes(30).toNanos());
        await(wasDead::get);
        run("/backup", "");
        assertThat(excuses).endsWith("none");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableThatHasBeenClosedForTooLongExcusesNoNewFailure(boolean hasLaterRestore) throws Exception {
        start(closing(), false);
        run("/backup", "");
        failingOpens.set(Integer.MAX_VALUE);
        run("/backup", "");
        serveAgain(); // The check does not depend on this table.
        await(() -> monitor.report().isReady());
        skippedNanos.set(Duration.ofMinutes(30).toNanos());
        if (hasLaterRestore) {
            run("/restore", OVERWRITE);
            serveAgain();
        }
        awaitCalls();
        excuses.clear();

        beforeOpen = this::stopServing;
        await(() -> !excuses.isEmpty());
        assertThat(excuses).startsWith("none");
    }

    @Test
    void forAHostWithItsOwnSourceAndTargetSnapshotAndCommitAreThePauses() throws Exception {
        TestTables own = new TestTables(directory.resolve("own"));
        own.put("orders", Map.of("0/file", "one"));
        own.setListener(pausingSteps());
        start(own, own);

        String backup = run("/backup", "").string("id");
        String restore = run("/restore", OVERWRITE).string("id");

        assertThat(excuses).containsExactly("backup job " + backup, "restore job " + restore);
        assertPausesHaveEnded();
    }

    @Test
    void aMemberOfAClusterIsExcusedForWhatAnotherCoordinates() throws Exception {
        try (TestCluster cluster = new TestCluster(directory, builder -> builder)) {
            TestCluster.Node member = cluster.node("n3");
            member.sidecar.watcher = this::startMonitor;
            member.sidecar.listen();
            member.tables.setListener(pausingSteps());
            TestCluster.Node coordinator = cluster.node("n1");

            coordinator.post("/backup", backupRequest("b1"));
            String restore =
                    coordinator.post("/restore", backupRequest("b1", "\"table_names\":[\"upper\"]" + OVERWRITE));
            coordinator.await(jobIdOf(restore), "completed");

            await(() -> excuses.size() == 2);
            assertThat(excuses.get(0)).contains(" job ");
            assertThat(excuses.get(1)).matches("restore [-0-9a-f]+");
            assertPausesHaveEnded();
        }
    }

    private DirectoryTablesBuilder closing() {
        return DirectoryTables.builder(directory.resolve("data"), table -> stopServing(), this::open);
    }

    private void open(TableName table) throws IOException {
        beforeOpen.run();
        if (failingOpens.getAndUpdate(count -> Math.max(0, count - 1)) > 0) {
            throw new IOException("port in use");
        }
        serveAgain();
    }

    private StepListener pausingSteps() {
        return new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("snapshot") || step.equals("commit")) {
                    stopServing();
                    serveAgain();
                }
            }
        };
    }

    private void stopServing() {
        serves = false;
        awaitCalls();
        excuses.add(excuse());
    }

    private void serveAgain() {
        serves = true;
    }

    private String excuse() {
        return engine().excusedBy().map(JobPauses.Job::label).orElse("none");
    }

    /** Shows that the node was never dead, and that the next failure is not excused. */
    private void assertPausesHaveEnded() {
        await(() -> monitor.report().isReady());
        assertThat(wasDead).isFalse();
        serves = false;
        await(wasDead::get);
    }

    /** Waits for a call that began after now. */
    private void awaitCalls() {
        long results = engine().totals().results();
        await(() -> engine().totals().results() >= results + 2);
    }

    private CheckReport engine() {
        return monitor.report().check("engine").orElseThrow();
    }

    private static void await(BooleanSupplier condition) {
        Awaitility.await().pollInSameThread().pollInterval(Duration.ofMillis(5)).until(condition::getAsBoolean);
    }

    private void start(DirectoryTablesBuilder layout, boolean isWrapped) throws IOException {
        tables = layout.open();
        start(isWrapped ? wrapped(BackupSource.class) : tables, isWrapped ? wrapped(RestoreTarget.class) : tables);
    }

    private void start(BackupSource source, RestoreTarget target) throws IOException {
        Backups.builder("node-1", "store", "1.0", source, target, directory.resolve("ops"))
                .root("file://" + Files.createDirectories(directory.resolve("backups")))
                .open()
                .install(sidecar);
        sidecar.start();
    }

    private <T> T wrapped(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
                    try {
                        return method.invoke(tables, values);
                    } catch (ReflectiveOperationException e) {
                        throw e.getCause();
                    }
                }));
    }

    /** Returns the job when it has ended. Each backup gets a new id, and a restore takes the first. */
    private JsonObject run(String path, String more) {
        String id = "b" + (path.equals("/backup") ? jobs("backup").size() : 0);
        String body = "{\"backup_id\":\"" + id + "\",\"location\":\"file://" + directory.resolve("backups") + "\"";
        send(Method.POST, path, body + more + "}");
        String type = path.substring(1);
        await(() -> jobs(type).stream().allMatch(job -> job.string("state").matches("completed|failed")));
        return jobs(type).get(0);
    }

    private List<JsonObject> jobs(String type) {
        return json(send(Method.GET, "/jobs", "")).objects("jobs").stream()
                .filter(job -> job.string("type").equals(type))
                .toList();
    }

    private String send(Method method, String path, String body) {
        return awaitResponse(sidecar.send(TestRequest.of(method, "/api/v1" + path, body)));
    }
}
