package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The backups of one writer, in the order that a node gives them. Unlike a node, it also finds those that the index lacks, as in a copy of
 * a location. Used by one thread; reads several manifests at once, on other threads.
 */
final class WriterHistory {

    /** Parsing a manifest needs several times its length in memory. */
    private static final int HEAP_BYTES_PER_MANIFEST_BYTE = 32;

    private final BackupRepository repository;
    private final StoredManifests unchecked;
    private final WriterName writer;
    private final WriterListing listing;

    /** What became of the index entries that have no backup, by their sequence numbers. */
    private final NavigableMap<Long, String> gaps = new ConcurrentSkipListMap<>();

    /** Interns the lists of tables. Otherwise a thousand backups of a thousand tables would hold a million names. */
    private final Map<List<TableName>, List<TableName>> tableLists = new ConcurrentHashMap<>();

    private List<WriterHistoryEntry> backups = List.of();

    private WriterHistory(
            BackupRepository repository, StoredManifests unchecked, WriterName writer, WriterListing listing) {
        this.repository = repository;
        this.unchecked = unchecked;
        this.writer = writer;
        this.listing = listing;
    }

    static WriterHistory read(OpenLocation at, WriterName writer) throws IOException {
        BackupRepository repository = at.repository();
        WriterHistory history = new WriterHistory(
                repository, at.withoutKey().manifests(), writer, WriterListing.read(repository, writer));
        history.readManifests();
        return history;
    }

    WriterName writer() {
        return writer;
    }

    WriterListing listing() {
        return listing;
    }

    /** Returns the backups, the newest first. */
    List<WriterHistoryEntry> backups() {
        return backups;
    }

    /** Describes the later index entries that have no backup, such as unfinished or deleted ones, the newest first. */
    List<String> gapsAfter(WriterHistoryEntry backup) {
        return List.copyOf(
                gaps.tailMap(backup.sequence(), false).descendingMap().values());
    }

    private void readManifests() throws IOException {
        List<BackupId> ids = new ArrayList<>(listing.index().keySet());
        ids.addAll(listing.unindexed());
        long fitting = Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_MANIFEST_BYTE / listing.largestManifestBytes();
        backups = repository.requests().atMost(fitting).map(ids, this::readBackup).stream()
                .flatMap(Optional::stream)
                .sorted(WriterHistoryEntry.NEWEST_FIRST)
                .toList();
    }

    private Optional<WriterHistoryEntry> readBackup(BackupId id) throws IOException {
        listing.manifestBytes(id).ifPresent(bytes -> repository.manifests().expectLength(id, bytes));
        Long sequence = listing.index().get(id);
        return sequence == null ? readUnindexed(id) : readIndexed(id, sequence);
    }

    private Optional<WriterHistoryEntry> readIndexed(BackupId id, long sequence) throws IOException {
        StoredManifests manifests = repository.manifests();
        StoredManifests.WithLock stored;
        try {
            // A backup whose manifest was listed has ended, so there is no need to read its lock.
            stored = listing.hasManifest(id)
                    ? new StoredManifests.WithLock(false, manifests.readOrMalformed(id))
                    : manifests.readWithLock(id);
        } catch (BadManifestException e) {
            // Uses the tables of a manifest despite a bad signature. They can only add objections to a later backup.
            return Optional.of(unchecked
                    .readableBackup(id)
                    .map(found -> backup(found, sequence, true, Optional.of(e)))
                    .orElseGet(() -> WriterHistoryEntry.unreadable(id, sequence, true, e)));
        }
        if (stored.isAbsent()) {
            // The manifest is lost: a lock precedes the index entry, and stays until there is a manifest or tombstone.
            BadManifestException missing = new BadManifestException("The manifest " + new BackupNames(id).manifest()
                    + " of backup " + id.clientId() + " is missing. " + BadManifestException.Kind.MALFORMED.remedy());
            return Optional.of(WriterHistoryEntry.unreadable(id, sequence, true, missing));
        }
        Optional<Manifest> manifest = stored.manifest();
        if (manifest.filter(found -> found.status().isBackup()).isEmpty()) {
            gaps.put(
                    sequence,
                    id.clientId() + " "
                            + manifest.map(TombstoneDetails::describe).orElse("is unfinished"));
            return Optional.empty();
        }
        return own(manifest.get(), true, Optional.empty());
    }

    private Optional<WriterHistoryEntry> readUnindexed(BackupId id) throws IOException {
        try {
            return repository
                    .manifests()
                    .readOrMalformed(id)
                    .flatMap(manifest -> own(manifest, false, Optional.empty()));
        } catch (BadManifestException refusal) {
            try {
                return unchecked.readOrMalformed(id).flatMap(manifest -> own(manifest, false, Optional.of(refusal)));
            } catch (BadManifestException e) {
                // An unreadable manifest without data files counts as a tombstone.
                return listing.hasData(id)
                        ? Optional.of(WriterHistoryEntry.unreadable(id, WriterHistoryEntry.UNKNOWN, false, refusal))
                        : Optional.empty();
            }
        }
    }

    private Optional<WriterHistoryEntry> own(
            Manifest manifest, boolean isIndexed, Optional<BadManifestException> refusal) {
        return manifest.origin()
                .filter(origin ->
                        manifest.status().isBackup() && origin.writer().equals(writer))
                .map(BackupOrigin::sequence)
                .map(sequence -> backup(manifest, sequence, isIndexed, refusal));
    }

    private WriterHistoryEntry backup(
            Manifest manifest, long sequence, boolean isIndexed, Optional<BadManifestException> refusal) {
        BackupContents read = BackupContents.of(manifest);
        BackupContents contents = read.withTables(shared(read.tables()));
        List<TableName> failed = shared(manifest.tableNames(TableStatus.FAILED));
        return new WriterHistoryEntry(manifest.id(), sequence, isIndexed, Optional.of(contents), failed, refusal);
    }

    private List<TableName> shared(List<TableName> tables) {
        return tableLists.computeIfAbsent(tables, same -> same);
    }
}
