package dev.outrigger.backup.internal.replacement;

import dev.outrigger.backup.internal.catalog.BackupEntry;
import dev.outrigger.backup.internal.context.ShardThreads;
import dev.outrigger.backup.internal.manifest.BadManifestException;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.IndexEntry;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The backups in the index of one writer at one location. Reads each manifest only once, so that the look before each backup costs one
 * listing. It may therefore still have a backup that was deleted, and no deletion decides from it. Used by one thread at a time.
 */
final class IndexedBackups {

    static final Comparator<BackupEntry> NEWEST_FIRST = Comparator.comparingLong(BackupEntry::sequence)
            .thenComparing(BackupEntry::id)
            .reversed();

    private static final int PARALLEL_READS = 4;

    private final WriterName writer;

    /** Empty for a tombstone. */
    private final Map<IndexEntry, Optional<BackupEntry>> known = new ConcurrentHashMap<>();

    /** One instance of each list: a thousand backups of a thousand tables would need a million names. */
    private final Map<List<TableName>, List<TableName>> tableLists = new ConcurrentHashMap<>();

    private final Set<IndexEntry> unreadable = ConcurrentHashMap.newKeySet();
    private List<IndexEntry> index = List.of();

    IndexedBackups(WriterName writer) {
        this.writer = writer;
    }

    /** Returns the backups that can be read, the newest first. */
    List<BackupEntry> read(BackupRepository repository) throws IOException {
        index = repository.index().entries(writer);
        known.keySet().retainAll(Set.copyOf(index));
        unreadable.clear();
        tableLists.clear();
        backups().forEach(backup -> tableLists.putIfAbsent(backup.tables(), backup.tables()));
        List<Callable<IndexEntry>> work = new ArrayList<>();
        for (IndexEntry entry : index) {
            if (!known.containsKey(entry)) {
                work.add(() -> {
                    read(repository, entry);
                    return entry;
                });
            }
        }
        new ShardThreads("list", PARALLEL_READS).runIo(work);
        return backups().sorted(NEWEST_FIRST).toList();
    }

    private Stream<BackupEntry> backups() {
        return known.values().stream().flatMap(Optional::stream);
    }

    private void read(BackupRepository repository, IndexEntry entry) throws IOException {
        try {
            Optional<Manifest> manifest = repository.manifests().readOrMalformed(entry.id());
            if (manifest.isPresent()) {
                known.put(
                        entry,
                        asBackup(repository, manifest)
                                .filter(backup -> backup.writer().equals(Optional.of(writer))
                                        && backup.sequence() == entry.sequence())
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
    List<IndexEntry> unreadable() {
        return index.stream().filter(unreadable::contains).toList();
    }

    /** Lets the next call read some manifests again. */
    void forget(Predicate<BackupId> backups) {
        known.keySet().removeIf(entry -> backups.test(entry.id()));
    }
}
