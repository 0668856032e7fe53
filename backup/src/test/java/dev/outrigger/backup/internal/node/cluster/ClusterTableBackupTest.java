package dev.outrigger.backup.internal.node.cluster;

import static dev.outrigger.backup.TestRepository.repository;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.LOWER;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.N1;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.N2;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.N3;
import static dev.outrigger.backup.internal.node.cluster.ClusterBackupFixture.UPPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.PlainNames;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.TestLocation;
import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.operation.create.AttemptGuards;
import dev.outrigger.backup.internal.operation.create.BackupAttempt;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.operation.create.BackupOutcome;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.SnapshotAttempts;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ParallelHook;
import dev.outrigger.backup.internal.store.StoreCapabilities;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup of a table whose shards are led by several members, with deaths, delays and changes of the leader. */
@Tag("integration")
class ClusterTableBackupTest {

    private static int stepsOfCoordinator() throws Exception {
        FaultInjector counting = FaultInjector.none();
        new ClusterBackupFixture().coordinator(counting).run();
        return counting.startedSteps().size();
    }

    private static int stepsOfMember(NodeAddress member) throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        FaultInjector counting = FaultInjector.none();
        fixture.members.setFaults(member, counting);
        fixture.coordinator(FaultInjector.none()).run();
        return counting.startedSteps().size();
    }

    @Test
    void eachShardIsWrittenByTheMemberThatLeadsIt() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        BackupOutcome outcome = fixture.coordinator(FaultInjector.none()).run();
        assertThat(outcome.status()).isEqualTo("completed");
        fixture.assertCompleteWithoutLeftovers("", LOWER, UPPER);
        assertThat(outcome.tables().stream().flatMap(table -> table.shards().stream()))
                .extracting(ManifestShard::node)
                .containsExactly("n1", "n2", "n3", "n2");
        fixture.assertNoSnapshotIsOpen("");
        assertThat(fixture.control.shards()).isEqualTo(4);
    }

    @Test
    void afterACrashOfAMemberAtAnyStepTheNewLeaderIsAsked() throws Exception {
        int steps = stepsOfMember(N2);
        assertThat(steps).isGreaterThan(10);
        for (int after = 0; after < steps; after++) {
            ClusterBackupFixture fixture = new ClusterBackupFixture();
            fixture.members.setFaults(N2, FaultInjector.crashAfter(after));
            fixture.members.onDeath(
                    () -> fixture.leaders.replaceAll((shard, leader) -> leader.equals(N2) ? N3 : leader));
            BackupOutcome outcome = fixture.coordinator(FaultInjector.none()).run();
            assertThat(outcome.status()).as("after " + after).isEqualTo("completed");
            fixture.assertCompleteWithoutLeftovers("after " + after, LOWER, UPPER);
        }
    }

    @Test
    void aMemberThatNeverComesBackFailsOnlyItsTables() throws Exception {
        int steps = stepsOfMember(N3);
        for (int after = 0; after < steps; after++) {
            ClusterBackupFixture fixture = new ClusterBackupFixture();
            fixture.members.setFaults(N3, FaultInjector.crashAfter(after));
            fixture.members.onDeath(() -> fixture.leaders.values().removeIf(N3::equals));
            BackupOutcome outcome = fixture.coordinator(FaultInjector.none()).run();
            assertThat(outcome.status()).as("after " + after).isEqualTo("partial");
            assertThat(outcome.tables().get(1).error())
                    .hasValue(
                            "Shard 2 of table upper has had no leader for 30 s."
                                    + " Check that the members which keep it are running and agree on a leader. Then repeat the request.");
            fixture.assertCompleteWithoutLeftovers("after " + after, LOWER);
        }
    }

    @Test
    void aDeadMemberThatSeemsToLeadFailsTheTableInTime() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.members.kill(N3);
        BackupOutcome outcome = fixture.coordinator(FaultInjector.none()).run();
        assertThat(outcome.tables().get(1).error())
                .hasValue("Member n3 could not do its part. Its sidecar has not answered in time."
                        + " Check that the member is running and can be reached.");
        fixture.assertCompleteWithoutLeftovers("", LOWER);
    }

    @Test
    void afterACrashOfTheCoordinatorAtAnyStepTheNextAttemptCompletesTheBackup() throws Exception {
        int steps = stepsOfCoordinator();
        assertThat(steps).isGreaterThan(30);
        for (boolean membersGoOn : List.of(false, true)) {
            for (int after = 0; after < steps; after++) {
                ClusterBackupFixture fixture = new ClusterBackupFixture();
                BackupAttempt dying = fixture.coordinator(FaultInjector.crashAfter(after));
                assertThatThrownBy(dying::run).isInstanceOf(FaultInjector.SimulatedCrash.class);
                if (membersGoOn) {
                    fixture.members.runAll();
                }
                String when = "after " + after + ", members go on: " + membersGoOn;
                assertThat(fixture.coordinator(FaultInjector.none()).run().status())
                        .as(when)
                        .isEqualTo("completed");
                fixture.members.runAll();
                fixture.assertCompleteWithoutLeftovers(when, LOWER, UPPER);
            }
        }
    }

    @Test
    void afterACrashOfTheCoordinatorNoMemberWritesAShardAgain() throws Exception {
        int steps = stepsOfCoordinator();
        for (int after = 0; after < steps; after++) {
            ClusterBackupFixture fixture = new ClusterBackupFixture();
            List<FaultInjector> stores = new ArrayList<>();
            for (NodeAddress member : List.of(N1, N2, N3)) {
                stores.add(FaultInjector.none());
                fixture.members.setFaults(member, stores.get(stores.size() - 1));
            }
            BackupAttempt dying = fixture.coordinator(FaultInjector.crashAfter(after));
            assertThatThrownBy(dying::run).isInstanceOf(FaultInjector.SimulatedCrash.class);
            fixture.coordinator(FaultInjector.none()).run();
            assertThat(stores.stream().flatMap(store -> store.startedSteps().stream()))
                    .as("after " + after)
                    .filteredOn(step -> step.startsWith("CREATE shard"))
                    .hasSize(4);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "1500, 1, 5", "100000, 6, 6"})
    void theMembersTogetherKeepToTheBudgetOfEmbeddedFiles(int budget, int least, int most) throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.rule = Optional.of(new RuleName("default"));
        fixture.embeddedBytes = budget;

        fixture.coordinator(FaultInjector.none()).run();

        List<BackupFile> files = fixture.backup.manifest().orElseThrow().files().toList();
        assertThat(files).filteredOn(BackupFile::isEmbedded).hasSizeBetween(least, most);
        assertThat(files.stream().mapToLong(BackupFile::embeddedBytes).sum()).isLessThanOrEqualTo(budget);
        for (BackupFile file : files) {
            assertThat(fixture.sharedStore.stat(file.name()).isEmpty()).isEqualTo(file.isEmbedded());
        }
    }

    @Test
    void aMemberWritesAFinishedShardAgainIfTheBackupHasLostItsOwnPiece() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.rule = Optional.of(new RuleName("default"));
        fixture.backUpEarlier();
        MemoryStore failing = fixture.sharedStore.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (operation == MemoryStore.Operation.PUT_IF_ABSENT && name.equals(TestLocation.manifestName("b1"))) {
                    throw StoreException.of("the store", new IOException("no answer"));
                }
            }
        });
        assertThatThrownBy(fixture.coordinator(failing, 1)::run).isInstanceOf(StoreException.class);
        fixture.tables = List.of(UPPER);

        fixture.coordinator(FaultInjector.none()).run();

        assertThat(fixture.backup.manifest().orElseThrow().shards())
                .extracting(ManifestShard::hasAddedPieces)
                .containsExactly(true, false);
    }

    @Test
    void aMemberWritesAFinishedShardAgainIfItHasLostAPiece() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.embeddedBytes = 0;
        fixture.rule = Optional.of(new RuleName("default"));
        MemoryStore failing = fixture.sharedStore.newClient();
        failing.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                fixture.members.runStepHook();
                if (operation == MemoryStore.Operation.PUT_IF_ABSENT
                        && PlainNames.of(name).equals("lower-b1-metadata.json")) {
                    throw StoreException.of("the store", new IOException("no answer"));
                }
            }
        });
        assertThatThrownBy(fixture.coordinator(failing, 1)::run).isInstanceOf(StoreException.class);
        List<ObjectName> written = new ArrayList<>();
        fixture.sharedStore
                .pieces()
                .forEach(object -> PieceName.parse(object.name()).ifPresent(piece -> written.add(piece.file())));
        assertThat(written).hasSize(2);
        fixture.sharedStore.pieces().delete(written.get(0));

        fixture.coordinator(FaultInjector.none()).run();

        assertThat(fixture.backup.manifest().orElseThrow().groups().map(PieceGroupId::value))
                .hasSize(4)
                .noneMatch(run -> written.get(0).value().contains(run))
                .anyMatch(run -> written.get(1).value().contains(run));
    }

    @Test
    void afterACrashOfTheCoordinatorAtAnyStepAbortLeavesTheBackupOrNothing() throws Exception {
        int steps = stepsOfCoordinator();
        for (int after = 0; after < steps; after++) {
            ClusterBackupFixture fixture = new ClusterBackupFixture();
            BackupAttempt dying = fixture.coordinator(FaultInjector.crashAfter(after));
            assertThatThrownBy(dying::run).isInstanceOf(FaultInjector.SimulatedCrash.class);
            boolean there = fixture.backup.manifest().isPresent();
            fixture.coordinator(FaultInjector.none()).abort();
            fixture.members.runAll();
            if (there) {
                fixture.assertCompleteWithoutLeftovers("after " + after, LOWER, UPPER);
            } else {
                fixture.assertEmpty("after " + after);
            }
        }
    }

    /** Loses one request or its response. */
    private static final class Lossy implements StepListener {

        private final int at;
        private final boolean answer;
        private int seen;

        private Lossy(int at, boolean response) {
            this.at = at;
            this.answer = response;
        }

        @Override
        public void before(String step) throws IOException {
            if (++seen == at && !answer) {
                throw new IOException("lost: " + step);
            }
        }

        @Override
        public void after(String step) throws IOException {
            if (seen == at && answer) {
                throw new IOException("answer lost: " + step);
            }
        }
    }

    @Test
    void aLostRequestOrResponseIsRepeated() throws Exception {
        for (boolean response : List.of(false, true)) {
            for (int at = 1; at <= 10; at++) {
                ClusterBackupFixture fixture = new ClusterBackupFixture();
                fixture.members.network(new Lossy(at, response));
                BackupOutcome outcome =
                        fixture.coordinator(FaultInjector.none()).run();
                assertThat(outcome.status()).as("at " + at).isEqualTo("completed");
                fixture.assertCompleteWithoutLeftovers("at " + at, LOWER, UPPER);
                assertThat(fixture.members.jobCount()).as("at " + at).isEqualTo(4);
            }
        }
    }

    @Test
    void aMemberThatDoesNotLeadAnyMoreIsReplacedByTheNewLeader() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        List<String> moves = new ArrayList<>();
        fixture.members.network(new StepListener() {
            @Override
            public void before(String step) {
                if (step.equals("ask n2") && moves.isEmpty()) {
                    moves.add(step);
                    fixture.leaders.put(
                            1, N3); // The coordinator has just read the placement, and asks the wrong member.
                }
            }
        });
        BackupOutcome outcome = fixture.coordinator(FaultInjector.none()).run();
        assertThat(outcome.status()).isEqualTo("completed");
        fixture.assertCompleteWithoutLeftovers("", LOWER, UPPER);
        assertThat(outcome.tables().get(0).shards())
                .extracting(ManifestShard::node)
                .containsExactly("n1", "n3");
    }

    @Test
    void aShardWithoutALeaderForTooLongFailsItsTable() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.leaders.remove(3);
        BackupOutcome outcome = fixture.coordinator(FaultInjector.none()).run();
        assertThat(outcome.status()).isEqualTo("partial");
        fixture.assertCompleteWithoutLeftovers("", LOWER);
    }

    @Test
    void aShardThatGetsALeaderInTimeIsWritten() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.leaders.remove(3);
        List<Integer> pauses = new ArrayList<>();
        fixture.members.onPause(() -> {
            pauses.add(1);
            if (pauses.size() == 20) {
                fixture.leaders.put(3, N1);
            }
        });
        assertThat(fixture.coordinator(FaultInjector.none()).run().status()).isEqualTo("completed");
        fixture.assertCompleteWithoutLeftovers("", LOWER, UPPER);
    }

    @Test
    void aForeignFileUnderTheNameOfAShardIsReplaced() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        List<String> once = new ArrayList<>();
        fixture.members.network(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("look n2") && once.isEmpty()) {
                    once.add(step);
                    fixture.sharedStore.putIfAbsent(new ObjectName("shard-1-lower-b1.tar.zst"), new byte[3]);
                }
            }
        });
        assertThat(fixture.coordinator(FaultInjector.none()).run().status()).isEqualTo("completed");
        fixture.assertCompleteWithoutLeftovers("", LOWER, UPPER);
        assertThat(once).isNotEmpty();
    }

    @Test
    void aCanceledJobCancelsTheJobsOfMembers() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.members.network(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.startsWith("look")) {
                    throw new IOException("no answer");
                }
            }
        });
        fixture.members.onPause(() -> {
            throw FakeMemberClient.canceled();
        });
        assertThatThrownBy(() -> fixture.coordinator(FaultInjector.none()).run())
                .isInstanceOf(JobStoppedException.class);
        assertThat(fixture.members.canceledMembers()).containsExactlyInAnyOrder("n1", "n2");
        fixture.members.runAll();
        fixture.assertEmpty("called off");
    }

    @Test
    void aRequestWithoutALockIsRejected() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        BackupRequest request = ClusterBackupFixture.request();
        ShardBackupRequest forged = new ShardBackupRequest(
                "o1",
                request.id(),
                request.location().toString(),
                "another-token",
                "run",
                request.requestedAt(),
                LOWER,
                List.of(0),
                "",
                Recipients.NONE,
                Optional.empty(),
                false,
                SnapshotAttempts.next(request.id()),
                false,
                0);
        AssignedShardBackup backup = new AssignedShardBackup(
                fixture.context(N1),
                forged,
                repository(fixture.sharedStore),
                fixture.control,
                AlreadyWrittenShards.of(List.of()),
                new LastReadLock());
        assertThatThrownBy(() -> backup.run(SnapshotSpaceLimit.unlimited()))
                .isInstanceOf(BackupConflictException.class)
                .hasMessageContaining("finds no lock file that lets it write");
        fixture.assertEmpty("forged");
    }

    @Test
    void onlyAMissingTableFails() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        BackupRequest some = new BackupRequest(
                ClusterBackupFixture.request().id(),
                TestRepository.MEMORY,
                List.of(new TableName("no-such"), LOWER),
                "token-of-b1",
                ClusterBackupFixture.request().requestedAt(),
                Optional.empty(),
                BackupRequest.Requester.OPERATOR);
        BackupAttempt attempt = new BackupAttempt(
                fixture.context(N1),
                ClusterTableBackup.writer(fixture.members),
                some,
                repository(fixture.sharedStore),
                new StoreCapabilities(true, true),
                "job-1",
                fixture.control,
                AttemptGuards.NONE);
        BackupOutcome outcome = attempt.run();
        assertThat(outcome.tables())
                .extracting(ManifestTable::error)
                .first()
                .isEqualTo(Optional.of(
                        "The cluster has no shards of this table. Check its name, and whether it has been dropped."));
        fixture.assertCompleteWithoutLeftovers("", LOWER);
    }

    /** While the coordinator checks what one member has written, it renews no request of another. */
    @Test
    void theCoordinatorChecksSeveralShardsAtOnce() throws Exception {
        ClusterBackupFixture fixture = new ClusterBackupFixture();
        fixture.leaders.put(0, ClusterBackupFixture.N2);
        MemoryStore store = fixture.sharedStore.newClient();
        store.allowParallelRequests(2);
        ParallelHook hook = new ParallelHook(MemoryStore.Operation.STAT, fixture.sharedStore, true);
        store.setHook(hook);
        fixture.coordinator(store, 2).run();
        assertThat(hook.hasSeenTwoAtOnce()).isTrue();
    }
}
