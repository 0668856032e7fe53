package dev.outrigger.backup.internal.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.queue.FileTaskStore;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskStore;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The claim of one requested backup, whose job does not run. */
class BackupRestoreOrderTest {

    private final MemoryPlanStore plans = new MemoryPlanStore();
    private TaskStore tasks;
    private TaskQueue queue;
    private BackupRestoreOrder order;
    private TaskId job;

    @BeforeEach
    void requestABackup(@TempDir Path directory) throws IOException {
        tasks = FileTaskStore.open(directory);
        queue = TaskQueue.builder(tasks).declare(List.of(BackupTask.JOB)).build();
        BackupRequest request = new BackupRequest(
                new BackupId("b1"),
                Location.parse("s3://bucket"),
                List.of(),
                "token",
                Instant.EPOCH,
                Optional.empty(),
                BackupRequest.Requester.OPERATOR);
        job = queue.enqueue(BackupTask.JOB.request(request)).id();
        order = new BackupRestoreOrder(queue, plans, Optional::empty);
        order.update();
    }

    @AfterEach
    void close() {
        queue.close();
        tasks.close();
    }

    private BackupClaim.State storedState() throws IOException {
        return new BackupClaims(plans).read(job).orElseThrow().state();
    }

    private static RestorePlan restore(TableState state) {
        TableName users = new TableName("users");
        PlannedTable table =
                new PlannedTable(users, users, state, Optional.empty(), Set.of(0), 0, false, false, new TreeMap<>());
        return new RestorePlan(
                new RestoreId("r1"),
                new BackupId("b0"),
                "s3://bucket",
                "other",
                RestoreMode.OVERWRITE,
                new NodeAddress("n2"),
                RestorePlan.Phase.ACTIVE,
                List.of(table),
                Map.of(),
                0,
                Set.of());
    }

    @Test
    void aLaterRestoreWaitsEvenIfTheThreadThatHasStoredItIsSlow() throws IOException {
        RestorePlan later = restore(TableState.STAGING);
        order.release(job);
        plans.setListener(new StepListener() {
            @Override
            public void after(String step) throws IOException {
                if (step.contains("write")) {
                    plans.setListener(StepListener.NONE);
                    order.update(); // The request finds the claim, and is answered.
                    new RestorePlans(plans).create(later);
                }
            }
        });

        order.update();

        assertThat(order.restores()).containsExactly(later);
        assertThat(order.admit(later)).isPresent();
    }

    @Test
    void theLossOfAllTablesRevokesItForLaterProcessesToo() throws IOException {
        assertThat(order.tablesReplacedFor(any -> true)).isTrue();

        assertThat(storedState()).isEqualTo(BackupClaim.State.REVOKED);
    }

    @Test
    void aPlanStoreThatIsDownLearnsOfTheLossLater() throws IOException {
        plans.setListener(new StepListener() {
            @Override
            public void before(String step) throws IOException {
                throw new IOException("down");
            }
        });
        assertThat(order.tablesReplacedFor(any -> true)).isFalse();
        plans.setListener(StepListener.NONE);

        order.update();

        assertThat(storedState()).isEqualTo(BackupClaim.State.REVOKED);
    }

    @Test
    void aRestoreThatAnEarlierVersionHasRunWithoutWaitingRevokesIt() throws IOException {
        new RestorePlans(plans).create(restore(TableState.LIVE));

        order.update();

        assertThat(storedState()).isEqualTo(BackupClaim.State.REVOKED);
    }

    @Test
    void aDamagedClaimIsReplacedByOneThatVouchesForNoEarlierWork() throws IOException {
        assertThat(plans.write(BackupClaim.name(job), 1, "{".getBytes(UTF_8))).isPresent();

        order.update();

        assertThat(storedState()).isEqualTo(BackupClaim.State.QUEUED);
    }
}
