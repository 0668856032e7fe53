package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobContext;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.operation.restore.BackupTable;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.CompletedTestRestore;
import dev.outrigger.backup.internal.repository.Prefetch;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs the test restore of a backup, one table at a time. If the host cannot open a table beside the live ones, verifies the backup instead.
 *
 * <p>Nothing of an attempt is used by the next one, so an interrupted test restore begins again. A restore interrupts it. A failure concerns neither
 * the readiness of the node nor other jobs.
 */
public final class TestRestoreTask extends StoredBackupTask {

    public static final JobType<StoredBackupTaskPayload> JOB =
            type("prove", "test restore", JobType.Start.AFTER_SIDECAR);

    public static final String BY_RESTORE = "restore";
    public static final String BY_READING = "reading";

    private static final Log LOG = Log.of("outrigger.backup");

    private final TestRestore testRestore;
    private final Consumer<Location> repair;

    /** The backup that the attempt has chosen. */
    private Optional<BackupId> testedBackup = Optional.empty();

    /** @param repair called if the test restore finds new damage */
    public TestRestoreTask(JobServices services, JobContext task, TestRestore testRestore, Consumer<Location> repair) {
        super(services, task);
        this.testRestore = testRestore;
        this.repair = repair;
    }

    /** Tests the restore of one table: on this node, or on all members of a cluster. Safe for use by many threads. */
    @FunctionalInterface
    public interface TestRestore {

        /**
         * Runs the test restore. Leaves nothing behind.
         *
         * @param id of the test restore of the whole backup
         * @return false if the host cannot open a table beside the live ones
         * @throws RejectedRequestException if the test restore has failed
         * @throws IOException if the store fails
         */
        boolean run(
                RestoreId id, BackupTable source, ManifestTable table, BackupRepository repository, JobControl control)
                throws IOException, RejectedRequestException;

        /** Returns the shards of a table that {@link #run} reads from the repository that it is given. */
        default List<ManifestShard> shardsRead(ManifestTable table) {
            return List.of();
        }
    }

    /** Returns the job that has written a marker, if it is a test restore. */
    static List<Job> jobs(TaskQueue queue, BackupMarker marker) {
        return queue.tasks(JOB)
                .filter(job -> marker.jobId().equals(Optional.of(job.id().value())))
                .toList();
    }

    @Override
    TaskResult attempt(BackupRepository repository) throws IOException, RejectedRequestException {
        testedBackup = request.backup().isPresent()
                ? request.backup()
                : new WriterBackups(context, repository, context.writer()).newestGood();
        if (testedBackup.isEmpty()) {
            services.missing().requireNoMissingBackup(repository);
            control.log("there is no good backup for a test restore");
            return TaskResult.none();
        }
        try {
            // The marker has a new name, because the removal of an earlier one may reach the store late.
            services.protection()
                    .begin(
                            repository,
                            testedBackup.get(),
                            new RestoreId(context.newToken()),
                            Optional.of(control.task().id()));
            Manifest backup = repository.manifests().requireLatest(testedBackup.get());
            RejectedRequestException.requireProduct(backup, context.product().name());
            repository.files().requireKey(backup.recipients());
            return testOrRepair(backup, repository);
        } catch (JobStoppedException e) {
            if (e.reason() == JobStoppedException.Reason.RESTORING && !control.mayWait() && !control.isCanceled()) {
                throw new RejectedRequestException(
                        Reason.CONFLICT,
                        "The test restore has waited too long for real restores, which have priority."
                                + " Repeat it when they have ended.");
            }
            throw e;
        }
    }

    @Override
    protected Optional<TaskResult> cleanUp(Throwable failure) {
        if (testedBackup.isPresent() && (failure instanceof RejectedRequestException || !control.isCanceled())) {
            services.metrics().recordFailedTestRestore();
            // The queue logs the reason.
            LOG.info(
                    "The test restore of backup {} failed. The node and its tables are not affected",
                    testedBackup.get());
        }
        return Optional.empty();
    }

    @Override
    protected void ended() {
        testedBackup.ifPresent(id ->
                services.protection().end(request.location(), id, control.task().id()));
    }

    private TaskResult testOrRepair(Manifest backup, BackupRepository repository)
            throws IOException, RejectedRequestException {
        VerificationHistory earlier = repository.verifications().of(backup.id());
        try {
            return testTables(backup, repository, earlier);
        } catch (RejectedRequestException e) {
            // In a cluster, another member may have stored the damage.
            if (!earlier.isDamaged()
                    && repository.verifications().of(backup.id()).isDamaged()) {
                JobServices.followUp(request.location(), repair);
            }
            throw e;
        }
    }

    private TaskResult testTables(Manifest backup, BackupRepository repository, VerificationHistory earlier)
            throws IOException, RejectedRequestException {
        RestoreId restore = new RestoreId(control.task().id().value());
        long begin = services.nanoTime().getAsLong();

        BackupVerifier verifier = new BackupVerifier(context, repository, control);
        long compared = 0;
        List<ManifestTable> tables = restorable(smallestFirst(backup));
        requireNotArchived(tables, repository);
        control.total(backup.rawBytes(), backup.shardCount());
        List<Prefetch.Item> items = tables.stream()
                .flatMap(table -> Prefetch.Item.of(table, testRestore.shardsRead(table)).stream())
                .toList();
        BackupRepository ahead = new Prefetch(items, context.throttle()).at(repository, control);
        for (ManifestTable table : tables) {
            control.phase(
                    "table " + table.name(), table.rawBytes(), table.shards().size());
            BackupTable source = new BackupTable(backup.id(), table.name());
            if (!testRestore.run(restore, source, table, ahead, control)) {
                return read(backup, verifier);
            }
            long fingerprints = fingerprints(table, ahead);
            compared += fingerprints;
            control.log("table " + table.name() + " was restored beside the live tables; " + fingerprints + " of "
                    + table.shards().size() + " shards had a fingerprint to compare");
        }
        CompletedTestRestore proven = new CompletedTestRestore(
                backup.id(),
                context.clock().instant().truncatedTo(ChronoUnit.MILLIS),
                Duration.ofNanos(services.nanoTime().getAsLong() - begin),
                backup.timestamp());
        if (verifier.recordRestore(backup, earlier)) {
            write(proven, repository);
        }
        summary.recordVerified(VerificationResult.of(backup.id(), backup.token(), 0, List.of()));
        summary.recordTestRestore(proven);
        if (!services.hasRate()) {
            control.recordRate(summary, true);
        }
        return result(backup, BY_RESTORE, compared);
    }

    /** Checks all tables before the first download, so that one error covers all files that are in cold storage. */
    private void requireNotArchived(List<ManifestTable> tables, BackupRepository repository) throws IOException {
        try {
            repository.statReadable(
                    tables.stream().flatMap(ManifestTable::files).toList());
        } catch (FailedReadException e) {
            control.log(e.reason()); // The test restore of its table tries again, and records it.
        }
    }

    /** Returns the tables that a real restore would not skip. Throws if it could not replace one, which a test restore would not notice. */
    private List<ManifestTable> restorable(List<ManifestTable> tables) throws IOException, RejectedRequestException {
        TableLayout layout = TableLayout.of(context.source());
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

    private void write(CompletedTestRestore proven, BackupRepository repository) {
        try {
            proven.write(repository, context.writer());
        } catch (IOException e) {
            LOG.warn(
                    "After a restart, the metrics will not show that backup {} passed a test restore",
                    proven.backup(),
                    e);
        }
    }

    /** Returns how many shards had a fingerprint at the snapshot. */
    private long fingerprints(ManifestTable table, BackupRepository repository)
            throws IOException, RejectedRequestException {
        try {
            return repository.files().metadata(table).fingerprints();
        } catch (BadManifestException e) {
            throw RejectedRequestException.unusable(e);
        }
    }

    /** Returns the complete tables, smallest first, so that little is downloaded if the host turns out to be unable to open them. */
    private static List<ManifestTable> smallestFirst(Manifest backup) {
        return backup.completedTables().stream()
                .sorted(Comparator.comparingLong(ManifestTable::rawBytes))
                .toList();
    }

    private TaskResult read(Manifest backup, BackupVerifier verifier) throws IOException, RejectedRequestException {
        BackupVerifier.Verified verified = verifier.verify(backup.id());
        VerificationResult result = verified.result();
        summary.recordVerified(result);
        verified.others().forEach(summary::recordDamage);
        if (!result.isFine()) {
            throw new RejectedRequestException(
                    Reason.UNUSABLE,
                    "Backup '" + backup.id().clientId() + "' is damaged: " + result.missing()
                            + " of its files are missing, and " + result.corrupt()
                            + " are corrupt. Make a new backup, and find out what has changed the files in the store.");
        }
        return result(backup, BY_READING, 0);
    }

    private TaskResult result(Manifest backup, String provenBy, long compared) {
        return TaskResult.of(json -> {
            json.field("backup_id", backup.id().clientId())
                    .field("proven_by", provenBy)
                    .field("shards", backup.shardCount())
                    .field("compared_shards", compared);
            services.leftoverWarning().ifPresent(warning -> json.strings("warnings", List.of(warning)));
        });
    }
}
