package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.context.BackupContext;
import dev.outrigger.backup.internal.repository.context.JobControl;
import dev.outrigger.backup.internal.repository.series.BaseCache;
import dev.outrigger.backup.internal.repository.series.SeriesBases;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.util.Optional;

/**
 * What the tables of one {@link BackupAttempt} are written with.
 *
 * @param size receives the size of each table when it is known
 */
public record AttemptContext(
        BackupContext context,
        BackupRequest request,
        BackupRepository repository,
        BackupLock lock,
        BackupSnapshots snapshots,
        BaseCache baseCache,
        BackupSize size,
        JobControl control) {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Returns the id of the attempt, as in the lock. */
    public String id() {
        return lock.attemptId();
    }

    /** Returns the series of the backup; empty if it is whole. */
    public Optional<SeriesId> series() {
        return lock.series();
    }

    /** Returns what the backup can reuse; empty if it is whole. The first call lists the series. */
    Optional<SeriesBases> bases() throws IOException {
        Optional<BaseCache.Key> key = series().map(series ->
                new BaseCache.Key(repository.location(), new SeriesMarkName.Member(series, request.id()), id()));
        return key.isEmpty() ? Optional.empty() : Optional.of(baseCache.get(key.get(), repository, context, control));
    }

    /** Returns the files that the attempt has written. */
    public WrittenObjects writtenObjects() {
        return snapshots.writtenObjects();
    }

    void warn(String text) {
        warn(BackupWarning.of(text));
    }

    /** Adds a warning to the result of the job, and logs it once. */
    void warn(BackupWarning warning) {
        if (snapshots.addWarning(warning)) {
            LOG.info("Backup {}: {}", request.id(), warning.text());
            control.log(warning.text());
        }
    }
}
