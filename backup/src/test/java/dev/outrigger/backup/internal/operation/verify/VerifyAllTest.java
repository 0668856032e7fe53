package dev.outrigger.backup.internal.operation.verify;

import static dev.outrigger.backup.TestLocation.manifestName;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.internal.operation.deletion.BackupDeletion;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifyAllTest {

    @TempDir
    Path directory;

    private final List<BackupVerifier.Verified> verified = new ArrayList<>();
    private final RecordingControl control = new RecordingControl();

    private TestLocation location;

    @BeforeEach
    void makeBackups() throws Exception {
        location = new TestLocation(directory);
        for (String id : List.of("b1", "b2", "b3", "b4")) {
            location.backup(id);
        }
    }

    @Test
    void damageIsCountedAndTheBackupIsListedAsDamaged() throws Exception {
        location.store.delete(new ObjectName("shard-0-users-b2.tar.zst"));
        location.write("shard-1-users-b2.tar.zst", new byte[7]);
        location.write("shard-1-users-b3.tar.zst", new byte[7]);
        VerifyAll.Result result = verifyAll(location.store, control).run();
        assertThat(result)
                .extracting(
                        VerifyAll.Result::backups,
                        VerifyAll.Result::fine,
                        VerifyAll.Result::missing,
                        VerifyAll.Result::corrupt)
                .containsExactly(4, 17L, 1L, 2L);
        assertThat(result.damaged()).extracting(damaged -> damaged.id().value()).containsExactly("b2", "b3");
        assertThat(control.messages())
                .anyMatch(line -> line.startsWith("Backup b2 is damaged (missing files: 1, corrupt files: 1)."));
        assertThat(statuses())
                .containsExactly(
                        EntryStatus.COMPLETED, EntryStatus.DAMAGED, EntryStatus.DAMAGED, EntryStatus.COMPLETED);
    }

    @Test
    void aCorruptManifestIsOneCorruptFile() throws Exception {
        location.write(manifestName("b2"), "{".getBytes(UTF_8));
        VerifyAll.Result result = verifyAll(location.store, control).run();
        assertThat(result.corrupt()).isEqualTo(1);
        assertThat(result.fine()).isEqualTo(15);
        assertThat(statuses())
                .containsExactly(
                        EntryStatus.COMPLETED, EntryStatus.COMPLETED, EntryStatus.COMPLETED, EntryStatus.CORRUPT);
    }

    @Test
    void manifestsThatTheStoreRefusesToReturnAreNoDamageAndTheOtherBackupsAreVerified() {
        MemoryStore refusing = location.store.newClient();
        refusing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.READ && name.matches("b[123]-cluster-metadata.json")) {
                    throw MemoryStore.refusal("permission denied");
                }
            }
        });
        assertThatThrownBy(verifyAll(refusing, control)::run).isInstanceOf(StoreException.class);
        assertThat(verified).extracting(backup -> backup.result().id().value()).containsExactly("b4");
    }

    /** There can be thousands, and a directory is read as a whole to find the results of one backup. */
    @Test
    void aTombstoneIsSkippedBeforeResultsAreListed() throws Exception {
        new BackupDeletion(location.context(), location.repository(location.store)).begin(new BackupId("b2"), true);
        MemoryStore watched = location.store.newClient();
        FaultInjector steps = FaultInjector.none();
        watched.setHook(steps);
        assertThat(verifyAll(watched, control).run().backups()).isEqualTo(3);
        assertThat(steps.startedSteps()).contains("LIST b1-cluster-").doesNotContain("LIST b2-cluster-");
    }

    @Test
    void anUnreadableBackupDoesNotPreventTheVerificationOfOthers() throws Exception {
        location.store.delete(new ObjectName("shard-0-users-b4.tar.zst"));
        MemoryStore failing = failingFor("-b2.tar");
        assertThatThrownBy(() -> verifyAll(failing, control).run()).isInstanceOf(IOException.class);
        assertThat(verified)
                .extracting(
                        backup -> backup.result().id().value(),
                        backup -> backup.result().missing())
                .containsExactly(tuple("b1", 0), tuple("b3", 0), tuple("b4", 1));
    }

    @Test
    void afterAnInterruptionTheBackupsComeFirstThatWereNotVerified() throws Exception {
        MemoryStore failing = failingFor("-b3.tar");
        assertThatThrownBy(() -> verifyAll(failing, control).run()).isInstanceOf(IOException.class);
        verified.clear();
        verifyAll(location.store, control).run();
        assertThat(verified).extracting(backup -> backup.result().id().value()).containsExactly("b3", "b1", "b2", "b4");
    }

    @Test
    void aFailedStoreEndsTheVerification() throws Exception {
        MemoryStore failing = location.store.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (!verified.isEmpty()) {
                    throw new StoreException(StoreException.Kind.WAIT, "no answer");
                }
            }
        });

        assertThatThrownBy(verifyAll(failing, control)::run).isInstanceOf(StoreException.class);

        assertThat(control.messages())
                .filteredOn(line -> line.contains("could not be read"))
                .hasSize(1);
    }

    @Test
    void anyNumberOfBackupsThatFailInARowKeepNoOtherFromItsVerification() {
        assertThatThrownBy(verifyAll(failingFor("-b[123].tar"), control)::run).isInstanceOf(IOException.class);

        assertThat(verified).extracting(backup -> backup.result().id().value()).containsExactly("b4");
    }

    @Test
    void aStoppedVerificationEnds() {
        assertThatThrownBy(() -> verifyAll(location.store, new RecordingControl(3, JobStoppedException.Reason.CLOSING))
                        .run())
                .isInstanceOf(JobStoppedException.class);
    }

    private VerifyAll verifyAll(MemoryStore store, RecordingControl watching) {
        return new VerifyAll(location.context(), location.repository(store), verified::add, watching);
    }

    private List<EntryStatus> statuses() throws Exception {
        return location.catalog().list(1_000, Optional.empty()).backups().stream()
                .map(BackupEntry::status)
                .toList();
    }

    private MemoryStore failingFor(String pattern) {
        MemoryStore failing = location.store.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.READ && name.matches(".*" + pattern + ".*")) {
                    throw new IOException("no answer");
                }
            }
        });
        return failing;
    }
}
