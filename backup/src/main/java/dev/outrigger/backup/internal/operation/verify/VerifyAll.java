package dev.outrigger.backup.internal.operation.verify;

import static java.util.Comparator.naturalOrder;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.operation.verify.VerifyAllPlan.Backup;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Verifies all backups at a location, one after the other. A {@link SeriesVerifier} verifies those that share pieces.
 * Used by one thread, once.
 */
public final class VerifyAll {

    private final BackupContext context;
    private final BackupRepository repository;
    private final Consumer<BackupVerifier.Verified> listener;
    private final JobControl control;
    private final BackupVerifier verifier;

    private final List<BackupVerifier.Verified> results = new ArrayList<>();
    private final List<BackupId> archived = new ArrayList<>();
    private final List<IOException> failures = new ArrayList<>();
    private int hashed;
    private boolean lackedKey;
    private long unpackedBytes;
    private Duration unpackTime = Duration.ZERO;
    private long totalBytes;
    private int totalShards;

    /**
     * @param listener called after each backup, also if the verification fails later
     */
    public VerifyAll(
            BackupContext context,
            BackupRepository repository,
            Consumer<BackupVerifier.Verified> listener,
            JobControl control) {
        this.context = context;
        this.repository = repository;
        this.listener = listener;
        this.control = control;
        this.verifier = new BackupVerifier(context, repository, control);
    }

    /**
     * The result of a verification.
     *
     * @param backups the number of verified backups
     * @param fine the number of undamaged files
     * @param corrupt the number of corrupt files; a corrupt manifest counts as one
     * @param damaged the results of the damaged backups, sorted by id
     * @param archived the backups that were passed over, since they cannot be read now
     * @param stored whether all results are stored beside the backups
     * @param decrypted false if the node lacked the key of some backups, and has checked only their lengths and hashes
     * @param hashed the number of backups that were only hashed because a newer one of their series was read in full
     * @param unpackedBytes the size of the backups that this attempt has read as a restore does
     * @param unpackTime how long that has taken
     */
    public record Result(
            int backups,
            long fine,
            long missing,
            long corrupt,
            List<VerificationResult> damaged,
            List<BackupId> archived,
            boolean stored,
            boolean decrypted,
            int hashed,
            long unpackedBytes,
            Duration unpackTime) {}

    @FunctionalInterface
    private interface Step {
        BackupVerifier.Verified verify(BackupId id) throws IOException, RejectedRequestException;
    }

    /**
     * Verifies the backups that exist at the start. Begins with the backup whose last verification is the oldest, or with the newest of its series.
     * So every backup gets its turn, even if each job is interrupted.
     *
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped
     * @throws IOException if the store fails. As long as it answers a listing, the other backups are verified first
     */
    public Result run() throws IOException {
        return resume(Instant.MAX, Instant.MAX);
    }

    /**
     * Continues to verify the backups after earlier attempts, and reuses the results that were stored between {@code from} and {@code until}.
     * Otherwise a job that waits for one file would read the whole location every few minutes.
     */
    public Result resume(Instant from, Instant until) throws IOException {
        Map<BackupId, VerificationRecordName> valid = new HashMap<>();
        List<BackupId> ids = new ArrayList<>();
        Map<BackupId, Instant> verifiedAt = new HashMap<>();
        repository.forEach((file, object) -> {
            if (file instanceof ManifestName manifest) {
                ids.add(manifest.id());
            } else if (file instanceof VerificationRecordName name) {
                verifiedAt.merge(name.id(), name.time(), BinaryOperator.maxBy(naturalOrder()));
                valid.merge(name.id(), name, BinaryOperator.maxBy(VerificationRecordName.VALIDITY));
            }
        });
        valid.values()
                .removeIf(name -> name.time().getEpochSecond() < from.getEpochSecond()
                        || name.time().isAfter(until));
        ids.sort(Comparator.comparing(id -> verifiedAt.getOrDefault(id, Instant.MIN)));
        List<List<Backup>> groups = VerifyAllPlan.groups(ids, repository, control);
        List<Backup> all = groups.stream().flatMap(List::stream).toList();
        List<Backup> done = new ArrayList<>();
        for (List<Backup> group : groups) {
            done.addAll(takeOver(group, valid));
        }
        announce(all, done);
        Set<Backup> taken = Set.copyOf(done);
        for (List<Backup> group : groups) {
            verifyGroup(group, taken);
        }
        throwFirst();
        return result();
    }

    /** Returns the backups of a group that need no further verification. */
    private List<Backup> takeOver(List<Backup> group, Map<BackupId, VerificationRecordName> recent) throws IOException {
        Backup newest = Collections.max(group, VerifyAllPlan.OLDEST_FIRST);
        List<Backup> done = new ArrayList<>();
        for (Backup backup : group) {
            VerificationRecordName name = recent.get(backup.id());
            // The newest backup must be read in full. It may have been only hashed, because it was not yet the newest
            // or because the verifying node had no key.
            if (name == null
                    || (backup.equals(newest) && !backup.lacksKey() && name.outcome() == Outcome.VERIFIED_STORED)) {
                continue;
            }
            // A result with no good file may come from the search for a damaged shared piece, which reads no other
            // file.
            Optional<VerificationResult> stored = repository
                    .verifications()
                    .read(name)
                    .map(VerificationRecord::result)
                    .filter(result -> result.fine() > 0);
            if (stored.isPresent()) {
                add(backup, new BackupVerifier.Verified(stored.get(), false, true, List.of()));
                done.add(backup);
            }
        }
        return done;
    }

    private void announce(List<Backup> all, List<Backup> done) {
        totalBytes = all.stream().mapToLong(Backup::rawBytes).sum();
        totalShards = all.stream().mapToInt(Backup::shards).sum();
        control.total(totalBytes, totalShards);
        if (!done.isEmpty()) {
            control.phase(
                    "resuming",
                    done.stream().mapToLong(Backup::rawBytes).sum(),
                    done.stream().mapToInt(Backup::shards).sum());
            control.remaining(0, 0);
        }
    }

    private void verifyGroup(List<Backup> group, Set<Backup> done) throws IOException {
        List<Backup> left = new ArrayList<>(group);
        left.removeAll(done);
        Optional<SeriesId> id = group.get(0).series();
        if (id.isEmpty() || group.size() == 1) {
            for (Backup backup : left) {
                verify(backup, verifier::verify);
            }
            return;
        }
        Set<BackupId> ids = group.stream().map(Backup::id).collect(Collectors.toSet());
        boolean needsFullReading = !done.contains(Collections.max(group, VerifyAllPlan.OLDEST_FIRST));
        try (SeriesVerifier series =
                new SeriesVerifier(id.get(), ids, needsFullReading, context, repository, verifier, control)) {
            while (!left.isEmpty()) {
                Backup next = series.wantsNewest() ? Collections.max(left, VerifyAllPlan.OLDEST_FIRST) : left.get(0);
                left.remove(next);
                verify(next, series::verify);
            }
        }
    }

    private void verify(Backup backup, Step step) throws IOException {
        control.throwIfStopped();
        BackupId id = backup.id();
        try {
            long startedAt = System.nanoTime();
            BackupVerifier.Verified verified = step.verify(id);
            if (verified.result().outcome() == Outcome.VERIFIED) {
                unpackedBytes += backup.rawBytes();
                unpackTime = unpackTime.plusNanos(System.nanoTime() - startedAt);
            }
            add(backup, verified);
            listener.accept(verified);
        } catch (RejectedRequestException e) {
            control.log("Backup " + id + " is skipped, since it was deleted or aborted.");
            if (!verifier.hasBegun(id)) {
                totalBytes -= backup.rawBytes();
                totalShards -= backup.shards();
                control.total(totalBytes, totalShards);
            }
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            if (e instanceof StoreException store && store.kind() == StoreException.Kind.ARCHIVED) {
                archived.add(id);
                control.log(
                        "Backup " + id + " is skipped, since the store has archived it. Thaw its files to verify it.");
                return;
            }
            failures.add(e);
            control.log(Sentences.join("Backup " + id + " could not be read", RepositoryFactory.describe(e)));
            // Backups share pieces, so any number of them may fail in a row while the store works.
            if (!storeAnswers()) {
                throwFirst();
            }
        }
    }

    private void add(Backup backup, BackupVerifier.Verified verified) {
        results.add(verified);
        if (verified.result().decrypted()) {
            return;
        }
        if (backup.lacksKey() || backup.series().isEmpty()) {
            lackedKey = true;
        } else {
            hashed++;
        }
    }

    private Result result() {
        List<VerificationResult> all =
                results.stream().map(BackupVerifier.Verified::result).toList();
        return new Result(
                all.size(),
                all.stream().mapToLong(VerificationResult::fine).sum(),
                all.stream().mapToLong(VerificationResult::missing).sum(),
                all.stream().mapToLong(VerificationResult::corrupt).sum(),
                all.stream()
                        .filter(result -> !result.isFine())
                        .sorted(Comparator.comparing(VerificationResult::id))
                        .toList(),
                List.copyOf(archived),
                results.stream().allMatch(BackupVerifier.Verified::stored),
                !lackedKey,
                hashed,
                unpackedBytes,
                unpackTime);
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
