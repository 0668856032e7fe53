package dev.outrigger.backup;

import static dev.outrigger.backup.ConfiguredNode.settings;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.store.StoredObject;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A staging system has the writer and the location of production, but keeps less. It starts on a new volume, and restores a backup. */
class CopyWithLowerSettingsTest {

    @TempDir
    Path directory;

    private ConfiguredNode host;
    private BackupPolicy ofHost = BackupPolicy.at(TEST_LOCATION);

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
        host.start(builder ->
                builder.policy(ofHost).settings(settings(lines.isEmpty() ? new String[0] : lines.split(" "))));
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

    private String recorded() throws IOException {
        List<StoredObject> records = host.node.store().list("node-1~keep~", "", 100);
        return records.isEmpty()
                ? ""
                : new String(
                        host.node
                                .store()
                                .read(records.get(records.size() - 1).name(), 1_000)
                                .orElseThrow(),
                        UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "keep-last=4, keep-last=1",
        "keep-last=1 keep-for=30d, keep-last=1 keep-for=1h",
        "keep-daily=7, keep-daily=1",
        "keep-daily=7, keep-daily=none keep-last=1",
        "keep-last=1 keep-daily=7, keep-last=1 keep-daily=none",
        "'', keep-last=1",
    })
    void aLowerSettingWaitsForSevenDaysAfterTheRestore(String ofOriginal, String ofCopy) throws Exception {
        runTheOriginal(ofOriginal);
        startACopy(ofCopy);
        host.advance(Duration.ofDays(10));
        restore();

        host.stopFor(Duration.ofDays(7).minusMinutes(1));
        start(ofCopy);
        assertThat(host.backups()).containsOnly("b1", "b2", "b3", "b4");
        assertThat(host.operator.upkeep()).isEmpty();

        host.advance(Duration.ofMinutes(2));
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("b4");
    }

    @ParameterizedTest
    @CsvSource({
        "keep-last=4, keep-last=1",
        "keep-last=4, keep-last=none",
        "keep-daily=7 time-zone=Asia/Tokyo, keep-daily=7 time-zone=UTC",
        "'', keep-last=1"
    })
    void aLowerSettingIsRecordedOnlyThen(String ofOriginal, String ofCopy) throws Exception {
        runTheOriginal(ofOriginal);
        String before = recorded();

        startACopy(ofCopy);
        assertThat(recorded()).as("before the restore").isEqualTo(before);
        restore();
        start(ofCopy);
        assertThat(recorded()).as("after the restore").isEqualTo(before);

        host.stopFor(Duration.ofDays(8));
        start(ofCopy);
        assertThat(recorded()).isNotEqualTo(before);
    }

    @Test
    void theAdviceForAForgottenSettingSaysThatNoneMustWait() throws Exception {
        runTheOriginal("keep-last=4");
        startACopy("");
        restore();

        assertThat(host.operator.upkeep()).contains("started without backup-keep-last", "recorded only 7 days after");
    }

    @Test
    void aClockThatIsBehindAtTheRestoreDoesNotEndTheWait() throws Exception {
        runTheOriginal("keep-last=4");
        host.node.clock.jump(Duration.ofDays(-30));
        startACopy("keep-last=1");
        restore();

        host.setClock(Duration.ofDays(30));
        host.operator.run("/gc");

        assertThat(host.backups()).containsOnly("b1", "b2", "b3", "b4");
    }

    @Test
    void theValueInTheCodeOfTheHostCountsAsTheOriginals() throws Exception {
        ofHost = ofHost.keepLast(3);
        runTheOriginal("");
        startACopy("keep-last=1");
        restore();

        assertThat(host.backups()).containsOnly("b2", "b3", "b4");
    }

    @Test
    void theLogTheListAndThePreviewSaySo() throws Exception {
        runTheOriginal("keep-last=4");
        startACopy("keep-last=1");
        try (LogCapture log = LogCapture.ofRoot()) {
            restore();

            assertThat(log.messages())
                    .anyMatch(message -> message.contains("backup-keep-last=1 is neither recorded nor applied")
                            && message.contains("ends at 2026-12-02T13:00:00Z"));
        }
        assertThat(host.operator.listed("retention"))
                .containsEntry(
                        "b2",
                        "stays: backup-keep-last=1 does not apply to backups from before the restore until 2026-12-02T13:00:00Z,"
                                + " since this node may be a copy. The earlier settings keep it: backup-keep-last=4 (2 good"
                                + " backups of this rule are newer)");
        assertThat(host.node.get("/retention")).contains("\"delete_count\":0", "neither recorded nor applied");
    }

    @Test
    void theSettingAppliesToTheBackupsOfTheCopyAndARequestDeletesTheOthers() throws Exception {
        runTheOriginal("keep-last=9");
        startACopy("keep-last=1");
        restore();
        host.advance(Duration.ofHours(1));

        host.operator.backUp("c1", "c2");
        host.operator.delete("b2", "");

        assertThat(host.backups()).containsOnly("b1", "b3", "b4", "c2");
    }

    @Test
    void theSameOrAHigherSettingTakesEffectAtOnce() throws Exception {
        runTheOriginal("keep-last=2");
        startACopy("keep-last=2 keep-yearly=1");
        restore();

        host.operator.backUp("c1");

        assertThat(host.backups()).containsOnly("b4", "c1");
        assertThat(recorded()).contains("backup-keep-yearly");
    }

    @Test
    void aRestoreOfTheNodesOwnBackupDelaysNothing() throws Exception {
        runTheOriginal("keep-last=4");
        restore();

        start("keep-last=1");

        assertThat(host.backups()).containsOnly("b4");
    }
}
