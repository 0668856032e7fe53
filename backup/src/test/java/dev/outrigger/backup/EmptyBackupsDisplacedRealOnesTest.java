package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.internal.format.names.InterimRecordName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with three real backups loses its disk, and makes two empty ones before the operator restores Monday's. */
class EmptyBackupsDisplacedRealOnesTest {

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

    private void backUpDaily(String... ids) {
        for (String id : ids) {
            host.advance(Duration.ofDays(1));
            host.operator.backUp(id);
        }
    }

    private void loseTheDiskAndRestore(String... settings) throws Exception {
        host.stopFor(Duration.ofHours(1));
        TestFiles.remove(directory.resolve("ops"));
        host.node.tables.put("users", Map.of("0/data/c", ""));
        host.start(settings);
        backUpDaily("empty-1", "empty-2");
        host.operator.run("/restore", host.operator.restoreRequest("monday"));
        host.advance(Operator.AFTER_RESTORE);
    }

    private void haveTheAccident(String... settings) throws Exception {
        host.start(settings);
        backUpDaily("sunday", "monday", "tuesday");
        loseTheDiskAndRestore(settings);
    }

    @Test
    void onlyRealBackupsTakeThePlacesOfTheRealOnes() throws Exception {
        haveTheAccident("keep-last=3");
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("sunday", "monday", "tuesday", "empty-1", "empty-2");

        backUpDaily("real-1");
        assertThat(host.operator.listed("retention"))
                .containsOnlyKeys("monday", "tuesday", "empty-1", "empty-2", "real-1")
                .containsEntry(
                        "monday",
                        "stays: backup-keep-last=3 (2 good backups of this rule are newer), not counting the backups between a"
                                + " replacement notice and the restore, which may be empty");

        backUpDaily("real-2");
        assertThat(host.backups()).containsOnly("tuesday", "empty-2", "real-1", "real-2");
        backUpDaily("real-3");
        assertThat(host.backups()).containsOnly("real-1", "real-2", "real-3");
        assertThat(host.operator.upkeep()).isEmpty();
    }

    @Test
    void theAgeOfARealBackupCountsFromTheNewestRealOne() throws Exception {
        haveTheAccident("keep-last=1", "keep-for=60h");

        host.operator.run("/gc");

        assertThat(host.backups()).contains("sunday", "monday", "tuesday");
    }

    @Test
    void aVerifiedEmptyBackupIsNotTheLastVerifiedCopy() throws Exception {
        host.start("keep-last=1");
        backUpDaily("monday");
        host.operator.verify("monday");
        loseTheDiskAndRestore("keep-last=1");
        host.operator.verify("empty-2");

        backUpDaily("real-1", "real-2");
        assertThat(host.backups()).containsOnly("monday", "empty-2", "real-2");

        host.operator.verify("real-2");
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("real-2");
    }

    @Test
    void aRequestNeedsAConfirmationToLeaveOnlyEmptyBackups() throws Exception {
        haveTheAccident("keep-last=3");
        backUpDaily("real-1");
        host.operator.delete("monday", "");
        host.operator.delete("tuesday", "");

        assertThat(host.node.delete("/backups/real-1?location=" + TEST_LOCATION))
                .startsWith("409 ")
                .contains("last good copy of table", "may be empty");
    }

    @Test
    void aHoldThatAnEarlierReleaseHasLeftForAMissingTableKeepsItsCopyUntilADismissal() throws Exception {
        host.start("keep-last=1");
        backUpDaily("before-the-loss");
        host.node.store().replace(new HoldName("node-1", 1, Optional.empty()).file(), new byte[0]);
        host.node.store().replace(new InterimRecordName("node-1", 1, 1).file(), new byte[0]);

        backUpDaily("real-1", "real-2");
        assertThat(host.backups()).containsOnly("before-the-loss", "real-2");

        host.node.delete("/replacement");
        host.operator.run("/gc");
        assertThat(host.backups()).containsOnly("real-2");
    }

    @Test
    void aDismissalDeclaresTheBackupsReal() throws Exception {
        haveTheAccident("keep-last=3");
        backUpDaily("real-1");

        host.node.delete("/replacement");
        host.operator.run("/gc");

        assertThat(host.backups()).containsOnly("empty-1", "empty-2", "real-1");
    }

    @Test
    void theLastCopyOfAMissingTableKeepsNoOtherBackupForEver() throws Exception {
        host.node.tables.put("orders", Map.of("0/data/c", "an order"));
        host.start("keep-last=2");
        backUpDaily("with-orders");
        host.node.tables.remove(new TableName("orders"));
        backUpDaily("sunday", "monday");
        loseTheDiskAndRestore("keep-last=2");

        backUpDaily("real-1", "real-2");

        assertThat(host.backups()).contains("with-orders").doesNotContain("sunday");
    }
}
