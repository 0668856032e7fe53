package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.ObjectVersionMap;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.repository.retention.TableSizes;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Finds one page of the backups at a location. Receives the names of the objects in one pass, and selects the page by the timestamps in the
 * cache. So it reads a manifest only if it is new, or if the page or the retention rule needs it and the cache does not have it. Keeps only
 * what it may return, so any number of backups fits into memory. Used by one thread, once; reads several manifests at once, on other threads.
 */
final class CatalogScan implements BackupRepository.Visitor {

    private static final int BATCH = 128;
    private static final Comparator<Found> ORDER = Comparator.comparing(Found::position);

    private final BackupRepository repository;
    private final ManifestBatchReader reader;
    private final String location;
    private final CatalogCache cache;
    private final Observer retention;
    private final Predicate<CatalogPosition> wanted;
    private final int limit;

    private final PriorityQueue<Found> page = new PriorityQueue<>(ORDER.reversed()); // the last of the page first
    private final List<Listed> batch = new ArrayList<>();
    private final Deque<Described> described = new ArrayDeque<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicReference<IOException> lastFailure = new AtomicReference<>();
    private volatile String lastTables = "";
    private int manifests;
    private boolean truncated;

    /**
     * @param retention receives the backups that it needs, whatever the page
     * @param wanted accepts the positions that may be on the page
     * @param limit the largest number of backups on the page
     */
    CatalogScan(
            BackupRepository repository,
            CatalogCache cache,
            Observer retention,
            Predicate<CatalogPosition> wanted,
            int limit) {
        this.repository = repository;
        this.reader = repository.listedManifests();
        this.location = repository.location().toString();
        this.cache = cache;
        this.retention = retention;
        this.wanted = wanted;
        this.limit = limit;
    }

    /** Passes the findings of a scan to {@link RetentionExplainer}. A caller that is not a node has no retention rule, and uses {@link #NONE}. */
    interface Observer {

        Observer NONE = new Observer() {};

        default boolean needs(BackupId id) {
            return false;
        }

        default boolean dependsOnTables(BackupEntry entry) {
            return false;
        }

        default boolean dependsOnStoredTime(Manifest manifest) {
            return false;
        }

        default void add(Found found) {}
    }

    /** The objects of a backup: its manifest, the restores that use it, and the results of its verifications. */
    record Listed(
            BackupId id,
            StoredObject manifest,
            ObjectVersionMap.Key key,
            List<MarkerName> restores,
            VerificationHistory results) {

        ManifestBatchReader.Entry entry() {
            return ManifestBatchReader.Entry.of(id, manifest);
        }
    }

    /** @param content empty while only the position is known */
    record Found(Listed listed, CatalogPosition position, Optional<CachedBackup> content) {

        CachedBackup backup() {
            return content.orElseThrow();
        }
    }

    /**
     * The result of a scan.
     *
     * @param backups with their content, the newest first
     * @param complete whether the store has returned all manifests
     * @param last the end of the page, if other backups follow
     */
    record Page(List<Found> backups, boolean complete, Optional<CatalogPosition> last) {}

    /** The objects of one backup that were listed so far. */
    private static final class Described {

        private final BackupId id;
        private final List<MarkerName> restores = new ArrayList<>();
        private Optional<StoredObject> manifest = Optional.empty();
        private final List<VerificationRecordName> results = new ArrayList<>();

        private Described(BackupId id) {
            this.id = id;
        }
    }

    @Override
    public void visit(RepositoryFileName file, StoredObject object) throws IOException {
        if (file instanceof ManifestName manifest) {
            described(manifest.id(), file).manifest = Optional.of(object);
        } else if (file instanceof VerificationRecordName result) {
            described(result.id(), file).results.add(result);
        } else if (file instanceof MarkerName marker && marker.kind() == MarkerName.Kind.RESTORE) {
            described(marker.id(), file).restores.add(marker);
        }
    }

    /**
     * Returns the page, after all objects were visited.
     *
     * @throws IOException if the store fails, or returns no manifest at all or none of the page
     */
    Page finish() throws IOException {
        endBefore("");
        readBatch();
        requireOneRead(failures.get(), manifests);
        Optional<CatalogPosition> last = truncated ? Optional.of(page.element().position()) : Optional.empty();
        List<Found> backups = new ArrayList<>();
        List<Listed> missing = new ArrayList<>();
        for (Found found : page) {
            Optional<Found> known = found.content().isPresent() ? Optional.of(found) : cached(found.listed());
            known.ifPresentOrElse(backups::add, () -> missing.add(found.listed()));
        }
        int earlier = failures.get();
        backups.addAll(read(missing));
        requireOneRead(failures.get() - earlier, page.size());
        return new Page(backups.stream().map(this::keep).sorted(ORDER).toList(), failures.get() == 0, last);
    }

    /** Throws if all reads have failed, since then the store is at fault. Otherwise a failure concerns only one backup. */
    private void requireOneRead(int failed, int all) throws IOException {
        IOException failure = lastFailure.get();
        if (failure != null && failed > 0 && failed == all) {
            throw failure;
        }
    }

    private Described described(BackupId id, RepositoryFileName next) throws IOException {
        endBefore(next.file().value());
        if (described.isEmpty() || !described.element().id.equals(id)) {
            described.push(new Described(id));
        }
        return described.element();
    }

    /** Adds the backups whose objects have all been listed. The objects of {@code b1-cluster-x} can sort between those of {@code b1}. */
    private void endBefore(String name) throws IOException {
        while (!described.isEmpty() && !name.startsWith(BackupNames.recordPrefix(described.element().id))) {
            Described backup = described.pop();
            if (backup.manifest.isPresent()) {
                StoredObject manifest = backup.manifest.get();
                VerificationHistory results = new VerificationHistory(backup.results);
                add(new Listed(backup.id, manifest, key(manifest, backup.results), backup.restores, results));
            }
        }
    }

    /** Returns the cache key. A failed verification changes it, since tables or the manifest may be damaged without a new object version. */
    private ObjectVersionMap.Key key(StoredObject manifest, List<VerificationRecordName> results) {
        StringBuilder scope = new StringBuilder(location);
        results.stream().filter(name -> !name.outcome().isFine()).forEach(name -> scope.append(name.file()));
        return ObjectVersionMap.Key.of(scope.toString(), manifest);
    }

    private void add(Listed listed) throws IOException {
        Optional<Instant> timestamp = cache.timestamp(listed.key());
        if (timestamp.equals(Optional.of(CatalogCache.TOMBSTONE))
                || (timestamp.isEmpty() && reader.isKnownTombstone(listed.entry()))) {
            return;
        }
        manifests++;
        if (timestamp.equals(Optional.of(CatalogCache.CORRUPT))) {
            add(withoutManifest(listed, Optional.empty()));
        } else if (timestamp.isPresent() && !retention.needs(listed.id())) {
            add(new Found(listed, new CatalogPosition(timestamp, listed.id()), Optional.empty()));
        } else {
            cached(listed).ifPresentOrElse(this::add, () -> batch.add(listed));
        }
        if (batch.size() == BATCH) {
            readBatch();
        }
    }

    private void readBatch() throws IOException {
        read(batch).forEach(this::add);
        batch.clear();
    }

    private void add(Found added) {
        Found found = retention.needs(added.listed().id()) ? keep(added) : added;
        retention.add(found);
        if (wanted.test(found.position())) {
            page.add(found);
            if (page.size() > limit) {
                page.remove();
                truncated = true;
            }
        }
    }

    /** Caches a backup that the page or the rule needs. Others stay out, so that the first scan of a large location does not evict these. */
    private Found keep(Found found) {
        return found.position().timestamp().isEmpty()
                ? found
                : found(found.listed(), cache.put(found.listed().key(), found.backup()));
    }

    private Optional<Found> cached(Listed listed) {
        return cache.find(listed.key()).map(backup -> found(listed, backup));
    }

    /** Reads the manifests, and leaves out tombstones. */
    private List<Found> read(List<Listed> backups) throws IOException {
        return reader.map(backups, Listed::entry, this::read).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Found> read(Listed listed) throws IOException {
        Optional<Manifest> manifest;
        Optional<Instant> lockedUntil;
        Optional<Instant> storedAt;
        try {
            manifest = reader.read(listed.entry());
            lockedUntil = manifest.isPresent() ? repository.lockedUntil(manifest.get()) : Optional.empty();
            storedAt = manifest.filter(retention::dependsOnStoredTime).isPresent()
                    ? repository.modifiedAt(new ManifestName(listed.id()))
                    : Optional.empty();
        } catch (BadManifestException e) {
            // Cache this only if the listed version was read, since that version can be put back from a copy.
            if (repository.stat(listed.manifest().name()).equals(Optional.of(listed.manifest()))) {
                cache.putTimestamp(listed.key(), CatalogCache.CORRUPT);
            }
            return Optional.of(withoutManifest(listed, Optional.empty()));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            failures.incrementAndGet();
            lastFailure.set(e);
            cache.forgetTimestamp(listed.key());
            return Optional.of(withoutManifest(listed, Optional.of(RepositoryFactory.describe(e))));
        }
        if (manifest.isEmpty()) {
            return Optional.empty();
        }
        boolean isBackup = manifest.get().status().isBackup();
        cache.putTimestamp(listed.key(), isBackup ? manifest.get().timestamp() : CatalogCache.TOMBSTONE);
        if (!isBackup) {
            return Optional.empty();
        }
        BackupEntry entry = BackupEntry.of(manifest.get(), location, lockedUntil);
        TableSizes sizes = retention.dependsOnTables(entry) ? TableSizes.of(manifest.get()) : TableSizes.NEGLIGIBLE;
        return Optional.of(found(listed, content(listed, entry).withRetentionFacts(sizes, storedAt)));
    }

    private CachedBackup content(Listed listed, BackupEntry entry) throws IOException {
        VerificationHistory results = retention.dependsOnTables(entry) ? listed.results() : VerificationHistory.NONE;
        CachedBackup backup = CachedBackup.of(entry, repository.verifications().damagedTables(entry.tables(), results));
        // Most backups have the same tables as the one before. Sharing them keeps a batch small in memory.
        String before = lastTables;
        CachedBackup shared = before.equals(backup.tables()) ? backup.sharing(before) : backup;
        lastTables = shared.tables();
        return shared;
    }

    private Found withoutManifest(Listed listed, Optional<String> error) {
        return found(
                listed,
                CachedBackup.of(BackupEntry.withoutManifest(listed.id(), location, error), Optional.of(Set.of())));
    }

    private static Found found(Listed listed, CachedBackup backup) {
        return new Found(listed, CatalogPosition.of(backup.entry()), Optional.of(backup));
    }
}
