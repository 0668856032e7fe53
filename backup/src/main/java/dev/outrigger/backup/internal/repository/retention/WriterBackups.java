package dev.outrigger.backup.internal.repository.retention;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.Stamp;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.IndexEntry;
import dev.outrigger.backup.internal.format.names.InterimName;
import dev.outrigger.backup.internal.format.names.RepositoryFile.ManifestName;
import dev.outrigger.backup.internal.format.names.SeriesFile;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.VerificationName;
import dev.outrigger.backup.internal.format.names.VerificationName.Outcome;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ListedManifests;
import dev.outrigger.backup.internal.repository.VerificationRecords;
import dev.outrigger.backup.internal.repository.WriterIndex;
import dev.outrigger.backup.internal.repository.context.BackupContext;
import dev.outrigger.backup.internal.repository.context.Ownership;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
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

/**
 * The backups of one writer at a location, by its index: what a deletion decides from, and what the list of backups explains. Used by one
 * thread, once; reads several manifests at once, on other threads.
 */
public final class WriterBackups {

    private final BackupContext context;
    private final BackupRepository repository;
    private final WriterName writer;
    private final WriterIndex index;
    private final ListedManifests manifests;
    private final KnownSummaries remembered;
    private final VerificationRecords verifications;
    private final List<WriterBackup> backups = new ArrayList<>();

    /** One instance of each name: a thousand backups of a thousand tables would need a million. */
    private final Map<TableName, TableName> tableNames = new ConcurrentHashMap<>();

    private final Map<BackupId, Stamp> stamps = new ConcurrentHashMap<>();
    private final List<Listed> unused = new ArrayList<>();

    /** Whether each series with an unverified backup was marked as damaged when the backups were read. */
    private final Map<SeriesId, Boolean> marks = new ConcurrentHashMap<>();

    private final NavigableMap<Long, SeriesFile.Member> membersBySequence = new ConcurrentSkipListMap<>();

    /** One such backup of each of these series. */
    private final Map<SeriesId, BackupId> unverifiedIn = new ConcurrentHashMap<>();

    private Optional<DroppedTables> dropped = Optional.empty();

    private Optional<Holds> holds = Optional.empty();

    private List<InterimName> interims = List.of();

    private List<ChangeRecordName> changes = List.of();

    /** The results of verifications when the backups were read. */
    private Map<BackupId, List<VerificationName>> results = Map.of();

    private final Map<StoredObject, Summary> latest = new HashMap<>();
    private List<Listed> listed = List.of();
    private boolean needsTimes;
    private boolean isFresh = true;

    private record Listed(IndexEntry entry, ListedManifests.Entry manifest) {}

    /** Reads each manifest afresh. */
    public WriterBackups(BackupContext context, BackupRepository repository, WriterName writer) {
        this(context, repository, writer, new KnownSummaries());
    }

    /** Reads only the manifests that have changed since they were remembered. Who deletes must call {@link #readAfresh} first. */
    public WriterBackups(
            BackupContext context, BackupRepository repository, WriterName writer, KnownSummaries remembered) {
        this.context = context;
        this.repository = repository;
        this.writer = writer;
        this.index = repository.index();
        this.manifests = repository.listedManifests();
        this.remembered = remembered;
        this.verifications = repository.verifications();
    }

    /**
     * What retention needs to know of a backup.
     *
     * @param tables those that the backup has completely
     * @param damagedTables of which a file is known to be damaged; empty if not all damage is known
     */
    public record Summary(
            Optional<BackupOrigin> origin,
            Optional<SeriesId> series,
            long sizeBytes,
            List<TableName> tables,
            Optional<Set<TableName>> damagedTables,
            boolean partial,
            BackupTimes times) {}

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
        boolean hasCalendar = rule.flatMap(RetentionRule::calendar).isPresent();
        // Before the index, which then has every backup that a declaration names, while it exists.
        dropped = Optional.of(DroppedTables.read(repository, writer, any -> true));
        List<IndexEntry> entries = index.entries(writer);
        Set<BackupId> ids = entries.stream().map(IndexEntry::id).collect(Collectors.toSet());
        // The holds after the index, since a hold is written before the first entry above it.
        repository.requests().all(() -> readHolds(hasCalendar), () -> results = verifications.of(ids));
        Function<BackupId, ListedManifests.Entry> versions = manifests.listById(ids);
        listed = entries.stream()
                .map(entry -> new Listed(entry, versions.apply(entry.id())))
                .toList();
        needsTimes = hasCalendar || rule.flatMap(RetentionRule::minAge).isPresent();
        return readManifests(remembered.get());
    }

    /** Reads the manifests again if some were only remembered. To the protocol, the first reading is then a mere pause. */
    public List<WriterBackup> readAfresh() throws IOException, BadManifestException {
        return isFresh ? known() : readManifests(Map.of());
    }

    private List<WriterBackup> readManifests(Map<StoredObject, Summary> earlier)
            throws IOException, BadManifestException {
        Map<Listed, Summary> found = readSummaries(earlier);
        readMarks(found);
        backups.clear();
        unused.clear();
        membersBySequence.clear();
        for (Listed each : listed) {
            backup(each.entry(), Optional.ofNullable(found.get(each)))
                    .ifPresentOrElse(backups::add, () -> unused.add(each));
        }
        if (!listed.isEmpty()) {
            unused.remove(listed.get(listed.size() - 1)); // The next backup needs a greater number.
        }
        readChanges(); // After the manifests, since a backup writes its change records before it commits.
        return known();
    }

    private Map<Listed, Summary> readSummaries(Map<StoredObject, Summary> earlier)
            throws IOException, BadManifestException {
        Map<Listed, Summary> found = new ConcurrentHashMap<>();
        List<Listed> unread = new ArrayList<>();
        for (Listed each : listed) {
            versionUnlessDamaged(each)
                    .flatMap(version -> Optional.ofNullable(earlier.get(version)))
                    .filter(summary -> !needsTimes || summary.times().stored().isPresent())
                    .ifPresentOrElse(summary -> found.put(each, summary), () -> unread.add(each));
        }
        isFresh = found.isEmpty();
        found.values().forEach(summary -> summary.tables().forEach(name -> tableNames.putIfAbsent(name, name)));
        unread.removeIf(each -> manifests.isKnownTombstone(each.manifest()));
        Optional<BadManifestException> malformed =
                manifests.map(unread, Listed::manifest, each -> readInto(found, each)).stream()
                        .flatMap(Optional::stream)
                        .findFirst();
        if (malformed.isPresent()) {
            remembered.forget();
            throw malformed.get();
        }
        latest.clear();
        found.forEach((each, summary) -> versionUnlessDamaged(each).ifPresent(version -> latest.put(version, summary)));
        return found;
    }

    /** Saves later readers the manifests that were read. */
    public void remember() {
        remembered.replace(Map.copyOf(latest));
    }

    /** A bad result names damaged tables, or the manifest may have rotted without a new version. */
    private Optional<StoredObject> versionUnlessDamaged(Listed backup) {
        return backup.manifest()
                .object()
                .filter(any -> results.getOrDefault(backup.entry().id(), List.of()).stream()
                        .allMatch(name -> name.outcome().isFine()));
    }

    private Optional<BadManifestException> readInto(Map<Listed, Summary> found, Listed backup) throws IOException {
        try {
            // Before the manifest: afterwards, the time could be that of a tombstone which has replaced it.
            Optional<Instant> stored = needsTimes ? storedAt(backup.manifest()) : Optional.empty();
            readSummary(backup.manifest(), stored).ifPresent(summary -> found.put(backup, summary));
            return Optional.empty();
        } catch (BadManifestException e) {
            return Optional.of(e);
        }
    }

    private void readMarks(Map<Listed, Summary> found) throws IOException {
        List<SeriesId> series = listed.stream()
                .filter(each -> !hasPassed(each.entry().id()))
                .flatMap(each -> Optional.ofNullable(found.get(each)).flatMap(Summary::series).stream())
                .distinct()
                .toList();
        repository
                .requests()
                .forEach(series, each -> marks.put(each, repository.pieces().isDamaged(each)));
    }

    private boolean hasPassed(BackupId id) {
        return results.getOrDefault(id, List.of()).stream()
                .anyMatch(name -> name.outcome().isFine());
    }

    /**
     * Tells people when a rule may delete each backup. Reads no manifest, so no deletion may decide from this. The list
     * of backups caches the store's time of a manifest by its ETag, so it can use an old date until a restart.
     *
     * @param entries the index of the writer
     * @param knownResults of verifications
     * @param summaries of the backups that exist
     */
    public Map<BackupId, String> describe(
            Optional<RetentionRule> rule,
            List<IndexEntry> entries,
            Map<BackupId, List<VerificationName>> knownResults,
            Map<BackupId, Summary> summaries)
            throws IOException {
        // Without a rule, no text depends on the tables.
        Set<String> tables = summaries.values().stream()
                .filter(any -> rule.isPresent())
                .map(Summary::tables)
                .flatMap(List::stream)
                .distinct()
                .map(TableName::encoded)
                .collect(Collectors.toSet());
        dropped = Optional.of(DroppedTables.read(repository, writer, name -> tables.contains(name.table())));
        results = knownResults;
        if (rule.isPresent()) {
            readHolds(rule.get().calendar().isPresent());
            readChanges();
        }
        for (IndexEntry entry : entries) {
            backup(entry, Optional.ofNullable(summaries.get(entry.id()))).ifPresent(backups::add);
        }
        return Retention.describe(rule, known(), context.names().get(), repository.location());
    }

    private void readHolds(boolean hasCalendar) throws IOException {
        Holds read = Holds.read(repository, writer);
        holds = Optional.of(read);
        interims = hasCalendar ? read.readInterims() : List.of();
    }

    /** Lists the change records, which {@link #known} then applies. A deletion repeats this after it has written its markers. */
    public void readChanges() throws IOException {
        changes = repository.changes().list(writer);
    }

    /** Returns the backups that {@link #read} has found. */
    public List<WriterBackup> known() {
        Map<BackupId, SoundCopy> sound = SoundCopies.find(changes, backups);
        Ownership ownership = writer.equals(context.writer()) ? context.ownership() : Ownership.OF_ALL;
        boolean hasForeign = backups.stream()
                .anyMatch(backup ->
                        ownership.isForeign(stamp(backup), backup.times().requested()));
        List<WriterBackup> known = backups.stream()
                .map(backup -> backup.withStanding(
                        ownership.of(stamp(backup), backup.times().requested(), hasForeign)))
                .map(backup -> Optional.ofNullable(sound.get(backup.id()))
                        .map(backup::withSoundCopy)
                        .orElse(backup))
                .map(dropped.orElseThrow()::removeFrom)
                .toList();
        return holds.map(read -> read.applyTo(known, interims)).orElse(known);
    }

    private Optional<Stamp> stamp(WriterBackup backup) {
        return Optional.ofNullable(stamps.get(backup.id()));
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
                .flatMap(List::stream)
                .filter(name -> name.outcome() == Outcome.DAMAGED)
                .filter(name -> !results.getOrDefault(name.id(), List.of()).contains(name))
                .map(VerificationName::id)
                .min(Comparator.naturalOrder());
    }

    /** Returns the newest backup that is not known to be damaged. Reads no other manifest than is necessary. */
    public Optional<BackupId> newestGood() throws IOException {
        List<IndexEntry> entries = index.entries(writer);
        for (int i = entries.size() - 1; i >= 0; i--) {
            BackupId id = entries.get(i).id();
            try {
                if (readSummary(new ListedManifests.Entry(id, Optional.empty()), Optional.empty())
                                .filter(isFor(entries.get(i)))
                                .isPresent()
                        && verifications.of(id).stream().noneMatch(name -> name.outcome() == Outcome.DAMAGED)) {
                    return Optional.of(id);
                }
            } catch (BadManifestException e) {
                // An older backup may be good.
            }
        }
        return Optional.empty();
    }

    /** Returns the newest incremental backup, after the backups were read. */
    public Optional<SeriesFile.Member> newestMember() {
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

    private Optional<Instant> storedAt(ListedManifests.Entry manifest) throws IOException, BadManifestException {
        try {
            return repository.modifiedAt(new ManifestName(manifest.id()));
        } catch (StoreException e) {
            if (e.mayConcernOneObject()) {
                readManifest(manifest); // Names the backup, if the store refuses its manifest too.
            }
            throw e;
        }
    }

    /** Returns empty for a tombstone. */
    private Optional<Manifest> readManifest(ListedManifests.Entry manifest) throws IOException, BadManifestException {
        return manifests
                .readOrMalformed(manifest)
                .filter(found -> found.status().isBackup());
    }

    private Optional<Summary> readSummary(ListedManifests.Entry manifest, Optional<Instant> stored)
            throws IOException, BadManifestException {
        Optional<Manifest> backup = readManifest(manifest);
        if (backup.isEmpty()) {
            return Optional.empty();
        }
        List<TableName> tables = backup.get().completedTables().stream()
                .map(table -> tableNames.computeIfAbsent(table.name(), name -> name))
                .toList();
        return Optional.of(new Summary(
                backup.get().origin(),
                backup.get().series(),
                backup.get().fileBytes(),
                tables,
                verifications.damagedTables(tables, results.getOrDefault(manifest.id(), List.of())),
                backup.get().status() == ManifestStatus.PARTIAL,
                new BackupTimes(backup.get().timestamp(), stored)));
    }

    /** Accepts the backup for which an entry was written. */
    private Predicate<Summary> isFor(IndexEntry entry) {
        return summary -> summary.origin()
                .filter(origin -> origin.writer().equals(writer) && origin.sequence() == entry.sequence())
                .isPresent();
    }

    private Optional<WriterBackup> backup(IndexEntry entry, Optional<Summary> stored) throws IOException {
        Optional<Summary> found = stored.filter(isFor(entry));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Summary summary = found.get();
        summary.origin().flatMap(BackupOrigin::stamp).ifPresent(stamp -> stamps.put(entry.id(), stamp));
        summary.series()
                .ifPresent(
                        series -> membersBySequence.put(entry.sequence(), new SeriesFile.Member(series, entry.id())));
        List<VerificationName> own = results.getOrDefault(entry.id(), List.of());
        boolean passed = hasPassed(entry.id());
        boolean suspect = summary.series().isPresent()
                && !passed
                && isDamaged(summary.series().get(), entry.id());
        return Optional.of(new WriterBackup(
                entry.id(),
                entry.sequence(),
                summary.origin().orElseThrow().rule(),
                summary.sizeBytes(),
                summary.tables(),
                own.stream().max(VerificationName.VALIDITY).map(VerificationName::outcome),
                suspect ? Optional.empty() : summary.damagedTables(),
                Optional.empty(),
                Optional.empty(),
                suspect,
                passed,
                summary.partial(),
                summary.times(),
                Optional.empty(),
                Ownership.Standing.OWN));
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

    public boolean hasExpiredHold() {
        return holds.orElseThrow().anyExpired(known());
    }

    /** Removes the holds whose tables were restored and backed up again. */
    public void removeExpiredHolds() throws IOException {
        holds.orElseThrow().removeExpired(known());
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
