package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.internal.repository.BackupCache;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.metrics.ExpositionFormat;
import dev.outrigger.json.JsonObject;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check that fails while retention, sweeps, verification or test restore have stopped. */
@Tag("integration")
class UpkeepCheckTest {

    private static final Duration DAY = Duration.ofDays(1);
    private static final BackupPolicy POLICY = BackupPolicy.at(TEST_LOCATION).keepLast(3);

    @TempDir
    Path directory;

    private TestNode node;
    private Operator operator;

    private void start(BackupPolicy policy) throws IOException {
        start(builder -> builder.policy(policy));
    }

    private void start(UnaryOperator<BackupsBuilder> settings) throws IOException {
        node = new TestNode(directory, settings).start();
        node.store().setClock(node.clock);
        node.tables.allowTestRestores();
        operator = new Operator(node, TEST_LOCATION);
    }

    @AfterEach
    void close() throws Exception {
        node.close();
    }

    private HealthResult checkNow() throws Exception {
        return node.sidecar.checks.get("backup-upkeep").check();
    }

    private static boolean isSurveying() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("outrigger-backup-upkeep"));
    }

    private String check() throws Exception {
        return operator.upkeep();
    }

    private void assertFailsAlsoAfterARestart(String... words) throws Exception {
        assertThat(check()).contains(words);
        node.restart();
        assertThat(check()).contains(words);
    }

    private void loseStateDirectory() throws Exception {
        node.close();
        TestFiles.remove(directory.resolve("ops"));
        node.store().setHook(StoreHooks.NONE);
        node.clock.advance(Duration.ofMinutes(1));
        node.start();
    }

    @Test
    void anUnsignedBackupStopsRetentionUntilItIsDeleted() throws Exception {
        AtomicBoolean signs = new AtomicBoolean();
        start(builder -> (signs.get() ? builder.signingKey(new byte[32]) : builder).policy(POLICY.incremental(2)));
        operator.backUp("unsigned");
        signs.set(true);
        node.restart();
        operator.backUp("b2");

        assertThat(MetricsText.of(node.sidecar, ExpositionFormat.TEXT_0_0_4))
                .anyMatch(line -> line.startsWith("outrigger_backup_stored_bytes{"));
        assertThat(node.jobs("gc")
                        .get(0)
                        .object("result")
                        .optionalStrings("warnings")
                        .orElseThrow())
                .anyMatch(warning -> warning.startsWith("No retention rule deletes"));
        assertFailsAlsoAfterARestart(
                "Retention deletes nothing at " + TEST_LOCATION, "backup unsigned", "backup-accept-unsigned", "forged");

        operator.delete("unsigned", "&last=true");
        assertThat(check()).isEmpty();
    }

    @Test
    void aWrongSigningKeyGetsNoAdviceToAcceptUnsignedBackupsOrToDeleteOne() throws Exception {
        byte[] key = new byte[32];
        start(builder -> builder.signingKey(key.clone()).policy(POLICY));
        operator.backUp("b1");
        key[0] = 1;
        node.restart();

        assertThat(check())
                .contains("The signature of backup b1 does not fit")
                .containsOnlyOnce("Check backup-signing-key-file")
                .doesNotContain("unsigned", "last=true");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoreThatRefusesDeletionsStopsRetentionUntilItsJobSucceeds(boolean retried) throws Exception {
        start(POLICY.keepLast(1));
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.DELETE && name.startsWith("shard-")) {
                    throw MemoryStore.refusal("403 AccessDenied");
                }
            }
        });
        operator.backUp("b1", "b2");

        assertFailsAlsoAfterARestart("Retention at " + TEST_LOCATION + " has failed", "403 AccessDenied");

        String retry = "/jobs/" + node.jobs("gc").get(0).string("id") + "/retry";
        assertThat(check()).contains(retry);
        node.store().setHook(StoreHooks.NONE);
        if (retried) {
            node.post(retry, "");
        } else {
            operator.advance(Duration.ofMinutes(30));
            checkNow();
        }
        assertThat(check()).isEmpty();
    }

    @Test
    void retentionThatWaitsForSixHoursIsNews() throws Exception {
        start(POLICY.keepLast(1));
        node.store().setHook(StoreHooks.failing(Operation.DELETE, ".tar.zst"));
        operator.backUp("b1", "b2");

        for (int i = 0; i < 80; i++) {
            operator.advance(Duration.ofMinutes(5));
        }

        assertThat(check())
                .contains("Retention at " + TEST_LOCATION + " has waited for more than 6 hours", "no answer");
    }

    @Test
    void aDiskThatReturnsNoFileIsNoUnreadableManifest() throws Exception {
        start(POLICY);
        operator.backUp("b1");
        node.store().setHook(new MemoryStore.Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.READ) {
                    throw new StoreFaultException(new Diagnosis("Input/output error", ""), "disk", null);
                }
            }
        });
        operator.advance(BackupCache.MAX_AGE);
        assertThat(check()).isEmpty();

        node.store()
                .setHook(StoreHooks.unreadable(
                        "b1-cluster-metadata.json",
                        new StoreFaultException(new Diagnosis("bad sector", ""), "disk", null)));
        operator.advance(Duration.ofMinutes(1));

        assertThat(check()).contains("bad sector", "which may be intact");
    }

    @Test
    void aManifestThatRotsIsNoticedBeforeTheDailyCleanupWhileBackupsGoOn() throws Exception {
        start(POLICY.keepLast(10));
        assertThat(check()).isEmpty();
        operator.backUp("b1");
        operator.advance(Duration.ofHours(4));
        operator.backUp("b2");
        assertThat(check()).isEmpty();

        node.store().changeUnnoticed(new ObjectName("b1-cluster-metadata.json"), new byte[1]);
        operator.advance(Duration.ofHours(3));
        operator.backUp("b3");

        assertThat(check()).contains("a manifest cannot be read");
    }

    @Test
    void moreDamageHidesNone() throws Exception {
        start(BackupPolicy.at(TEST_LOCATION));
        operator.backUp("b1", "b2");
        node.store().delete(new ObjectName("shard-0-users-b2.tar.zst"));
        operator.verify("b2");
        String result =
                node.store().list("b2-cluster-damaged-", "", 1).get(0).name().value();

        node.store()
                .setHook(StoreHooks.unreadable(
                        result, new StoreFaultException(new Diagnosis("bad sector", ""), "disk", null)));
        assertThat(check()).contains("Backup b2 at", "all its tables");
        node.store().replace(new ObjectName("b1-cluster-metadata.json"), new byte[1]);
        node.restart();

        assertThat(check()).contains("damaged backups", "of backup b1 is damaged");
    }

    @Test
    void theSecondFailedTestRestoreInARowIsNews() throws Exception {
        AtomicReference<TestKey> key = new AtomicReference<>(TestKey.OFFLINE);
        start(builder -> key.get().withPrivateKey().apply(builder).policy(POLICY.proveEvery(DAY)));
        operator.backUp("b1");
        key.set(TestKey.ONLINE);
        node.restart();

        operator.advance(DAY);
        assertThat(check()).isEmpty();
        operator.advance(DAY);

        assertFailsAlsoAfterARestart("The scheduled test restore at", "private key");
    }

    @Test
    void aVerificationThatWaitsInVainDayAfterDayIsNews() throws Exception {
        start(builder -> builder.policy(POLICY.verifyEvery(DAY)).maxWait(Duration.ZERO));
        operator.backUp("b1");
        node.store().setHook(StoreHooks.failing(Operation.READ, ".tar.zst"));
        operator.advance(DAY);
        operator.advance(DAY);

        assertFailsAlsoAfterARestart("The scheduled verification at", "no answer");

        node.store().setHook(StoreHooks.NONE);
        operator.advance(DAY);
        assertThat(check()).isEmpty();
    }

    @Test
    void damageIsNewsUntilANewerBackupHasTheTable() throws Exception {
        start(POLICY);
        operator.backUp("b1", "b2");
        assertThat(check()).isEmpty();
        node.store().delete(new ObjectName("shard-0-users-b2.tar.zst"));
        operator.verify("b2");
        operator.run("/backup?wait=0", TestNode.backupRequest("other", "\"table_names\":[\"orders\"]"));

        assertFailsAlsoAfterARestart("Backup b2 at", "table users", "Back up all tables");

        operator.backUp("b3");
        assertThat(check()).isEmpty();
    }

    @Test
    void theBackupOfAnUnknownJobEndsItsSeriesWithAWarningAndFailsNoCheck() throws Exception {
        start(POLICY.incremental(5));
        operator.backUp("b1");
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "b2-cluster-metadata.json"));
        operator.run("/backup?wait=0", TestNode.backupRequest("b2", "\"rule\":\"default\""));
        loseStateDirectory();

        JsonObject job = operator.run("/backup?wait=0", TestNode.backupRequest("b3", "\"rule\":\"default\""));
        operator.backUp("b4");

        assertThat(job.object("result").optionalStrings("warnings").orElseThrow())
                .anyMatch(text -> text.endsWith("DELETE /api/v1/backups/b2?unfinished=true&location=" + TEST_LOCATION));
        Map<String, String> series = operator.listed("series");
        assertThat(series.get("b3")).isNotEqualTo(series.get("b1")).isEqualTo(series.get("b4"));
        operator.advance(DAY.multipliedBy(2));
        assertThat(leftAlone()).containsExactly("b2");
        assertThat(check()).isEmpty();

        operator.delete("b2", "&unfinished=true");
        assertThat(leftAlone()).isEmpty();
    }

    @Test
    void anUnfinishedBackupOfAKnownJobDoesNotEndItsSeries() throws Exception {
        start(POLICY.incremental(5));
        operator.backUp("b1");
        node.store().setHook(StoreHooks.failing(Operation.PUT_IF_ABSENT, "b2-cluster-metadata.json"));
        operator.run("/backup?wait=0", TestNode.backupRequest("b2", "\"rule\":\"default\""));

        operator.backUp("b3");

        Map<String, String> series = operator.listed("series");
        assertThat(series.get("b3")).isEqualTo(series.get("b1"));
    }

    private List<String> leftAlone() {
        return operator.run("/gc")
                .object("result")
                .optionalStrings("left_alone")
                .orElseThrow();
    }

    @Test
    void anotherNodeCountsAsGoneADayAfterItsLastPiece() throws Exception {
        start(POLICY.incremental(5));
        TestLocation other = new TestLocation(directory.resolve("other"));
        other.pieces = TestPieces.withoutEmbedding(5, directory);
        MemoryStore slow = node.store().newClient();
        slow.setHook(new MemoryStore.Hook() {
            private Duration delay = DAY.multipliedBy(2);

            @Override
            public synchronized void before(Operation operation, String name) throws IOException {
                if (operation == Operation.COMMIT && name.endsWith(".pieces")) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
                if (operation == Operation.COMMIT) { // Pieces arrive in any order, so all get the same time.
                    node.clock.advance(delay);
                    delay = Duration.ZERO;
                }
            }
        });
        assertThatThrownBy(other.attempt(slow, "node-2", "b1")::run).isInstanceOf(StoreException.class);

        operator.advance(Duration.ofHours(23));
        assertThat(leftAlone()).isEmpty();
        operator.advance(Duration.ofHours(2));

        assertThat(leftAlone()).containsExactly("b1");
        assertThat(check()).isEmpty();
    }

    @Test
    void theSecondLossIsNewsUntilTheNoticeIsDismissed() throws Exception {
        start(POLICY);
        operator.backUp("b1");
        loseStateDirectory();
        operator.backUp("b2");
        assertThat(check()).isEmpty();
        loseStateDirectory();
        operator.backUp("b3");

        assertFailsAlsoAfterARestart("started 2 times with a new state directory", "DELETE /api/v1/replacement");

        node.delete("/replacement");
        assertThat(check()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 120})
    void itPassesThroughAnOutageOfAnHourRestartsAndDeletions(int maxWaitMinutes) throws Exception {
        Duration step = Duration.ofMinutes(15);
        start(builder -> builder.maxWait(Duration.ofMinutes(maxWaitMinutes))
                .policy(POLICY.incremental(2)
                        .backupEvery(step, Duration.ZERO)
                        .verifyEvery(step)
                        .proveEvery(step)));
        operator.backUp("b1", "b2");
        operator.delete("b1", "");

        for (int i = 0; i < 10; i++) {
            node.store().setHook(i >= 1 && i <= 5 ? StoreHooks.failingAlways() : StoreHooks.NONE);
            if (i % 3 == 2) {
                node.restart();
            }
            operator.advance(step);
            assertThat(check()).isEmpty();
        }
        assertThat(operator.listed("status")).doesNotContainKey("b2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeWithoutTheTablesOfItsBackupsSaysSoUntilTheyAreRestoredOrDropped(boolean restored) throws Exception {
        start(POLICY);
        operator.backUp("b1");
        List<TableName> tables = node.tables.tables();
        for (TableName table : tables) {
            node.tables.remove(table);
        }
        node.restart();

        awaitHeadline(Optional.of("This node has none of the tables of its backups"));
        if (restored) {
            operator.run("/restore", operator.restoreRequest("b1"));
        } else {
            tables.forEach(node.backups::tableDropped);
        }

        awaitHeadline(Optional.empty());
    }

    private void awaitHeadline(Optional<String> expected) {
        LibraryRegistrar.Line note = (LibraryRegistrar.Line) node.sidecar.statusLines.get("note");
        Operator.soon().untilAsserted(() -> {
            assertThat(checkNow().status()).isEqualTo(HealthStatus.HEALTHY);
            assertThat(note.headline().get()).isEqualTo(expected);
        });
    }

    @Test
    void aLocationThatHangsDelaysNeitherTheCheckNorTheEnd() throws Exception {
        start(POLICY);
        operator.awaitIdle();
        node.store().setHook(StoreHooks.blocking(Operation.LIST, "", new CountDownLatch(1)));

        assertThat(checkNow().details()).containsEntry("notes", TEST_LOCATION + " is not read yet");

        node.close();
        assertThat(isSurveying()).isFalse();
    }
}
