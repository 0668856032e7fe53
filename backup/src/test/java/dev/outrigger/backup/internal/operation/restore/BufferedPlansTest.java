package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.ORDERS;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.USERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member may see of the plans, and what it may keep to itself. */
class BufferedPlansTest {

    private static final NodeAddress SELF = new NodeAddress("n1");
    private static final RestoreId EARLIER = new RestoreId("earlier");
    private static final RestoreId LATER = new RestoreId("later");

    private final MemoryPlanStore store = new MemoryPlanStore();
    private final RestorePlans plans = new RestorePlans(store);
    private final ManualClock clock = new ManualClock();
    private final BufferedPlans buffer = new BufferedPlans(plans, clock);

    @BeforeEach
    void bufferTheShardOfOneTable() throws IOException {
        plans.create(plan(EARLIER, Set.of()));
        plans.create(plan(LATER, Set.of(EARLIER)));
        stage(LATER, USERS);
        stage(LATER, ORDERS);
        assertThat(isStored(LATER, USERS)).isTrue();
        assertThat(isStored(LATER, ORDERS)).isFalse();
    }

    private static RestorePlan plan(RestoreId restore, Set<RestoreId> predecessors) {
        return new RestorePlan(
                restore,
                RestoreFixture.ID,
                "s3://bucket/backups",
                "token",
                RestoreMode.OVERWRITE,
                SELF,
                RestorePlan.Phase.ACTIVE,
                Stream.of(ORDERS, USERS)
                        .map(name -> PlannedTable.of(name, name, TableState.STAGING, Set.of(0), 1))
                        .toList(),
                Map.of(),
                0,
                predecessors);
    }

    private void stage(RestoreId restore, TableName name) throws IOException {
        buffer.record(new Staging(restore, name), table -> table.withStaged(SELF, Set.of(0)));
    }

    private boolean isStored(RestoreId restore, TableName name) throws IOException {
        return plans.read(restore).orElseThrow().table(name).orElseThrow().isStagedBy(SELF);
    }

    @Test
    void bufferedShardsOfASuccessorSuspendTheTableOfItsPredecessor() throws IOException {
        buffer.readUnlessSuspended(new Staging(EARLIER, USERS), SELF);

        assertThat(buffer.readUnlessSuspended(new Staging(EARLIER, ORDERS), SELF))
                .isEmpty();
    }

    @Test
    void aChangeAfterTheIntervalStoresAllThatAreBuffered() throws IOException {
        clock.advance(BufferedPlans.INTERVAL);
        stage(EARLIER, USERS);

        assertThat(isStored(LATER, ORDERS)).isTrue();
        assertThat(isStored(EARLIER, USERS)).isTrue();
    }

    @Test
    void aChangeOutlastsAFailedWrite() throws IOException {
        store.setListener(FaultInjector.failAt(2));
        assertThatThrownBy(buffer::flush).isInstanceOf(IOException.class);
        buffer.flush();

        assertThat(isStored(LATER, ORDERS)).isTrue();
    }

    @Test
    void aReadIsSharedOnlyForTheInterval() throws IOException {
        Staging key = new Staging(EARLIER, USERS);
        buffer.read(key);
        plans.remove(EARLIER);

        assertThat(buffer.read(key)).isPresent();
        clock.advance(BufferedPlans.INTERVAL);
        assertThat(buffer.read(key)).isEmpty();
    }

    @Test
    void aMemberThatGivesUpStoresThatAtOnceAndWithOneWrite(@TempDir Path directory) throws IOException {
        RestorePlan plan = withAllTables(table -> table.withState(TableState.LIVE));
        FaultInjector steps = FaultInjector.none();
        store.setListener(steps);

        assertThat(member(directory).giveUp(LATER, plan.tables())).containsExactlyInAnyOrder(ORDERS, USERS);

        assertThat(steps.startedSteps()).containsOnlyOnce("write plan");
        assertThat(storedTables()).allMatch(table -> table.progress(SELF).gaveUp());
    }

    @Test
    void aMemberTakesBackItsLateSwapsWithOneWrite(@TempDir Path directory) throws IOException {
        RestorePlan plan =
                withAllTables(table -> table.withState(TableState.WITHDRAWN).withSwapped(SELF));
        FaultInjector steps = FaultInjector.none();
        store.setListener(steps);

        assertThat(new MissingTableFinder(context(directory), SELF, List::of).find(plan))
                .isEqualTo(MissingTables.NONE);

        assertThat(steps.startedSteps()).containsOnlyOnce("write plan");
        assertThat(storedTables()).noneMatch(table -> table.progress(SELF).swapped());
    }

    @Test
    void aMemberThatCannotStoreThatItGivesUpDoesNotStoreItLater(@TempDir Path directory) throws IOException {
        RestorePlan plan = withAllTables(table -> table.withState(TableState.LIVE));
        MemberRestore member = member(directory);
        clock.advance(BufferedPlans.INTERVAL);
        store.setListener(FaultInjector.failAt(2));
        assertThatThrownBy(() -> member.giveUp(LATER, plan.tables())).isInstanceOf(IOException.class);

        buffer.flush();

        assertThat(storedTables()).noneMatch(table -> table.progress(SELF).gaveUp());
    }

    private RestorePlan withAllTables(UnaryOperator<PlannedTable> step) throws IOException {
        return plans.update(LATER, plan -> plan.withTables(table -> step.apply(table.withStaged(SELF, Set.of(0)))))
                .orElseThrow();
    }

    /** Returns the context of a host that has put no table in place. */
    private RestoreContext context(Path directory) {
        return RestoreFixture.context(new TestTables(directory), store, 1);
    }

    private MemberRestore member(Path directory) {
        return new MemberRestore(
                context(directory), SELF, "", buffer, location -> repository(new MemoryStore()), PlannedTable::shards);
    }

    private List<PlannedTable> storedTables() throws IOException {
        return plans.read(LATER).orElseThrow().tables();
    }
}
