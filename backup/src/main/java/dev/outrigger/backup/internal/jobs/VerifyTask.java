package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.maintenance.BackupVerifier;
import dev.outrigger.backup.internal.maintenance.Scrub;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.store.Location;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Verifies one backup, or all at a location. A damaged backup is a result of the task, not a failure. */
public final class VerifyTask extends MaintenanceTask {

    public static final String TYPE = "verify";

    /** The type of the tasks that verify all backups. */
    public static final String TYPE_OF_ALL = "scrub";

    private final BackupMetrics metrics;
    private final Consumer<Location> damageListener;

    /** @param damaged called once after the verification of all backups if there is new damage */
    public VerifyTask(
            BackupContext context, StoreAccess storeAccess, BackupMetrics metrics, Consumer<Location> damaged) {
        super(context, storeAccess);
        this.metrics = metrics;
        this.damageListener = damaged;
    }

    @Override
    TaskResult run(MaintenanceRequest request, BackupRepository repository, TaskControl control)
            throws IOException, RejectedRequestException {
        TaskResult result = request.backup().isPresent()
                ? verify(request.backup().get(), request.location(), repository, control)
                : verifyAll(request.location(), repository, control);
        control.recordRate(metrics.at(request.location()), false);
        return result;
    }

    private TaskResult verify(BackupId backup, Location location, BackupRepository repository, TaskControl control)
            throws IOException, RejectedRequestException {
        BackupVerifier verifier = new BackupVerifier(backupContext, repository, control);
        verifier.announceTotal(List.of(backup));
        BackupVerifier.Verified verified = verifier.verify(backup);
        metrics.at(location).recordVerified(verified.result());
        return TaskResult.of(json -> CatalogJson.write(json, verified));
    }

    private TaskResult verifyAll(Location location, BackupRepository repository, TaskControl control)
            throws IOException {
        List<BackupVerifier.Verified> verified = new ArrayList<>();
        try {
            Scrub.Result result = new Scrub(backupContext, repository, verified::add, control).run();
            metrics.at(location).recordAllVerified(result.damaged());
            return TaskResult.of(json -> CatalogJson.write(json, result));
        } finally {
            // Also after a failure of the store: the next attempt finds the stored results, so this damage is not new
            // to it.
            verified.forEach(backup -> metrics.at(location).recordVerified(backup.result()));
            if (verified.stream().anyMatch(BackupVerifier.Verified::newDamage)) {
                damageListener.accept(location);
            }
        }
    }
}
