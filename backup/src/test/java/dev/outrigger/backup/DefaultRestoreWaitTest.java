package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.settings.Settings;
import dev.outrigger.testing.NeedsUnix;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without any setting, a single node that has lost its data waits for its restore, and no other node does. */
@NeedsUnix("DirectoryTables")
class DefaultRestoreWaitTest {

    @TempDir
    Path directory;

    private final Hang hang = Hang.at(MemoryStore.Operation.LIST, "");
    private ReplaceableNode host;
    private TestNode node;

    @BeforeEach
    void makeABackupWithData() throws IOException {
        host = new ReplaceableNode(directory);
        host.policy = BackupPolicy.at(TEST_LOCATION).keepLast(1).backupEvery(Duration.ofDays(1), Duration.ZERO);
        node = host.node;
        host.start();
        host.backUp("real");
    }

    @AfterEach
    void close() throws Exception {
        hang.close();
        host.close();
    }

    private void loseTheDisk() throws Exception {
        host.loseTheDisk();
        TestFiles.remove(host.data);
    }

    /** The engine creates its files after the tables were opened. */
    private void startWithNewFiles() throws IOException {
        host.openTables();
        host.write("");
        node.start();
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

    private void awaitNotice() {
        host.eventually(() -> assertThat(host.note()).contains("restore its backup real ("));
    }

    /** Runs the check at its interval. */
    private void pass(int seconds) throws Exception {
        for (int passed = 0; passed < seconds; passed += 5) {
            node.clock.advance(Duration.ofSeconds(5));
            node.sidecar.checks.get("backup-state").check();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeOnANewDiskWaitsThroughRestartsUntilARestoreOrADismissal(boolean restores) throws Exception {
        loseTheDisk();
        startWithNewFiles();
        awaitNotice();
        pass(60);
        assertThat(reason())
                .contains("restore its backup real (", "DELETE /api/v1/replacement", "backup-wait-for-restore=false");

        host.backUp("empty");
        node.store().setHook(StoreHooks.failingAlways());
        host.restart();
        pass(60);
        assertThat(waits()).isTrue();

        node.store().setHook(StoreHooks.NONE);
        host.restart();
        if (restores) {
            host.restore("real", "");
        } else {
            assertThat(node.delete("/replacement")).isEqualTo("204 ");
        }
        assertThat(waits()).isFalse();
        host.restart();
        assertThat(waits()).isFalse();
    }

    @Test
    void aNodeWhoseDataDirectoryWasEmptiedWaits() throws Exception {
        host.close();
        TestFiles.remove(host.data);
        startWithNewFiles();
        awaitNotice();
        assertThat(waits()).isTrue();
    }

    @Test
    void aRunFileDoesNotHideThatTheDataDirectoryWasEmptied() throws Exception {
        host.close();
        TestFiles.remove(host.data);
        TestFiles.write(host.data.resolve("orders/run/outrigger-run.json"), "{}");
        startWithNewFiles();
        awaitNotice();
        assertThat(waits()).isTrue();
    }

    @Test
    void aStateDirectoryThatIsNewAtEachStartHoldsBackNoNodeThatHasItsData() throws Exception {
        host.close();
        TestFiles.remove(host.state);
        host.start();
        assertThat(waits()).isFalse();
        awaitNotice();
        assertThat(waits()).isFalse();
    }

    @Test
    void aStateDirectoryThatIsNewAtEachStartDoesNotEndTheWait() throws Exception {
        loseTheDisk();
        startWithNewFiles();
        awaitNotice();
        host.close();
        TestFiles.remove(host.state);
        host.start();
        awaitNotice();
        assertThat(waits()).isTrue();

        host.restore("real", "");
        host.close();
        TestFiles.remove(host.state);
        host.start();
        assertThat(waits()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHostWithItsOwnSourceWaitsOnlyIfItReportsThatItStartedEmpty(boolean reports) throws Exception {
        loseTheDisk();
        host.wrapsTables = true;
        host.settings = builder -> builder.startedEmpty(reports);
        startWithNewFiles();
        awaitNotice();
        assertThat(waits()).isEqualTo(reports);

        host.settings = builder -> builder.startedEmpty(false);
        host.restart();
        assertThat(waits()).isEqualTo(reports);
    }

    @Test
    void aHostThatReportsAnEmptyStartWaitsEvenIfItsStateDirectoryHasSurvived() throws Exception {
        try (ConfiguredNode own = new ConfiguredNode(directory.resolve("own"))) {
            own.start(builder -> builder.policy(host.policy).startedEmpty(true));
            own.operator.backUp("real");
            own.start(builder -> builder.policy(host.policy));
            assertThat(own.node.sidecar.gates).allMatch(ReadinessGate::isOpen);

            own.start(builder -> builder.policy(host.policy).startedEmpty(true));

            assertThat(own.node.get("/replacement")).contains("restore its backup real (");
            assertThat(own.node.sidecar.gates).anyMatch(gate -> !gate.isOpen());
        }
    }

    @Test
    void aHostWhoseBackupHasNoFileMayReportAnEmptyStartAgain() throws Exception {
        try (ConfiguredNode own = new ConfiguredNode(directory.resolve("own"))) {
            own.node.tables.put("orders", Map.of());
            own.node.tables.put("users", Map.of());
            own.start(builder -> builder.policy(host.policy).startedEmpty(true));
            own.operator.backUp("empty");

            own.start(builder -> builder.policy(host.policy).startedEmpty(true));

            assertThat(own.node.sidecar.gates).allMatch(ReadinessGate::isOpen);
        }
    }

    @Test
    void tablesThatDrainByDesignMayBeEmptyAtTheStart() throws Exception {
        host.policy = host.policy.mayShrink("orders", "users");
        host.close();
        TestFiles.remove(host.data.resolve("orders"));
        TestFiles.remove(host.data.resolve("users"));

        startWithNewFiles();

        assertThat(waits()).isFalse();
        assertThat(host.note()).isEmpty();
    }

    @Test
    void aNewNodeBesideTheBackupsOfOthersIsReady() throws Exception {
        loseTheDisk();
        host.settings = builder -> builder.writer("node-2");
        host.start();
        host.eventually(() -> assertThat(waits()).isFalse());
        assertThat(node.jobs("schedule")).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fails", "hangs", "fails beside a full disk"})
    void aStoreWithoutAnAnswerDelaysReadinessByLessThan30Seconds(String store) throws Exception {
        loseTheDisk();
        node.store().setHook(store.equals("hangs") ? hang : StoreHooks.failingAlways());
        if (store.endsWith("full disk")) {
            TestFiles.write(host.state.resolve("..lineage.json.tmp/file"), "");
            Files.createDirectories(host.state.resolve(".probe/file"));
        }
        host.start();
        pass(20);
        assertThat(reason()).contains(TEST_LOCATION, "at most 30 seconds");
        pass(5);
        assertThat(waits()).isFalse();
    }

    @Test
    void aNodeThatHasBeenReadyIsOnlyDegradedUnlessTheSettingHoldsItBack() throws Exception {
        loseTheDisk();
        node.store().setHook(StoreHooks.failingAlways());
        startWithNewFiles();
        pass(30);
        host.restart();
        assertThat(waits()).isFalse();

        node.store().setHook(StoreHooks.NONE);
        awaitNotice();
        assertThat(waits()).isFalse();
        assertThat(node.sidecar.checks.get("backup-replacement").check().status())
                .isEqualTo(HealthStatus.UNHEALTHY);
        host.restart();
        assertThat(waits()).isFalse();

        host.settings = BackupsBuilder::waitForRestore;
        host.restart();
        assertThat(waits()).isTrue();
    }

    @Test
    void theValueFalseEndsTheWaitAndKeepsTheNotice() throws Exception {
        loseTheDisk();
        startWithNewFiles();
        awaitNotice();
        host.settings = builder -> builder.settings(Settings.of(Map.of("backup-wait-for-restore", "false")));
        host.restart();
        assertThat(waits()).isFalse();
        awaitNotice();
    }

    @Test
    void aRestoreByTheToolEndsTheWaitEvenIfTheStoreIsDown() throws Exception {
        loseTheDisk();
        startWithNewFiles();
        awaitNotice();
        host.close();
        host.restoreWithTool("real");
        node.store().setHook(StoreHooks.failingAlways());
        host.start();
        assertThat(waits()).isFalse();
    }
}
