package dev.outrigger.backup.internal.verify;

import static java.util.Comparator.naturalOrder;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.RepositoryFile.ManifestName;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.Repositories;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.store.StoreException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/** Verifies all backups at a location, one after the other. Used by one thread, once. */
public final class Scrub {

    private final BackupRepository repository;
    private final Consumer<BackupVerifier.Verified> listener;
    private final JobControl control;
    private final BackupVerifier verifier;

    private final List<BackupVerifier.Verified> results = new ArrayList<>();
    private final List<BackupId> archived = new ArrayList<>();
    private final List<IOException> failures = new ArrayList<>();

    /**
     * @param listener called after each backup, also if the scrub fails later
     */
    public Scrub(
            BackupContext context,
            BackupRepository repository,
            Consumer<BackupVerifier.Verified> listener,
            JobControl control) {
        this.repository = repository;
        this.listener = listener;
        this.control = control;
        this.verifier = new BackupVerifier(context, repository, control);
    }

    /**
     * The result of a scrub.
     *
     * @param backups the number of verified backups
     * @param fine the number of undamaged files
     * @param missing the number of missing files
     * @param corrupt the number of corrupt files; a corrupt manifest counts as one
     * @param damaged the results of the damaged backups, sorted by id
     * @param archived the backups that were passed over, since they cannot be read now
     * @param stored whether all results are stored beside the backups
     * @param decrypted false if the node lacked the key of some backups, and has checked only their lengths and hashes
     */
    public record Result(
            int backups,
            long fine,
            long missing,
            long corrupt,
            List<VerificationResult> damaged,
            List<BackupId> archived,
            boolean stored,
            boolean decrypted) {

        static Result of(List<BackupVerifier.Verified> verified, List<BackupId> archived) {
            List<VerificationResult> results =
                    verified.stream().map(BackupVerifier.Verified::result).toList();
            return new Result(
                    results.size(),
                    results.stream().mapToLong(VerificationResult::fine).sum(),
                    results.stream().mapToLong(VerificationResult::missing).sum(),
                    results.stream().mapToLong(VerificationResult::corrupt).sum(),
                    results.stream().filter(result -> !result.isFine()).toList(),
                    List.copyOf(archived),
                    verified.stream().allMatch(BackupVerifier.Verified::stored),
                    results.stream().allMatch(VerificationResult::decrypted));
        }
    }

    /**
     * Verifies the backups that exist at the start. Begins with those whose last verification is the oldest: if each scrub is interrupted, every
     * backup has its turn all the same.
     *
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails. As long as it answers a listing, the other backups are verified first
     */
    public Result run() throws IOException {
        return resume(Instant.MAX, Instant.MAX);
    }

    /**
     * Continues to verify the backups after earlier attempts, and takes over the results of the time between two
     * instants. Otherwise a job that waits for one file would read the whole location every few minutes.
     */
    public Result resume(Instant from, Instant until) throws IOException {
        Map<BackupId, VerificationName> valid = new HashMap<>();
        List<BackupId> ids = new ArrayList<>();
        Map<BackupId, Instant> verifiedAt = new HashMap<>();
        repository.forEach((file, object) -> {
            if (file instanceof ManifestName manifest) {
                ids.add(manifest.id());
            } else if (file instanceof VerificationName name) {
                verifiedAt.merge(name.id(), name.time(), BinaryOperator.maxBy(naturalOrder()));
                valid.merge(name.id(), name, BinaryOperator.maxBy(VerificationName.VALIDITY));
            }
        });
        Set<BackupId> done = new HashSet<>();
        for (BackupId id : ids) {
            VerificationName name = valid.get(id);
            if (name != null
                    && name.time().getEpochSecond() >= from.getEpochSecond()
                    && !name.time().isAfter(until)
                    && takeOver(name)) {
                done.add(id);
            }
        }
        ids.removeAll(done);
        ids.sort(Comparator.comparing(id -> verifiedAt.getOrDefault(id, Instant.MIN)));
        verifier.announceTotal(ids);
        for (BackupId id : ids) {
            control.throwIfStopped();
            verify(id);
        }
        throwFirst();
        return Result.of(results, archived);
    }

    private boolean takeOver(VerificationName name) throws IOException {
        // A result without a good file may be from the finder of a shared piece, which has read nothing else.
        Optional<VerificationResult> stored = repository
                .verifications()
                .read(name)
                .map(VerificationRecord::result)
                .filter(result -> result.fine() > 0);
        stored.ifPresent(result -> results.add(new BackupVerifier.Verified(result, false, true, List.of())));
        return stored.isPresent();
    }

    private void verify(BackupId id) throws IOException {
        try {
            BackupVerifier.Verified verified = verifier.verify(id);
            results.add(verified);
            listener.accept(verified);

        } catch (RejectedRequestException e) {
            control.log("backup " + id + " is none any more"); // A tombstone, or deleted since the scrub started.
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            if (e instanceof StoreException store && store.kind() == StoreException.Kind.ARCHIVED) {
                archived.add(id);
                control.log("backup " + id + " is archived, and was passed over");
                return;
            }
            failures.add(e);
            control.log("backup " + id + " could not be read: " + Repositories.describe(e));
            // Backups share pieces, so any number of them may fail in a row while the store works.
            if (!storeAnswers()) {
                throwFirst();
            }
        }
    }

    private boolean storeAnswers() throws IOException {
        try {
            repository.tryListing();
            return true;
        } catch (StoreException e) {
            return false;
        }
    }

    private void throwFirst() throws IOException {
        Optional<IOException> first = failures.stream().findFirst();
        if (first.isPresent()) {
            failures.stream().skip(1).forEach(first.get()::addSuppressed);
            throw first.get();
        }
    }
}
