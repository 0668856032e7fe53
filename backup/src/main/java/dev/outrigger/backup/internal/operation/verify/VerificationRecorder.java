package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Logs and stores what a job has found out about backups. Damage of an incremental backup is stored for each backup that it affects:
 *
 * <pre>
 *   mark the series ──► find the backups that are affected ──► store their results ──► store the finder's own result
 * </pre>
 *
 * <p>The damage marker comes first, and ends the series. The search misses a running backup that has used the piece, so in a marked series retention
 * relies only on verified backups. The result of the backup in which the damage was found comes last. After a crash the damage therefore counts as
 * new, and all steps are repeated. Used by one thread, for one finding.
 */
public final class VerificationRecorder {

    private static final Log LOG = Log.of("outrigger.backup");

    /** The number of damaged files of one backup that are logged. The stored result has more. */
    private static final int MAX_LOGGED = 10;

    private final BackupContext context;
    private final BackupRepository repository;
    private final JobControl control;
    private boolean storedAll = true;

    public VerificationRecorder(BackupContext context, BackupRepository repository, JobControl control) {
        this.context = context;
        this.repository = repository;
        this.control = control;
    }

    /** Returns false if the damage marker or a result could not be written. */
    boolean storedAll() {
        return storedAll;
    }

    /**
     * Records damage that a running backup has met in its series. That backup then begins again in a new series. Does nothing if no backup that
     * exists is affected, or the series already has a damage marker.
     *
     * <p>Here the search comes before the mark, since the base may merely have been deleted.
     *
     * @return false if the store has failed, so that the series may lack its mark
     */
    public boolean recordInSeries(SeriesId series, Damage found) throws IOException {
        try {
            search(series, found);
            return true;
        } catch (StoreException e) {
            // An old file that times out for ever must not prevent the new backup.
            LOG.warn(
                    "The incremental series {} has damage that could not be recorded. {} Verify its backups.",
                    series,
                    found.sentence(),
                    e);
            return false;
        }
    }

    private void search(SeriesId series, Damage found) throws IOException {
        if (repository.pieces().isDamaged(series)) {
            return;
        }
        SharedPieceDamage damage = new SharedPieceDamage(repository, series);
        damage.add(found);
        damage.addMissing();
        List<VerificationResult> affected = damage.unrecorded(context.writer(), control);
        if (!affected.isEmpty()) {
            mark(series, affected.get(0));
            storeOthers(affected);
        }
    }

    /**
     * Marks the series of a damaged backup, if it has one, and stores the results of the other backups that are affected.
     *
     * @param reading present if the pieces of a damaged shard may be read
     * @param searched the damaged pieces for which this job has stored all results; receives further ones
     * @return the results of all affected backups whose damage was not yet recorded. That of {@code backup} is returned, but not stored
     * @throws IOException if the store fails temporarily. The caller must not store {@code own} then, or nobody would try again
     */
    List<VerificationResult> share(
            Manifest backup, VerificationResult own, Optional<TransferControl> reading, Set<PieceName> searched)
            throws IOException {
        Optional<SeriesId> series = backup.series();
        if (series.isEmpty()) {
            return List.of();
        }
        mark(series.get(), own);
        try {
            SharedPieceDamage damage = new SharedPieceDamage(repository, series.get());
            own.findings().forEach(finding -> damage.add(finding.damage()));
            if (reading.isPresent()) {
                damage.addHidden(backup, own.findings(), reading.get());
            }
            if (!repository.verifications().cover(own.id(), own.findings())) {
                damage.addMissing();
            } else if (searched.containsAll(damage.pieces())) {
                return List.of(); // Otherwise each damaged backup of a series would read the lists of all others.
            }
            List<VerificationResult> affected = damage.unrecorded(
                    backup.origin().map(BackupOrigin::writer).orElse(context.writer()), JobControl.NONE);
            storeOthers(affected.stream()
                    .filter(result -> !result.id().equals(own.id()))
                    .toList());
            if (storedAll && searched.size() < SharedPieceDamage.MAX_PIECES) {
                searched.addAll(damage.pieces());
            }
            return affected;
        } catch (StoreException e) {
            reportRefusal(own, e);
            return List.of();
        }
    }

    private void mark(SeriesId series, VerificationResult result) throws IOException {
        try {
            repository.endSeries(series);
        } catch (StoreException e) {
            reportRefusal(result, e);
        }
    }

    private void storeOthers(List<VerificationResult> others) throws IOException {
        for (VerificationResult other : others) {
            logDamage(other);
            try {
                add(other, Outcome.DAMAGED);
            } catch (StoreException e) {
                reportRefusal(other, e);
            }
        }
    }

    /** Stores a result, and then removes those that it replaces. Succeeds even if the location cannot be written. */
    void store(VerificationResult result, Outcome outcome, List<VerificationRecordName> replaced)
            throws InterruptedIOException {
        try {
            add(result, outcome);
            repository.records().remove(replaced);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            reportNotStored(result, e);
        }
    }

    private void add(VerificationResult result, Outcome outcome) throws IOException {
        Instant now = context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        repository
                .verifications()
                .add(new VerificationRecord(now, context.nodeId(), result), outcome, context.random());
    }

    void logDamage(VerificationResult result) {
        if (result.outcome() == Outcome.UNREADABLE) {
            // The backup may be intact, and only the key wrong. The finding has the cause and the remedy.
            report(Sentences.join(
                    "Backup " + result.id() + " cannot be verified, and is listed as corrupt",
                    result.findings().stream().map(DamagedFile::reason).collect(Collectors.joining(" "))));
            return;
        }
        report(describeDamage(result, repository.location()));
        logFiles(result);
    }

    /** Logs damage that a restore has found. The remedy goes only to the job's log, because the restore reports it too. */
    void logDamageOfRestore(VerificationResult result) {
        control.log(describeDamage(result, repository.location()));
        logFiles(result);
    }

    /** Says how a backup is damaged, and what to do. */
    public static String describeDamage(VerificationResult result, Location location) {
        return "Backup " + result.id() + " is damaged (missing files: " + result.missing()
                + (result.hasDoubt() ? ", corrupt or unreadable files: " : ", corrupt files: ") + result.corrupt()
                + "). "
                + (result.hasDoubt()
                        ? "Repair what keeps the store from returning files, and verify the backup again."
                        : "Make a new backup, or put back intact copies of the files and verify again."
                                + " Find out what has changed or removed files at " + location + ".");
    }

    private static void logFiles(VerificationResult result) {
        result.findings().stream()
                .limit(MAX_LOGGED)
                .forEach(finding -> LOG.warn(
                        "Backup {}: file {} is {}.{}",
                        result.id(),
                        finding.file(),
                        finding.isDoubt() ? "unreadable" : finding.state().label(),
                        details(finding.damage())));
    }

    /** Returns nothing if the file itself is missing, because its state already says so. */
    private static String details(Damage damage) {
        return damage.kind() == Damage.Kind.MISSING && damage.piece().isEmpty() ? "" : " " + damage.sentence();
    }

    private void report(String damage) {
        control.log(damage);
        LOG.warn("{}", damage);
    }

    /** Logs a permanent failure or a full store, and rethrows any other failure. */
    private void reportRefusal(VerificationResult result, StoreException e) throws StoreException {
        if (!e.isPermanent() && !(e instanceof StoreFullException)) {
            throw e;
        }
        reportNotStored(result, e);
    }

    private void reportNotStored(VerificationResult result, IOException e) {
        storedAll = false;
        control.log(Sentences.join(
                "The result for backup " + result.id() + " could not be stored", RepositoryFactory.describe(e)));
        LOG.warn(
                "The result of the verification of backup {} could not be stored, so other nodes do not know it.",
                result.id(),
                e);
    }
}
