package dev.outrigger.backup.internal.node.cluster.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N1;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N2;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N3;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.ORDERS;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.RESTORE;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.USERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore by three members, with failures and deaths of any member at every step. */
@Tag("slow")
public class ClusterRestoreTest {

    @TempDir
    Path directory;

    private final MemoryStore sharedStore = new MemoryStore();
    private Map<TableName, Map<String, String>> backup;
    private int fixtureCount;

    @BeforeEach
    void backUp() throws Exception {
        backup = RestoreFixture.backUp(sharedStore, directory.resolve("source"), ManifestSigner.NONE);
    }

    private ClusterRestoreFixture newFixture() throws IOException {
        return new ClusterRestoreFixture(sharedStore, directory.resolve("cluster-" + ++fixtureCount));
    }

    private ClusterRestoreFixture ordered() throws Exception {
        ClusterRestoreFixture fixture = newFixture();
        fixture.members.get(N1).submit(RestoreMode.OVERWRITE);
        return fixture;
    }

    /** Counts the steps of one member in a restore without faults. */
    private int stepsOf(NodeAddress address) throws Exception {
        ClusterRestoreFixture fixture = ordered();
        FaultInjector counting = FaultInjector.none();
        fixture.members.get(address).start(counting);
        fixture.rounds(20, backup);
        fixture.assertRestored("count", backup);
        return counting.startedSteps().size();
    }

    @Test
    void everyMemberRestoresItsReplicasAndSwapsAfterAllHaveStaged() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        ClusterRestoreFixture.Member n3 = fixture.members.get(N3);
        n3.kill();
        for (int round = 0; round < 5; round++) {
            fixture.round();
        }
        assertThat(fixture.members.get(N1).isNew(ORDERS)).isFalse();
        assertThat(fixture.plan().orElseThrow().table(ORDERS).orElseThrow().state())
                .isEqualTo(TableState.STAGING);
        n3.start(FaultInjector.none());
        assertThat(fixture.rounds(20, backup)).isLessThan(10);
        fixture.assertRestored("", backup);
    }

    @Test
    void afterACrashOfAMemberAtAnyStepTheRestoreContinuesWithItsRestart() throws Exception {
        for (NodeAddress dying : List.of(N1, N2, N3)) {
            int steps = stepsOf(dying);
            assertThat(steps).isGreaterThan(20);
            for (int after = 0; after < steps; after++) {
                String when = dying + " after " + after;
                ClusterRestoreFixture fixture = ordered();
                ClusterRestoreFixture.Member member = fixture.members.get(dying);
                member.start(FaultInjector.crashAfter(after));
                fixture.rounds(8, backup);
                assertThat(member.isAlive()).as(when).isFalse();
                member.start(FaultInjector.none());
                fixture.rounds(20, backup);
                fixture.assertRestored(when, backup);
            }
        }
    }

    @Test
    void theOthersCompleteTheRestoreOfACoordinatorThatNeverComesBack() throws Exception {
        int steps = stepsOf(N1);
        for (int after = 0; after < steps; after++) {
            String when = "after " + after;
            ClusterRestoreFixture fixture = ordered();
            fixture.members.get(N1).start(FaultInjector.crashAfter(after));
            fixture.rounds(8, backup);
            fixture.down(N1);
            fixture.rounds(20, backup);
            fixture.assertRestored(when, backup);
        }
    }

    @Test
    void aFailedStepOrLostResponseIsRepeated() throws Exception {
        int steps = stepsOf(N2);
        for (int at = 1; at <= steps; at++) {
            for (FaultInjector faults : List.of(FaultInjector.failAt(at), FaultInjector.failAfter(at))) {
                String when = faults.toString();
                ClusterRestoreFixture fixture = ordered();
                fixture.members.get(N2).start(faults);
                fixture.rounds(20, backup);
                boolean failed = fixture.members
                                .get(N2)
                                .contents(ORDERS)
                                .equals(fixture.members.get(N2).before.get(ORDERS))
                        || !fixture.members.get(N2).isNew(USERS);
                if (failed) {
                    // A failure of the host fails the table for all members.
                    assertThat(faults.startedSteps().get(at - 1))
                            .as(when)
                            .doesNotContain("plan")
                            .doesNotContain("-b1");
                    fixture.assertNoLeftovers(when);
                } else {
                    fixture.assertRestored(when, backup);
                }
            }
        }
    }

    @Test
    void aTableThatIsCorruptForOneMemberFailsForAllAndTheOtherIsRestored() throws Exception {
        ObjectName archive = new ObjectName("shard-0-users-b1.tar.zst");
        byte[] content = sharedStore.read(archive).orElseThrow().readAllBytes();
        ClusterRestoreFixture fixture = ordered();
        content[content.length / 2] ^= 1;
        sharedStore.replace(archive, content);
        fixture.round();
        PlannedTable users = fixture.plan().orElseThrow().table(USERS).orElseThrow();
        assertThat(users.state()).isEqualTo(TableState.FAILED);
        assertThat(users.error().orElseThrow()).startsWith("Member n2 could not do its part. ");
        fixture.rounds(20, backup);
        fixture.assertOld("corrupt", USERS);
        assertThat(fixture.members.get(N3).isNew(ORDERS)).isTrue();
        fixture.assertNoLeftovers("corrupt");
    }

    @Test
    void aMemberWithoutSpaceFailsTheTableForAll() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        fixture.members.get(N3).tables.usableBytes(3);
        fixture.rounds(20, backup);
        fixture.assertOld("no space", ORDERS);
        fixture.assertOld("no space", USERS);
        fixture.assertNoLeftovers("no space");
    }

    @Test
    void aTableWaitsForAMissingMemberUntilItHasLeftTheCluster() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        fixture.members.get(N3).kill();
        assertThat(fixture.rounds(10, backup)).isEqualTo(10);
        fixture.assertOld("waits", ORDERS);
        fixture.down(N3);
        fixture.rounds(20, backup);
        fixture.assertRestored("without n3", backup);
    }

    @Test
    void aMovedReplicaIsStagedOnItsNewMember() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        fixture.members.get(N3).kill();
        fixture.rounds(3, backup);
        fixture.replicas.get(USERS).put(0, Set.of(N1, N2));
        fixture.replicas.get(ORDERS).put(0, Set.of(N1, N2));
        fixture.down(N3);
        fixture.rounds(20, backup);
        fixture.assertRestored("moved", backup);
        assertThat(fixture.members.get(N1).isNew(USERS)).isTrue();
    }

    @Test
    void afterACancelEachTableIsOldOnAllMembersOrNewOnAll() throws Exception {
        for (int rounds = 0; rounds < 8; rounds++) {
            ClusterRestoreFixture fixture = ordered();
            for (int round = 0; round < rounds; round++) {
                // One member is slower, so that there are intermediate states.
                fixture.members.get(round % 2 == 0 ? N1 : N2).reconcile();
                fixture.members.get(N3).reconcile();
            }
            new RestorePlans(fixture.plans).cancel(RESTORE);
            fixture.rounds(20, backup);
            fixture.assertAllOldOrAllNew("after " + rounds);
        }
    }

    /** The job could not cancel the plan, since the plan store did not answer. */
    @Test
    void aCoordinatorWhoseJobIsCanceledPutsNoStagedTableLive() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        List<ClusterRestoreFixture.Member> members = List.copyOf(fixture.members.values());
        for (int turn = 0;
                fixture.plan().orElseThrow().table(ORDERS).orElseThrow().state() != TableState.STAGED;
                turn++) {
            members.get(turn % members.size()).reconcile();
        }
        ClusterRestoreFixture.Member coordinator =
                fixture.members.get(fixture.plan().orElseThrow().coordinator());
        coordinator.hasCanceledJob = true;
        coordinator.reconcile();
        fixture.rounds(20, backup);
        fixture.assertOld("canceled", ORDERS);
        fixture.assertNoLeftovers("canceled");
    }

    @Test
    void aLiveTableStaysLiveAfterACancel() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        while (fixture.plan().orElseThrow().table(ORDERS).orElseThrow().state() != TableState.LIVE) {
            fixture.members.values().forEach(ClusterRestoreFixture.Member::reconcile);
        }
        new RestorePlans(fixture.plans).cancel(RESTORE);
        fixture.rounds(20, backup);
        assertThat(fixture.members.get(N1).isNew(ORDERS)).isTrue();
        assertThat(fixture.members.get(N3).isNew(ORDERS)).isTrue();
        fixture.assertNoLeftovers("live");
    }

    @Test
    void aMemberReportsAMissingTableUntilItsOwnSwap() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        ClusterRestoreFixture.Member n3 = fixture.members.get(N3);
        ClusterRestoreFixture.Member n2 = fixture.members.get(N2);
        n3.reconcile();
        assertThat(n3.missingTables.get(RESTORE).names()).containsExactly(USERS); // The old table still exists.
        for (int look = 0; look < 4; look++) {
            fixture.members.get(N1).reconcile();
            n2.reconcile();
        }
        assertThat(n2.missingTables.get(RESTORE).names()).isEmpty();
        n3.tables.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    throw new IOException("not yet");
                }
            }
        });
        n3.reconcile();
        assertThat(n3.missingTables.get(RESTORE).names()).containsExactlyInAnyOrder(ORDERS, USERS);
        RestoreContext context = RestoreFixture.context(n2.tables, fixture.plans, 1);
        RestorePlan later = new RestorePlanner(context, repository(sharedStore), (table, shard) -> true)
                .plan(new RestoreId("r-2"), RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.METADATA);
        assertThatThrownBy(() -> new RestorePlanPublisher(context, n2).publish(later, () -> "job"))
                .as("n3 would replace its data by that of the first restore")
                .hasMessageContaining("is not yet in place on n3");
        n3.start(FaultInjector.none());
        fixture.rounds(20, backup);
        fixture.assertRestored("", backup);
    }

    @Test
    void filesThatTheHostLosesBeforeTheSwapAreDownloadedAgain() throws Exception {
        ClusterRestoreFixture fixture = ordered();
        fixture.members.values().forEach(ClusterRestoreFixture.Member::reconcile);
        ClusterRestoreFixture.Member n2 = fixture.members.get(N2);
        n2.kill();
        n2.tables.abort(RESTORE, ORDERS);
        for (int look = 0; look < 3; look++) {
            fixture.members.get(N1).reconcile();
            fixture.members.get(N3).reconcile();
        }
        assertThat(fixture.members.get(N1).isNew(ORDERS)).isTrue();
        n2.start(FaultInjector.none());
        fixture.rounds(20, backup);
        fixture.assertRestored("lost", backup);
    }

    @Test
    void aBackupMayDisappearAfterAllMembersHaveStaged() throws Exception {
        MemoryStore gone = new MemoryStore();
        backup = RestoreFixture.backUp(gone, directory.resolve("gone"), ManifestSigner.NONE);
        ClusterRestoreFixture fixture = new ClusterRestoreFixture(gone, directory.resolve("cluster-gone"));
        fixture.members.get(N1).submit(RestoreMode.OVERWRITE);
        fixture.members.values().forEach(ClusterRestoreFixture.Member::reconcile);
        gone.delete(new ObjectName("b1-cluster-metadata.json"));
        fixture.rounds(20, backup);
        fixture.assertRestored("vanished", backup);
    }

    @Test
    void aTableThatExistsOnAnyMemberIsOnlyReplacedOnRequest() throws Exception {
        ClusterRestoreFixture fixture = newFixture();
        for (ClusterRestoreFixture.Member member : fixture.members.values()) {
            member.tables.remove(ORDERS);
        }
        fixture.members.get(N1).submit(RestoreMode.FAIL_IF_EXISTS);
        fixture.members.get(N3).tables.put("orders", Map.of("0/log", "made meanwhile"));
        while (fixture.plan().isPresent()) {
            fixture.round();
        }
        assertThat(fixture.members.get(N3).contents(ORDERS)).containsValue("made meanwhile");
        assertThat(fixture.members.get(N1).contents(ORDERS)).isEmpty();
    }

    @Test
    void atMostOneOfTwoSimultaneousRestoresOfATableRuns() throws Exception {
        ClusterRestoreFixture fixture = newFixture();
        MemoryPlanStore slow = fixture.plans.newClient();
        slow.setListener(new StepListener() {
            private boolean once;

            @Override
            public void before(String step) throws IOException {
                if (step.equals("write plan") && !once) {
                    once = true;
                    try {
                        fixture.members.get(N2).submit(RestoreMode.OVERWRITE);
                    } catch (Exception e) {
                        throw new IOException(e);
                    }
                }
            }
        });
        ClusterRestoreFixture.Member n1 = fixture.members.get(N1);
        RestoreContext context = RestoreFixture.context(n1.tables, slow, 1);
        RestorePlan plan = new RestorePlanner(context, repository(sharedStore), (table, shard) -> true)
                .plan(new RestoreId("r-2"), RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.METADATA);
        assertThatThrownBy(() -> new RestorePlanPublisher(context, n1).publish(plan, () -> "job"))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessage(
                        "Table 'orders' is being restored already, not yet on n1, n2, n3."
                                + " Wait for that restore, whose job is on member n2. If it waits for a member, start that member.");
        assertThat(fixture.plans.list()).extracting(stored -> stored.restore()).containsExactly(RESTORE);
        fixture.rounds(20, backup);
        fixture.assertRestored("one of two", backup);
    }

    @Test
    void aDraftIsNotRunAndIsRemovedWithItsCoordinator() throws Exception {
        ClusterRestoreFixture fixture = newFixture();
        RestoreContext context = RestoreFixture.context(fixture.members.get(N3).tables, fixture.plans, 1);
        RestorePlan plan = new RestorePlanner(context, repository(sharedStore), (table, shard) -> true)
                .plan(RESTORE, RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.METADATA);
        new RestorePlans(fixture.plans).create(plan.draftedBy(N3));
        fixture.members.get(N3).kill();
        assertThat(fixture.rounds(5, backup)).isEqualTo(5);
        fixture.assertOld("draft", ORDERS);
        fixture.members.get(N3).start(FaultInjector.none());
        assertThat(fixture.rounds(5, backup)).isEqualTo(1);
        fixture.assertNoLeftovers("draft");
    }

    @Test
    void aBackupWithOtherShardsIsRejected() throws Exception {
        ClusterRestoreFixture fixture = newFixture();
        fixture.replicas.get(ORDERS).put(2, Set.of(N1));
        assertThatThrownBy(() -> fixture.members.get(N1).submit(RestoreMode.OVERWRITE))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessageContaining("has the shards [0, 1] in the backup, but [0, 1, 2] in this cluster");
        assertThat(fixture.plans.list()).isEmpty();
    }

    @Test
    void aTableThatTheClusterCannotHaveIsRejectedInWords() throws Exception {
        ClusterRestoreFixture fixture = newFixture();
        fixture.replicas.get(ORDERS).clear();
        assertThatThrownBy(() -> fixture.members.get(N1).submit(RestoreMode.OVERWRITE))
                .isInstanceOf(RejectedRequestException.class)
                .hasMessageStartingWith(
                        "Table 'orders' has no shards in this cluster, and the host does not create it in a restore."
                                + " Create the table with the ");
    }
}
