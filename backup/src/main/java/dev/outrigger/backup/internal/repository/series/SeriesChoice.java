package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.disk.IoAction;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.RuleName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ParallelRequest;
import dev.outrigger.backup.internal.repository.StoredLock;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.store.Expiry;
import dev.outrigger.backup.internal.store.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the series of a backup whose lock was just written. A new series is always safe, and costs an upload of everything. So each doubt
 * leads to one. Used by one thread.
 */
public final class SeriesChoice {

    /** How many newer backups of other rules are read to find the last one of the rule. */
    private static final int MAX_SEARCHED = 200;

    /** This many piece groups, over all shards, take 3 MB of a manifest. Each backup can add one for each shard. */
    static final long MAX_GROUPS = 200_000;

    private final BackupContext context;
    private final BackupRepository repository;
    private final BackupId id;
    private final Consumer<String> warnings;
    private final Predicate<BackupLockRecord> isOfUnknownJob;
    private final JobControl control;
    private Optional<SeriesId> withLostFile = Optional.empty();

    /**
     * @param decided the members whose manifest or tombstone was listed
     * @param lockedUntil until when the store protects the lock of this backup
     */
    private record State(
            SeriesId series,
            Set<SeriesMarkName.Member> members,
            Set<BackupId> decided,
            boolean isDamaged,
            Optional<Instant> lockedUntil) {}

    /**
     * @param warnings receives what keeps a backup from sharing pieces, if an operator can act on it
     * @param isOfUnknownJob tells whether a lock of this writer belongs to a job that it does not have
     */
    public SeriesChoice(
            BackupContext context,
            BackupRepository repository,
            BackupId id,
            Consumer<String> warnings,
            Predicate<BackupLockRecord> isOfUnknownJob,
            JobControl control) {
        this.context = context;
        this.repository = repository;
        this.id = id;
        this.warnings = warnings;
        this.isOfUnknownJob = isOfUnknownJob;
        this.control = control;
    }

    /**
     * Returns the series of an earlier attempt, else that of the rule's newest backup, else a new one.
     *
     * @param length how many members a series may have
     * @param earlier the series of an earlier attempt with the same recipients
     */
    public SeriesId choose(RuleName rule, int length, Optional<SeriesId> earlier, List<WriterIndexEntry> index)
            throws IOException {
        if (earlier.isPresent()) {
            return continueUnless(earlier.get(), whyUnsafe(look(earlier.get(), () -> {})));
        }
        Optional<Manifest> newest;
        try {
            newest = newest(rule, index);
        } catch (BadManifestException e) {
            return begin("an earlier manifest lacks the current signature, or is unreadable");
        }
        Optional<SeriesId> series = newest.flatMap(Manifest::series);
        if (series.isEmpty()) {
            return begin("there is no incremental backup of retention rule " + rule + " to continue");
        }
        SeriesMarkName.Member last =
                new SeriesMarkName.Member(series.get(), newest.orElseThrow().id());
        ParallelRequest<Optional<ObjectStore.Protection>> member =
                new ParallelRequest<>(() -> repository.pieces().find(last));
        State state = look(series.get(), member);
        Optional<String> reason = whyEnded(state, newest.orElseThrow(), member.get(), length);
        return continueUnless(series.get(), reason.isPresent() ? reason : whyUnsafe(state));
    }

    /** Asks the store about a series, with requests whose number does not depend on its length. */
    private State look(SeriesId series, IoAction meanwhile) throws IOException {
        ParallelRequest<Set<SeriesMarkName.Member>> members =
                new ParallelRequest<>(() -> new Series(repository, series).members());
        ParallelRequest<Boolean> hasMark = new ParallelRequest<>(() -> repository.hasEnded(series));
        ParallelRequest<Optional<Instant>> lockedUntil =
                new ParallelRequest<>(() -> repository.lockedUntil(new RepositoryFileName.LockName(id)));
        repository.requests().all(members, meanwhile, hasMark, lockedUntil);
        Set<BackupId> ids =
                members.get().stream().map(SeriesMarkName.Member::id).collect(Collectors.toSet());
        Set<BackupId> decided = new HashSet<>();
        List<VerificationRecordName> results = new ArrayList<>();
        for (RepositoryFileName file : repository.records().filesOf(ids)) {
            if (file instanceof RepositoryFileName.ManifestName manifest) {
                decided.add(manifest.id());
            } else if (file instanceof VerificationRecordName result && ids.contains(result.id())) {
                results.add(result);
            }
        }
        // The store may have taken the result of a verification, and refused or lost the damage marker.
        boolean isDamaged = hasMark.get() || new VerificationHistory(results).isDamaged();
        return new State(series, members.get(), decided, isDamaged, lockedUntil.get());
    }

    /** Returns the series that was not continued since it lacks a membership file. Its pieces may be gone too. */
    public Optional<SeriesId> withLostFile() {
        return withLostFile;
    }

    private SeriesId continueUnless(SeriesId series, Optional<String> reason) {
        if (reason.isPresent()) {
            return begin("series " + series + " " + reason.get());
        }
        control.log("continues series " + series);
        return series;
    }

    private SeriesId begin(String reason) {
        SeriesId series = SeriesId.create(context.random());
        control.log("begins series " + series + " and sends everything, since " + reason);
        return series;
    }

    private Optional<Manifest> newest(RuleName rule, List<WriterIndexEntry> entries)
            throws IOException, BadManifestException {
        for (int i = entries.size() - 1; i >= Math.max(0, entries.size() - MAX_SEARCHED); i--) {
            long sequence = entries.get(i).sequence();
            Optional<Manifest> backup = repository
                    .ownManifests()
                    .readOrMalformed(entries.get(i).id())
                    .filter(found -> found.status().isBackup()
                            && found.origin()
                                    .filter(origin ->
                                            origin.writer().equals(context.writer()) && origin.sequence() == sequence)
                                    .flatMap(BackupOrigin::rule)
                                    .equals(Optional.of(rule)));
            if (backup.isPresent()) {
                return backup;
            }
        }
        return Optional.empty();
    }

    /** Tells why a series takes no further member. */
    private Optional<String> whyEnded(State state, Manifest newest, Optional<ObjectStore.Protection> member, int length)
            throws IOException {
        SeriesId series = state.series();
        Set<SeriesMarkName.Member> members = state.members();
        if (!members.contains(new SeriesMarkName.Member(series, newest.id()))) {
            withLostFile = Optional.of(series);
        }
        if (members.size() >= length) {
            return Optional.of("is complete");
        }
        if (!newest.recipients().equals(repository.files().recipients())) {
            return Optional.of("has other recipients");
        }
        if (newest.groups().count() > MAX_GROUPS) {
            return Optional.of("would make the manifest too long");
        }
        // An older release may have freed the id. A paused sweep could then take the new pieces for those of the
        // deleted backup.
        if (members.contains(new SeriesMarkName.Member(series, id))) {
            return Optional.of("has had a backup with this id");
        }
        if (member.isEmpty()) {
            return Optional.of("has lost the file that adds a backup to it");
        }
        Optional<Expiry> expiry = member.get().expiry();
        if (expiry.isPresent()) {
            warnings.accept(warning(expiry.get()));
            return Optional.of("expires by a lifecycle rule");
        }
        return whyPinned(state);
    }

    private static String warning(Expiry expiry) {
        return "The store announces that "
                + expiry.rule()
                        .map(rule -> "the lifecycle rule '" + rule + "'")
                        .orElse("a lifecycle rule without an id")
                + " deletes files of the last backup"
                + expiry.date().map(date -> " on " + date).orElse("")
                + ", so each backup uploads all data again. Let lifecycle rules expire only noncurrent versions, and let the retention rule"
                + " delete backups. Ceph also announces rules for noncurrent versions: if no rule of the bucket"
                + " expires current objects, "
                + (expiry.rule().isPresent() ? "" : "give the rule an id and ")
                + "set s3-ignored-lifecycle-rule to that id.";
    }

    /** Ends a series whose unfinished member may never finish. No piece is removed meanwhile, so those of further members would stay too. */
    private Optional<String> whyPinned(State state) throws IOException {
        for (SeriesMarkName.Member member : state.members()) {
            if (!state.decided().contains(member.id())
                    && repository.stat(new BackupNames(member.id()).manifest()).isEmpty()
                    && mayNeverEnd(member)) {
                String name = member.id().clientId();
                // A copy of this node may be writing it, so only an operator may abort it.
                warnings.accept(
                        "The unfinished backup " + name + " keeps the unused data of its series from being removed,"
                                + " so this backup begins a new series. Unless another process is still writing " + name
                                + ", send "
                                + new AbandonedBackupCheck(repository, member.id()).abortRequest(context));
                return Optional.of("has the unfinished backup " + name + ", which may never end");
            }
        }
        return Optional.empty();
    }

    private boolean mayNeverEnd(SeriesMarkName.Member member) throws IOException {
        if (repository
                .locks()
                .readOrMalformed(member.id())
                .flatMap(StoredLock::lock)
                .filter(isOfUnknownJob)
                .isPresent()) {
            return true;
        }
        // The lock file of this backup was just written, so it tells the current time of the store.
        Optional<Instant> now = repository.modifiedAt(new RepositoryFileName.LockName(id));
        return now.isPresent()
                && new AbandonedBackupCheck(repository, member.id())
                        .since(Optional.of(member.series()), now.get())
                        .isPresent();
    }

    /** Tells why a backup must not reuse the pieces of a series. */
    private Optional<String> whyUnsafe(State state) throws IOException {
        if (state.isDamaged()) {
            return Optional.of("has a damaged backup");
        }
        // The lock file tells the store's time and the bucket's Object Lock period. This node's clock does not matter.
        RepositoryFileName lock = new RepositoryFileName.LockName(id);
        Optional<Instant> end = state.lockedUntil();
        Optional<Instant> now = end.isPresent() ? repository.modifiedAt(lock) : Optional.empty();
        if (end.isEmpty() || now.isEmpty()) {
            return Optional.empty();
        }
        Instant needed = now.get().plus(Duration.between(now.get(), end.get()).dividedBy(2));
        return new Series(repository, state.series())
                        .lockedUntil()
                        .filter(until -> !until.isBefore(needed))
                        .isPresent()
                ? Optional.empty()
                : Optional.of("is locked for less than half the period of the bucket");
    }
}
