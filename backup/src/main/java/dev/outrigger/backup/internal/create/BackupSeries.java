package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.manifest.LockRecord;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.SeriesFile;
import dev.outrigger.backup.internal.names.SeriesId;
import dev.outrigger.backup.internal.pieces.Piece;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.series.ListReading;
import dev.outrigger.backup.internal.series.Series;
import dev.outrigger.backup.internal.series.SeriesChoice;
import dev.outrigger.backup.internal.series.Sweep;
import dev.outrigger.backup.internal.verify.ResultWriter;
import dev.outrigger.backup.store.ArchivedObjectsException;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The steps that an attempt has in addition if its backup is incremental. They do nothing for a whole one. Used by one thread. */
final class BackupSeries {

    private static final Log LOG = Log.of("outrigger.backup");

    private final AttemptContext attempt;
    private final BackupRepository repository;
    private final Predicate<LockRecord> isOfUnknownJob;

    BackupSeries(AttemptContext attempt, Predicate<LockRecord> isOfUnknownJob) {
        this.isOfUnknownJob = isOfUnknownJob;
        this.attempt = attempt;
        this.repository = attempt.repository();
    }

    /** Chooses the series, and writes the member file. Nobody may read a base before this has returned. */
    void join() throws IOException {
        Optional<SeriesId> series = choose();
        attempt.snapshots().useSeries(series);
        attempt.lock().useSeries(series);
        if (series.isPresent()) {
            repository
                    .pieces()
                    .add(new SeriesFile.Member(series.get(), attempt.request().id()));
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
                attempt.snapshots().series().or(attempt.lock()::series));
        Optional<SeriesId> suspect = choice.withLostFile();
        if (suspect.isPresent()) {
            recordDamage(suspect.get(), "a membership file is missing");
        }
        return Optional.of(chosen);
    }

    private void recordDamage(SeriesId series, String reason) throws IOException {
        new ResultWriter(attempt.context(), repository, attempt.control()).recordInSeries(series, reason);
    }

    /** Tells whether somebody has found damage in the series since the attempt has joined it. The attempt may have used that piece. */
    boolean isDamaged() throws IOException {
        Optional<SeriesId> series = attempt.lock().series();
        return series.isPresent() && repository.hasEnded(series.get());
    }

    /**
     * Checks that all pieces are there. Called before the commit.
     *
     * @param filesLockedUntil until when the store protects the files of the backup
     * @return until when it protects the pieces too
     * @throws BackupConflictException if a piece is missing
     */
    Optional<Instant> requirePieces(List<ManifestTable> tables, Optional<Instant> filesLockedUntil)
            throws IOException, BackupConflictException {
        Optional<SeriesId> id = attempt.lock().series();
        if (id.isEmpty()) {
            return filesLockedUntil;
        }
        Series series = new Series(repository, id.get());
        try {
            Optional<Series.Damage> damage = series.findMissing(
                    tables.stream().flatMap(table -> table.shards().stream()).toList(),
                    attempt.context().parallelShards());
            if (damage.isPresent()) {
                recordDamage(id.get(), damage.get().reason());
                throw new BackupConflictException(WrittenObjects.describeLoss(
                        Piece.namedBy(damage.get().reason())
                                .map(Object::toString)
                                .orElse(damage.get().shard().file().name().value()),
                        "was removed from or changed at"));
            }
        } catch (ArchivedObjectsException e) {
            attempt.warn("The storage class of the backups cannot be read at once, so each incremental backup"
                    + " stores all data again. Set s3-storage-class to a class that needs no restore before"
                    + " reading, such as STANDARD_IA.");
        }
        return filesLockedUntil.isEmpty()
                ? filesLockedUntil
                : series.lockedUntil().map(pieces -> Collections.min(List.of(pieces, filesLockedUntil.get())));
    }

    /** Sweeps the series of a backup that was not committed. Nobody shares its runs, so no list is read. A failure costs only space, until the next cleanup. */
    static void sweep(BackupContext context, BackupRepository repository, Set<SeriesId> series)
            throws InterruptedIOException {
        try {
            new Sweep(context, repository, JobControl.NONE, ListReading.NEVER).run(series, Set.of());
        } catch (IOException e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn(
                    "Some files of an unfinished incremental backup may remain (series {}). A later cleanup removes them.",
                    series,
                    e);
        }
    }
}
