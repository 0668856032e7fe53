package dev.outrigger.backup.internal.node.cluster.restore;

import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N1;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N2;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.N3;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.ORDERS;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.RESTORE;
import static dev.outrigger.backup.internal.node.cluster.restore.ClusterRestoreFixture.USERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.node.cluster.restore.FollowRestoreTask.ClusterProgress;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that acts on outdated information. */
class StalePlanTest {

    @TempDir
    Path directory;

    private final MemoryStore sharedStore = new MemoryStore();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private Map<TableName, Map<String, String>> backup;
    private ClusterRestoreFixture fixture;

    @BeforeEach
    void order() throws Exception {
        backup = RestoreFixture.backUp(sharedStore, directory.resolve("source"), ManifestSigner.NONE);
        fixture = new ClusterRestoreFixture(sharedStore, directory.resolve("cluster"));
        fixture.members.get(N1).submit(RestoreMode.OVERWRITE);
    }

    private void doAllWork() {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    private PlannedTable orders() {
        try {
            return fixture.plan().orElseThrow().table(ORDERS).orElseThrow();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aTableThatWasStagedSinceTheLastReadIsNotStagedAgain() throws Exception {
        ClusterRestoreFixture.Member n1 = fixture.members.get(N1);
        FaultInjector faults = FaultInjector.none();
        n1.start(faults, work::add);
        n1.reconcile();
        n1.afterListing = this::doAllWork;
        n1.reconcile();
        assertThat(orders().progress(N1).staged()).containsExactlyInAnyOrder(0, 1);
        assertThat(work).isEmpty();
        n1.afterListing = () -> {};
        n1.start(faults, work::add);
        n1.reconcile();
        assertThat(work).as("the check of the shards by a new process").isNotEmpty();
        fixture.members.get(N2).reconcile();
        fixture.members.get(N3).reconcile();
        fixture.members.get(N2).reconcile();
        fixture.members.get(N3).reconcile();
        assertThat(orders().state()).as("a member may swap at any moment").isEqualTo(TableState.LIVE);
        int before = faults.startedSteps().size();
        doAllWork();
        assertThat(faults.startedSteps().subList(before, faults.startedSteps().size()))
                .containsOnly("read plan");
        n1.start(FaultInjector.none(), Runnable::run);
        fixture.rounds(20, backup);
        fixture.assertRestored("", backup);
    }

    @Test
    void aTableThatWasSwappedSinceTheLastReadIsNotSwappedAgain() throws Exception {
        ClusterRestoreFixture.Member n1 = fixture.members.get(N1);
        while (orders().state() != TableState.LIVE) {
            fixture.members.values().forEach(ClusterRestoreFixture.Member::reconcile);
        }
        FaultInjector faults = FaultInjector.none();
        n1.start(faults, work::add);
        n1.reconcile();
        n1.afterListing = this::doAllWork;
        n1.reconcile();
        assertThat(orders().progress(N1).swapped()).isTrue();
        n1.tables.put("orders", Map.of("0/log", "of a later restore"));
        n1.afterListing = () -> {};
        doAllWork();
        assertThat(n1.contents(ORDERS)).containsValue("of a later restore");
    }

    @Test
    void lostShardsAreRemovedFromThePlanBeforeTheyAreDownloadedAgain() throws Exception {
        ClusterRestoreFixture.Member n2 = fixture.members.get(N2);
        n2.reconcile();
        assertThat(orders().progress(N2).staged()).containsExactlyInAnyOrder(0, 1);
        n2.kill();
        n2.tables.abort(RESTORE, ORDERS);
        n2.start(FaultInjector.none());
        List<Set<Integer>> recorded = new ArrayList<>();
        n2.beforeDownload = () -> recorded.add(orders().progress(N2).staged());
        n2.reconcile();
        assertThat(recorded).as("before each download").containsExactly(Set.of(), Set.of(0));
        assertThat(orders().progress(N2).staged()).containsExactlyInAnyOrder(0, 1);
    }

    @Test
    void theProgressNamesTheMemberThatTheRestoreWaitsFor() throws Exception {
        ClusterRestoreFixture.Member n1 = fixture.members.get(N1);
        fixture.members.get(N3).kill();
        for (int look = 0; look < 5; look++) {
            n1.reconcile();
            fixture.members.get(N2).reconcile();
        }
        assertThat(ClusterProgress.of(fixture.plan().orElseThrow(), n1).phase())
                .isEqualTo("table orders, not yet on n3");
    }

    @Test
    void aMemberThatOneNodeDoesNotKnowYetIsWaitedFor() throws Exception {
        ClusterRestoreFixture.Member n1 = fixture.members.get(N1);
        ClusterRestoreFixture.Member n2 = fixture.members.get(N2);
        Set<NodeAddress> others = Set.of(N2, N3);
        n1.unknownMembers.addAll(others);
        n2.unknownMembers.add(N1);
        fixture.members.values().forEach(ClusterRestoreFixture.Member::reconcile);
        fixture.members.get(N3).kill();
        for (int look = 0; look < 5; look++) {
            n1.reconcile();
            n2.reconcile();
        }
        RestorePlan plan = fixture.plan().orElseThrow();
        assertThat(plan.outcome()).extracting(TableRestoreOutcome::name).containsExactly(ORDERS, USERS);
        assertThat(plan.table(USERS).orElseThrow().hasPendingSwap(N3)).isTrue();
        assertThat(ClusterProgress.of(plan, n1).isDone()).isFalse();
        fixture.members.get(N3).start(FaultInjector.none());
        fixture.members.get(N3).reconcile();
        assertThat(ClusterProgress.of(fixture.plan().orElseThrow(), n1).isDone())
                .isTrue();
        fixture.rounds(20, backup);
        fixture.assertRestored("", backup);
    }
}
