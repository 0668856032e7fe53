package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord.LockedTable;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.DataFileName;
import dev.outrigger.backup.internal.format.names.DataFileName.EncryptedArchive;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.ShardDescription;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Removes data files, pieces and locks. Nobody else does. One rule makes that safe: a data file has one owner, and is removed only if that backup can
 * never name it again. So it does not matter how late a removal happens. Each method says why the rule holds for it.
 *
 * <p>A writer removes what it knows to have written. A cleanup uses the {@code collect} methods, which also count the files that they remove. Used by
 * one thread; removes several files at once, on other threads.
 */
public final class FileRemoval {

    private static final int MAX_OWNERLESS = 1_000;

    private final ObjectStore store;
    private final ManifestSigner signer;
    private final JobControl control;

    private final List<ObjectName> ownerless = new ArrayList<>();
    private final LongAdder files = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private int unfinishedWrites;

    FileRemoval(ObjectStore store, ManifestSigner signer, JobControl control) {
        this.store = store;
        this.signer = signer;
        this.control = control;
    }

    /** Removes files of the caller's attempt at a backup, which will not commit them. No other attempt uses their names. */
    public void removeOwn(List<ObjectName> names) throws IOException {
        store.removeUnfinished(names);
        inOrder(names, step -> delete(store, step, JobControl.NONE, name -> {}));
    }

    /**
     * Removes the files that the caller's lock names and its backup does not, and then the lock.
     *
     * @param decided the manifest or tombstone of the backup
     */
    public void release(BackupLockRecord lock, Manifest decided) throws IOException {
        BackupNames names = new BackupNames(decided.id());
        ParallelRequests.of(store)
                .forEach(
                        List.of(names.lock(), names.manifest()),
                        (ObjectName name) -> store.removeUnfinished(name.value(), false));
        removeOwn(unused(lock, decided));
        store.delete(names.lock());
    }

    /** Removes the files that the caller has written and the manifest does not name, unless they have been replaced since. */
    public void removeUnused(List<StoredObject> written, Manifest decided) throws IOException {
        Set<ObjectName> unused = Set.copyOf(unused(written.stream().map(StoredObject::name), decided));
        List<StoredObject> own =
                written.stream().filter(file -> unused.contains(file.name())).toList();
        Set<StoredObject> versions = Set.copyOf(own);
        inOrder(own.stream().map(StoredObject::name).toList(), step -> {
            List<ObjectName> same = ParallelRequests.of(store).map(step, store::stat).stream()
                    .flatMap(Optional::stream)
                    .filter(versions::contains)
                    .map(StoredObject::name)
                    .toList();
            delete(store, same, JobControl.NONE, name -> {});
        });
    }

    /** Removes a file that the caller has just written, unless its backup names it. Returns whether it is removed. */
    public boolean removeIfUnused(ObjectName written, Manifest decided) throws IOException {
        boolean isUnused = !unused(Stream.of(written), decided).isEmpty();
        if (isUnused) {
            store.delete(written);
        }
        return isUnused;
    }

    /** Removes and counts the files that a lock names and its backup does not, and then the lock. Returns these files. */
    public List<ObjectName> collectUnused(StoredLock lock, Manifest decided) throws IOException {
        List<ObjectName> unused = lock.lock().isPresent() ? unused(lock.lock().get(), decided) : List.of();
        collect(unused);
        store.delete(lock.stored().name());
        return unused;
    }

    /** Returns the files of a lock that its backup does not name. */
    private List<ObjectName> unused(BackupLockRecord lock, Manifest decided) throws IOException {
        Set<ObjectName> used = used(decided);
        Map<ObjectName, Set<Integer>> unlisted = unlistedShards(lock, decided.id(), used);
        List<ObjectName> unused = new ArrayList<>();
        for (LockedTable table : lock.tables()) {
            ObjectName metadata = table.names(decided.id()).metadata(table.name());
            LockedTable listed = table.shards().isEmpty() && unlisted.containsKey(metadata)
                    ? table.withShards(List.copyOf(unlisted.get(metadata)))
                    : table;
            BackupLockRecord.files(decided.id(), listed)
                    .filter(name -> !used.contains(name))
                    .forEach(unused::add);
        }
        return unused;
    }

    /**
     * Finds the shards that the lock does not list, for each metadata file that the backup does not use. The node may lack the key to encrypted
     * metadata, so one listing finds those shards by the names of their archives.
     */
    private Map<ObjectName, Set<Integer>> unlistedShards(BackupLockRecord lock, BackupId id, Set<ObjectName> used)
            throws IOException {
        Map<ObjectName, Set<Integer>> shards = new HashMap<>();
        Map<ObjectName, Set<Integer>> encrypted = new HashMap<>();
        for (LockedTable table : lock.tables()) {
            ObjectName metadata = table.names(id).metadata(table.name());
            if (!table.shards().isEmpty() || used.contains(metadata)) {
                continue;
            }
            if (!table.encrypted()) {
                shards.put(metadata, new TreeSet<>(shardsIn(metadata, table.name())));
            } else if (store.stat(metadata).isPresent()) {
                encrypted.put(metadata, new TreeSet<>());
            }
        }
        if (!encrypted.isEmpty()) {
            Consumer<ObjectName> add = name -> EncryptedArchive.of(name)
                    .ifPresent(archive -> Optional.ofNullable(encrypted.get(archive.metadata()))
                            .ifPresent(ids -> ids.add(archive.shard())));
            store.unfinished().forEach(add);
            store.forEach(EncryptedArchive.PREFIX, object -> add.accept(object.name()));
        }
        shards.putAll(encrypted);
        return shards;
    }

    /** Returns no shards if the metadata is unreadable. A cleanup finds their archives, since they have no owner. */
    private List<Integer> shardsIn(ObjectName metadata, TableName table) throws IOException {
        try {
            Optional<byte[]> document = store.read(metadata, TableMetadata.MAX_BYTES + 1);
            return document.isEmpty()
                    ? List.of()
                    : TableMetadata.decode(document.get(), table).shards().stream()
                            .map(ShardDescription::id)
                            .toList();
        } catch (BadManifestException e) {
            return List.of();
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                throw e;
            }
            return List.of();
        }
    }

    private static Set<ObjectName> used(Manifest decided) {
        return decided.files().map(BackupFile::name).collect(Collectors.toSet());
    }

    private static List<ObjectName> unused(Stream<ObjectName> names, Manifest decided) {
        Set<ObjectName> used = used(decided);
        return names.filter(name -> !used.contains(name)).toList();
    }

    /**
     * Removes and counts the files of deleted backups, and then their locks. A tombstone cannot name files of another backup.
     *
     * @param leftAlone receives the reason for each file that stays
     */
    public void collectDeleted(List<Manifest> tombstones, BiConsumer<BackupId, String> leftAlone) throws IOException {
        List<ObjectName> named = tombstones.stream()
                .flatMap(Manifest::files)
                .filter(file -> !file.isEmbedded())
                .map(BackupFile::name)
                .toList();
        collect(named, BatchObjectLookup.findDataFiles(store, named));
        // These go with the tombstone's list. They count, because the size of a backup includes them.
        tombstones.stream()
                .flatMap(Manifest::files)
                .filter(BackupFile::isEmbedded)
                .forEach(file -> {
                    files.increment();
                    bytes.add(file.bytes());
                    control.transferred(file.bytes());
                });
        StoredLocks locks = new StoredLocks(store, signer);
        ParallelRequests requests = ParallelRequests.of(store);
        List<Boolean> locked = requests.map(tombstones, tombstone -> locks.isLocked(tombstone.id()));
        for (int i = 0; i < tombstones.size(); i++) {
            Manifest tombstone = tombstones.get(i);
            BackupId id = tombstone.id();
            if (tombstone.tables().isEmpty()) { // Every backup has tables, so its manifest was unreadable.
                collect(guessFiles(id, reason -> leftAlone.accept(id, reason)));
            }
            // Its writer may have died between the commit and the release of the lock.
            Optional<StoredLock> lock = locked.get(i) ? locks.readOrMalformed(id) : Optional.empty();
            if (lock.isPresent()) {
                collectUnused(lock.get(), tombstone);
            }
        }
    }

    /** Finds files whose names end like this backup's, except those that may belong to another backup. */
    private List<ObjectName> guessFiles(BackupId id, Consumer<String> leftAlone) throws IOException {
        List<ObjectName> guessed = new ArrayList<>();
        store.forEach(object -> DataFileName.of(object.name())
                .filter(file -> file.possibleIds().contains(id))
                .ifPresent(file -> guessed.add(file.file())));
        StoredManifests manifests = new StoredManifests(store, signer);
        List<ObjectName> own = new ArrayList<>();
        for (ObjectName file : guessed) {
            if (manifests.mayBelongToOther(file, id)) {
                leftAlone.accept("file " + file + " may be another backup's");
            } else {
                own.add(file);
            }
        }
        return own;
    }

    /**
     * Removes a file if every backup that can have written it has a manifest or tombstone that does not name it. Returns who may need the file. The
     * removal may be delayed until {@link #finishOwnerless}.
     */
    public OrphanFinder.Owner collectIfOwnerless(DataFileName file, OrphanFinder owners) throws IOException {
        OrphanFinder.Owner owner = owners.of(file.file(), file);
        if (owner == OrphanFinder.Owner.NOBODY) {
            ownerless.add(file.file());
            if (ownerless.size() == MAX_OWNERLESS) {
                finishOwnerless();
            }
        }
        return owner;
    }

    public void finishOwnerless() throws IOException {
        collect(ownerless);
        ownerless.clear();
    }

    private void collect(List<ObjectName> names) throws IOException {
        collect(names, Map.of());
    }

    /** @param listed the files that are known to exist. The others are looked up, so that a file that was already gone is not counted */
    private void collect(List<ObjectName> names, Map<ObjectName, StoredObject> listed) throws IOException {
        inOrder(names, step -> {
            Map<ObjectName, Long> lengths = new LinkedHashMap<>();
            ParallelRequests.of(store)
                    .map(step, (ObjectName name) -> {
                        control.throwIfStopped();
                        return listed.containsKey(name) ? Optional.ofNullable(listed.get(name)) : store.stat(name);
                    })
                    .forEach(file -> file.ifPresent(found -> lengths.put(found.name(), found.bytes())));
            delete(store, List.copyOf(lengths.keySet()), control, name -> {
                long length = lengths.getOrDefault(name, 0L);
                files.increment();
                bytes.add(length);
                control.transferred(length);
            });
        });
    }

    /** Removes all archives before any metadata, because that may be the only list of the archives. */
    private static void inOrder(List<ObjectName> names, ParallelRequests.Action<List<ObjectName>> removal)
            throws IOException {
        List<ObjectName> archives = new ArrayList<>();
        List<ObjectName> metadata = new ArrayList<>();
        for (ObjectName name : new LinkedHashSet<>(names)) {
            (DataFileName.of(name).filter(DataFileName::isMetadata).isPresent() ? metadata : archives).add(name);
        }
        removal.run(archives);
        removal.run(metadata);
    }

    /** Removes pieces that no backup can ever name. */
    public void removePieces(Collection<PieceName> names) throws IOException {
        delete(store.pieces(), names.stream().map(PieceName::file).toList(), control, name -> {});
    }

    /**
     * Deletes files in any order, and in batches where the store can. What a batch leaves is deleted singly, so that each error is retried or
     * reported as that of one file.
     *
     * @param deleted receives each file that is gone, on any thread
     */
    private static void delete(ObjectStore from, List<ObjectName> names, JobControl job, Consumer<ObjectName> deleted)
            throws IOException {
        for (int first = 0; first < names.size(); first += ObjectStore.MAX_BATCH) {
            job.throwIfStopped();
            List<ObjectName> batch = names.subList(first, Math.min(names.size(), first + ObjectStore.MAX_BATCH));
            Set<ObjectName> remaining = new LinkedHashSet<>(from.tryDelete(batch));
            batch.stream().filter(name -> !remaining.contains(name)).forEach(deleted);
            ParallelRequests.of(from).forEach(remaining, name -> {
                job.throwIfStopped();
                from.delete(name);
                deleted.accept(name);
            });
        }
    }

    /** Removes the unfinished writes of backups that have a manifest or tombstone. */
    public void collectUnfinished(OrphanFinder owners) throws IOException {
        for (ObjectName name : store.unfinished()) {
            if (owners.isDecided(name)) {
                removeUnfinished(name);
            }
        }
    }

    /** Removes the unfinished writes of a file. Nobody may finish them any more. */
    public void removeUnfinished(ObjectName name) throws IOException {
        control.throwIfStopped();
        unfinishedWrites += store.removeUnfinished(name.value(), false);
    }

    /** Returns the number of data files that the {@code collect} methods have removed. */
    public long files() {
        return files.sum();
    }

    /** Returns the total length of the removed files that {@link #files()} counts. */
    public long bytes() {
        return bytes.sum();
    }

    public int unfinishedWrites() {
        return unfinishedWrites;
    }
}
