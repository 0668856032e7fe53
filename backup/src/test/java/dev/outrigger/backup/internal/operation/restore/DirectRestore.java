package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.PlanStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import java.util.List;
import java.util.Map;

/** Plans and runs a restore without a node. */
public final class DirectRestore {

    private DirectRestore() {}

    /** Restores all tables of a backup. */
    public static void run(RestoreId restore, BackupRepository repository, BackupId backup, RestoreTarget target)
            throws Exception {
        MemoryPlanStore plans = new MemoryPlanStore();
        RestoreContext context = RestoreFixture.context(target, plans, 1);
        RestoreRequest request =
                new RestoreRequest(backup, repository.location(), List.of(), RestoreMode.OVERWRITE, Map.of());
        RestorePlan plan = new RestorePlanner(context, repository, (table, shard) -> true)
                .plan(restore, request, DryRunDepth.METADATA);
        plans.write(restore, PlanStore.ABSENT, plan.encode());
        new SingleNodeRestore(context, restore, location -> repository).run(JobControl.NONE);
    }
}
