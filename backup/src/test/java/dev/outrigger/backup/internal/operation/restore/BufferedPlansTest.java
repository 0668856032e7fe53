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
import java.util.Map;
import java.util.Set;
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
    void aMemberThatGivesUpStoresThatAtOnce(@TempDir Path directory) throws IOException {
        RestorePlan plan = withLiveUsers();

        assertThat(member(directory).giveUp(plan, plan.table(USERS).orElseThrow()))
                .isTrue();

        assertThat(hasGivenUp()).isTrue();
    }

    @Test
    void aMemberThatCannotStoreThatItGivesUpDoesNotStoreItLater(@TempDir Path directory) throws IOException {
        RestorePlan plan = withLiveUsers();
        MemberRestore member = member(directory);
        clock.advance(BufferedPlans.INTERVAL);
        store.setListener(FaultInjector.failAt(2));
        assertThatThrownBy(() -> member.giveUp(plan, plan.table(USERS).orElseThrow()))
                .isInstanceOf(IOException.class);

        buffer.flush();

        assertThat(hasGivenUp()).isFalse();
    }

    private RestorePlan withLiveUsers() throws IOException {
        return plans.update(LATER, plan -> plan.with(USERS, table -> table.withState(TableState.LIVE)))
                .orElseThrow();
    }

    /** Returns a member whose host has put no table in place. */
    private MemberRestore member(Path directory) {
        RestoreContext context = RestoreFixture.context(new TestTables(directory), store, 1);
        return new MemberRestore(
                context, SELF, "", buffer, location -> repository(new MemoryStore()), PlannedTable::shards);
    }

    private boolean hasGivenUp() throws IOException {
        PlannedTable users = plans.read(LATER).orElseThrow().table(USERS).orElseThrow();
        return users.progress(SELF).gaveUp();
    }
}
