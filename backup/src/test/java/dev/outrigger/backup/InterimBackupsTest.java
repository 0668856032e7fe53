package dev.outrigger.backup;

import static dev.outrigger.backup.Operator.AFTER_RESTORE;
import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.spi.BackupPolicy;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.testing.TestFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk is lost on 30 December, the replacement makes an empty backup on the 31st, and the restore follows in January. */
class InterimBackupsTest {

    private static final ObjectName RECORD = new ObjectName("node-1~interim~000000000002~000000000003.json");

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

    private void restoreAndLetTheHoldExpire() throws Exception {
        restore("december");
        backUp("january-2", "2027-01-02");
        backUp("january", "2027-01-31");
        assertThat(host.node.store().list("node-1~hold~", "", 10)).isEmpty();
    }

    private void dismiss() {
        assertThat(host.node.delete("/replacement")).startsWith("204 ");
        host.operator.run("/gc");
    }

    @Test
    void theRealAndTheEmptyBackupBothStayAsTheBackupOfDecember() throws Exception {
        restoreAndLetTheHoldExpire();
        start();

        assertThat(host.operator.listed("retention"))
                .containsOnlyKeys("november", "december", "empty", "january")
                .containsEntry("empty", "stays: backup-keep-monthly=12 (2026-12), backup-keep-yearly=2 (2026)")
                .containsEntry(
                        "december",
                        "stays: backup-keep-monthly=12 (2026-12), backup-keep-yearly=2 (2026), not counting the backups between a replacement notice and the restore, which may be empty");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    /** Version 0.4.0 leaves both names of a hold if the disk is lost again before the next backup. */
    @Test
    void theRestoreAfterAnEarlierLossLeavesNoRecordBesideAHoldOfTheSameNumber() throws Exception {
        host.node.store().putIfAbsent(new ObjectName("node-1~hold~000000000002~000000000002"), new byte[0]);

        host.operator.run("/gc");

        assertThat(host.node.store().list("node-1~hold~", "", 10)).hasSize(1);
        assertThat(host.node.store().list("node-1~interim~", "", 10)).isEmpty();
        assertThat(host.backups()).contains("december");
    }

    @Test
    void bothEndWithTheirPeriod() throws Exception {
        restoreAndLetTheHoldExpire();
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
        restoreAndLetTheHoldExpire();
        dismiss();

        assertThat(host.backups()).containsOnly("november", "empty", "january");
    }

    @Test
    void theNoticeOfALaterLossSaysNothingOfTheEarlierOneHoweverOftenItIsDismissed() throws Exception {
        restoreAndLetTheHoldExpire();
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

    /** The sample of format version 1. */
    @Test
    void theRecordHasItsFormatAndKeepsBackupsWhateverItsContent() throws Exception {
        restoreAndLetTheHoldExpire();
        assertThat(host.node.store().read(RECORD, 100).orElseThrow())
                .asString(UTF_8)
                .isEqualTo("{\"format_version\":1}");

        host.node.store().replace(RECORD, "damaged".getBytes(UTF_8));
        start();
        assertThat(host.backups()).contains("december");
    }
}
