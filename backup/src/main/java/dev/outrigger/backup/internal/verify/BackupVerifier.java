package dev.outrigger.backup.internal.verify;

import dev.outrigger.backup.internal.archive.TransferControl;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.names.VerificationName.Outcome;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.Repositories;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreFullException;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    private static final Log LOG = Log.of("outrigger.backup");

    /** The number of damaged files of one backup that are logged. The stored result has more. */
    private static final int MAX_LOGGED = 10;

    private final BackupContext context;
    private final JobControl control;
    private final Verification verification;
    private final BackupRepository repository;

    public BackupVerifier(BackupContext context, BackupRepository repository, JobControl control) {
        this.context = context;
        this.control = control;
        this.verification = new Verification(context, repository, control);
        this.repository = repository;
    }

    /**
     * A verified backup.
     *
     * @param result of the verification
     * @param newDamage whether the backup is damaged and no earlier verification has found that
     * @param stored whether the result is stored beside the backup, and those of the others too; false if the location cannot be written
     * @param others the results of other backups that have the same damaged pieces, unless that was known
     */
    public record Verified(
            VerificationResult result, boolean newDamage, boolean stored, List<VerificationResult> others) {}

    /** Reads the manifests of all backups that the job will verify, so that its progress has a total. Without an answer there is none. */
    public void announceTotal(List<BackupId> ids) throws InterruptedIOException {
        try {
            verification.announceTotal(ids);
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            control.log("the size of the backups is unknown: " + Repositories.describe(e));
        }
    }

    /**
     * Verifies one backup. Succeeds if the result cannot be stored.
     *
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist, or is deleted meanwhile
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails while the backup is read; there is no result then
     */
    public Verified verify(BackupId id) throws IOException, RejectedRequestException {
        // To find the earlier results reads the names of a whole directory, which can have thousands of tombstones.
        verification.requireExists(id);
        List<VerificationName> earlier = repository.verifications().of(id);
        VerificationResult result = verification.run(id);
        Map<VerificationName, VerificationResult> standing =
                result.decrypted() ? Map.of() : damageFoundWithKey(earlier);
        if (result.isFine() && !standing.isEmpty()) {
            control.log("backup " + id
                    + " has the right hashes, but stays damaged until a node with its key has verified it");
            return new Verified(standing.values().iterator().next(), false, true, List.of());
        }
        if (!result.isFine()) {
            logDamage(result);
        }
        boolean knownBefore = earlier.stream().anyMatch(name -> !name.outcome().isFine());
        List<VerificationName> replaceable =
                earlier.stream().filter(name -> !standing.containsKey(name)).toList();
        Shared shared = share(
                result, Optional.of(new TransferControl(context.throttle(), bytes -> {}, control::throwIfStopped)));
        boolean stored = store(result, result.outcome(), replaceable) && shared.stored();
        return new Verified(result, !result.isFine() && !knownBefore, stored, shared.results());
    }

    /** The results of the other backups that a damage affects, and whether the location has taken the mark and all of them. */
    private record Shared(List<VerificationResult> results, boolean stored) {}

    /**
     * Stores the damage of an incremental backup for the others that it affects, and returns their results.
     *
     * @param reading as for {@link SharedDamage}
     * @throws IOException if the store fails for the moment. The own result must not be stored then, or nobody would try again
     */
    private Shared share(VerificationResult result, Optional<TransferControl> reading) throws IOException {
        List<VerificationResult> others = List.of();
        boolean stored = true;
        try {
            Optional<Manifest> backup =
                    result.outcome() == Outcome.DAMAGED ? repository.manifests().read(result.id()) : Optional.empty();
            if (backup.isPresent()) {
                others = new SharedDamage(repository, reading).mark(backup.get(), result.findings());
            }
        } catch (BadManifestException e) {
            // Each node sees for itself that the manifest is corrupt.
        } catch (StoreException e) {
            reportRefusal(result, e);
            stored = false;
        }
        for (VerificationResult other : others) {
            logDamage(other);
            try {
                add(other, Outcome.DAMAGED);
            } catch (StoreException e) {
                reportRefusal(other, e);
                stored = false;
            }
        }
        return new Shared(others, stored);
    }

    /** Throws a failure that may pass. */
    private void reportRefusal(VerificationResult result, StoreException e) throws StoreException {
        if (!e.isPermanent() && !(e instanceof StoreFullException)) {
            throw e;
        }
        reportNotStored(result, e);
    }

    /**
     * Stores that a rehearsal has restored a whole backup, and so has read every byte of it.
     *
     * @param earlier the results that were stored before the rehearsal
     * @return false if the result cannot be stored
     */
    public boolean recordRestore(Manifest backup, List<VerificationName> earlier) throws IOException {
        int files = (int) backup.files().count();
        return store(
                VerificationResult.of(backup.id(), backup.token(), files, List.of()),
                Outcome.VERIFIED_BY_RESTORE,
                earlier);
    }

    /**
     * Logs and stores that a file of a backup is missing or corrupt, as a restore has found.
     *
     * @return the stored results, which have only this damage: also those of other backups with the same piece; none if the backup does not exist any more
     * @throws IOException if the store fails
     */
    public List<VerificationResult> recordDamage(BackupId id, ObjectName file, String reason) throws IOException {
        try {
            Optional<Manifest> manifest = repository.manifests().backup(id);
            if (manifest.isEmpty()) {
                return List.of();
            }
            List<DamagedFile> found = List.of(verification.damagedFile(file, reason));
            VerificationResult result = VerificationResult.of(id, manifest.get().token(), found.size(), found);
            logDamage(result);
            List<VerificationResult> results =
                    new ArrayList<>(share(result, Optional.empty()).results());
            store(result, result.outcome(), List.of());
            results.add(result);
            return results;
        } catch (BadManifestException e) {
            return List.of(); // Each node sees for itself that the manifest is corrupt.
        }
    }

    /**
     * Stores damage that was found before results were stored beside the backups. Does nothing if a later result exists, or the id now belongs
     * to another backup or to none.
     */
    public void recordEarlierDamage(VerificationResult result, Instant foundAt) throws IOException {
        Instant second = foundAt.truncatedTo(ChronoUnit.SECONDS);
        try {
            Optional<String> token = repository.manifests().backup(result.id()).map(Manifest::token);
            if (token.isPresent()
                    && token.equals(result.token())
                    && repository.verifications().of(result.id()).stream()
                            .allMatch(name -> name.outcome() == Outcome.UNREADABLE
                                    || name.time().isBefore(second))) {
                repository
                        .verifications()
                        .add(
                                new VerificationRecord(foundAt, context.nodeId(), result),
                                Outcome.DAMAGED,
                                context.random());
            }
        } catch (BadManifestException e) {
            // Each node sees for itself that the manifest is corrupt.
        }
    }

    private void logDamage(VerificationResult result) {
        String damage = result.missing() + " files missing, " + result.corrupt() + " corrupt";
        control.log("backup " + result.id() + " is damaged: " + damage);
        LOG.warn("Backup {} is damaged: {}", result.id(), damage);
        result.findings().stream()
                .limit(MAX_LOGGED)
                .forEach(finding -> LOG.warn(
                        "Backup {}: file {} is {}: {}",
                        result.id(),
                        finding.file(),
                        finding.state().label(),
                        finding.reason()));
    }

    private boolean store(VerificationResult result, Outcome outcome, List<VerificationName> earlier)
            throws IOException {
        try {
            add(result, outcome);
            repository
                    .records()
                    .remove(earlier.stream()
                            .filter(name -> isReplaced(name.outcome(), outcome))
                            .toList());
            return true;
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            reportNotStored(result, e);
            return false;
        }
    }

    private void add(VerificationResult result, Outcome outcome) throws IOException {
        Instant now = context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        repository
                .verifications()
                .add(new VerificationRecord(now, context.nodeId(), result), outcome, context.random());
    }

    private void reportNotStored(VerificationResult result, IOException e) {
        control.log("the result for backup " + result.id() + " could not be stored: " + Repositories.describe(e));
        LOG.warn(
                "The result of the verification of backup {} could not be stored; other nodes do not know it",
                result.id(),
                e);
    }

    /** Such damage may be in a file that has the right hash. So only a node with a key can tell that it is gone. */
    private Map<VerificationName, VerificationResult> damageFoundWithKey(List<VerificationName> results)
            throws IOException {
        Map<VerificationName, VerificationResult> damage = new LinkedHashMap<>();
        for (VerificationName name : results) {
            if (name.outcome() == Outcome.DAMAGED) {
                repository
                        .verifications()
                        .read(name)
                        .map(VerificationRecord::result)
                        .filter(VerificationResult::decrypted)
                        .ifPresent(result -> damage.put(name, result));
            }
        }
        return damage;
    }

    private static boolean isReplaced(Outcome earlier, Outcome latest) {
        return switch (latest) {
            // A node that cannot read the manifest has read no other file.
            case UNREADABLE -> earlier == Outcome.UNREADABLE;
            case VERIFIED_STORED -> earlier != Outcome.VERIFIED && earlier != Outcome.VERIFIED_BY_RESTORE;
            // To read a backup proves less than to restore it.
            case VERIFIED -> earlier != Outcome.VERIFIED_BY_RESTORE;
            case VERIFIED_BY_RESTORE, DAMAGED -> true;
        };
    }
}
