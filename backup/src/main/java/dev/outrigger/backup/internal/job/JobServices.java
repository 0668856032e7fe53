package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.job.metrics.BackupMetrics;
import dev.outrigger.backup.internal.job.missing.MissingItems;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.operation.replacement.EmptiedDataDetector;
import dev.outrigger.backup.internal.operation.replacement.ReplacementService;
import dev.outrigger.backup.internal.operation.replacement.ToolRestores;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.runtime.Log;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What all jobs of a node, and the requests for them, work with.
 *
 * @param hasRate whether the operator has set a rate limit. Then the speed of other jobs says nothing about that of a restore
 * @param nanoTime measures how long something takes, whatever the clock shows
 */
public record JobServices(
        BackupContext backup,
        RestoreContext restore,
        RepositoryFactory repositories,
        TaskQueue queue,
        ConfiguredPolicies policies,
        BackupMetrics metrics,
        RestoreReadinessGate restoreGate,
        BackupRestoreOrder order,
        ReplacementService replacement,
        ToolRestores toolRestores,
        EmptiedDataDetector filledTables,
        MissingItems missing,
        OutageTracker outages,
        boolean hasRate,
        LongSupplier nanoTime) {

    private static final Log LOG = Log.of("outrigger.backup");

    public RestorePlans plans() {
        return new RestorePlans(restore.plans());
    }

    /** Returns what the node cannot remove, as a warning for the result of a job. */
    public Optional<String> leftoverWarning() {
        return restore.leftovers().summary().map(Leftovers.Summary::text);
    }

    public SourceBackupProtection protection() {
        return new SourceBackupProtection(backup, repositories, replacement);
    }

    /** Records the follow-up of an ended job. Its failure does not change the result of that job; the next start repeats the follow-up. */
    public static void followUp(Location location, Consumer<Location> next) {
        try {
            next.accept(location);
        } catch (TaskRefusedException | TaskStoreException e) {
            LOG.warn("The follow-up job at {} could not be recorded", location, e);
        }
    }
}
