package dev.outrigger.backup.internal.operation.deletion;

import static dev.outrigger.backup.TestLocation.manifestName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore and a deletion of the same backup. Either of them may be paused or die at any operation. */
class RestoreDeletionRaceTest {

    private static final BackupId ID = new BackupId("b1");
    private static final MarkerName RESTORE =
            new MarkerName(ID, MarkerName.Kind.RESTORE, "01234567-89ab-cdef-0123-456789abcdef");

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void makeBackup() throws Exception {
        location = new TestLocation(directory);
        location.backup("b1");
    }

    /** Returns whether a restore that begins now may use the backup. */
    private boolean beginRestore(MemoryStore store) throws IOException {
        BackupMarkers markers = new BackupMarkers(store);
        BackupMarker marker = new BackupMarker(RESTORE, "node-2", Optional.of("job-7"), TestLocation.START);
        markers.write(marker);
        try {
            markers.stopDeletions(marker);
            if (exists()) {
                return true;
            }
        } catch (RejectedRequestException e) {
            assertThat(e.reason()).isEqualTo(Reason.CONFLICT);
        }
        markers.remove(RESTORE);
        return false;
    }

    private boolean exists() throws IOException {
        return !location.manifest("b1").contains("\"deleting\"");
    }

    /** Returns whether the deletion succeeds. */
    private boolean delete(MemoryStore store) throws IOException {
        try {
            new BackupDeletion(location.context(), location.repository(store)).begin(ID, true);
            return true;
        } catch (RejectedRequestException e) {
            assertThat(e.reason()).isEqualTo(Reason.CONFLICT);
            return false;
        }
    }

    private Duration collectMarkers(boolean hasRestoreEnded) throws IOException {
        return new MarkerCleanup(
                        location.context(),
                        location.repository(location.store.newClient()),
                        marker -> hasRestoreEnded,
                        new RecordingControl())
                .run();
    }

    @Test
    void aBackupThatIsBeingRestoredIsNotDeleted() throws Exception {
        assertThat(beginRestore(location.store)).isTrue();
        List<String> before = location.names();
        assertThatThrownBy(() ->
                        new BackupDeletion(location.context(), location.repository(location.store)).begin(ID, true))
                .hasMessage(
                        "Backup 'b1' is being restored since 2026-01-01 00:00:00 UTC by node node-2, job job-7"
                                + ". Wait until the restore has ended. Only if that node is gone for good, append /restores/{restore_id} to the path of the backup and send DELETE.");
        assertThat(location.names()).isEqualTo(before);
        new BackupMarkers(location.store).remove(RESTORE);
        assertThat(delete(location.store)).isTrue();
    }

    @Test
    void aDeletionDuringTheBeginningOfARestoreIsRefusedOrEndsTheRestore() throws Exception {
        int refused = 0;
        for (int step = 1; ; step++, makeBackup()) {
            boolean[] deleted = new boolean[1];
            Pause pause = new Pause(step, () -> deleted[0] = delete(location.store.newClient()));
            boolean restoring = beginRestore(pausing(pause));
            assertThat(restoring && exists()).as("step %d", step).isEqualTo(!deleted[0]);
            refused += deleted[0] ? 0 : 1;
            if (!pause.happened) {
                assertThat(refused).isBetween(2, step - 1);
                return;
            }
        }
    }

    @Test
    void aRestoreDuringADeletionStopsItOrFindsNoBackup() throws Exception {
        int restored = 0;
        for (int step = 1; ; step++, makeBackup()) {
            boolean[] restoring = new boolean[1];
            Pause pause = new Pause(step, () -> restoring[0] = beginRestore(location.store.newClient()));
            boolean deleted = delete(pausing(pause));
            assertThat(exists()).as("step %d", step).isEqualTo(!deleted).isEqualTo(restoring[0]);
            restored += restoring[0] ? 1 : 0;
            if (!pause.happened) {
                assertThat(restored).isGreaterThan(3);
                return;
            }
        }
    }

    @Test
    void aDeletionThatDiedIsCompletedOnlyIfItWasDecidedAndHindersNoRestoreOtherwise() throws Exception {
        int completed = 0;
        for (int step = 1; ; step++, makeBackup()) {
            MemoryStore dying = location.store.newClient();
            dying.setHook(FaultInjector.crashAfter(step));
            boolean ended = false;
            try {
                ended = delete(dying);
            } catch (FaultInjector.SimulatedCrash e) {
                // As intended.
            }
            boolean restoring = beginRestore(location.store);
            collectMarkers(false);
            assertThat(exists()).as("step %d", step).isEqualTo(restoring);
            completed += restoring ? 0 : 1;
            if (ended) {
                assertThat(completed).isBetween(2, step - 1);
                return;
            }
        }
    }

    @Test
    void theMarkersOfADeletedBackupAreRemoved() throws Exception {
        delete(location.store);
        new BackupDeletion(location.context(), location.repository(location.store))
                .finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(location.names()).containsExactly(manifestName("b1"));
        new BackupMarkers(location.store)
                .write(new BackupMarker(RESTORE, "node-2", Optional.empty(), TestLocation.START));
        collectMarkers(false);
        assertThat(location.names()).containsExactly(manifestName("b1"));
    }

    @Test
    void theMarkerOfAnEndedRestoreIsRemovedAndAnyOtherStays() throws Exception {
        List<String> before = location.names();
        beginRestore(location.store);
        List<String> during = location.names();
        assertThat(collectMarkers(false)).isZero();
        assertThat(location.names()).isEqualTo(during);
        assertThat(location.catalog().list(10, Optional.empty()).restores().get(ID))
                .extracting(BackupMarker::node)
                .containsExactly("node-2");
        collectMarkers(true);
        assertThat(location.names()).isEqualTo(before);
    }

    @Test
    void aMarkerThatADeadProcessHasNotFinishedIsRemoved() throws Exception {
        location.store.newClient().create(RESTORE.file(), 1);
        assertThat(location.unfinished()).isEqualTo(1);
        location.cleanUp();
        assertThat(location.unfinished()).isZero();
    }

    @Test
    void aMalformedMarkerProtectsTheBackupToo() throws Exception {
        location.store.setClock(() -> TestLocation.START.minus(Duration.ofDays(2)));
        location.write(RESTORE.file().value(), new byte[0]);
        assertThat(delete(location.store)).isFalse();
        assertThat(collectMarkers(false)).isGreaterThan(Duration.ofDays(1));
    }

    private MemoryStore pausing(Pause pause) {
        MemoryStore store = location.store.newClient();
        store.setHook(pause);
        return store;
    }

    /** Runs something else before one operation of a process. */
    private static final class Pause implements MemoryStore.Hook {

        private final int step;
        private final Work work;
        private int begun;
        private boolean happened;

        Pause(int step, Work work) {
            this.step = step;
            this.work = work;
        }

        @Override
        public void before(MemoryStore.Operation operation, String name) throws IOException {
            if (++begun == step) {
                happened = true;
                work.run();
            }
        }
    }

    @FunctionalInterface
    private interface Work {

        void run() throws IOException;
    }
}
