package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator may have restored the wrong backup, and the node may be a drill with the writer and the location of production. */
class BackupsBeforeRestoreTest {

    @TempDir
    Path directory;

    private ConfiguredNode host;

    @BeforeEach
    void create() throws IOException {
        host = new ConfiguredNode(directory);
        host.node.store().setClock(host.node.clock);
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private void start(String lines) throws Exception {
        host.start(builder -> builder.policy(BackupPolicy.at(TEST_LOCATION)).settings(settings(lines.split(" "))));
    }

    private void runTheOriginal(String lines) throws Exception {
        start(lines);
        for (String id : List.of("b1", "b2", "b3", "b4")) {
            host.advance(Duration.ofDays(1));
            host.operator.backUp(id);
        }
    }

    private void startACopy(String lines) throws Exception {
        host.stopFor(Duration.ofHours(1));
        TestFiles.remove(directory.resolve("ops"));
        start(lines);
    }

    private void restore() {
        host.operator.run("/restore", host.operator.restoreRequest("b4"));
        host.operator.run("/gc");
    }

    private void backUpLater(String... ids) {
        for (String id : ids) {
            host.advance(Duration.ofMinutes(1));
            host.operator.backUp(id);
        }
    }

    @Test
    void theBackupAfterAWrongRestoreDoesNotDeleteThatOfTheSameDay() throws Exception {
        runTheOriginal("keep-daily=7");
        host.advance(Duration.ofHours(1));
        host.operator.run("/restore", host.operator.restoreRequest("b3"));

        backUpLater("after");

        assertThat(host.operator.listed("retention").get("b4"))
                .isEqualTo(
                        "stays: it is from before the restore of 2026-11-25 13:00:00 UTC, which keeps it until 2026-12-02 13:00:00 UTC");
        assertThat(host.node.get("/retention")).contains("which keeps it until 2026-12-02 13:00:00 UTC");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void aDrillWithEqualSettingsDeletesNoBackupOfProductionForSevenDays() throws Exception {
        runTheOriginal("keep-last=3");
        startACopy("keep-last=3");
        restore();
        backUpLater("c1", "c2", "c3", "c4");
        assertThat(host.backups()).containsOnly("b2", "b3", "b4", "c2", "c3", "c4");

        host.stopFor(Duration.ofDays(7).minusMinutes(5));
        start("keep-last=3");
        assertThat(host.backups()).hasSize(6);
        assertThat(host.operator.upkeep()).isEmpty();

        host.advance(Duration.ofMinutes(2));
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("c2", "c3", "c4");
    }

    @Test
    void aCopyWithALowerSettingNeverAppliesItWithoutAnAcknowledgement() throws Exception {
        runTheOriginal("keep-last=4");
        startACopy("keep-last=1");
        restore();
        assertThat(host.operator.listed("retention").get("b1")).contains("has become stricter", "before the restore");
        assertThat(host.operator.upkeep()).as("the restore keeps them too").isEmpty();

        host.stopFor(Duration.ofDays(30));
        start("keep-last=1");

        assertThat(host.backups()).containsOnly("b1", "b2", "b3", "b4");
        assertThat(host.operator.upkeep()).contains("b3, b2, b1");
    }

    @Test
    void anAcknowledgementEndsNeitherTheWaitNorAReplacementNotice() throws Exception {
        runTheOriginal("keep-last=4");
        startACopy("keep-last=1");

        assertThat(host.operator.acknowledge("stricter-rule", "shrunk-table")).hasSize(1);
        assertThat(host.node.get("/replacement")).contains("\"replacement\":{");
        restore();

        assertThat(host.backups()).containsOnly("b1", "b2", "b3", "b4");
    }

    @Test
    void backupsStayForTwoIntervalsOfARareSchedule() throws Exception {
        runTheOriginal("keep-last=1 every=30d");
        restore();
        backUpLater("after");

        host.advance(Duration.ofDays(59));
        host.operator.run("/gc");
        assertThat(host.backups()).contains("b4");

        host.advance(Duration.ofDays(1));
        host.operator.run("/gc");
        assertThat(host.backups()).doesNotContain("b4");
    }

    @Test
    void aLaterRestoreExtendsNothing() throws Exception {
        runTheOriginal("keep-last=1");
        restore();
        backUpLater("between");
        host.advance(Duration.ofDays(6));
        restore();
        backUpLater("after");

        host.advance(Duration.ofDays(1));
        host.operator.run("/gc");

        assertThat(host.backups()).containsOnly("between", "after");
    }

    @Test
    void aTestRestoreAndACopyBesideTheLiveTableDoNotCount() throws Exception {
        host.node.tables.allowTestRestores();
        runTheOriginal("keep-last=1");
        host.operator.run("/backups/b4/prove");
        host.operator.run(
                "/restore", "{\"backup_id\":\"b4\",\"table_names\":[\"users\"],\"rename\":{\"users\":\"copy\"}}");
        backUpLater("after");
        host.operator.verify("after");
        host.operator.run("/gc");

        assertThat(host.backups()).containsOnly("after");
    }

    @Test
    void aClockThatIsBehindAtTheRestoreDoesNotEndTheWait() throws Exception {
        runTheOriginal("keep-last=1");
        host.node.clock.jump(Duration.ofDays(-30));
        startACopy("keep-last=1");
        restore();

        host.setClock(Duration.ofDays(30));
        backUpLater("after");

        assertThat(host.backups()).containsOnly("b4", "after");
    }

    @Test
    void aRestoreWhileTheClockWasAheadDoesNotHideLaterOnes() throws Exception {
        runTheOriginal("keep-last=1");
        host.setClock(Duration.ofDays(365));
        restore();
        host.setClock(Duration.ofDays(-365));
        backUpLater("between");

        restore();
        backUpLater("after");

        assertThat(host.backups()).contains("between");

        host.advance(Duration.ofDays(7));
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("after");
    }

    @Test
    void aRestoreAfterTheClockWasSetBackKeepsTheBackupsSinceAnEarlierOne() throws Exception {
        runTheOriginal("keep-last=1");
        host.setClock(Duration.ofDays(1));
        restore();
        backUpLater("between");
        host.setClock(Duration.ofDays(-1));

        restore();
        host.advance(Duration.ofDays(2));
        backUpLater("after");

        assertThat(host.backups()).containsOnly("b4", "between", "after");

        host.advance(Duration.ofDays(7));
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("after");
    }

    @Test
    void aRestoreByAClockThatIsBehindKeepsTheBackupsAtAnotherLocationAfterARestart() throws Exception {
        Operator far = new Operator(host.node, "s3://bucket/far");
        UnaryOperator<BackupsBuilder> policies = builder -> builder.policy(BackupPolicy.at(TEST_LOCATION))
                .policy(BackupPolicy.at(far.location()).keepLast(1));
        host.start(policies);
        backUpLater("b4");
        host.advance(Duration.ofDays(1));
        far.backUp("before");
        host.setClock(Duration.ofDays(-1));

        restore();
        host.advance(Duration.ofSeconds(30));
        Operator.soon().untilAsserted(() -> {
            host.node.sidecar.checks.get("backup-state").check();
            assertThat(directory.resolve("ops/.lineage.json"))
                    .content()
                    .containsPattern("\"times\":\\[[^]]*2026-11-22");
        });
        host.stopFor(Duration.ofDays(2));
        host.start(policies);
        far.backUp("after");

        assertThat(far.listed("status")).containsOnlyKeys("before", "after");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    @Tag("soak")
    void aNodeThatRestoresEveryNightForAYearStoresABoundedNumberOfBackups(boolean onANewDisk) throws Exception {
        start("keep-last=3");
        backUpLater("n0");
        for (int night = 1; night <= 365; night++) {
            host.advance(Duration.ofHours(23));
            if (onANewDisk) {
                startACopy("keep-last=3");
            } else {
                host.advance(Duration.ofHours(1));
            }
            host.operator.run("/restore", host.operator.restoreRequest("n" + (night - 1)));
            backUpLater("n" + night);

            assertThat(host.backups()).as("night %d", night).hasSize(Math.min(night + 1, 8));
        }
    }
}
