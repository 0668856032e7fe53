package dev.outrigger.backup.internal.catalog;

import dev.outrigger.backup.internal.context.ShardThreads;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.BackupNames;
import dev.outrigger.backup.internal.names.MarkerName;
import dev.outrigger.backup.internal.names.RepositoryFile;
import dev.outrigger.backup.internal.names.RepositoryFile.ManifestName;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Finds one page of the backups at a location, and all backups of one writer. Reads the names of all objects in one pass, and keeps only what
 * it may return, so any number of backups fits into memory. Used by one thread, once; reads several manifests at once, on other threads.
 */
final class CatalogScan {

    private static final int PARALLEL_READS = 4;
    private static final int BATCH = 100;
    private static final Comparator<Found> ORDER = Comparator.comparing(found -> CatalogPosition.of(found.entry()));

    private final BackupRepository repository;
    private final String location;
    private final CatalogCache cache;
    private final Set<BackupId> own;
    private final Optional<CatalogPosition> after;
    private final int limit;

    private final PriorityQueue<Found> page = new PriorityQueue<>(ORDER.reversed()); // the last of the page first
    private final List<Found> ownEntries = new ArrayList<>();
    private final List<Described> batch = new ArrayList<>();
    private final Deque<Described> described = new ArrayDeque<>();
    private final List<IOException> failures = Collections.synchronizedList(new ArrayList<>());
    private int found;
    private boolean truncated;

    /**
     * @param own the backups of one writer, which are returned whatever the page
     * @param after the position before the page; empty for the first page
     * @param limit the largest number of backups on the page
     */
    CatalogScan(
            BackupRepository repository,
            CatalogCache cache,
            Set<BackupId> own,
            Optional<CatalogPosition> after,
            int limit) {
        this.repository = repository;
        this.location = repository.location().toString();

        this.cache = cache;
        this.own = own;
        this.after = after;
        this.limit = limit;
    }

    /** A backup, the restores that use it, and the results of its verifications. */
    record Found(BackupEntry entry, List<MarkerName> restores, List<VerificationName> results) {}

    /** The objects that describe one backup. */
    private static final class Described {

        private final BackupId id;
        private final List<MarkerName> restores = new ArrayList<>();
        private Optional<StoredObject> manifest = Optional.empty();
        private final List<VerificationName> results = new ArrayList<>();

        private Described(BackupId id) {
            this.id = id;
        }

        private Found with(BackupEntry entry) {
            return new Found(entry.with(results), restores, results);
        }
    }

    /**
     * Reads the names of all objects, and the manifests that are not known yet.
     *
     * @throws IOException if the store fails, or no manifest is readable
     */
    void run() throws IOException {
        repository.forEach(this::add);
        endBefore("");
        readBatch();
        // A single failure concerns one backup. Otherwise the store has failed.
        if (!failures.isEmpty() && failures.size() == found) {
            throw failures.get(0);
        }
    }

    /** Returns the page, the newest first. */
    List<Found> page() {
        return page.stream().sorted(ORDER).toList();
    }

    /** Returns all backups of the writer, in any order. */
    List<Found> ownEntries() {
        return ownEntries;
    }

    /** Tells whether the store has returned all manifests. */
    boolean isComplete() {
        return failures.isEmpty();
    }

    /** Tells whether other backups follow the page. */
    boolean isTruncated() {
        return truncated;
    }

    private void add(RepositoryFile file, StoredObject object) throws IOException {
        if (file instanceof ManifestName manifest) {
            described(manifest.id(), file).manifest = Optional.of(object);
        } else if (file instanceof VerificationName result) {
            described(result.id(), file).results.add(result);
        } else if (file instanceof MarkerName marker && marker.kind() == MarkerName.Kind.RESTORE) {
            described(marker.id(), file).restores.add(marker);
        }
    }

    private Described described(BackupId id, RepositoryFile next) throws IOException {
        endBefore(next.file().value());
        if (described.isEmpty() || !described.element().id.equals(id)) {
            described.push(new Described(id));
        }
        return described.element();
    }

    /** Ends the backups of which no further object follows. Those of {@code b1-cluster-x} can be between those of {@code b1}. */
    private void endBefore(String name) throws IOException {
        while (!described.isEmpty() && !name.startsWith(BackupNames.recordPrefix(described.element().id))) {
            Described backup = described.pop();
            if (mayBeReturned(backup)) {
                batch.add(backup);
            }
            if (batch.size() == BATCH) {
                readBatch();
            }
        }
    }

    /** Skips backups of which the position is known, and that are not on the page. */
    private boolean mayBeReturned(Described backup) {
        if (backup.manifest.isEmpty() || cache.isTombstone(location, backup.manifest.get())) {
            return false;
        }
        Optional<CatalogPosition> position = cache.timestamp(location, backup.manifest.get())
                .map(timestamp -> new CatalogPosition(Optional.of(timestamp), backup.id));
        if (position.isEmpty() || own.contains(backup.id)) {
            return true;
        }
        if (!isAfterCursor(position.get())) {
            return false;
        }
        boolean tooOld = page.size() == limit
                && position.get().compareTo(CatalogPosition.of(page.element().entry())) > 0;
        truncated |= tooOld;
        return !tooOld;
    }

    private boolean isAfterCursor(CatalogPosition position) {
        return after.isEmpty() || position.compareTo(after.get()) > 0;
    }

    private void readBatch() throws IOException {
        found += batch.size();
        List<Callable<Optional<Found>>> work = new ArrayList<>();
        for (Described backup : batch) {
            work.add(() -> read(backup.manifest.orElseThrow(), backup.id).map(backup::with));
        }
        for (Optional<Found> backup : new ShardThreads("list", PARALLEL_READS).runIo(work)) {
            backup.ifPresent(this::addToPage);
        }
        batch.clear();
    }

    private void addToPage(Found found) {
        if (own.contains(found.entry().id())) {
            ownEntries.add(found);
        }
        if (isAfterCursor(CatalogPosition.of(found.entry()))) {
            page.add(found);
            if (page.size() > limit) {
                page.remove();
                truncated = true;
            }
        }
    }

    /** Returns the entry of a backup; empty for a tombstone. */
    private Optional<BackupEntry> read(StoredObject stored, BackupId id) throws IOException {
        Optional<BackupEntry> known = cache.find(location, stored);
        if (known.isPresent()) {
            return known;
        }
        try {
            Optional<Manifest> manifest = repository.manifests().read(id);
            if (manifest.filter(backup -> backup.status().isFinal()).isPresent()) {
                cache.putTombstone(location, stored);
            }
            return manifest.filter(backup -> backup.status().isBackup())
                    .map(backup -> cache.put(location, stored, BackupEntry.of(backup, location)));
        } catch (BadManifestException e) {
            return Optional.of(cache.put(location, stored, BackupEntry.corrupt(id, location)));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            failures.add(e);
            return Optional.of(BackupEntry.corrupt(id, location));
        }
    }
}
