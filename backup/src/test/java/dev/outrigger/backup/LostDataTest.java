package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.PeerAccess;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.PeerCredentials;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that may have lost its data is degraded, and unready if it is set to wait for a restore. */
@Tag("slow")
@NeedsUnix("DirectoryTables")
class LostDataTest {

    private static final UnaryOperator<BackupsBuilder> WAITING = LostDataTest::waiting;

    private static final ObjectName MANIFEST = new BackupNames(new BackupId("real")).manifest();

    @TempDir
    Path directory;

    private ReplaceableNode host;
    private TestNode node;

    private static BackupsBuilder waiting(BackupsBuilder builder) {
        return builder.settings(Settings.of(Map.of("backup-wait-for-restore", "true")));
    }

    @BeforeEach
    void makeABackupWithData() throws IOException {
        host = new ReplaceableNode(directory);
        host.policy = BackupPolicy.at(TEST_LOCATION).keepLast(1).backupEvery(Duration.ofDays(1), Duration.ZERO);
        node = host.node;
        host.start();
        host.backUp("real");
        host.settings = WAITING;
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private HealthResult check(String name) throws Exception {
        return node.sidecar.checks.get(name).check();
    }

    private boolean isDegraded() throws Exception {
        return check("backup-replacement").status() != HealthStatus.HEALTHY;
    }

    private boolean waits() {
        return !node.sidecar.gates.stream().allMatch(ReadinessGate::isOpen);
    }

    private String reason() {
        ReadinessGate gate = node.sidecar.gates.stream()
                .filter(each -> each.name().equals("backup-wait-for-restore"))
                .findFirst()
                .orElseThrow();
        try (HealthMonitor monitor = HealthMonitor.builder().gate(gate).build()) {
            return monitor.report().gates().get(0).reason();
        }
    }

    private List<String> plannedRuns() {
        return node.jobs("schedule").stream()
                .map(job -> job.string("state"))
                .filter(state -> !state.equals("canceled"))
                .toList();
    }

    private void startOnANewDisk() throws Exception {
        host.loseTheDisk();
        host.start();
    }

    private void awaitDegraded() {
        host.eventually(() -> assertThat(isDegraded()).isTrue());
    }

    private void awaitReady() {
        host.eventually(() -> assertThat(waits()).isFalse());
    }

    @Test
    void withoutTheSettingANodeWhoseTablesHaveFilesIsOnlyDegradedAndSaysWhatToDo() throws Exception {
        host.settings = builder -> builder;
        startOnANewDisk();
        awaitDegraded();
        HealthResult result = check("backup-replacement");
        assertThat(result.status()).as("which fires the alert CheckFailing").isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(result.message().orElseThrow())
                .contains("may have lost its data", "as on a new disk", "under its name node-1");
        assertThat(result.action().orElseThrow()).contains("restore its backup real (", "DELETE /api/v1/replacement");
        assertThat(waits()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreOrADismissalEndsTheWaitAtOnceAndBeginsTheSchedule(boolean restores) throws Exception {
        startOnANewDisk();
        assertThat(waits()).as("before any search").isTrue();
        host.eventually(() -> assertThat(reason()).contains("restore its backup real ("));
        assertThat(isDegraded()).isTrue();
        assertThat(plannedRuns()).isEmpty();

        if (restores) {
            host.restore("real", "");
        } else {
            assertThat(node.delete("/replacement")).isEqualTo("204 ");
        }
        assertThat(waits()).isFalse();
        assertThat(isDegraded()).isFalse();
        assertThat(plannedRuns()).containsExactly("pending");
        host.restart();
        assertThat(waits()).isFalse();
    }

    @Test
    void theWaitSurvivesRestartsAndBackupsOnRequestAndNeitherMakesNorDeletesABackup() throws Exception {
        startOnANewDisk();
        host.backUp("empty-1");
        host.backUp("empty-2");
        host.restore("empty-2", "");
        host.restart();
        assertThat(waits()).isTrue();
        awaitDegraded();
        node.advance(Duration.ofDays(3));

        assertThat(host.kept()).containsExactly("empty-2", "empty-1", "real");
        assertThat(plannedRuns()).isEmpty();
        assertThat(waits()).isTrue();
        assertThat(check("backup-latest").status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(check("backup-upkeep").status()).isEqualTo(HealthStatus.HEALTHY);
        assertThat(node.sidecar.statusLines.get("backup").get()).contains("paused while backup-wait-for-restore");
    }

    @Test
    void theRestoreOfSomeTablesDoesNotEndTheWait() throws Exception {
        startOnANewDisk();
        awaitDegraded();
        host.restore("real", ",\"table_names\":[\"users\"]");
        assertThat(waits()).isTrue();
        host.restore("real", ",\"table_names\":[\"orders\"]");
        assertThat(waits()).isFalse();
    }

    @Test
    void aRestoreByTheToolNeedsNoWaitEvenIfTheStoreIsDown() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real");
        node.store().setHook(StoreHooks.failingAlways());
        host.start();
        assertThat(waits()).isFalse();
        assertThat(isDegraded()).isFalse();
        assertThat(plannedRuns()).containsExactly("pending");
    }

    @Test
    void anOutageKeepsANewNodeWaitingButNotOneThatHasSearchedItsSharedLocation() throws Exception {
        host.settings = builder -> WAITING.apply(builder).writer("node-2");
        node.store().setHook(StoreHooks.failingAlways());
        startOnANewDisk();
        host.eventually(() -> assertThat(reason())
                .contains(TEST_LOCATION + " cannot be searched. ")
                .doesNotContain("canary"));
        assertThat(waits()).isTrue();

        node.store().setHook(StoreHooks.NONE);
        awaitReady();
        assertThat(host.note()).contains("If this node replaces node-1");
        assertThat(isDegraded()).isFalse();
        host.eventually(() -> assertThat(plannedRuns()).containsExactly("pending"));

        node.store().setHook(StoreHooks.failingAlways());
        host.restart();
        assertThat(waits()).isFalse();
    }

    @Test
    void aFirstStartWaitsOnlyForTheSearchAndTheRightLocationBeginsTheWaitAgain() throws Exception {
        BackupPolicy right = host.policy;
        host.policy = BackupPolicy.at("s3://bucket/typo");
        startOnANewDisk();
        awaitReady();
        assertThat(isDegraded()).isFalse();

        host.policy = right;
        host.restart();
        host.eventually(() -> {
            assertThat(waits()).isTrue();
            assertThat(plannedRuns()).isEmpty();
        });
        host.restart();
        assertThat(waits()).isTrue();
    }

    @Test
    void aDamagedBackupCounts() throws Exception {
        // Otherwise the node replaces the damaged backup.
        host.settings = builder -> builder.settings(Settings.of(Map.of("backup-paused", "true")));
        host.restart();
        host.settings = WAITING;
        node.store().delete(new ObjectName("shard-0-users-real.tar.zst"));
        node.await(jobIdOf(node.post("/backups/real/verify", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        startOnANewDisk();
        awaitDegraded();
        assertThat(waits()).isTrue();
        assertThat(host.note()).contains("If node-1 has lost its tables, choose a backup");
    }

    @Test
    void aBackupWhoseManifestTheStoreDoesNotReturnCounts() throws Exception {
        host.settings = builder -> builder;
        node.store().setHook(StoreHooks.unreadable(MANIFEST.value(), MemoryStore.refusal("access denied")));
        startOnANewDisk();
        awaitDegraded();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-1", "node-2"})
    void aBackupOfTheFirstReleaseCountsForTheNodeThatHasMadeIt(String madeBy) throws Exception {
        host.loseTheDisk();
        String manifest = new String(node.store().read(MANIFEST, 100_000).orElseThrow(), UTF_8)
                .replaceAll("\"(writer|sequence|rule)\": ?[^,]+,", "")
                .replace("node-1", madeBy);
        node.store().replace(MANIFEST, manifest.getBytes(UTF_8));
        for (StoredObject entry : node.store().list("node-1~", "", 10)) {
            node.store().delete(entry.name());
        }
        host.start();
        host.eventually(
                () -> assertThat(host.note()).contains("a node that ran Outrigger 0.1.0, restore its backup real"));
        assertThat(isDegraded()).isEqualTo(madeBy.equals("node-1"));
        host.eventually(() -> assertThat(waits()).isEqualTo(madeBy.equals("node-1")));
    }

    @Test
    void atACopyThatIsOnlyReadAnUnreadableBackupCountsIfItIsInTheOwnIndex() throws Exception {
        String copy = "s3://bucket/copy";
        for (StoredObject file : node.store().list("", "", 100)) {
            node.store(copy)
                    .replace(
                            file.name(), node.store().read(file.name(), 100_000).orElseThrow());
        }
        node.store(copy).replace(new BackupNames(new BackupId("other")).manifest(), new byte[1]);
        host.settings = builder -> builder.root(copy).onlyRead(copy);
        host.restart();
        host.eventually(() -> assertThat(host.note()).contains("cannot read: 1"));
        assertThat(isDegraded()).isFalse();

        host.policy = BackupPolicy.at("s3://bucket/new");
        host.settings = builder -> builder.root(copy).onlyRead(copy).signingKey(new byte[16]);
        startOnANewDisk();
        host.backUp("empty");
        host.restart();
        host.eventually(() -> assertThat(host.note()).contains("cannot read: 2"));
        assertThat(isDegraded()).isTrue();
    }

    @Test
    void theRestoreOfAPartialBackupDoesNotEndTheWait() throws Exception {
        host.tableThatCannotClose = "orders";
        assertThat(host.requestBackup("some", "\"rule\":\"default\"")).contains("\"status\":\"partial\"");
        host.tableThatCannotClose = "";
        startOnANewDisk();
        awaitDegraded();
        host.restore("some", "");
        assertThat(waits()).isTrue();
        host.restore("real", "");
        assertThat(waits()).isFalse();
    }

    @Test
    void aBackupOfOneTableDoesNotEndTheWaitBeforeTheSearchEither() throws Exception {
        host.requestBackup("users", "\"table_names\":[\"users\"]");
        startOnANewDisk();
        host.restore("users", "");
        assertThat(waits()).isTrue();
    }

    @Test
    void aHostThatStartsTheJobsItselfSearchesAtOnce() throws Exception {
        host.settings = BackupsBuilder::startedByHost;
        startOnANewDisk();
        assertThat(check("backup-replacement").details().toString()).contains(TEST_LOCATION + " is being searched");
        node.backups.start();
        Awaitility.await().until(this::isDegraded);
    }

    @Test
    void backupsThatCannotBeReadKeepTheNodeWaiting() throws Exception {
        host.settings = builder -> WAITING.apply(builder).signingKey(new byte[16]);
        startOnANewDisk();
        host.eventually(() -> assertThat(reason()).contains("signing key"));
        assertThat(isDegraded()).isTrue();
        assertThat(waits()).isTrue();
    }

    @Test
    void theSettingAppliesToANoticeThatIsOlderAndItsRemovalEndsTheWait() throws Exception {
        host.settings = builder -> builder;
        startOnANewDisk();
        host.backUp("empty");
        host.settings = BackupsBuilder::waitForRestore;
        host.restart();
        awaitDegraded();
        assertThat(waits()).isTrue();
        assertThat(plannedRuns()).isEmpty();

        host.settings =
                builder -> builder.waitForRestore().settings(Settings.of(Map.of("backup-wait-for-restore", "false")));
        host.restart();
        assertThat(waits()).isFalse();
        assertThat(plannedRuns()).containsExactly("pending");
    }

    @Test
    void aNodeThatHasFoundNothingOrWasUpgradedDoesNotWaitWhenTheSettingIsAdded() throws Exception {
        host.eventually(
                () -> assertThat(node.get("/replacement")).contains("\"clear\":[\"s3://bucket\",\"" + TEST_LOCATION));
        node.store().setHook(StoreHooks.failingAlways());
        host.restart();
        assertThat(waits()).isFalse();

        host.close();
        new StoredLineage(host.state).endNewData();
        host.start();
        assertThat(waits()).isFalse();
        assertThat(isDegraded()).isFalse();
    }

    @Test
    void aHostThatStartsTheJobsItselfGetsReadyWithoutThem() throws Exception {
        host.settings = builder -> WAITING.apply(builder).writer("node-2").startedByHost();
        startOnANewDisk();
        awaitReady();
    }

    /** The sample of format version 1. */
    @Test
    void aStoredEndOfTheWaitOpens() throws Exception {
        host.close();
        Files.delete(host.state.resolve(".lineage.json"));
        Files.writeString(
                host.state.resolve("replacement.json"),
                "{\"format_version\":1,\"since\":\"2026-12-27T08:00:00.250Z\"}");
        Files.writeString(
                host.state.resolve("restore-wait.json"),
                "{\"format_version\":1,\"since\":\"2026-12-27T08:00:00.250Z\"}");
        host.start();
        assertThat(waits()).isFalse();
    }

    @Test
    void aClusterRefusesTheSetting() {
        BackupsBuilder member = host.builder().writer("cluster").plans(node.plans);
        member.cluster(
                (ShardPlacement) Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {ShardPlacement.class},
                        (self, method, args) -> null),
                PeerAccess.of(PeerCredentials.none()));
        assertThatIllegalArgumentException()
                .isThrownBy(member::open)
                .withMessageStartingWith("backup-wait-for-restore: true (expected: false in a cluster")
                .withMessageContaining("Remove the setting");
    }
}
