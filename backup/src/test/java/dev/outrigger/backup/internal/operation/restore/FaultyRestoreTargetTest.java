package dev.outrigger.backup.internal.operation.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.testing.NeedsUnix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host that violates the contract of {@link RestoreTarget}. */
class FaultyRestoreTargetTest {

    private static final String WRONG_PATH =
            "Cannot download table orders to this node: a file or directory is missing";

    @TempDir
    Path directory;

    private final MemoryStore sharedStore = new MemoryStore();
    private Map<TableName, Map<String, String>> backup;
    private RestoreFixture fixture;

    @BeforeEach
    void backUp() throws Exception {
        backup = RestoreFixture.backUp(sharedStore, directory.resolve("source"), ManifestSigner.NONE);
        fixture = new RestoreFixture(sharedStore, directory.resolve("host"));
    }

    @Test
    void aTableWhoseFilesTheHostRefusesStaysAsItIsAndCostsNoOther() throws Exception {
        fixture.tables.setValidator(staged -> {
            if (staged.table().equals(RestoreFixture.ORDERS)) {
                throw new IllegalArgumentException("canary");
            }
        });

        List<TableRestoreOutcome> outcome = fixture.run(FaultInjector.none());

        assertThat(outcome).extracting(TableRestoreOutcome::status).containsExactly("failed", "completed");
        assertThat(outcome.getFirst().error().orElseThrow())
                .contains("refuses the files of table orders")
                .doesNotContain("canary");
        assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(fixture.before.get(RestoreFixture.ORDERS));
        fixture.assertSettled("refused");
    }

    @Test
    void aTableThatIsRefusedWhenItsLostShardsAreDownloadedAgainIsNotCommitted() throws Exception {
        FaultInjector counting = FaultInjector.none();
        new RestoreFixture(sharedStore, directory.resolve("counted")).run(counting);
        int beforeCommit = counting.startedSteps().indexOf("commit");
        assertThatThrownBy(() -> fixture.run(FaultInjector.crashAfter(beforeCommit)))
                .isInstanceOf(FaultInjector.SimulatedCrash.class);
        fixture.clearFaults();
        assertThat(fixture.plannedTable(RestoreFixture.ORDERS).state()).isEqualTo(TableState.STAGED);
        fixture.tables.abort(RestoreFixture.RESTORE, RestoreFixture.ORDERS);
        fixture.tables.setValidator(staged -> {
            throw new IllegalArgumentException("refused");
        });

        assertThat(fixture.run(FaultInjector.none()).getFirst().status()).isEqualTo("failed");

        assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(fixture.before.get(RestoreFixture.ORDERS));
    }

    /** Forwards all calls to another target. Tests override methods. */
    private class ForwardingTarget implements RestoreTarget {

        private final RestoreTarget target = fixture.tables;

        @Override
        public boolean exists(TableName table) throws Exception {
            return target.exists(table);
        }

        @Override
        public long usableBytes() throws Exception {
            return target.usableBytes();
        }

        @Override
        public Path stage(RestoreId restore, TableName table, int shard) throws Exception {
            return target.stage(restore, table, shard);
        }

        @Override
        public void commit(StagedTable staged) throws Exception {
            target.commit(staged);
        }

        @Override
        public boolean isInPlace(RestoreId restore, TableName table) throws Exception {
            return target.isInPlace(restore, table);
        }

        @Override
        public void drop(RestoreId restore, TableName table) throws Exception {
            target.drop(restore, table);
        }

        @Override
        public void abort(RestoreId restore, TableName table) throws Exception {
            target.abort(restore, table);
        }

        @Override
        public Set<Staging> staged() throws Exception {
            return target.staged();
        }
    }

    private List<TableRestoreOutcome> run(RestoreTarget target, int parallelShards) throws Exception {
        return run(target, parallelShards, RestoreMode.OVERWRITE);
    }

    private List<TableRestoreOutcome> run(RestoreTarget target, int parallelShards, RestoreMode mode) throws Exception {
        return plan(target, parallelShards, mode).run(new RecordingControl());
    }

    private SingleNodeRestore plan(RestoreTarget target, int parallelShards, RestoreMode mode) throws Exception {
        RestoreContext context = RestoreFixture.context(target, fixture.plans, parallelShards);
        RestoreRequest request = RestoreFixture.request(mode);
        RestorePlan plan = new RestorePlanner(context, repository(sharedStore), (table, shard) -> true)
                .plan(RestoreFixture.RESTORE, request, DryRunDepth.METADATA);
        fixture.plans.write(RestoreFixture.RESTORE, PlanStore.ABSENT, plan.encode());
        return new SingleNodeRestore(context, RestoreFixture.RESTORE, location -> repository(sharedStore));
    }

    private void assertOrdersFails(RestoreTarget target) throws Exception {
        assertOrdersFails(
                "The application could not close table orders, or put its restored files in place and open them. "
                        + TableException.SEE_LOG,
                target);
    }

    private void assertOrdersFails(String error, RestoreTarget target) throws Exception {
        List<TableRestoreOutcome> tables = run(target, 2);
        assertThat(tables).extracting(TableRestoreOutcome::status).containsExactly("failed", "completed");
        assertThat(tables.get(0).error().orElseThrow()).contains(error);
        assertThat(fixture.contents(RestoreFixture.ORDERS)).isEqualTo(fixture.before.get(RestoreFixture.ORDERS));
        fixture.assertOldOrNew("after a lie", backup);
    }

    @Test
    void stagedFilesThatTheHostHasLostAreDownloadedAgain() throws Exception {
        FaultInjector counting = FaultInjector.none();
        new RestoreFixture(sharedStore, directory.resolve("count")).run(counting);
        int last = counting.startedSteps().size();
        for (int after = 1; after < last; after++) {
            RestoreFixture cleared = new RestoreFixture(sharedStore, directory.resolve("cleared-" + after));
            int dead = after;
            assertThatThrownBy(() -> cleared.run(FaultInjector.crashAfter(dead)))
                    .isInstanceOf(FaultInjector.SimulatedCrash.class);
            cleared.clearFaults();
            if (!cleared.plans.list().isEmpty()) {
                for (RestoreTarget.Staging staged : cleared.tables.staged()) {
                    cleared.tables.abort(staged.restore(), staged.table());
                }
                cleared.run(FaultInjector.none());
                cleared.assertRestored("after " + after, backup);
            }
        }
    }

    @Test
    void filesOfAnInterruptedAttemptDoNotCountAsUsedSpace() throws Exception {
        Path left = fixture.tables
                .stage(RestoreFixture.RESTORE, RestoreFixture.ORDERS, 0)
                .resolve("left");
        RestoreTarget small = new ForwardingTarget() {
            @Override
            public long usableBytes() {
                return Files.exists(left) ? 0 : 1_000_000;
            }
        };
        SingleNodeRestore job = plan(small, 1, RestoreMode.OVERWRITE);
        Files.writeString(left, "incomplete");
        assertThat(job.run(new RecordingControl()))
                .extracting(TableRestoreOutcome::status)
                .containsExactly("completed", "completed");
    }

    @Test
    void aCrashWhileLostFilesAreDownloadedAgainDoesNoHarm() throws Exception {
        RestoreFixture cleared = new RestoreFixture(sharedStore, directory.resolve("cleared"));
        FaultInjector counting = FaultInjector.none();
        new RestoreFixture(sharedStore, directory.resolve("count")).run(counting);
        int secondShard = counting.startedSteps().lastIndexOf("READ shard-1-orders-b1.tar.zst");
        assertThatThrownBy(() -> cleared.run(FaultInjector.crashAfter(secondShard)))
                .isInstanceOf(FaultInjector.SimulatedCrash.class);
        cleared.clearFaults();
        assertThat(cleared.plannedTable(RestoreFixture.ORDERS)
                        .progress(RestorePlan.SINGLE_NODE)
                        .staged())
                .containsExactly(0);
        for (int after = 0; after < 20; after++) {
            cleared.tables.abort(RestoreFixture.RESTORE, RestoreFixture.ORDERS);
            try {
                cleared.run(FaultInjector.crashAfter(after));
                break;
            } catch (FaultInjector.SimulatedCrash e) {
                cleared.assertOldOrNew("after " + after, backup);
                if (cleared.plannedTable(RestoreFixture.ORDERS).state() != TableState.STAGING) {
                    break;
                }
            }
        }
        cleared.run(FaultInjector.none());
        cleared.assertRestored("in the end", backup);
    }

    @Test
    void aTableWithOneDirectoryForTwoShardsNeverGoesLive() throws Exception {
        // The shards are written at the same time, so the step in which they clash varies.
        assertOrdersFails("developer.", new ForwardingTarget() {
            @Override
            public Path stage(RestoreId restore, TableName table, int shard) throws Exception {
                return super.stage(restore, table, 0);
            }
        });
        fixture.assertSettled("one place for two");
    }

    @Test
    @NeedsUnix("symbolic links")
    void aStagingDirectoryThatIsALinkIsNotUsed() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Files.writeString(elsewhere.resolve("precious"), "precious");
        Path link = Files.createSymbolicLink(directory.resolve("link"), elsewhere);
        assertOrdersFails(WRONG_PATH, new ForwardingTarget() {
            @Override
            public Path stage(RestoreId restore, TableName table, int shard) throws Exception {
                return table.equals(RestoreFixture.ORDERS) ? link : super.stage(restore, table, shard);
            }
        });
        assertThat(elsewhere.toFile().list()).containsExactly("precious");
    }

    @Test
    void aMissingStagingDirectoryFailsTheTable() throws Exception {
        assertOrdersFails(WRONG_PATH, new ForwardingTarget() {
            @Override
            public Path stage(RestoreId restore, TableName table, int shard) throws Exception {
                return table.equals(RestoreFixture.ORDERS)
                        ? directory.resolve("nowhere")
                        : super.stage(restore, table, shard);
            }
        });
    }

    @Test
    void aFailedSwapLeavesTheOldTable() throws Exception {
        assertOrdersFails(new ForwardingTarget() {
            @Override
            public void commit(StagedTable staged) throws Exception {
                if (staged.table().equals(RestoreFixture.ORDERS)) {
                    throw new IOException("no");
                }
                super.commit(staged);
            }
        });
        fixture.assertSettled("a swap that failed");
    }

    @Test
    void aSwapThatFailsAfterItsEffectCounts() throws Exception {
        List<TableRestoreOutcome> tables = run(
                new ForwardingTarget() {
                    private boolean failed;

                    @Override
                    public void commit(StagedTable staged) throws Exception {
                        super.commit(staged);
                        if (!failed) {
                            failed = true;
                            throw new IOException("done all the same");
                        }
                    }
                },
                1);
        assertThat(tables).extracting(TableRestoreOutcome::status).containsOnly("completed");
        fixture.assertRestored("a swap that was done", backup);
    }

    @Test
    void aSwapThatFailsTwiceAfterItsEffectCounts() throws Exception {
        List<TableRestoreOutcome> tables = run(
                new ForwardingTarget() {
                    @Override
                    public void commit(StagedTable staged) throws Exception {
                        super.commit(staged);
                        throw new IOException("done all the same");
                    }
                },
                1);
        assertThat(tables).extracting(TableRestoreOutcome::status).containsOnly("completed");
        fixture.assertRestored("a swap that was done", backup);
    }

    @Test
    void filesThatCannotBeRemovedAreRemovedByTheNextAttempt() throws Exception {
        List<TableRestoreOutcome> tables = run(
                new ForwardingTarget() {
                    @Override
                    public void commit(StagedTable staged) throws Exception {
                        if (staged.table().equals(RestoreFixture.USERS)) {
                            throw new IOException("no");
                        }
                        super.commit(staged);
                    }

                    @Override
                    public void drop(RestoreId restore, TableName table) throws Exception {
                        throw new IOException("no");
                    }

                    @Override
                    public void abort(RestoreId restore, TableName table) throws Exception {
                        throw new IOException("no");
                    }
                },
                1);
        assertThat(tables).extracting(TableRestoreOutcome::status).containsExactly("completed", "failed");
        assertThat(fixture.tables.leftovers()).isNotEmpty();
        assertThat(fixture.run(FaultInjector.none()))
                .extracting(TableRestoreOutcome::status)
                .containsExactly("completed", "failed");
        fixture.assertSettled("the next attempt");
    }

    @Test
    void aHostThatCannotTellWhetherATableExistsIsAskedAgain() throws Exception {
        fixture.tables.remove(RestoreFixture.ORDERS);
        fixture.tables.remove(RestoreFixture.USERS);
        AtomicInteger calls = new AtomicInteger();
        RestoreTarget target = new ForwardingTarget() {
            @Override
            public boolean exists(TableName table) throws Exception {
                if (calls.incrementAndGet() == 3) { // The first two are those of the planner.
                    throw new IllegalStateException("canary");
                }
                return super.exists(table);
            }
        };
        assertThatThrownBy(() -> run(target, 1, RestoreMode.FAIL_IF_EXISTS))
                .isInstanceOf(TableExistenceUnknownException.class)
                .hasMessage("The application cannot tell whether table orders exists. " + TableException.SEE_LOG);
        assertThat(fixture.run(FaultInjector.none()))
                .extracting(TableRestoreOutcome::status)
                .containsExactly("completed", "completed");
    }

    @Test
    void anInterruptFailsNoTable() throws Exception {
        assertThatThrownBy(() -> run(
                        new ForwardingTarget() {
                            @Override
                            public void commit(StagedTable staged) throws Exception {
                                throw new InterruptedException("interrupted");
                            }
                        },
                        1))
                .isInstanceOf(IOException.class);
        assertThat(Thread.interrupted()).isTrue();
        fixture.run(FaultInjector.none());
        fixture.assertRestored("interrupted before", backup);
    }
}
