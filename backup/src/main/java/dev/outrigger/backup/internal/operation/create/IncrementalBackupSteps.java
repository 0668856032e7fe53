package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.operation.verify.VerificationRecorder;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.series.PieceSweep;
import dev.outrigger.backup.internal.repository.series.SeriesChoice;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The additional steps of an attempt at an incremental backup. They do nothing for a full backup. Used by one thread.
 *
 * <p>A later backup of a single node sends at most 36 requests, at any position in its series. Each shard adds four,
 * each table two, and each further piece or page of a listing one. A cluster adds three for each shard, and the
 * listings of each member. No listing shows how long a file is locked, so Object Lock adds four for each backup of the
 * series, and one for each shard. A failed table, a new leader or damage costs a search of the series.
 */
final class IncrementalBackupSteps {

    private static final Log LOG = Log.of("outrigger.backup");

    private final AttemptContext attempt;
    private final BackupRepository repository;
    private final List<WriterIndexEntry> index;
    private final Predicate<BackupLockRecord> isOfUnknownJob;

    /** @param index the index of the writer, as it was read before the lock was taken */
    IncrementalBackupSteps(
            AttemptContext attempt, List<WriterIndexEntry> index, Predicate<BackupLockRecord> isOfUnknownJob) {
        this.index = index;
        this.isOfUnknownJob = isOfUnknownJob;
        this.attempt = attempt;
        this.repository = attempt.repository();
    }

    /** Chooses the series, and writes the backup's membership file. No earlier backup may be read for reuse before this returns. */
    void join() throws IOException {
        Optional<SeriesId> series = choose();
        attempt.snapshots().useSeries(series, attempt.context().pieces().embeddedBytes());
        attempt.lock().useSeries(series);
        if (series.isPresent()) {
            repository
                    .pieces()
                    .add(new SeriesMarkName.Member(
                            series.get(), attempt.request().id()));
        }
    }

    private Optional<SeriesId> choose() throws IOException {
        BackupRequest request = attempt.request();
        int length = request.rule()
                .map(rule -> attempt.context().pieces().seriesLength().applyAsInt(request.location(), rule))
                .orElse(0);
        if (length == 0) {
            return Optional.empty();
        }
        attempt.lock().refresh();
        SeriesChoice choice = new SeriesChoice(
                attempt.context(), repository, request.id(), attempt::warn, isOfUnknownJob, attempt.control());
        SeriesId chosen = choice.choose(
                request.rule().orElseThrow(),
                length,
                attempt.snapshots().series().or(attempt.lock()::series),
                index);
        Optional<SeriesId> suspect = choice.withLostFile();
        if (suspect.isPresent()) {
            new VerificationRecorder(attempt.context(), repository, attempt.control())
                    .recordInSeries(
                            suspect.get(),
                            Damage.of(Damage.Kind.MISSING, "the file that adds a backup to its series is missing"));
        }
        return Optional.of(chosen);
    }

    /**
     * Removes the pieces of a backup that was not committed. No other backup shares its piece groups, so no piece list is read. A failure only wastes
     * space until the next cleanup.
     */
    static void sweep(BackupContext context, BackupRepository repository, Set<SeriesId> series)
            throws InterruptedIOException {
        try {
            new PieceSweep(context, repository, JobControl.NONE, SweepReadPolicy.NEVER).run(series, Set.of());
        } catch (IOException e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn(
                    "Some files of an unfinished incremental backup may remain (series {}). A later cleanup removes them.",
                    series,
                    e);
        }
    }
}
