package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName.Outcome;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.BackupSummaries;
import dev.outrigger.backup.internal.repository.BackupSummary;
import dev.outrigger.backup.internal.repository.BackupSummary.Detail;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.VerificationRecords;
import dev.outrigger.backup.internal.repository.WriterIndex;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backups of one writer at a location, by its index: what a deletion decides from, and what the list of backups explains. Used by one
 * thread, once; reads several manifests at once, on other threads.
 */
public final class WriterBackups {

    private final BackupContext context;
    private final BackupRepository repository;
    private final WriterName writer;
    private final WriterIndex index;
    private final ManifestBatchReader manifests;
    private final BackupSummaries summaries;
    private final boolean usesCache;
    private final VerificationRecords verifications;
    private final List<WriterBackup> backups = new ArrayList<>();

    private final List<Listed> unused = new ArrayList<>();

    /** Whether each series with an unverified backup was marked as damaged when the backups were read. */
    private final Map<SeriesId, Boolean> marks = new ConcurrentHashMap<>();

    private final NavigableMap<Long, SeriesMarkName.Member> membersBySequence = new ConcurrentSkipListMap<>();

    /** One unverified backup of each series that has any. */
    private final Map<SeriesId, BackupId> unverifiedIn = new ConcurrentHashMap<>();

    private Optional<DroppedTables> dropped = Optional.empty();

    private DataLossHistory losses = DataLossHistory.NONE;

    private List<ChangeRecordName> changes = List.of();

    /** The results of verifications when the backups were read. */
    private Map<BackupId, VerificationHistory> results = Map.of();

    private List<Listed> listed = List.of();
    private Detail detail = Detail.TABLES;
    private boolean isRefreshed;

    /** The summaries that have come from the cache, and were not read afresh since. */
    private Map<Listed, BackupSummary> unconfirmed = new HashMap<>();

    private record Listed(WriterIndexEntry entry, ManifestBatchReader.Entry manifest) {}

    /** Reads each manifest afresh. */
    public WriterBackups(BackupContext context, BackupRepository repository, WriterName writer) {
        this(context, repository, writer, false);
    }

    /** Returns a reader of this node's writer that reads only what the cache lacks. */
    public static WriterBackups cached(BackupContext context, BackupRepository repository) {
        return cached(context, repository, context.writer());
    }

    /** Returns a reader that reads only what the cache lacks. A deletion must read afresh what it deletes, and what it relies on. */
    public static WriterBackups cached(BackupContext context, BackupRepository repository, WriterName writer) {
        return new WriterBackups(context, repository, writer, true);
    }

    private WriterBackups(BackupContext context, BackupRepository repository, WriterName writer, boolean usesCache) {
        this.context = context;
        this.repository = repository;
        this.writer = writer;
        this.index = repository.index();
        this.manifests = repository.listedManifests();
        this.summaries = repository.summaries();
        this.usesCache = usesCache;
        this.verifications = repository.verifications();
    }

    /**
     * Reads all backups, without the copies of tables that were dropped on purpose.
     *
     * @return ascending by sequence number and id
     * @throws BadManifestException if a manifest is malformed or has a wrong signature
     * @throws IOException if the store fails
     */
    public List<WriterBackup> read() throws IOException, BadManifestException {
        return readFor(Optional.empty());
    }

    /** Reads all backups with what a rule needs to decide. A calendar or an age costs one more request for each backup. */
    public List<WriterBackup> readFor(Optional<RetentionRule> rule) throws IOException, BadManifestException {
        // The index is read afterwards, so that it has each existing backup that a declaration names.
        dropped = Optional.of(DroppedTables.read(repository, writer, any -> true));
        List<WriterIndexEntry> entries = index.entries(writer);
        Set<BackupId> ids = entries.stream().map(WriterIndexEntry::id).collect(Collectors.toSet());
        // The losses are read after the index, since a hold concerns the backups that follow it.
        repository.requests().all(this::readLosses, () -> results = verifications.of(ids));
        list(entries);
        boolean needsTimes = rule.map(RetentionRule::widest)
                .filter(widest ->
                        widest.calendar().isPresent() || widest.minAge().isPresent())
                .isPresent();
        detail = needsTimes ? Detail.STORED_AT : Detail.TABLES;
        return readManifests(usesCache);
    }

    /** Reads only the index and the manifests, which takes three round trips in place of nine. No deletion may decide from this. */
    public List<BackupSummary> readSizes() throws IOException, BadManifestException {
        list(index.entries(writer));
        return List.copyOf(readSummaries(usesCache).values());
    }

    private void list(List<WriterIndexEntry> entries) throws IOException {
        Function<BackupId, ManifestBatchReader.Entry> versions =
                manifests.listById(entries.stream().map(WriterIndexEntry::id).collect(Collectors.toSet()));
        listed = entries.stream()
                .map(entry -> new Listed(entry, versions.apply(entry.id())))
                .toList();
    }

    /**
     * Reads the manifests of some backups again if they came from the cache. If one differs, reads all again. For the deletion protocol, the first
     * reading then counts only as a pause.
     */
    public List<WriterBackup> readAfresh(Set<BackupId> ids) throws IOException, BadManifestException {
        List<Listed> wanted = listed.stream()
                .filter(each -> unconfirmed.containsKey(each)
                        && ids.contains(each.entry().id()))
                .toList();
        Map<Listed, BackupSummary> fresh = new ConcurrentHashMap<>();
        readAllInto(fresh, wanted);
        boolean isSame = wanted.stream().allMatch(each -> isSame(fresh.get(each), unconfirmed.remove(each)));
        return isSame ? known() : readManifests(false);
    }

    /** A copy of a manifest can have the same version, and a later time at the store. */
    private boolean isSame(@Nullable BackupSummary fresh, @Nullable BackupSummary cached) {
        return fresh != null
                && cached != null
                && fresh.contents().equals(cached.contents())
                && (detail != Detail.STORED_AT || fresh.storedAt().equals(cached.storedAt()));
    }

    /** Returns the backups of which this reader knows only what the cache has. */
    public Set<BackupId> unconfirmed() {
        return unconfirmed.keySet().stream().map(each -> each.entry().id()).collect(Collectors.toSet());
    }

    private List<WriterBackup> readManifests(boolean fromCache) throws IOException, BadManifestException {
        Map<Listed, BackupSummary> found = readSummaries(fromCache);
        readMarks(found);
        backups.clear();
        unused.clear();
        membersBySequence.clear();
        for (Listed each : listed) {
            backup(each.entry(), Optional.ofNullable(found.get(each)))
                    .ifPresentOrElse(backups::add, () -> unused.add(each));
        }
        if (!listed.isEmpty()) {
            unused.remove(listed.getLast()); // The next backup needs a greater number.
        }
        readChanges(); // After the manifests, since a backup writes its change records before it commits.
        return known();
    }

    private Map<Listed, BackupSummary> readSummaries(boolean fromCache) throws IOException, BadManifestException {
        Map<Listed, BackupSummary> found = new ConcurrentHashMap<>();
        List<Listed> unread = new ArrayList<>();
        for (Listed each : listed) {
            VerificationHistory checks = checks(each.entry().id());
            // After a bad result, the manifest is read each time, because damage changes no version.
            summaries
                    .cached(each.manifest(), checks, detail)
                    .filter(any -> fromCache && !checks.hasBadResult())
                    .ifPresentOrElse(summary -> found.put(each, summary), () -> unread.add(each));
        }
        unconfirmed = new HashMap<>(found);

        unread.removeIf(each -> manifests.isKnownTombstone(each.manifest()));
        readAllInto(found, unread);
        return found;
    }

    private void readAllInto(Map<Listed, BackupSummary> found, List<Listed> unread)
            throws IOException, BadManifestException {
        Optional<BadManifestException> malformed =
                manifests.map(unread, Listed::manifest, each -> readInto(found, each)).stream()
                        .flatMap(Optional::stream)
                        .findFirst();
        if (malformed.isPresent()) {
            throw malformed.get();
        }
    }

    private Optional<BadManifestException> readInto(Map<Listed, BackupSummary> found, Listed backup)
            throws IOException {
        try {
            Optional<BackupSummary> read = summaries.readOrMalformed(
                    backup.manifest(), checks(backup.entry().id()), detail);
            read.ifPresent(summaries::keep);
            read.ifPresent(summary -> found.put(backup, summary));
            return Optional.empty();
        } catch (BadManifestException e) {
            return Optional.of(e);
        }
    }

    private void readMarks(Map<Listed, BackupSummary> found) throws IOException {
        List<SeriesId> series = listed.stream()
                .flatMap(each -> Stream.ofNullable(found.get(each)))
                .map(BackupSummary::contents)
                .flatMap(backup -> checks(backup.id()).unverifiedSeries(backup).stream())
                .distinct()
                .toList();
        repository
                .requests()
                .forEach(series, each -> marks.put(each, repository.pieces().isDamaged(each)));
    }

    private VerificationHistory checks(BackupId id) {
        return results.getOrDefault(id, VerificationHistory.NONE);
    }

    /**
     * Tells people when a rule may delete each backup. Reads no manifest, so no deletion may decide from this. The cache
     * has the store's time of a manifest by its ETag, so the date can be an old one.
     *
     * @param entries the index of the writer
     * @param existing the summaries of the backups that exist
     */
    public Map<BackupId, String> describe(
            Optional<RetentionRule> rule,
            List<WriterIndexEntry> entries,
            Map<BackupId, VerificationHistory> knownResults,
            Map<BackupId, BackupSummary> existing)
            throws IOException {
        // Without a rule, no text depends on the tables.
        Set<String> tables = existing.values().stream()
                .filter(any -> rule.isPresent())
                .flatMap(summary -> summary.contents().tables().stream())
                .distinct()
                .map(TableName::encoded)
                .collect(Collectors.toSet());
        dropped = Optional.of(DroppedTables.read(repository, writer, name -> tables.contains(name.table())));
        results = knownResults;
        if (rule.isPresent()) {
            readLosses();
            readChanges();
        }
        for (WriterIndexEntry entry : entries) {
            backup(entry, Optional.ofNullable(existing.get(entry.id()))).ifPresent(backups::add);
        }
        RetentionText text = new RetentionText(context.adminApi().get(), repository.location());
        // A list knows the ages only where they tell whether an earlier rule keeps a backup.
        Map<BackupId, RetentionDecision> decisions =
                rule.filter(RetentionRule::hasShorterAge).isPresent()
                        ? Retention.decideWithAge(rule, known())
                        : Retention.decide(rule, known());
        return decisions.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, decision -> text.describe(decision.getValue())));
    }

    private void readLosses() throws IOException {
        losses = DataLossHistory.read(repository, writer);
    }

    /** Lists the change records, which {@link #known} then applies. A deletion repeats this after it has written its markers. */
    public void readChanges() throws IOException {
        changes = repository.changes().list(writer);
    }

    /** Returns the backups that {@link #read} has found. */
    public List<WriterBackup> known() {
        Map<BackupId, CopyBeforeChange> sound = CopiesBeforeChange.find(changes, backups);
        BackupOwnership ownership = writer.equals(context.writer()) ? context.ownership() : BackupOwnership.OF_ALL;
        if (!isRefreshed && hasForeign(ownership)) {
            isRefreshed = true;
            ownership.refresh();
        }
        boolean hasForeign = hasForeign(ownership);
        return backups.stream()
                .map(backup -> backup.withStanding(ownership.of(
                        backup.contents().stamp(), backup.contents().time(), hasForeign)))
                .map(backup -> backup.withCopyBeforeChange(Optional.ofNullable(sound.get(backup.id()))))
                .map(dropped.orElseThrow()::removeFrom)
                .map(backup -> backup.withLosses(losses))
                .toList();
    }

    private boolean hasForeign(BackupOwnership ownership) {
        return backups.stream()
                .map(WriterBackup::contents)
                .anyMatch(backup -> ownership.isForeign(backup.stamp(), backup.time()));
    }

    /** Returns a backup of which somebody has found damage since the backups were read. */
    public Optional<BackupId> damagedSinceRead() throws IOException {
        List<Map.Entry<SeriesId, BackupId>> unmarked = unverifiedIn.entrySet().stream()
                .filter(series -> !marks.getOrDefault(series.getKey(), false))
                .toList();
        int marked = repository
                .requests()
                .map(unmarked, series -> repository.pieces().isDamaged(series.getKey()))
                .indexOf(true);
        if (marked >= 0) {
            return Optional.of(unmarked.get(marked).getValue());
        }
        return verifications.of(backups.stream().map(WriterBackup::id).collect(Collectors.toSet())).values().stream()
                .flatMap(now -> now.results().stream())
                .filter(name -> name.outcome() == Outcome.DAMAGED)
                .filter(name -> !checks(name.id()).results().contains(name))
                .map(VerificationRecordName::id)
                .min(Comparator.naturalOrder());
    }

    /** Returns the newest backup that is not known to be damaged. Reads no other manifest than is necessary. */
    public Optional<BackupId> newestGood() throws IOException {
        return newestGood(any -> true);
    }

    /** Returns the newest of some backups that is not known to be damaged. */
    public Optional<BackupId> newestGood(Predicate<BackupContents> wanted) throws IOException {
        List<WriterIndexEntry> entries = index.entries(writer);
        for (int i = entries.size() - 1; i >= 0; i--) {
            WriterIndexEntry entry = entries.get(i);
            Optional<BackupContents> backup =
                    repository.manifests().readableBackup(entry.id()).map(BackupContents::of);
            if (backup.isPresent()
                    && backup.get().isIndexedAs(writer, entry)
                    && wanted.test(backup.get())
                    && !verifications.of(entry.id()).isDamaged()) {
                return Optional.of(entry.id());
            }
        }
        return Optional.empty();
    }

    /** Returns the newest incremental backup, after the backups were read. */
    public Optional<SeriesMarkName.Member> newestMember() {
        return membersBySequence.isEmpty()
                ? Optional.empty()
                : Optional.of(membersBySequence.lastEntry().getValue());
    }

    /** Returns the backups with all their tables, after they were read. */
    List<WriterBackup> withDroppedTables() {
        return List.copyOf(backups);
    }

    /** Returns the backups that have a copy of a table, dropped or not, after they were read. */
    List<BackupId> copies(TableName table) {
        return backups.stream()
                .filter(backup -> backup.tables().contains(table))
                .map(WriterBackup::id)
                .toList();
    }

    private Optional<WriterBackup> backup(WriterIndexEntry entry, Optional<BackupSummary> stored) throws IOException {
        Optional<BackupSummary> found =
                stored.filter(summary -> summary.contents().isIndexedAs(writer, entry));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        BackupSummary summary = found.get();
        Optional<SeriesId> series = summary.contents().series();
        series.ifPresent(id -> membersBySequence.put(entry.sequence(), new SeriesMarkName.Member(id, entry.id())));
        VerificationHistory checks = checks(entry.id());
        Optional<SeriesId> unverified = checks.unverifiedSeries(summary.contents());
        boolean suspect = unverified.isPresent() && isDamaged(unverified.get(), entry.id());
        return Optional.of(new WriterBackup(
                summary.contents(),
                summary.sizes(),
                checks,
                suspect ? Optional.empty() : summary.damagedTables(),
                suspect,
                summary.storedAt(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BackupOwnership.Standing.OWN));
    }

    private boolean isDamaged(SeriesId series, BackupId unverified) throws IOException {
        unverifiedIn.merge(series, unverified, BinaryOperator.minBy(Comparator.naturalOrder()));
        if (!marks.containsKey(series)) {
            marks.putIfAbsent(series, repository.pieces().isDamaged(series));
        }
        return marks.getOrDefault(series, true);
    }

    /** Removes the declarations about dropped tables of which no copy is left. */
    public void removeUnusedDeclarations(Set<BackupId> deleted) throws IOException {
        Set<BackupId> existing = backups.stream()
                .map(WriterBackup::id)
                .filter(id -> !deleted.contains(id))
                .collect(Collectors.toSet());
        if (dropped.isPresent()) {
            dropped.get().removeUnused(existing);
        }
    }

    /** Removes the index entries of backups that did not exist when they were read, unless they are being written or exist by now. */
    public void removeUnusedEntries() throws IOException {
        manifests.map(unused, Listed::manifest, each -> {
            boolean isKnownTombstone = manifests.isKnownTombstone(each.manifest());
            if (!repository.manifests().isLockedOrMayExist(each.entry().id(), isKnownTombstone)) {
                index.remove(each.entry());
            }
            return each;
        });
    }
}
