package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies backups of one series, and reads each piece that they share once.
 *
 * <pre>
 *   list the results of all ──► read the newest in full ──► for each other: check its lists, hash the pieces not yet read
 * </pre>
 *
 * <p>A backup that is only hashed may depend on a piece that was read hours ago. Its result therefore replaces only results that were listed before
 * the first piece was read. From the first sign of damage on, each backup is read in full, because only a new reading can tell that damage is gone.
 * Used by one thread, for one attempt at a job.
 */
final class SeriesVerifier implements AutoCloseable {

    private final SeriesId series;
    private final Set<BackupId> ids;
    private final BackupRepository repository;
    private final BackupVerifier verifier;
    private final JobControl control;
    private final HashCheck hashes;
    private final VerifiedPieces read;

    private Optional<Map<BackupId, VerificationHistory>> earlier = Optional.empty();
    private boolean needsFullReading;
    private boolean damaged;

    /** The backup that has passed its full reading, until its pieces are remembered. */
    private Optional<BackupId> passed = Optional.empty();

    /**
     * @param ids the backups of the series, which existed before this call
     * @param needsFullReading false if an earlier attempt at the job has read the newest backup
     */
    SeriesVerifier(
            SeriesId series,
            Set<BackupId> ids,
            boolean needsFullReading,
            BackupContext context,
            BackupRepository repository,
            BackupVerifier verifier,
            JobControl control) {
        this.series = series;
        this.ids = ids;
        this.needsFullReading = needsFullReading;
        this.repository = repository;
        this.verifier = verifier;
        this.control = control;
        this.hashes = new HashCheck(repository, control, context.throttle());
        this.read = new VerifiedPieces(context.pieces().spoolDirectory(), control);
    }

    /** Tells whether the newest remaining backup must be verified next. Stays true if that backup is deleted, or cannot be read. */
    boolean wantsNewest() {
        return needsFullReading && !damaged;
    }

    /** Verifies the next backup, and fails as {@link BackupVerifier#verify} does. */
    BackupVerifier.Verified verify(BackupId id) throws IOException, RejectedRequestException {
        if (earlier.isEmpty()) {
            earlier = Optional.of(repository.verifications().of(ids));
            if (earlier.get().values().stream().anyMatch(VerificationHistory::isDamaged)) {
                stopSharing();
            }
        }
        BackupVerifier.Verified verified;
        if (!needsFullReading && mayShare()) {
            rememberPassed();
            verified =
                    verifier.verifyHashes(id, earlier.orElseThrow().getOrDefault(id, VerificationHistory.NONE), read);
        } else {
            verified = verifier.verify(id);
            if (needsFullReading && verified.result().isFine()) {
                needsFullReading = false;
                passed = Optional.of(id);
            }
        }
        if (verified.result().outcome() == Outcome.DAMAGED) {
            stopSharing();
        }
        return verified;
    }

    /** Tells whether verified pieces may be skipped. Looks for the damage marker each time, since another node may have found damage meanwhile. */
    private boolean mayShare() throws IOException {
        try {
            if (!damaged && repository.pieces().isDamaged(series)) {
                stopSharing();
            }
            return !damaged;
        } catch (StoreException e) {
            rethrowOutage(e);
            return false; // The full reading tells what is wrong with the directory of the pieces.
        }
    }

    private void stopSharing() {
        if (!damaged) {
            damaged = true;
            read.close();
            control.log("series " + series + " has damage, so each of its backups is read in full");
        }
    }

    /** Remembers the pieces of the backup that was read in full. If that fails, they are hashed again for the next backup. */
    private void rememberPassed() throws IOException {
        if (passed.isEmpty()) {
            return;
        }
        try {
            hashes.remember(repository.manifests().existing(passed.get()), read);
        } catch (BadManifestException | RejectedRequestException e) {
            // The backup was deleted or changed after its verification.
        } catch (StoreException e) {
            rethrowOutage(e);
        }
        passed = Optional.empty();
    }

    private static void rethrowOutage(StoreException e) throws StoreException {
        if (!e.isPermanent() && !e.mayConcernOneObject()) {
            throw e;
        }
    }

    @Override
    public void close() {
        read.close();
    }
}
