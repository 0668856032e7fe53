package dev.outrigger.backup;

import static dev.outrigger.backup.TestNode.TEST_LOCATION;
import static dev.outrigger.backup.TestNode.jobIdOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.internal.context.RecentAdoption;
import dev.outrigger.backup.store.Location;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node tells retention whether a restore has adopted backups in the last 7 days, or may still do so. */
@NeedsUnix("DirectoryTables")
@Tag("integration")
class RecentAdoptionTest {

    private static final RecentAdoption UNDECIDED = new RecentAdoption(Optional.empty(), Instant.EPOCH);

    @TempDir
    Path directory;

    private ReplaceableNode host;
    private TestNode node;
    private Instant backedUp;

    @BeforeEach
    void makeABackupWithData() throws IOException {
        host = new ReplaceableNode(directory);
        node = host.node;
        host.start();
        host.backUp("real");
        backedUp = node.clock.instant();
    }

    @AfterEach
    void close() throws Exception {
        host.close();
    }

    private Optional<RecentAdoption> adoption() {
        return node.backups.ownership().recentAdoption(Location.parse(TEST_LOCATION));
    }

    private Optional<RecentAdoption> adoptionAfterACleanup() {
        node.await(jobIdOf(node.post("/gc", "{\"location\":\"" + TEST_LOCATION + "\"}")), "completed");
        return adoption();
    }

    private RecentAdoption adoptedNow() {
        return new RecentAdoption(Optional.of(node.clock.instant().plus(Duration.ofDays(7))), backedUp);
    }

    @Test
    void anAdoptionIsUndecidedUntilTheRestoreAndThenRecentForSevenDays() throws Exception {
        host.loseTheDisk();
        host.start();
        assertThat(adoption()).contains(UNDECIDED);
        assertThat(adoptionAfterACleanup()).contains(UNDECIDED);

        node.await(host.requestRestore("real", ""), "completed");
        RecentAdoption adopted = adoptedNow();
        assertThat(adoption()).contains(adopted);

        host.restart();
        node.clock.advance(Duration.between(
                node.clock.instant(), adopted.endsAt().orElseThrow().minusSeconds(1)));
        assertThat(adoption()).contains(adopted);
        node.clock.advance(Duration.ofSeconds(1));
        assertThat(adoption()).isEmpty();
    }

    @Test
    void aRestoreByTheToolIsUndecidedUntilTheLocationAnswers() throws Exception {
        host.loseTheDisk();
        host.restoreWithTool("real");
        node.store().setHook(StoreHooks.failingAlways());
        host.start();
        assertThat(adoption()).contains(UNDECIDED);

        host.close();
        node.store().setHook(StoreHooks.NONE);
        host.start();
        assertThat(adoptionAfterACleanup()).contains(adoptedNow());
    }

    @Test
    void aDismissalIsNoAdoptionByARestore() throws Exception {
        host.loseTheDisk();
        host.start();
        assertThat(node.delete("/replacement")).startsWith("204");
        assertThat(adoption()).isEmpty();
    }

    @Test
    void theRestoreOfAnOwnBackupAdoptsNothing() throws Exception {
        node.await(host.requestRestore("real", ""), "completed");
        assertThat(adoption()).isEmpty();

        host.close();
        host.start();
        assertThat(adoptionAfterACleanup()).isEmpty();
    }

    @Test
    void theFirstCleanupOfANewNodeFindsThatNothingCanBeAdopted() throws Exception {
        assertThat(node.delete("/backups/real?last=true&location=" + TEST_LOCATION))
                .startsWith("20");
        host.loseTheDisk();
        host.start();
        assertThat(adoptionAfterACleanup()).isEmpty();
    }
}
