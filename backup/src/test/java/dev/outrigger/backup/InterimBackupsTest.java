package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk is lost on 30 December, the replacement makes an empty backup on the 31st, and the restore follows in January. */
class InterimBackupsTest {

    @TempDir
    Path directory;

    private ConfiguredNode host;

    @BeforeEach
    void loseTheDiskAtTheEndOfTheYear() throws Exception {
        host = new ConfiguredNode(directory);
        host.node.store().setClock(host.node.clock);
        start();
        backUp("november", "2026-11-30");
        backUp("december", "2026-12-30");
        loseTheDisk();
        backUp("empty", "2026-12-31");
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private void start() throws Exception {
        host.start(builder ->
                builder.policy(BackupPolicy.at(TEST_LOCATION).keepMonthly(12).keepYearly(2)));
    }

    private void backUp(String id, String day) {
        host.node.clock.advance(Duration.between(host.node.clock.instant(), Instant.parse(day + "T02:00:00Z")));
        host.operator.backUp(id);
    }

    private void loseTheDisk() throws Exception {
        host.stopFor(Duration.ofHours(1));
        TestFiles.remove(directory.resolve("ops"));
        host.node.tables.put("users", Map.of("0/data/c", ""));
        start();
    }

    private void restore(String id) {
        assertThat(host.operator
                        .run("/restore", host.operator.restoreRequest(id))
                        .string("state"))
                .isEqualTo("completed");
    }

    private void restoreAndBackUp() throws Exception {
        restore("december");
        backUp("january-2", "2027-01-02");
        backUp("january", "2027-01-31");
    }

    private void dismiss() {
        assertThat(host.node.delete("/replacement")).startsWith("204 ");
        host.operator.run("/gc");
    }

    @Test
    void theRealAndTheEmptyBackupBothStayAsTheBackupOfDecember() throws Exception {
        restoreAndBackUp();
        start();

        assertThat(host.operator.listed("retention"))
                .containsOnlyKeys("november", "december", "empty", "january")
                .containsEntry("empty", "stays: backup-keep-monthly=12 (2026-12), backup-keep-yearly=2 (2026)")
                .containsEntry(
                        "december",
                        "stays: backup-keep-monthly=12 (2026-12), backup-keep-yearly=2 (2026), not counting the backups between a replacement notice and the restore, which may be empty");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void theStampsAloneTellWhichBackupsMayBeEmpty() throws Exception {
        restoreAndBackUp();

        assertThat(lossRecords()).isEmpty();
        assertThat(host.node
                        .stored("empty")
                        .manifest()
                        .orElseThrow()
                        .origin()
                        .orElseThrow()
                        .stamp()
                        .orElseThrow()
                        .lastBeforeNotice())
                .contains(2L);
    }

    private List<String> lossRecords() throws IOException {
        return host.node.store().list("node-1~", "", 100).stream()
                .map(file -> file.name().value())
                .filter(name -> name.matches(".*~(hold|interim)~.*"))
                .toList();
    }

    private void leave(String record) throws IOException {
        host.node.store().putIfAbsent(new ObjectName(record), new byte[0]);
    }

    @Test
    void aRestoreEndsTheHoldOfAnEarlierRelease() throws Exception {
        leave("node-1~hold~000000000002");

        restoreAndBackUp();
        host.start(builder ->
                builder.policy(BackupPolicy.at(TEST_LOCATION).keepMonthly(12).keepYearly(2)));

        assertThat(lossRecords()).containsExactly("node-1~hold~000000000002~000000000003");
        assertThat(host.backups()).containsOnly("november", "december", "empty", "january");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"hold~000000000002", "hold~000000000002~000000000003", "interim~000000000002~000000000003.json"})
    void aDismissalReleasesTheRecordOfAnEarlierRelease(String record) throws Exception {
        leave("node-1~" + record);

        dismiss();

        assertThat(lossRecords()).containsExactly("node-1~interim~000000000002~000000000003~dismissed");
        assertThat(host.backups()).containsOnly("november", "empty");
    }

    @Test
    void aDismissalOutlastsTheDiskThatIsLostBeforeTheNextBackup() throws Exception {
        dismiss();
        loseTheDisk();

        restore("empty");

        assertThat(host.node.get("/replacement")).contains("\"replacement\":null");
    }

    @Test
    void aDismissalWithoutANoticeSaysNothingOfTheLossOfAnEarlierDisk() throws Exception {
        restoreAndBackUp();
        loseTheDisk();
        restore("january");
        backUp("february", "2027-02-28");

        dismiss();

        assertThat(host.backups()).contains("december");
    }

    @Test
    void bothEndWithTheirPeriod() throws Exception {
        restoreAndBackUp();
        host.start(builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).keepMonthly(1)));

        host.node.clock.advance(AFTER_RESTORE);
        host.operator.acknowledge("stricter-rule");
        assertThat(host.backups()).containsOnly("january");
    }

    @Test
    void emptyBackupsTakeNoPlaceOfAnOlderPeriodWhileTheRestoreIsAwaited() throws Exception {
        host.start(builder -> builder.policy(BackupPolicy.at(TEST_LOCATION).keepMonthly(2)));
        host.operator.acknowledge("stricter-rule");
        backUp("empty-january", "2027-01-31");
        backUp("empty-february", "2027-02-28");

        assertThat(host.backups()).containsOnly("november", "december", "empty-january", "empty-february");
    }

    @Test
    void dismissingTheNoticeDeclaresTheBackupsReal() {
        dismiss();

        assertThat(host.backups()).containsOnly("november", "empty");
    }

    @Test
    void thatAlsoWorksAfterTheRestore() throws Exception {
        restoreAndBackUp();
        dismiss();

        assertThat(host.backups()).containsOnly("november", "empty", "january");
    }

    @Test
    void theNoticeOfALaterLossSaysNothingOfTheEarlierOneHoweverOftenItIsDismissed() throws Exception {
        restoreAndBackUp();
        loseTheDisk();
        backUp("february", "2027-02-01");
        dismiss();
        dismiss();

        assertThat(host.backups()).contains("december");
    }

    @Test
    void realBackupsAfterOneLossSurviveTheEmptyOnesOfTheNext() throws Exception {
        backUp("real-january", "2027-01-30");
        loseTheDisk();
        backUp("empty-january", "2027-01-31");
        restore("real-january");
        backUp("february-1", "2027-02-01");
        backUp("february-2", "2027-02-02");

        assertThat(host.backups()).contains("december", "real-january");
    }

    @Test
    void dismissalsOfWhichNoBackupIsLeftAreRemoved() throws Exception {
        for (int day = 1; day <= 5; day++) {
            dismiss();
            loseTheDisk();
            backUp("january-" + day, "2027-01-0" + day);
        }
        dismiss();

        assertThat(lossRecords())
                .containsExactly(
                        "node-1~interim~000000000002~000000000003~dismissed",
                        "node-1~interim~000000000006~000000000007~dismissed",
                        "node-1~interim~000000000007~000000000008~dismissed");
    }
}
