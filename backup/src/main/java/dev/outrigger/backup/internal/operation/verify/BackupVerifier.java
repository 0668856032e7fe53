package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Verifies backups, logs damage, and stores the results beside the backups.
 *
 * <pre>
 *   list earlier results ──► read every byte ──► store the result ──► remove the earlier results that were listed
 * </pre>
 *
 * <p>The process may be paused between any two steps. Another node may find damage meanwhile. Its result was not listed, so it stays, and the
 * backup remains damaged. Used by one thread.
 */
public final class BackupVerifier {

    private final BackupContext context;
    private final JobControl control;
    private final BackupReader verification;
    private final BackupRepository repository;
    private final Set<PieceName> searched = new HashSet<>();

    public BackupVerifier(BackupContext context, BackupRepository repository, JobControl control) {
        this.context = context;
        this.control = control;
        this.verification = new BackupReader(context, repository, control);
        this.repository = repository;
    }

    /**
     * A verified backup.
     *
     * @param newDamage whether the backup is damaged and no earlier verification has found that
     * @param stored whether this result and those in {@code others} are stored at the location; false if the location cannot be written
     * @param others the results of other backups that have the same damaged pieces, unless that was known
     */
    public record Verified(
            VerificationResult result, boolean newDamage, boolean stored, List<VerificationResult> others) {}

    /** Reads the manifest to report the size of the job. If the store does not answer, the job's progress has no total. */
    public void announceTotal(BackupId id) throws InterruptedIOException {
        try {
            control.throwIfStopped();
            Optional<Manifest> backup = readable(id);
            control.total(
                    backup.map(Manifest::rawBytes).orElse(0L),
                    backup.map(Manifest::shardCount).orElse(0));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            if (e instanceof StoreException failure && (failure.isPermanent() || failure.mayConcernOneObject())) {
                control.total(0, 0); // The verification reports this failure.
            } else {
                control.log(Sentences.join("The size of the backups is unknown", RepositoryFactory.describe(e)));
            }
        }
    }

    /**
     * Verifies one backup. Succeeds even if the result cannot be stored.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist, or is deleted meanwhile
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails while the backup is read; there is no result then
     */
    public Verified verify(BackupId id) throws IOException, RejectedRequestException {
        // Checked first, because listing the results reads a whole directory, which can have thousands of tombstones.
        verification.requireExists(id);
        VerificationHistory earlier = repository.verifications().of(id);
        return record(verification.run(id), earlier);
    }

    /**
     * Verifies only the lengths and hashes of a backup, and says so in its result.
     *
     * @param earlier the results that were listed before the first of the known pieces was read
     * @param known the pieces that are not read again
     */
    Verified verifyHashes(BackupId id, VerificationHistory earlier, VerifiedPieces known)
            throws IOException, RejectedRequestException {
        return record(verification.run(id, Optional.of(known)), earlier);
    }

    /** Tells whether the latest phase that the job has reported is the verification of this backup. */
    boolean hasBegun(BackupId id) {
        return verification.hasBegun(id);
    }

    private Verified record(VerificationResult result, VerificationHistory earlier) throws IOException {
        Map<VerificationRecordName, VerificationResult> standing =
                result.decrypted() ? Map.of() : damageFoundWithKey(earlier.results());
        if (result.isFine() && !standing.isEmpty()) {
            control.log("Backup " + result.id()
                    + " has the right hashes, but stays damaged until a node with its private key has verified it.");
            return new Verified(standing.values().iterator().next(), false, true, List.of());
        }
        VerificationRecorder writer = new VerificationRecorder(context, repository, control);
        if (!result.isFine()) {
            writer.logDamage(result);
        }
        List<VerificationResult> others = share(result, writer);
        writer.store(
                result,
                result.outcome(),
                earlier.results().stream()
                        .filter(name -> !standing.containsKey(name) && isReplaced(name.outcome(), result))
                        .toList());
        return new Verified(result, !result.isFine() && !earlier.hasBadResult(), writer.storedAll(), others);
    }

    private List<VerificationResult> share(VerificationResult result, VerificationRecorder writer) throws IOException {
        Optional<Manifest> backup = result.outcome() == Outcome.DAMAGED ? readable(result.id()) : Optional.empty();
        if (backup.isEmpty()) {
            return List.of();
        }
        TransferControl reading = new TransferControl(context.throttle(), bytes -> {}, control::awaitSlot);
        return writer.share(backup.get(), result, Optional.of(reading), searched).stream()
                .filter(other -> !other.id().equals(result.id()))
                .toList();
    }

    private Optional<Manifest> readable(BackupId id) throws IOException {
        try {
            return repository.manifests().backup(id);
        } catch (BadManifestException e) {
            return Optional.empty(); // Each node sees for itself that the manifest is corrupt.
        }
    }

    /**
     * Stores that a test restore has restored a whole backup, and so has read every byte of it.
     *
     * @param earlier the results that were stored before the test restore
     * @return false if the result cannot be stored
     */
    public boolean recordRestore(Manifest backup, VerificationHistory earlier) throws IOException {
        int files = (int) backup.files().count();
        VerificationRecorder writer = new VerificationRecorder(context, repository, control);
        writer.store(
                VerificationResult.of(backup.id(), backup.token(), files, List.of()),
                Outcome.VERIFIED_BY_RESTORE,
                earlier.results());
        return writer.storedAll();
    }

    /**
     * Logs and stores that a file of a backup is missing, corrupt or in doubt, as a restore has found. Stores nothing twice.
     *
     * @return the new results of other backups of its series, and its own last; none if the backup does not exist any more
     * @throws IOException if the store fails
     */
    public List<VerificationResult> recordDamage(BackupId id, ObjectName file, Damage damage) throws IOException {
        Optional<Manifest> backup = readable(id);
        if (backup.isEmpty()) {
            return List.of();
        }
        String token = backup.get().token();
        Optional<BackupFile> listed =
                backup.get().files().filter(each -> each.name().equals(file)).findFirst();
        Damage confirmed = listed.isPresent() ? verification.orMissing(listed.get(), damage) : damage;
        List<DamagedFile> found = new ArrayList<>(List.of(new DamagedFile(file, confirmed)));
        VerificationRecorder writer = new VerificationRecorder(context, repository, control);
        List<VerificationResult> results = new ArrayList<>();
        for (VerificationResult affected :
                writer.share(backup.get(), VerificationResult.of(id, token, 1, found), Optional.empty(), searched)) {
            if (affected.id().equals(id)) {
                affected.findings().stream()
                        .filter(other -> !other.file().equals(file))
                        .forEach(found::add);
            } else {
                results.add(affected);
            }
        }
        VerificationResult own = VerificationResult.of(id, token, found.size(), found);
        if (!repository.verifications().cover(id, found)) {
            writer.logDamageOfRestore(own);
            writer.store(own, Outcome.DAMAGED, List.of());
        }
        results.add(own);
        return results;
    }

    /** Returns the damage that only a node with a key can clear, because it may be in a file that has the right hash. */
    private Map<VerificationRecordName, VerificationResult> damageFoundWithKey(List<VerificationRecordName> results)
            throws IOException {
        Map<VerificationRecordName, VerificationResult> damage = new LinkedHashMap<>();
        for (VerificationRecordName name : results) {
            if (name.outcome() == Outcome.DAMAGED) {
                repository
                        .verifications()
                        .read(name)
                        .map(VerificationRecord::result)
                        .filter(result -> result.decrypted()
                                && !result.findings().stream().allMatch(DamagedFile::isDoubt))
                        .ifPresent(result -> damage.put(name, result));
            }
        }
        return damage;
    }

    private static boolean isReplaced(Outcome earlier, VerificationResult latest) {
        return switch (latest.outcome()) {
            // A node that cannot read the manifest has read no other file.
            case UNREADABLE -> earlier == Outcome.UNREADABLE;
            case VERIFIED_STORED -> earlier != Outcome.VERIFIED && earlier != Outcome.VERIFIED_BY_RESTORE;
            // Reading a backup shows less than a test restore does.
            case VERIFIED -> earlier != Outcome.VERIFIED_BY_RESTORE;
            case VERIFIED_BY_RESTORE -> true;
            // A backup in doubt may still be the last verified copy, which retention must keep.
            case DAMAGED -> !latest.hasDoubt() || !earlier.isFine();
        };
    }
}
