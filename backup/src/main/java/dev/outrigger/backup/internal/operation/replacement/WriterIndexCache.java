package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.BackupContents;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.StoreException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The backups in the index of one writer at one location. Reads each manifest only once, so that the scan before each backup costs one listing. It
 * may therefore still have a backup that was deleted, so no deletion may rely on it. Used by one thread at a time.
 */
final class WriterIndexCache {

    static final Comparator<BackupEntry> NEWEST_FIRST =
            Comparator.comparing(backup -> backup.contents().orElseThrow(), BackupContents.NEWEST_FIRST);

    private final WriterName writer;

    /** The backup of each index entry that was read; empty for a tombstone. */
    private final Map<WriterIndexEntry, Optional<BackupEntry>> known = new ConcurrentHashMap<>();

    /** Interns the lists of tables. Otherwise a thousand backups of a thousand tables would need a million names. */
    private final Map<List<TableName>, List<TableName>> tableLists = new ConcurrentHashMap<>();

    private final Set<WriterIndexEntry> unreadable = ConcurrentHashMap.newKeySet();
    private List<WriterIndexEntry> index = List.of();
    private boolean hasRead;

    WriterIndexCache(WriterName writer) {
        this.writer = writer;
    }

    /** Returns the backups that can be read, the newest first. */
    List<BackupEntry> read(BackupRepository repository) throws IOException {
        index = repository.index().entries(writer);
        known.keySet().retainAll(Set.copyOf(index));
        unreadable.clear();
        tableLists.clear();
        backups().forEach(backup -> tableLists.putIfAbsent(backup.tables(), backup.tables()));
        List<WriterIndexEntry> unknown =
                index.stream().filter(entry -> !known.containsKey(entry)).toList();
        ManifestBatchReader manifests = repository.listedManifests();
        // Before each backup, only the previous one is new. That is not worth a listing.
        Function<BackupId, ManifestBatchReader.Entry> listed = manifests.listById(
                unknown.size() == 1 && hasRead
                        ? List.of()
                        : unknown.stream().map(WriterIndexEntry::id).toList());
        manifests.map(unknown, entry -> listed.apply(entry.id()), entry -> {
            read(repository, entry, listed.apply(entry.id()));
            return entry;
        });
        hasRead = true;
        return backups().sorted(NEWEST_FIRST).toList();
    }

    private Stream<BackupEntry> backups() {
        return known.values().stream().flatMap(Optional::stream);
    }

    private void read(BackupRepository repository, WriterIndexEntry entry, ManifestBatchReader.Entry listed)
            throws IOException {
        try {
            Optional<Manifest> manifest = repository.listedManifests().readOrMalformed(listed);
            if (manifest.isPresent()) {
                known.put(
                        entry,
                        asBackup(repository, manifest)
                                .filter(backup ->
                                        backup.contents().orElseThrow().isIndexedAs(writer, entry))
                                .map(backup ->
                                        backup.withTables(tableLists.computeIfAbsent(backup.tables(), same -> same))));
            }
        } catch (BadManifestException e) {
            unreadable.add(entry);
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                throw e;
            }
            unreadable.add(entry);
        }
    }

    /** Returns empty for a tombstone. */
    static Optional<BackupEntry> asBackup(BackupRepository repository, Optional<Manifest> manifest) {
        return manifest.filter(found -> found.status().isBackup())
                .map(found -> BackupEntry.of(found, repository.location().toString(), Optional.empty()));
    }

    /** Returns the entries whose manifest could not be read last time, the oldest first. */
    List<WriterIndexEntry> unreadable() {
        return index.stream().filter(unreadable::contains).toList();
    }

    /** Lets the next call read some manifests again. */
    void forget(Predicate<BackupId> backups) {
        known.keySet().removeIf(entry -> backups.test(entry.id()));
    }
}
