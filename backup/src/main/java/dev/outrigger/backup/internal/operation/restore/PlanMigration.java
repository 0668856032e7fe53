package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import java.io.IOException;

/**
 * Completes a plan of 0.1.0, which lists only the shards that are staged. Only the manifest has the others, so this part of the migration runs
 * within the restore, which waits while the location is out of reach.
 */
record PlanMigration(BufferedPlans plans, MemberRestore member, BackupRepository.Opener repositories) {

    /** Does nothing for a plan of a later release. Without it, the staged shards would count as all. */
    void addShards(RestorePlan plan) throws IOException {
        for (PlannedTable table : plan.tables()) {
            if (table.shards().isEmpty() && !table.state().isSettled()) {
                member.recordCommitted(plan, table); // Then the backup is not needed any more.
                member.runOrFail(
                        new Staging(plan.restore(), table.target()),
                        "Cannot list the shards of table " + table.source(),
                        () -> addShards(plan, table));
            }
        }
        plans.flush();
    }

    private void addShards(RestorePlan plan, PlannedTable table)
            throws IOException, BadManifestException, RejectedRequestException {
        try (BackupRepository repository = repositories.open(plan.location())) {
            ManifestTable source = member.source(plan, table, repository);
            plans.record(new Staging(plan.restore(), table.target()), old -> withShardsOf(source, old));
        }
    }

    private static PlannedTable withShardsOf(ManifestTable backup, PlannedTable old) {
        return new PlannedTable(
                old.source(),
                old.target(),
                old.state(),
                old.error(),
                backup.shardIds(),
                backup.rawBytes(),
                old.wasMissing(),
                old.isCopy(),
                old.members());
    }
}
