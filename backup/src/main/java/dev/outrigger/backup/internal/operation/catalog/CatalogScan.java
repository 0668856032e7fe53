package dev.outrigger.backup.internal.operation.catalog;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.ManifestName;
import dev.outrigger.backup.internal.format.names.VerificationRecordName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.BackupSummaries;
import dev.outrigger.backup.internal.repository.BackupSummary;
import dev.outrigger.backup.internal.repository.BackupSummary.Detail;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.VerificationHistory;
import dev.outrigger.backup.internal.store.StoredObject;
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

    private final ManifestBatchReader reader;
    private final BackupSummaries summaries;
    private final Observer retention;
    private final Predicate<CatalogPosition> wanted;
    private final int limit;

    private final PriorityQueue<Found> page = new PriorityQueue<>(ORDER.reversed()); // the last of the page first
    private final List<Listed> batch = new ArrayList<>();
    private final Deque<Described> described = new ArrayDeque<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicReference<IOException> lastFailure = new AtomicReference<>();

    private int manifests;
    private boolean truncated;

    /**
     * @param retention receives the backups that it needs, whatever the page
     * @param wanted accepts the positions that may be on the page
     * @param limit the largest number of backups on the page
     */
    CatalogScan(BackupRepository repository, Observer retention, Predicate<CatalogPosition> wanted, int limit) {
        this.reader = repository.listedManifests();
        this.summaries = repository.summaries();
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

        /** Any thread may call this. */
        default Detail detail(BackupId id) {
            return Detail.CONTENTS;
        }

        default void add(Found found) {}
    }

    /** The objects of a backup: its manifest, the restores that use it, and the results of its verifications. */
    record Listed(BackupId id, StoredObject manifest, List<MarkerName> restores, VerificationHistory results) {
        ManifestBatchReader.Entry entry() {
            return ManifestBatchReader.Entry.of(id, manifest);
        }
    }

    /**
     * @param summary empty while only the position is known, and if the manifest is corrupt or unread
     * @param error why the store has not returned the manifest
     */
    record Found(Listed listed, CatalogPosition position, Optional<BackupSummary> summary, Optional<String> error) {
        static Found of(Listed listed, BackupSummary summary) {
            CatalogPosition position =
                    new CatalogPosition(Optional.of(summary.contents().time()), listed.id());
            return new Found(listed, position, Optional.of(summary), Optional.empty());
        }

        static Found withoutSummary(Listed listed, Optional<Instant> timestamp, Optional<String> error) {
            return new Found(listed, new CatalogPosition(timestamp, listed.id()), Optional.empty(), error);
        }

        /** Tells whether nothing more needs to be read to show the backup. */
        private boolean isComplete() {
            return summary.map(BackupSummary::isLockKnown)
                    .orElse(position.timestamp().isEmpty());
        }
    }

    /**
     * The result of a scan.
     *
     * @param backups with their summaries, the newest first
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
        List<Found> incomplete = new ArrayList<>();
        for (Found found : page) {
            Found known = found.isComplete() || found.summary().isPresent()
                    ? found
                    : cached(found.listed()).orElse(found);
            (known.isComplete() ? backups : incomplete).add(known);
        }
        int earlier = failures.get();
        reader.map(incomplete, found -> found.listed().entry(), found -> read(found.listed(), found.summary(), true))
                .forEach(read -> read.ifPresent(backups::add));
        requireOneRead(failures.get() - earlier, page.size());
        backups.forEach(found -> found.summary().ifPresent(summaries::keep));
        return new Page(backups.stream().sorted(ORDER).toList(), failures.get() == 0, last);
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
                add(new Listed(backup.id, manifest, backup.restores, results));
            }
        }
    }

    private void add(Listed listed) throws IOException {
        BackupSummaries.Known known = summaries.known(listed.entry(), listed.results());
        if (known.isTombstone() || (listed.results().hasBadResult() && reader.isKnownTombstone(listed.entry()))) {
            return;
        }
        manifests++;
        if (known.isCorrupt() || (known.timestamp().isPresent() && !retention.needs(listed.id()))) {
            add(Found.withoutSummary(listed, known.timestamp(), Optional.empty()));
        } else {
            cached(listed).ifPresentOrElse(this::add, () -> batch.add(listed));
        }
        if (batch.size() == BATCH) {
            readBatch();
        }
    }

    private void readBatch() throws IOException {
        reader.map(batch, Listed::entry, listed -> read(listed, Optional.empty(), false))
                .forEach(read -> read.ifPresent(this::add));
        batch.clear();
    }

    private void add(Found found) {
        if (retention.needs(found.listed().id())) {
            found.summary().ifPresent(summaries::keep);
        }
        retention.add(found);
        if (wanted.test(found.position())) {
            page.add(found);
            if (page.size() > limit) {
                page.remove();
                truncated = true;
            }
        }
    }

    private Optional<Found> cached(Listed listed) {
        return summaries
                .cached(listed.entry(), listed.results(), retention.detail(listed.id()))
                .map(summary -> Found.of(listed, summary));
    }

    /** Reads what is not known of a backup yet. Returns empty for a tombstone. */
    private Optional<Found> read(Listed listed, Optional<BackupSummary> known, boolean isOnPage) throws IOException {
        try {
            Optional<BackupSummary> summary = known.isPresent()
                    ? known
                    : summaries.read(listed.entry(), listed.results(), retention.detail(listed.id()));
            return summary.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Found.of(listed, isOnPage ? summaries.withLock(summary.get()) : summary.get()));
        } catch (BadManifestException e) {
            summaries.noteCorrupt(listed.entry(), listed.results());
            return Optional.of(Found.withoutSummary(listed, Optional.empty(), Optional.empty()));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            failures.incrementAndGet();
            lastFailure.set(e);
            return Optional.of(
                    Found.withoutSummary(listed, Optional.empty(), Optional.of(RepositoryFactory.describe(e))));
        }
    }
}
