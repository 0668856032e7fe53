package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.operation.replacement.ReplacementService;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.TableRestoreOutcome;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.retention.DroppedTables;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Protects a backup from deletion while a restore of this node uses it, from the request until the end of the last attempt. Safe for use by many
 * threads.
 */
public final class SourceBackupProtection {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext context;
    private final RepositoryFactory repositories;
    private final ReplacementService replacement;

    public SourceBackupProtection(
            BackupContext context, RepositoryFactory repositories, ReplacementService replacement) {
        this.context = context;
        this.repositories = repositories;
        this.replacement = replacement;
    }

    /** Tells whether a restore was requested from this node. */
    boolean isOwn(BackupMarker restore) {
        return restore.node().equals(context.nodeId());
    }

    /**
     * Protects a backup. Called before its manifest is read.
     *
     * @param job that runs the restore, if there is one already
     * @return false if the location cannot be written; the backup can be deleted then
     * @throws RejectedRequestException with {@code CONFLICT} if the backup is being deleted
     * @throws IOException if the store fails
     */
    boolean begin(BackupRepository repository, BackupId backup, RestoreId restore, Optional<TaskId> job)
            throws IOException, RejectedRequestException {
        BackupMarkers markers = repository.markers();
        MarkerName name = name(backup, restore);
        Instant since = markers.read(List.of(name)).stream()
                .map(BackupMarker::since)
                .findFirst()
                .orElse(context.clock().instant());
        BackupMarker marker = new BackupMarker(name, context.nodeId(), job.map(TaskId::value), since);
        try {
            markers.write(marker);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            LOG.warn(
                    "Restore {}: backup {} can be deleted meanwhile, since its location cannot be written",
                    restore,
                    backup,
                    e);
            return false;
        }
        markers.stopDeletions(marker);
        return true;
    }

    /** Protects the backup again when an attempt of its job begins. If that is not possible, the log of the job or of the node says so. */
    public void renew(RestorePlan plan, TaskId job, JobControl control) {
        BackupId backup = plan.backup();
        RestoreId restore = plan.restore();
        try (BackupRepository repository = repositories.open(plan.location())) {
            if (!begin(repository, backup, restore, Optional.of(job))) {
                control.log("backup " + backup.clientId()
                        + " is not protected from deletion while it is restored: the location cannot be written");
            }
        } catch (RejectedRequestException e) {
            control.log(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            LOG.warn("Restore {}: it is unknown whether backup {} is protected from deletion", restore, backup, e);
        }
    }

    /**
     * Ends the protection. If that fails, the next cleanup of this node does it. Tables that exist again do not count as dropped any more, and may
     * end the replacement notice.
     *
     * @param tables the outcome of the restore
     */
    public void end(String location, BackupId backup, RestoreId restore, List<TableRestoreOutcome> tables) {
        List<TableName> restored = tables.stream()
                .filter(TableRestoreOutcome::isLive)
                .map(TableRestoreOutcome::name)
                .toList();
        try (BackupRepository repository = repositories.open(location)) {
            MarkerName name = name(backup, restore);
            if (repository.stat(name.file()).isPresent()) { // Where the location cannot be written, there is none.
                repository.markers().remove(name);
            }
            if (!restored.isEmpty()) {
                DroppedTables.remove(repository, context.writer(), restored);
            }
        } catch (IOException | RejectedRequestException | RuntimeException e) {
            LOG.warn(
                    "Restore {} has ended, but that could not be recorded at the location of backup {}. Until the next cleanup the backup"
                            + " cannot be deleted. Tables that were declared dropped still count as dropped: {}",
                    restore,
                    backup,
                    restored,
                    e);
        }
        if (!restored.isEmpty()) {
            replacement.restored(location, backup, restored);
        }
    }

    /** Ends the protection by all attempts of a job, each of which has its own marker. */
    void end(Location location, BackupId backup, TaskId job) {
        try (BackupRepository repository = repositories.open(location)) {
            BackupMarkers markers = repository.markers();
            for (BackupMarker marker : markers.restores(backup)) {
                if (marker.jobId().equals(Optional.of(job.value()))) {
                    markers.remove(marker.name());
                }
            }
        } catch (IOException | RejectedRequestException | RuntimeException e) {
            LOG.warn("Backup {} cannot be deleted until the next cleanup, though job {} has ended", backup, job, e);
        }
    }

    private static MarkerName name(BackupId backup, RestoreId restore) {
        return new MarkerName(backup, MarkerName.Kind.RESTORE, restore.value());
    }
}
