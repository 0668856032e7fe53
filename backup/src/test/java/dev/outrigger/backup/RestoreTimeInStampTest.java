package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.format.manifest.LineageStamp;
import dev.outrigger.testing.NeedsUnix;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which restores a node remembers, as the stamp of its next backup shows. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
class RestoreTimeInStampTest {

    private ReplaceableNode host;

    @BeforeEach
    void makeABackup(@TempDir Path directory) throws Exception {
        host = new ReplaceableNode(directory);
        host.start();
        host.backUp("first");
        host.node.clock.advance(Duration.ofHours(1));
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private Optional<Instant> restoreInNextStamp() throws Exception {
        host.backUp("next");
        return host.node
                .stored("next")
                .manifest()
                .orElseThrow()
                .origin()
                .orElseThrow()
                .stamp()
                .flatMap(LineageStamp::restoredAt);
    }

    @Test
    void theRestoreOfOneTableOutlastsARestart() throws Exception {
        Instant now = host.node.clock.instant();
        host.restore("first", ",\"table_names\":[\"users\"]");
        host.restart();

        assertThat(restoreInNextStamp()).contains(now);
    }

    @Test
    void aCopyBesideALiveTableDoesNotCount() throws Exception {
        host.restore("first", ",\"table_names\":[\"users\"],\"rename\":{\"users\":\"copy\"}");

        assertThat(restoreInNextStamp()).isEmpty();
    }

    @Test
    void aRenamedTableThatReplacesAnotherCounts() throws Exception {
        Instant now = host.node.clock.instant();
        host.restore("first", ",\"table_names\":[\"users\"],\"rename\":{\"users\":\"orders\"}");

        assertThat(restoreInNextStamp()).contains(now);
    }

    @Test
    void aRestoreThatReplacesNothingDoesNotCount() throws Exception {
        host.tableThatCannotClose = "users";
        host.node.await(host.requestRestore("first", ",\"table_names\":[\"users\"]"), "failed");
        host.tableThatCannotClose = "";

        assertThat(restoreInNextStamp()).isEmpty();
    }

    @Test
    void aRestoreByTheToolCountsFromTheStartOfTheNode() throws Exception {
        host.close();
        host.restoreWithTool("first", "users");
        host.node.clock.advance(Duration.ofDays(8));
        host.start();
        Instant start = host.node.clock.instant();

        assertThat(restoreInNextStamp()).contains(start);
    }

    @Test
    void aRestoreIsNotDatedBeforeABackupThatItFollows() throws Exception {
        Instant backup = host.node.stored("first").manifest().orElseThrow().timestamp();
        host.node.clock.jump(Duration.ofDays(-30));
        host.restore("first", "");

        assertThat(restoreInNextStamp()).contains(backup);
    }

    @Test
    void thatAlsoHoldsIfTheClockOfALostNodeWasAhead() throws Exception {
        Instant backup = host.node.stored("first").manifest().orElseThrow().timestamp();
        host.loseTheDisk();
        host.node.clock.jump(Duration.ofDays(-30));
        host.start();
        host.restore("first", "");

        assertThat(restoreInNextStamp()).contains(backup);
    }
}
