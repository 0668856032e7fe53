package dev.outrigger.backup.internal.operation.deletion;

import static dev.outrigger.backup.TestLocation.lockName;
import static dev.outrigger.backup.TestLocation.manifestName;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.SigningKey;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocationCleanupTest {

    private static final BackupId DEAD = new BackupId("dead");

    @TempDir
    Path directory;

    private TestLocation location;

    @BeforeEach
    void makeABackup() throws Exception {
        location = new TestLocation(directory);
        location.backup("kept");
    }

    @Test
    void theFilesOfADeadWriterAreRemovedWhereverItDied() throws Exception {
        List<StoredObject> before = location.allObjects();
        int step = 0;
        boolean died = true;
        for (; died; step++) {
            String id = "dead" + step;
            died = crashes(id, step);
            boolean claimed = location.names().contains(lockName(id));
            boolean committed = location.names().contains(manifestName(id));
            location.cleanUp();
            assertThat(location.names()).as("died after %d", step).doesNotContain(lockName(id));
            assertThat(location.unfinished()).isZero();
            if (committed) {
                assertThat(location.verify(id).isFine()).isTrue();
            } else {
                assertThat(of(id)).isEqualTo(claimed ? List.of(manifestName(id)) : List.of());
            }
            delete(id);
        }
        assertThat(step).isGreaterThan(20);
        assertThat(location.allObjects()).isEqualTo(before);
    }

    @Test
    void aCrashedCollectionIsCompletedByTheNext() throws Exception {
        for (String death : List.of("CREATE shard-0-empty-", "COMMIT shard-1-users-", "PUT_IF_ABSENT users-")) {
            int step = 0;
            boolean collected = false;
            while (!collected) {
                String id = "dead" + step;
                location.crashAfter(
                        death + id + (death.startsWith("P") ? "-metadata.json" : ".tar.zst"), TestLocation.NODE, id);
                MemoryStore dying = location.store.newClient();
                FaultInjector faults = FaultInjector.crashAfter(step++);
                dying.setHook(faults);
                collected = ends(
                        () -> location.locationCleanup(dying).run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS));
                location.cleanUp();
                assertThat(of(id)).as("%s, %s", death, faults).containsExactly(manifestName(id));
                assertThat(location.unfinished()).isZero();
                assertThat(location.verify("kept").isFine()).isTrue();
                delete(id);
            }
            assertThat(step).isGreaterThan(10);
        }
    }

    @Test
    void aFailedCollectionIsCompletedByTheNext() throws Exception {
        int step = 1;
        boolean collected = false;
        while (!collected) {
            String id = "dead-" + step;
            crashesLate(TestLocation.NODE, id);
            MemoryStore failing = location.store.newClient();
            FaultInjector faults = FaultInjector.failAfter(step);
            failing.setHook(faults);
            // A read that fails once is repeated.
            collected = ends(() ->
                            location.locationCleanup(failing).run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS))
                    && faults.startedSteps().size() < step;
            step++;
            location.cleanUp();
            assertThat(of(id)).containsExactly(manifestName(id));
            assertThat(location.verify("kept").isFine()).isTrue();
            delete(id);
        }
    }

    @Test
    void removedFilesAreCounted() throws Exception {
        crashesLate(TestLocation.NODE, "dead");
        long bytes = location.allObjects().stream()
                .filter(object -> object.name().value().contains("-dead"))
                .mapToLong(StoredObject::bytes)
                .sum();
        CleanupResult collected = location.cleanUp();
        assertThat(collected.givenUp()).containsExactly(DEAD);
        assertThat(collected.files()).isEqualTo(5);
        assertThat(collected.bytes()).isEqualTo(bytes);
        assertThat(collected.orphans()).isZero();
        assertThat(location.cleanUp()).isEqualTo(nothing());
    }

    @Test
    void theIdOfAnAbortedBackupIsNotUsedAgain() throws Exception {
        crashesLate(TestLocation.NODE, "dead");
        location.cleanUp();
        assertThat(location.manifest("dead")).contains("\"aborted\"");
        assertThat(location.listedIds()).containsExactly("kept");
        assertThatThrownBy(() -> location.backup("dead"))
                .isInstanceOf(BackupConflictException.class)
                .hasMessageContaining("aborted");
        assertThatThrownBy(() ->
                        new BackupDeletion(location.context(), location.repository(location.store)).begin(DEAD, true))
                .isInstanceOfSatisfying(
                        RejectedRequestException.class,
                        e -> assertThat(e.reason()).isEqualTo(Reason.NOT_FOUND));
    }

    @Test
    void aManifestAndATombstoneOfWhichNoFileIsLeftAreReadOnlyOnce() throws Exception {
        location.backup("deleted");
        new BackupDeletion(location.context(), location.repository(location.store))
                .begin(new BackupId("deleted"), true);
        location.cleanUp(); // removes the files
        location.cleanUp(); // reads the tombstone
        MemoryStore watched = location.store.newClient();
        FaultInjector steps = FaultInjector.none();
        watched.setHook(steps);
        location.locationCleanup(watched).run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS);
        assertThat(steps.startedSteps())
                .isNotEmpty()
                .noneMatch(step -> step.contains("deleted") || step.contains("kept"));
    }

    @Test
    void anUnsignedTombstoneIsSignedWhileItIsAccepted() throws Exception {
        location.backup("deleted");
        new BackupDeletion(location.context(), location.repository(location.store))
                .begin(new BackupId("deleted"), true);
        location.cleanUp();
        ManifestSigner signer = ManifestSigner.with(SigningKey.of("0123456789abcdef".getBytes(UTF_8)));
        assertThat(location.withKey(signer).listedIds()).containsExactlyInAnyOrder("kept", "deleted");
        location.withKey(signer.acceptingUnsigned()).cleanUp();
        assertThat(location.withKey(signer).listedIds()).containsExactly("kept");
    }

    @Test
    void aDryRunOnlyCounts() throws Exception {
        location.backup("deleted");
        new BackupDeletion(location.context(), location.repository(location.store))
                .begin(new BackupId("deleted"), true);
        location.crashAfter("CREATE shard-0-empty-dead.tar.zst", TestLocation.NODE, "dead");
        crashesLate(TestLocation.NODE, "gone");
        location.write("shard-0-lost-b9.tar.zst", "nobody's".getBytes(UTF_8));
        List<StoredObject> before = location.allObjects();
        int unfinished = location.unfinished();
        CleanupResult tried = location.dryCollection().run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS);
        assertThat(location.allObjects()).isEqualTo(before);
        assertThat(location.unfinished()).isEqualTo(unfinished).isPositive();
        assertThat(tried.deleted()).containsExactly(new BackupId("deleted"));
        assertThat(tried.givenUp()).containsExactly(DEAD, new BackupId("gone"));
        assertThat(tried.abortedUploads()).isEqualTo(unfinished);
        assertThat(tried.orphans()).isEqualTo(1);
        assertThat(location.cleanUp()).isEqualTo(tried);
    }

    @Test
    void theFilesOfARunningJobOfThisNodeAreKept() throws Exception {
        location.crashAfter("CREATE shard-0-empty-dead.tar.zst", TestLocation.NODE, "dead");
        List<StoredObject> before = location.allObjects();
        int unfinished = location.unfinished();
        assertThat(location.cleanUp("job-dead")).isEqualTo(nothing());
        assertThat(location.giveUp(DEAD, "job-dead")).isEqualTo(nothing());
        assertThat(location.allObjects()).isEqualTo(before);
        assertThat(location.unfinished()).isEqualTo(unfinished).isPositive();
    }

    @Test
    void theFilesOfAnotherNodeAreKeptUntilAnOperatorAbortsTheBackup() throws Exception {
        location.store.setClock(() -> TestLocation.START);
        crashesLate("node-2", "dead");
        List<StoredObject> before = location.allObjects();
        assertThat(location.cleanUp()).isEqualTo(nothing());
        assertThat(location.giveUp(new BackupId("other"))).isEqualTo(nothing());
        assertThat(location.allObjects()).isEqualTo(before);
        assertThat(location.giveUp(DEAD).givenUp()).containsExactly(DEAD);
        assertThat(of("dead")).containsExactly(manifestName("dead"));
    }

    @Test
    void theUnfinishedBackupOfAnotherNodeIsReportedAfterADay() throws Exception {
        location.store.setClock(() -> TestLocation.START.minus(Duration.ofHours(25)));
        crashesLate("node-2", "dead");
        List<StoredObject> before = location.allObjects();
        assertThat(location.cleanUp().leftAlone()).containsExactly(DEAD);
        assertThat(location.allObjects()).isEqualTo(before);
    }

    @Test
    void anOperatorCannotAbortARunningBackupOfThisNode() throws Exception {
        crashesLate(TestLocation.NODE, "here");
        crashesLate("node-2", "there");
        assertThat(rejectionReason("none")).isEqualTo(Reason.NOT_FOUND);
        assertThat(rejectionReason("kept")).isEqualTo(Reason.NOT_FOUND);
        assertThat(rejectionReason("here")).isEqualTo(Reason.CONFLICT);
        collection("job-here").requireUnfinished(new BackupId("there"));
        collection().requireUnfinished(new BackupId("here"));
    }

    @Test
    void anUnreadableLockIsKeptUntilAnOperatorAbortsTheBackup() throws Exception {
        crashesLate(TestLocation.NODE, "dead");
        location.write(lockName("dead"), "{".getBytes(UTF_8));
        List<StoredObject> before = location.allObjects();
        CleanupResult first = location.cleanUp();
        assertThat(first.leftAlone()).containsExactly(DEAD);
        assertThat(first.orphans()).isZero();
        assertThat(location.allObjects()).isEqualTo(before);
        CleanupResult second = location.giveUp(DEAD);
        assertThat(second.givenUp()).containsExactly(DEAD);
        assertThat(second.files()).isEqualTo(5);
        assertThat(of("dead")).containsExactly(manifestName("dead"));
    }

    @Test
    void nothingIsRemovedIfTheManifestIsUnreadable() throws Exception {
        crashesLate(TestLocation.NODE, "dead");
        location.write(manifestName("dead"), "{".getBytes(UTF_8));
        List<StoredObject> before = location.allObjects();
        assertThat(location.cleanUp().leftAlone()).containsExactly(DEAD);
        assertThat(location.allObjects()).isEqualTo(before);
    }

    @Test
    void theFilesOfACorruptBackupAreNotOrphans() throws Exception {
        location.write(manifestName("kept"), "{".getBytes(UTF_8));
        List<StoredObject> before = location.allObjects();
        CleanupResult collected = location.cleanUp();
        assertThat(collected.leftAlone()).containsExactly(new BackupId("kept"));
        assertThat(collected.orphans()).isZero();
        assertThat(location.allObjects()).isEqualTo(before);
    }

    @Test
    void aManifestThatTheStoreDoesNotReturnStopsNoCollection() throws Exception {
        BackupId deleted = new BackupId("deleted");
        location.backup(deleted.value());
        new BackupDeletion(location.context(), location.repository(location.store)).begin(deleted, true);
        CleanupResult collected = location.locationCleanup(location.refusingToRead(manifestName("kept")))
                .run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS);
        assertThat(collected.leftAlone()).containsExactly(new BackupId("kept"));
        assertThat(collected.deleted()).containsExactly(deleted);
        assertThat(location.verify("kept").isFine()).isTrue();
    }

    @Test
    void aLockThatTheStoreDoesNotReturnIsKeptUntilAnOperatorAbortsTheBackup() throws Exception {
        crashesLate(TestLocation.NODE, "dead");
        List<StoredObject> before = location.allObjects();
        MemoryStore refusing = location.refusingToRead(lockName("dead"));
        assertThat(location.locationCleanup(refusing)
                        .run(Optional.empty(), List.of(), SweepReadPolicy.ALWAYS)
                        .leftAlone())
                .containsExactly(DEAD);
        assertThat(location.allObjects()).isEqualTo(before);
        location.locationCleanup(refusing).requireUnfinished(DEAD);
        assertThat(location.locationCleanup(refusing)
                        .run(Optional.of(DEAD), List.of(), SweepReadPolicy.ALWAYS)
                        .givenUp())
                .containsExactly(DEAD);
        assertThat(of("dead")).containsExactly(manifestName("dead"));
    }

    @Test
    void orphansAreCountedAndKept() throws Exception {
        location.write("shard-0-lost-b9.tar.zst", "nobody's".getBytes(UTF_8));
        location.write("lost-b9-metadata.json", "nobody's".getBytes(UTF_8));
        location.write("README.txt", "not called as ours are".getBytes(UTF_8));
        List<StoredObject> before = location.allObjects();
        assertThat(location.cleanUp().orphans()).isEqualTo(2);
        assertThat(location.allObjects()).isEqualTo(before);
    }

    @Test
    void unfinishedWritesOfDeadWritersAreRemovedAndThoseOfOthersKept() throws Exception {
        location.backup("gone");
        location.store.create(new ObjectName(lockName("gone")), 1);
        location.store.create(new ObjectName("somebody-elses.iso"), 1);
        CleanupResult collected = location.cleanUp();
        assertThat(collected.abortedUploads()).isEqualTo(1);
        assertThat(location.unfinished()).isEqualTo(1);
    }

    static CleanupResult nothing() {
        return new CleanupResult(List.of(), List.of(), List.of(), 0, 0, 0, 0, Map.of());
    }

    private LocationCleanup collection(String... running) {
        return location.locationCleanup(location.store, running);
    }

    private Reason rejectionReason(String id) throws Exception {
        try {
            collection("job-here").requireUnfinished(new BackupId(id));
            throw new AssertionError("not refused: " + id);
        } catch (RejectedRequestException e) {
            return e.reason();
        }
    }

    private List<String> of(String id) throws IOException {
        return location.names().stream()
                .filter(name -> name.contains("-" + id + ".")
                        || name.contains("-" + id + "-")
                        || name.startsWith(id + "-cluster"))
                .toList();
    }

    private boolean crashes(String id, int step) throws Exception {
        MemoryStore dying = location.store.newClient();
        dying.setHook(FaultInjector.crashAfter(step));
        return !ends(() -> location.attempt(dying, TestLocation.NODE, id).run());
    }

    private void crashesLate(String node, String id) {
        location.crashAfter("COMMIT shard-1-users-" + id + ".tar.zst", node, id);
    }

    private void delete(String id) throws IOException {
        List<String> names = new ArrayList<>(of(id));
        for (String name : names) {
            location.store.delete(new ObjectName(name));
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
