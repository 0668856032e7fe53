package dev.outrigger.backup.internal.operation.deletion;

import static dev.outrigger.backup.TestLocation.lockName;
import static dev.outrigger.backup.TestLocation.manifestName;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BackupDeletionTest {

    private static final BackupId ID = new BackupId("old");

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void makeTwoBackups() throws Exception {
        location = new TestLocation(directory);
        location.backup("old");
        location.backup("new");
    }

    @Test
    void aDeletedBackupDisappearsAtOnceAndItsIdStaysInUse() throws Exception {
        deletion(location.store).begin(ID, true);
        assertThat(location.listedIds()).containsExactly("new");
        assertThatThrownBy(() -> location.verify("old"))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.NOT_FOUND));
        assertThatThrownBy(() -> location.backup("old"))
                .isInstanceOf(BackupConflictException.class)
                .hasMessageContaining("being deleted");
    }

    @Test
    void aTombstoneListsTheSameFiles() throws Exception {
        String before = location.manifest("old");
        deletion(location.store).begin(ID, true);
        assertThat(location.manifest("old").replaceFirst("\"deletion\":\\{.*?},", ""))
                .isEqualTo(before.replaceFirst("\"completed\"", "\"deleting\""));
    }

    @Test
    void removedFilesAreCountedAndTheOtherBackupStays() throws Exception {
        List<StoredObject> other = of("new");
        long bytes = of("old").stream()
                .filter(object -> !object.name().value().equals(manifestName("old")))
                .mapToLong(StoredObject::bytes)
                .sum();
        deletion(location.store).begin(ID, true);
        CleanupResult removed = deletion(location.store)
                .finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(removed).isEqualTo(new CleanupResult(List.of(ID), List.of(), List.of(), 5, bytes, 0, 0, Map.of()));
        assertThat(filesAndTombstoneOf("old")).containsExactly(manifestName("old"));
        assertThat(of("new")).isEqualTo(other);
        assertThat(location.verify("new").isFine()).isTrue();
    }

    @Test
    void theTombstoneOfADeletedBackupStaysWithoutFiles() throws Exception {
        deletion(location.store).begin(ID, true);
        deletion(location.store).finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(location.manifest("old")).contains("\"deleted\"", "\"tables\":[]");
        assertThatThrownBy(() -> location.backup("old")).isInstanceOf(BackupConflictException.class);
        assertThatThrownBy(() -> deletion(location.store).begin(ID, true))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.NOT_FOUND));
    }

    @Test
    void aRepeatedDeletionHasNoEffect() throws Exception {
        deletion(location.store).begin(ID, true);
        List<StoredObject> begun = location.allObjects();
        deletion(location.store).begin(ID, true);
        assertThat(location.allObjects()).isEqualTo(begun);
        deletion(location.store).finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        List<StoredObject> finished = location.allObjects();
        CleanupResult again = deletion(location.store)
                .finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(again).isEqualTo(new CleanupResult(List.of(), List.of(), List.of(), 0, 0, 0, 0, Map.of()));
        assertThat(location.allObjects()).isEqualTo(finished);
    }

    @Test
    void aBackupThatIsNotDeletedIsNotRemoved() throws Exception {
        List<StoredObject> before = location.allObjects();
        deletion(location.store).finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(location.allObjects()).isEqualTo(before);
    }

    @Test
    void deletingAMissingBackupIsNotFound() throws Exception {
        assertThatThrownBy(() -> deletion(location.store).begin(new BackupId("none"), true))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.NOT_FOUND));
        assertThat(location.names()).doesNotContain(manifestName("none"));
    }

    @ParameterizedTest
    @MethodSource("misfortunes")
    void afterACrashAtAnyOperationTheBackupIsCompleteOrTheNextDeletionRemovesIt(IntFunction<FaultInjector> fault)
            throws Exception {
        List<StoredObject> other = of("new");
        for (int step = 0; ; step++) {
            BackupId id = new BackupId("other" + step);
            location.backup(id.value());
            FaultInjector faults = fault.apply(step);
            MemoryStore dying = location.store.newClient();
            dying.setHook(faults);
            boolean ended = ends(() -> {
                deletion(dying).begin(id, true);
                deletion(dying).finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
            });
            if (location.listedIds().contains(id.value())) {
                assertThat(location.verify(id.value()).isFine()).isTrue();
            }
            beginAgain(id);
            deletion(location.store)
                    .finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
            assertThat(filesAndTombstoneOf(id.value()))
                    .as("after %s", faults)
                    .containsExactly(manifestName(id.value()));
            assertThat(of("new")).as("after %s", faults).isEqualTo(other);
            if (ended && faults.startedSteps().size() < step) {
                assertThat(step).isGreaterThan(10);
                return;
            }
        }
    }

    @ParameterizedTest
    @MethodSource("misfortunes")
    void afterACrashAtAnyOperationAGarbageCollectionRemovesTheRest(IntFunction<FaultInjector> fault) throws Exception {
        List<StoredObject> other = of("new");
        for (int step = 0; ; step++) {
            BackupId id = new BackupId("other" + step);
            location.backup(id.value());
            deletion(location.store).begin(id, true);
            FaultInjector faults = fault.apply(step);
            MemoryStore dying = location.store.newClient();
            dying.setHook(faults);
            boolean ended = ends(() -> deletion(dying)
                    .finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl()));
            location.cleanUp();
            assertThat(filesAndTombstoneOf(id.value()))
                    .as("after %s", faults)
                    .containsExactly(manifestName(id.value()));
            assertThat(of("new")).as("after %s", faults).isEqualTo(other);
            if (ended && faults.startedSteps().size() < step) {
                return;
            }
        }
    }

    @Test
    void aStoppedDeletionContinuesLater() throws Exception {
        List<StoredObject> other = of("new");
        deletion(location.store).begin(ID, true);
        JobControl stopped = new RecordingControl(3, JobStoppedException.Reason.CLOSING);
        assertThatThrownBy(() ->
                        deletion(location.store).finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, stopped))
                .isInstanceOf(JobStoppedException.class);
        assertThat(location.manifest("old")).contains("\"deleting\"");
        deletion(location.store).finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(filesAndTombstoneOf("old")).containsExactly(manifestName("old"));
        assertThat(of("new")).isEqualTo(other);
    }

    @Test
    void theLockOfAWriterThatCommittedAndCrashedIsRemovedToo() throws Exception {
        location.crashAfter("PUT_IF_ABSENT " + manifestName("third"), TestLocation.NODE, "third");
        assertThat(location.names()).contains(lockName("third"), manifestName("third"));
        deletion(location.store).begin(new BackupId("third"), true);
        deletion(location.store)
                .finish(
                        List.of(new BackupId("third")),
                        Optional.empty(),
                        SweepReadPolicy.ALWAYS,
                        new RecordingControl());
        assertThat(filesAndTombstoneOf("third")).containsExactly(manifestName("third"));
    }

    @Test
    void aDeletionThatWasPausedAtAnyStepDoesNoHarmToTheNextBackupWithThatIdOfAClient() throws Exception {
        for (int step = 1; ; step++) {
            BackupId id = new BackupId("x" + step);
            location.backup(id.value());
            deletion(location.store).begin(id, true);
            PauseAt pause = new PauseAt(step, id);
            MemoryStore slow = location.store.newClient();
            slow.setHook(pause);
            deletion(slow).finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
            if (pause.steps < step) {
                assertThat(step).isGreaterThan(10);
                return;
            }
            assertThat(location.verify(id + "~2").isFine()).as("step %d", step).isTrue();
            assertThat(filesAndTombstoneOf(id.value())).containsExactly(manifestName(id.value()));
        }
    }

    /** While the process is paused, another one finishes the deletion, and makes a backup with the same id of a client. */
    private final class PauseAt implements MemoryStore.Hook {

        private final int pausedAt;
        private final BackupId id;
        private int steps;

        private PauseAt(int pausedAt, BackupId id) {
            this.pausedAt = pausedAt;
            this.id = id;
        }

        @Override
        public void before(MemoryStore.Operation operation, String name) throws IOException {
            if (++steps == pausedAt) {
                try {
                    deletion(location.store)
                            .finish(List.of(id), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
                    location.backup(id + "~2");
                } catch (IOException | RuntimeException e) {
                    throw e;
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("corruptions")
    void aCorruptBackupIsDeletedByTheSuffixOfItsFileNames(byte[] manifest) throws Exception {
        List<StoredObject> other = of("new");
        location.write("notes-old.txt", "somebody else's".getBytes(UTF_8));
        location.write(manifestName("old"), manifest);
        deletion(location.store).begin(ID, true);
        assertThat(location.listedIds()).containsExactly("new");
        CleanupResult removed = deletion(location.store)
                .finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(removed.deleted()).containsExactly(ID);
        assertThat(location.names())
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                Stream.of("notes-old.txt", manifestName("old")),
                                other.stream().map(object -> object.name().value()))
                        .toList());
        assertThat(location.verify("new").isFine()).isTrue();
    }

    @Test
    void aBackupWhoseManifestTheStoreDoesNotReturnIsDeletedToo() throws Exception {
        BackupDeletion removal = deletion(location.refusingToRead(manifestName("old")));
        assertThatThrownBy(() -> removal.begin(ID, false))
                .hasMessageContaining(", which may be intact. permission denied");
        assertThat(location.listedIds()).containsExactly("new", "old");
        removal.begin(ID, true);
        assertThat(removal.finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl())
                        .deleted())
                .containsExactly(ID);
        assertThat(filesAndTombstoneOf("old")).containsExactly(manifestName("old"));
        assertThat(location.verify("new").isFine()).isTrue();
    }

    @Test
    void aBackupWithAWrongSignatureIsDeletedByItsListOfFiles() throws Exception {
        TestLocation here = location.withKey(ManifestSigner.with(SigningKey.of("0123456789abcdef".getBytes(UTF_8))));
        List<StoredObject> other = of("new");
        location.write("shard-7-x-old.tar.zst", "in no list".getBytes(UTF_8));
        BackupDeletion removal = new BackupDeletion(here.context(), here.repository(location.store));
        removal.begin(ID, true);
        assertThat(location.manifest("old")).contains("\"deleting\"", "shard-0-users-old.tar.zst", "\"signature\"");
        removal.finish(List.of(ID), Optional.empty(), SweepReadPolicy.ALWAYS, new RecordingControl());
        assertThat(location.names()).hasSize(other.size() + 2).contains("shard-7-x-old.tar.zst");
    }

    static List<byte[]> corruptions() {
        return List.of(
                new byte[0],
                "{".getBytes(UTF_8),
                "{\"min_reader_version\":4}".getBytes(UTF_8),
                "{\"backup_id\":\"new\",\"min_reader_version\":1}".getBytes(UTF_8));
    }

    static List<IntFunction<FaultInjector>> misfortunes() {
        return List.of(FaultInjector::crashAfter, FaultInjector::failAt, FaultInjector::failAfter);
    }

    private BackupDeletion deletion(MemoryStore store) {
        return new BackupDeletion(location.context(), location.repository(store));
    }

    private List<StoredObject> of(String id) throws IOException {
        return location.allObjects().stream()
                .filter(object -> object.name().value().contains(id))
                .toList();
    }

    private List<String> filesAndTombstoneOf(String id) throws IOException {
        return location.names().stream()
                .filter(name -> name.matches("(.*-)?" + id + "[-.].*"))
                .toList();
    }

    private void beginAgain(BackupId id) throws IOException {
        try {
            deletion(location.store).begin(id, true);
        } catch (RejectedRequestException e) {
            assertThat(location.manifest(id.value())).contains("\"deleted\"");
        }
    }

    private static boolean ends(Work work) throws Exception {
        try {
            work.run();
            return true;
        } catch (FaultInjector.SimulatedCrash | IOException e) {
            return false;
        }
    }

    @FunctionalInterface
    private interface Work {

        void run() throws Exception;
    }
}
