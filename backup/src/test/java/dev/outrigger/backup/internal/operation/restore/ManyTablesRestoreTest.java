package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static dev.outrigger.backup.internal.operation.restore.RestoreFixture.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node restores many small tables in groups. */
class ManyTablesRestoreTest {

    /** The groups then have three tables each. */
    private static final int TABLES = 3 * TableGroups.MIN_GROUPS;

    @TempDir
    Path directory;

    private MemoryStore store;
    private Map<TableName, Map<String, String>> backup;
    private RestoreFixture fixture;

    private void plan(int tables) throws Exception {
        store = new MemoryStore();
        backup = RestoreFixture.backUpMany(store, Files.createTempDirectory(directory, "source"), tables);
        planAgain();
    }

    private void planAgain() throws Exception {
        fixture = new RestoreFixture(store, Files.createTempDirectory(directory, "host"));
        RestorePlan plan = new RestorePlanner(context(), repository(store), (table, shard) -> true)
                .plan(RESTORE, RestoreFixture.request(RestoreMode.OVERWRITE), DryRunDepth.FILES);
        new RestorePlans(fixture.plans).create(plan);
    }

    private RestoreContext context() {
        return RestoreFixture.context(fixture.tables, fixture.plans, 1);
    }

    /** Runs one process, in which no time passes. */
    private List<TableRestoreOutcome> run(StepListener listener, JobControl control) throws IOException {
        fixture.tables.setListener(listener);
        fixture.plans.setListener(listener);
        try {
            return new SingleNodeRestore(
                            context(), RESTORE, location -> repository(store), () -> 0, warning -> {}, plan -> {})
                    .run(control);
        } finally {
            fixture.clearFaults();
        }
    }

    private List<String> steps() throws IOException {
        FaultInjector faults = FaultInjector.none();
        run(faults, JobControl.NONE);
        return faults.startedSteps();
    }

    private void assertRestored(String when) throws IOException {
        fixture.assertSettled(when);
        assertThat(fixture.plan().outcome()).as(when).allMatch(TableRestoreOutcome::isLive);
        for (TableName table : backup.keySet()) {
            assertThat(fixture.contents(table)).as(when).isEqualTo(backup.get(table));
        }
    }

    @Test
    void tenTimesTheTablesNeedNoMoreReadsOrWritesOfThePlan() throws Exception {
        plan(TableGroups.MIN_GROUPS * 2);
        List<String> few = steps();
        plan(TableGroups.MIN_GROUPS * 20);
        List<String> many = steps();

        assertRestored("");
        for (String call : List.of("read plan", "write plan")) {
            assertThat(Collections.frequency(many, call)).as(call).isBetween(1, Collections.frequency(few, call));
        }
    }

    @Test
    void tablesThatAllFailNeedOneWriteForEachGroup() throws Exception {
        plan(TABLES);
        fixture.tables.setValidator(staged -> {
            throw new IllegalStateException();
        });

        assertThat(Collections.frequency(steps(), "write plan")).isEqualTo(TableGroups.MIN_GROUPS + 1);
        assertThat(fixture.plan().tables()).allMatch(table -> table.state() == TableState.FAILED);
        fixture.assertSettled("");
    }

    @Test
    void aLargeTableIsAGroupOfItsOwnAndStagedTablesComeFirst() {
        long limit = (long) TABLES * TableGroups.BYTES_PER_PLANNED_TABLE;
        List<PlannedTable> tables = new ArrayList<>(IntStream.range(0, TABLES)
                .mapToObj(i -> new TableName("t" + i))
                .map(name -> PlannedTable.of(name, name, TableState.STAGING, Set.of(0), 1))
                .toList());
        TableName large = tables.get(1).target();
        tables.set(1, PlannedTable.of(large, large, TableState.STAGING, Set.of(0), limit));
        tables.set(9, tables.get(9).withState(TableState.STAGED));

        assertThat(TableGroups.of(tables))
                .startsWith(tables.subList(9, 10), tables.subList(0, 1), tables.subList(1, 2), tables.subList(2, 5));
    }

    @Test
    void aFailureOfTheStoreDoesNotHoldBackTheTablesBeforeItInTheGroup() throws Exception {
        plan(TABLES);
        List<TableName> names = List.copyOf(backup.keySet());
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (name.contains("-" + names.get(5) + "-")) {
                    throw StoreException.of(new IOException("no answer"));
                }
            }
        });

        assertThatThrownBy(() -> run(StepListener.NONE, JobControl.NONE)).isInstanceOf(IOException.class);

        assertThat(fixture.plan().outcome())
                .filteredOn(TableRestoreOutcome::isLive)
                .extracting(TableRestoreOutcome::name)
                .isEqualTo(names.subList(0, 5));
    }

    @Test
    void aCancelThatEndsTheWaitForTheStorePutsNoTableOfTheGroupInPlace() throws Exception {
        plan(TABLES);
        TableName lastOfGroup = List.copyOf(backup.keySet()).get(2);
        AtomicBoolean isCanceled = new AtomicBoolean();
        store.setHook(new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) throws IOException {
                if (name.contains("-" + lastOfGroup + "-")) {
                    isCanceled.set(true);
                    throw StoreException.of(new IOException("no answer"));
                }
            }
        });

        assertCancelChangesNoTable(isCanceled);
    }

    @Test
    void aCancelWhileTheHostRefusesTheLastTableOfAGroupPutsNoOtherInPlace() throws Exception {
        plan(TABLES);
        TableName lastOfGroup = List.copyOf(backup.keySet()).get(2);
        AtomicBoolean isCanceled = new AtomicBoolean();
        fixture.tables.setValidator(staged -> {
            if (staged.table().equals(lastOfGroup)) {
                isCanceled.set(true);
                throw new IllegalArgumentException("refused");
            }
        });

        assertCancelChangesNoTable(isCanceled);
    }

    @Test
    void aCancelIsHeededAlthoughTheFirstTableOfTheGroupIsSkipped() throws Exception {
        plan(TABLES);
        List<TableName> names = List.copyOf(backup.keySet());
        new RestorePlans(fixture.plans)
                .update(RESTORE, plan -> plan.with(names.getFirst(), table -> table.withState(TableState.SKIPPED)));
        AtomicBoolean isCanceled = new AtomicBoolean();
        fixture.tables.setValidator(staged -> {
            if (staged.table().equals(names.get(2))) {
                isCanceled.set(true);
                throw new IllegalArgumentException("refused");
            }
        });

        assertCancelChangesNoTable(isCanceled);
    }

    private void assertCancelChangesNoTable(AtomicBoolean isCanceled) throws IOException {
        JobControl control = new JobControl() {
            @Override
            public void throwIfStopped() {
                if (isCanceled.get()) {
                    throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
                }
            }
        };

        assertThatThrownBy(() -> run(StepListener.NONE, control)).isInstanceOf(JobStoppedException.class);

        assertThat(fixture.tables.contents()).isEqualTo(fixture.before);
        fixture.assertSettled("canceled");
    }

    @Test
    void aTableWhoseCommitHasFailedIsNotPutInPlaceAfterACrashInItsGroup() throws Exception {
        plan(TABLES);
        TableName first = List.copyOf(backup.keySet()).getFirst();
        AtomicInteger commits = new AtomicInteger();
        StepListener faults = new StepListener() {
            @Override
            public void before(String step) throws IOException {
                if (step.equals("commit")) {
                    if (commits.incrementAndGet() <= 2) { // The first table gets two tries.
                        throw new IOException("no");
                    }
                    FaultInjector.crashAfter(0).before(step);
                }
            }
        };
        assertThatThrownBy(() -> run(faults, JobControl.NONE)).isInstanceOf(FaultInjector.SimulatedCrash.class);

        assertThat(run(StepListener.NONE, JobControl.NONE))
                .filteredOn(table -> !table.isLive())
                .extracting(TableRestoreOutcome::name)
                .containsExactly(first);
        assertThat(fixture.contents(first)).isEqualTo(fixture.before.get(first));
        fixture.assertSettled("after the crash");
    }

    @Test
    @Tag("slow")
    void afterACrashAtAnyStepOfAGroupTheNextProcessContinues() throws Exception {
        plan(TABLES);
        int ofTwoGroups = 2 * steps().size() / TableGroups.MIN_GROUPS;
        for (int after = 1; after < ofTwoGroups; after++) {
            planAgain();
            FaultInjector faults = FaultInjector.crashAfter(after);
            assertThatThrownBy(() -> run(faults, JobControl.NONE)).isInstanceOf(FaultInjector.SimulatedCrash.class);
            run(StepListener.NONE, JobControl.NONE);
            assertRestored(faults.toString());
        }
    }

    @Test
    void afterACrashAtAnyStepOfAGroupAndACancelEachTableIsAsReported() throws Exception {
        plan(TABLES);
        int ofOneGroup = steps().size() / TableGroups.MIN_GROUPS + 10;
        for (int after = 1; after < ofOneGroup; after++) {
            planAgain();
            FaultInjector faults = FaultInjector.crashAfter(after);
            assertThatThrownBy(() -> run(faults, JobControl.NONE)).isInstanceOf(FaultInjector.SimulatedCrash.class);
            for (TableRestoreOutcome table : fixture.abort()) {
                assertThat(fixture.contents(table.name()))
                        .as("%s: %s", faults, table)
                        .isEqualTo(
                                table.isLive()
                                        ? backup.get(table.name())
                                        : fixture.before.getOrDefault(table.name(), Map.of()));
            }
            fixture.assertSettled(faults.toString());
        }
    }
}
