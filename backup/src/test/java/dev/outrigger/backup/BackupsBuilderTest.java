package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.S3Settings;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.settings.Settings;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupsBuilderTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path directory;

    private TestTables tables;

    @BeforeEach
    void open() {
        tables = new TestTables(directory.resolve("data"));
    }

    private BackupsBuilder builder() {
        return Backups.builder("node-1", "kv-node", "1.0", tables, tables, directory.resolve("ops"));
    }

    private static void assertRejected(ThrowingCallable call, String message) {
        assertThatIllegalArgumentException().isThrownBy(call).withMessageStartingWith(message);
    }

    @Test
    void eachInvalidArgumentIsRejectedAtOnceWithItsName() {
        assertRejected(() -> Backups.builder(" ", "kv-node", "1", tables, tables, directory), "node id: ' '");
        assertRejected(() -> Backups.builder("n", "KV", "1", tables, tables, directory), "product: 'KV'");
        assertRejected(() -> builder().root("var/backups"), "location: ");
        assertRejected(() -> builder().signingKey(new byte[15]), "signing key: 15 bytes (expected: >= 16)");
        assertRejected(() -> builder().parallelShards(0), "parallel shards: 0 (expected: 1 to 64)");
        assertRejected(() -> builder().parallelShards(65), "parallel shards: 65 ");
        assertRejected(() -> builder().compressionLevel(0), "compression level: 0 (expected: 1 to 19)");
        assertRejected(() -> builder().compressionLevel(20), "compression level: 20 ");
        assertRejected(
                () -> builder().task("a b", TaskOptions.defaults(), any -> TaskResult.none()), "task type: 'a b'");
        assertRejected(
                () -> builder().policy(BackupPolicy.at("s3://bucket/x")).policy(BackupPolicy.at("s3://bucket/x/")),
                "policy: 's3://bucket/x' (expected: one policy for each location)");
        assertThatNullPointerException()
                .isThrownBy(() -> builder().cluster(null, PeerAccess.of(PeerCredentials.none())))
                .withMessage("placement");
        assertRejected(
                () -> PeerAccess.of(PeerCredentials.none()).memberTimeout(Duration.ZERO),
                "member timeout: PT0S (expected: > 0, at most a day)");
        assertRejected(() -> PeerAccess.of(PeerCredentials.none()).timeout(Duration.ofDays(2)), "timeout: PT48H ");
        assertThatNullPointerException().isThrownBy(() -> builder().plans(null)).withMessage("plans");
        assertThatNullPointerException()
                .isThrownBy(() -> builder().throttle(null))
                .withMessage("throttle");
        assertThatNullPointerException().isThrownBy(() -> builder().clock(null)).withMessage("clock");
        assertThatNullPointerException()
                .isThrownBy(() -> builder().policy(null))
                .withMessage("policy");
        assertThatNullPointerException()
                .isThrownBy(() -> builder().s3((S3Settings) null))
                .withMessage("settings");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "restore", "verify", "scrub", "gc", "schedule", "dropped-table", "own"})
    void aTaskTypeInUseIsRejectedAtOnce(String type) {
        BackupsBuilder builder = builder().task("own", TaskOptions.defaults(), any -> TaskResult.none());
        assertRejected(
                () -> builder.task(type, TaskOptions.defaults(), any -> TaskResult.none()),
                "task type: '" + type + "' (expected: one that is not in use)");
    }

    @Test
    void theHostEnqueuesTasksOfItsOwnTypesOnly() throws Exception {
        List<String> payloads = new CopyOnWriteArrayList<>();
        try (TestNode node = new TestNode(
                        directory.resolve("node"),
                        builder -> builder.task("compact", TaskOptions.defaults(), context -> {
                            payloads.add(context.task().payload());
                            return TaskResult.none();
                        }))
                .start()) {
            TaskId id = node.backups.enqueue(TaskRequest.of("compact", "orders"));
            node.await(id.value(), "completed");
            assertThat(payloads).containsExactly("orders");
            assertRejected(
                    () -> node.backups.enqueue(TaskRequest.of("gc", "")),
                    "task type: 'gc' (expected: one of [compact])");
        }
    }

    @Test
    void aClusterNeedsPlansAndAWriter() throws Exception {
        try (TestCluster cluster = new TestCluster(directory.resolve("cluster"), settings -> settings)) {
            BackupsBuilder member =
                    builder().root("s3://bucket").cluster(cluster.node("n1"), PeerAccess.of(PeerCredentials.none()));
            assertRejected(member::open, "plans: none (expected: a store that all members of the cluster share)");
            member.plans(new MemoryPlanStore());
            assertRejected(
                    member::open, "writer: none (expected: the name of the cluster, in backup-writer or in code)");
            assertRejected(() -> member.writer("x".repeat(97)), "writer: 'xxx");
        }
    }

    @Test
    void anInvalidPolicyIsRejectedWithAReason() {
        BackupPolicy policy = BackupPolicy.at("s3://bucket/x");
        assertRejected(() -> BackupPolicy.at("bucket"), "location: ");
        assertRejected(() -> policy.backupEvery(Duration.ZERO, Duration.ZERO), "every: PT0S (expected: >= PT1S");
        assertRejected(() -> policy.backupEvery(Duration.ofMillis(10), Duration.ZERO), "every: PT0.01S ");
        assertRejected(() -> policy.backupEvery(Duration.ofSeconds(Long.MAX_VALUE), Duration.ZERO), "every: ");
        assertRejected(() -> policy.backupEvery(HOUR, HOUR.negated()), "jitter: PT-1H (expected: >= 0");
        assertRejected(() -> policy.backupEvery(HOUR, Duration.ofSeconds(Long.MAX_VALUE)), "jitter: ");
        assertRejected(() -> policy.verifyEvery(HOUR.negated()), "verify every: PT-1H ");
        assertRejected(() -> policy.keepFor(Duration.ZERO), "keep for: PT0S ");
        assertRejected(() -> policy.keepLast(0), "keep last: 0 (expected: >= 1)");
        assertRejected(
                () -> builder().policy(policy.keepFor(HOUR)),
                "keep for: PT1H (expected: beside it backupAt, backupEvery or keepLast");
        assertRejected(() -> builder().policy(policy.rule("a b")), "rule: 'a b' (expected: ");
        assertThatNullPointerException()
                .isThrownBy(() -> policy.verifyEvery(null))
                .withMessage("interval");
    }

    @Test
    void aMissingRootOrAPolicyOutsideTheRootsIsRejected() throws IOException {
        assertRejected(() -> builder().open(), "root: none");
        assertRejected(
                () -> builder()
                        .root("s3://bucket/a")
                        .policy(BackupPolicy.at("s3://bucket/b"))
                        .open(),
                "policy: 's3://bucket/b' (expected: at or under one of the roots [s3://bucket/a])");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void buildingOpensNothingAndOpeningStartsNoThread() throws IOException {
        BackupsBuilder builder = builder().root(directory.toUri().toString());
        assertThat(directory).isEmptyDirectory();
        try (Backups backups = builder.open()) {
            new TestSidecar().listen();
            assertThat(threads()).isEmpty();
            assertThat(backups).isNotNull();
        }
        assertThat(threads()).isEmpty();
    }

    private static Set<Thread> threads() {
        Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
        threads.removeIf(thread -> !thread.getName().startsWith("outrigger-task"));
        return threads;
    }

    @Test
    void aFailedOpenLeavesNoLock() throws IOException {
        Path ops = directory.resolve("ops");
        BackupsBuilder builder = builder().root("s3://bucket");
        Files.createDirectories(ops);
        Files.writeString(ops.resolve("plans"), "a file where a directory should be");
        assertThatCode(builder::open).isInstanceOf(IOException.class);
        Files.delete(ops.resolve("plans"));
        try (Backups backups = builder.open()) {
            assertThatCode(builder::open)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("in use by another process");
            assertThat(backups).isNotNull();
        }
        builder.open().close();
    }

    @Test
    void anUnavailablePlanStoreOfTheHostIsReadAgainAtTheStart() throws Exception {
        MemoryPlanStore plans = new MemoryPlanStore();
        plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                throw new IOException("no quorum");
            }
        });
        TestSidecar sidecar = new TestSidecar();
        try (Backups backups = builder().root("s3://bucket").plans(plans).open()) {
            backups.install(sidecar);
            sidecar.start();
        }
    }

    @Test
    void settingsReplaceTheRoots() {
        BackupsBuilder builder = builder().root("file:///old");
        Settings settings = Settings.of(Map.of("backup-roots", "file:///new, s3://bucket/new"));

        assertThat(builder.settings(settings).roots).hasToString("[file:///new, s3://bucket/new]");
        assertRejected(
                () -> builder.settings(Settings.of(Map.of("backup-roots", "var/backups"))),
                "backup-roots: 'var/backups' (expected: file:///directory or s3://bucket/prefix, separated by commas)");
    }
}
