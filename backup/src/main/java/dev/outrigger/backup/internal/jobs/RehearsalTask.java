package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.maintenance.BackupVerifier;
import dev.outrigger.backup.internal.maintenance.WriterBackups;
import dev.outrigger.backup.internal.manifest.BackupMarker;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.CompletedRehearsal;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.restore.BackupTable;
import dev.outrigger.backup.internal.restore.TableRehearsal;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Proves that a backup can be restored: rehearses the restore of its tables, one at a time. If the host cannot open a table beside the live
 * ones, verifies the backup instead.
 *
 * <p>Nothing of an attempt is used by the next one, so an interrupted rehearsal begins again. A restore interrupts it. A failure concerns
 * neither the readiness of the node nor other jobs.
 */
public final class RehearsalTask extends MaintenanceTask {

    public static final String TYPE = "prove";

    static final String BY_RESTORE = "restore";
    static final String BY_READING = "reading";

    private static final Log LOG = Log.of("outrigger.backup");

    private final Rehearsal rehearsal;
    private final RestoreProtection protection;
    private final BackupMetrics metrics;
    private final LongSupplier nanoTime;

    /** @param nanoTime measures how long a rehearsal takes, whatever the clock shows */
    public RehearsalTask(
            BackupContext context,
            Rehearsal rehearsal,
            StoreAccess storeAccess,
            RestoreProtection protection,
            BackupMetrics metrics,
            LongSupplier nanoTime) {
        super(context, storeAccess);
        this.rehearsal = rehearsal;
        this.protection = protection;
        this.metrics = metrics;
        this.nanoTime = nanoTime;
    }

    /** Rehearses the restore of one table: on this node, or on all members of a cluster. Safe for use by many threads. */
    @FunctionalInterface
    public interface Rehearsal {

        /**
         * Runs the rehearsal. Leaves nothing behind.
         *
         * @param id of the rehearsal of the whole backup
         * @return false if the host cannot open a table beside the live ones
         * @throws RejectedRequestException if the rehearsal has failed
         * @throws IOException if the store fails
         */
        boolean run(
                RestoreId id, BackupTable source, ManifestTable table, BackupRepository repository, JobControl control)
                throws IOException, RejectedRequestException;

        /** Returns a rehearsal of all shards on this node. */
        static Rehearsal onThisNode(RestoreContext context) {
            return (id, source, table, repository, control) ->
                    new TableRehearsal(context, id, source, repository, control).run(table, table.shards());
        }
    }

    /** Returns the job that has written a marker, if it is a rehearsal. */
    static List<Task> jobs(TaskQueue queue, BackupMarker marker) {
        return queue.tasks(TYPE)
                .filter(job -> marker.jobId().equals(Optional.of(job.id().value())))
                .toList();
    }

    @Override
    TaskResult run(MaintenanceRequest request, BackupRepository repository, TaskControl control)
            throws IOException, RejectedRequestException {
        Optional<BackupId> id = request.backup().isPresent()
                ? request.backup()
                : new WriterBackups(backupContext, repository, backupContext.writer()).newestGood();
        if (id.isEmpty()) {
            control.log("there is no good backup to prove");
            return TaskResult.none();
        }
        return run(request.location(), id.get(), repository, control);
    }

    private TaskResult run(Location location, BackupId id, BackupRepository repository, TaskControl control)
            throws IOException, RejectedRequestException {
        RestoreId restore = new RestoreId(control.job().value());
        boolean ended = true;
        try {
            // The marker has a new name, because the removal of an earlier one may reach the store late.
            protection.begin(repository, id, new RestoreId(backupContext.newToken()), Optional.of(control.job()));
            return prove(location, manifest(id, repository), restore, repository, control);
        } catch (JobStoppedException e) {
            ended = control.isLastAttempt(e);
            if (ended && !control.isCanceled()) {
                RejectedRequestException failure = new RejectedRequestException(
                        Reason.CONFLICT, "restores had priority for too long; prove the backup again after them");
                recordFailure(id, failure);
                throw failure;
            }
            throw e;
        } catch (RejectedRequestException e) {
            recordFailure(id, e);
            throw e;
        } catch (IOException | RuntimeException e) {
            ended = control.isLastAttempt(e);
            if (ended && !control.isCanceled()) {
                recordFailure(id, e);
            }
            throw e;
        } finally {
            if (ended) {
                protection.end(location, id, control.job());
            }
        }
    }

    private void recordFailure(BackupId id, Exception e) {
        metrics.recordFailedRehearsal();
        LOG.warn("Backup {} could not be proven. The node and its tables are not affected: {}", id, e.getMessage());
    }

    private Manifest manifest(BackupId id, BackupRepository repository) throws IOException, RejectedRequestException {
        Manifest backup = repository.manifests().requireLatest(id);
        RejectedRequestException.requireProduct(backup, backupContext.product().name());
        return backup;
    }

    private TaskResult prove(
            Location location, Manifest backup, RestoreId restore, BackupRepository repository, TaskControl control)
            throws IOException, RejectedRequestException {
        long begin = nanoTime.getAsLong();
        List<VerificationName> earlier = repository.verifications().of(backup.id());
        BackupVerifier verifier = new BackupVerifier(backupContext, repository, control);
        long compared = 0;
        List<ManifestTable> tables = restorable(smallestFirst(backup), control);
        control.total(backup.rawBytes(), backup.shardCount());
        for (ManifestTable table : tables) {
            control.phase(
                    "table " + table.name(), table.rawBytes(), table.shards().size());
            BackupTable source = new BackupTable(backup.id(), table.name());
            if (!rehearsal.run(restore, source, table, repository, control)) {
                return read(location, backup, verifier);
            }
            long fingerprints = fingerprints(table, repository);
            compared += fingerprints;
            control.log("table " + table.name() + " was restored beside the live tables; " + fingerprints + " of "
                    + table.shards().size() + " shards had a fingerprint to compare");
        }
        CompletedRehearsal proven = new CompletedRehearsal(
                backup.id(),
                backupContext.clock().instant().truncatedTo(ChronoUnit.MILLIS),
                Duration.ofNanos(nanoTime.getAsLong() - begin),
                backup.timestamp());
        if (verifier.recordRestore(backup, earlier)) {
            write(proven, repository);
        }
        metrics.at(location).recordRehearsal(proven);
        control.recordRate(metrics.at(location), true);
        return result(backup, BY_RESTORE, compared);
    }

    /** Returns the tables that a restore would not skip. Fails where that would fail, which shows only when it replaces a table. */
    private List<ManifestTable> restorable(List<ManifestTable> tables, TaskControl control)
            throws IOException, RejectedRequestException {
        TableLayout layout = TableLayout.of(backupContext.source());
        List<ManifestTable> restorable = new ArrayList<>();
        for (ManifestTable table : tables) {
            Optional<String> noTable = layout.whyNoTable(table.name());
            if (noTable.isPresent()) {
                control.log(table.name() + " is skipped, since it is no table here: " + noTable.get());
                continue;
            }
            Optional<String> obstacle = layout.whyNotRestorable(table.name());
            if (obstacle.isPresent()) {
                throw new RejectedRequestException(Reason.CONFLICT, obstacle.get());
            }
            restorable.add(table);
        }
        return restorable;
    }

    private void write(CompletedRehearsal proven, BackupRepository repository) {
        try {
            proven.write(repository, backupContext.writer());
        } catch (IOException e) {
            LOG.warn("The metrics will not know after a restart that backup {} was proven", proven.backup(), e);
        }
    }

    /** Returns how many shards had a fingerprint at the snapshot. */
    private long fingerprints(ManifestTable table, BackupRepository repository)
            throws IOException, RejectedRequestException {
        try {
            return repository.manifests().metadata(table).shards().stream()
                    .filter(shard -> shard.fingerprint().isPresent())
                    .count();
        } catch (BadManifestException e) {
            throw RejectedRequestException.unusable(e);
        }
    }

    /** Returns the complete tables. A host that cannot open them should find out with little data. */
    private static List<ManifestTable> smallestFirst(Manifest backup) {
        return backup.completedTables().stream()
                .sorted(Comparator.comparingLong(ManifestTable::rawBytes))
                .toList();
    }

    private TaskResult read(Location location, Manifest backup, BackupVerifier verifier)
            throws IOException, RejectedRequestException {
        VerificationResult result = verifier.verify(backup.id()).result();
        metrics.at(location).recordVerified(result);
        if (!result.isFine()) {
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    "the backup is damaged: " + result.missing() + " files missing, " + result.corrupt() + " corrupt");
        }
        return result(backup, BY_READING, 0);
    }

    private static TaskResult result(Manifest backup, String provenBy, long compared) {
        return TaskResult.of(json -> json.field("backup_id", backup.id().clientId())
                .field("proven_by", provenBy)
                .field("shards", backup.shardCount())
                .field("compared_shards", compared));
    }
}
