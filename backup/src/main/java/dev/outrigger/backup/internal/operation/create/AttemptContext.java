package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.series.SeriesBases;
import dev.outrigger.backup.internal.repository.series.SeriesBasesCache;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * The objects that one {@link BackupAttempt} needs to write its tables.
 *
 * @param size receives the size of each table when it is known
 */
public record AttemptContext(
        BackupContext context,
        BackupRequest request,
        BackupRepository repository,
        BackupLock lock,
        CrossAttemptState snapshots,
        SeriesBasesCache baseCache,
        BackupSizeReporter size,
        JobControl control) {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Returns the id of the attempt, as in the lock. */
    public String id() {
        return lock.attemptId();
    }

    /** Returns the series of the backup; empty for a full backup. */
    public Optional<SeriesId> series() {
        return lock.series();
    }

    /** Returns the earlier shards whose pieces the backup can reuse; empty for a full backup. The first call lists the series. */
    Optional<SeriesBases> bases() throws IOException {
        Optional<SeriesBasesCache.Key> key = series().map(series ->
                new SeriesBasesCache.Key(repository.location(), new SeriesMarkName.Member(series, request.id()), id()));
        return key.isEmpty() ? Optional.empty() : Optional.of(baseCache.get(key.get(), repository, context, control));
    }

    public EmbeddingBudget budget() {
        return snapshots.budget();
    }

    /**
     * Tells whether no complete table of an incremental backup has a piece of its own yet. The name of such a piece shows a sweep that the backup
     * belongs to the series, even if its membership file is lost.
     */
    boolean needsOwnPiece() {
        return series().isPresent() && !snapshots.hasOwnPiece();
    }

    /** Returns the time for the first shard of the next table. The time of the backup makes its first piece differ from all earlier ones. */
    public Instant timeOfNextTable() {
        return series().isEmpty() || needsOwnPiece() ? request.requestedAt() : ShardBackup.UNDATED;
    }

    public WrittenObjects writtenObjects() {
        return snapshots.writtenObjects();
    }

    public void warn(String text) {
        warn(BackupWarning.of(text));
    }

    /** Adds a warning to the result of the job, and logs it once. */
    public void warn(BackupWarning warning) {
        if (snapshots.addWarning(warning)) {
            log(warning.text());
        }
    }

    /** Like {@link #warn}, for what a member reports about itself. */
    public void warnOfMember(String text) {
        if (snapshots.addMemberWarning(BackupWarning.of(text))) {
            log(text);
        }
    }

    private void log(String warning) {
        LOG.info("Backup {}: {}", request.id(), warning);
        control.log(warning);
    }
}
