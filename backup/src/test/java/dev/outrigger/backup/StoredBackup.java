package dev.outrigger.backup;

import static dev.outrigger.backup.TestRepository.repository;

import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.repository.ShardDownload;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.repository.WriterIndex;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.Throttle;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads a backup from a location, without using the node that wrote it. */
public final class StoredBackup {

    private static final int PAGE = 1000;

    private final ObjectStore store;
    private final BackupId id;

    /** Reads the backup with an id, which may not exist. */
    public StoredBackup(ObjectStore store, BackupId id) {
        this.store = store;
        this.id = id;
    }

    /** Returns the manifest, if the backup exists. */
    public Optional<Manifest> manifest() throws Exception {
        return new StoredManifests(store, ManifestSigner.NONE)
                .read(id)
                .filter(found -> found.status().isBackup());
    }

    /** Tells whether the backup is locked. */
    public boolean isLocked() throws IOException {
        return store.stat(new BackupNames(id).lock()).isPresent();
    }

    /** Restores and verifies all tables. Returns their files by table, and by shard and path. */
    public Map<TableName, Map<String, String>> contents() throws Exception {
        Map<TableName, Map<String, String>> contents = new TreeMap<>();
        for (ManifestTable table : manifest().orElseThrow().tables()) {
            if (table.status() == TableStatus.COMPLETED) {
                repository(store).files().metadata(table);
                contents.put(table.name(), contents(table));
            }
        }
        return contents;
    }

    private Map<String, String> contents(ManifestTable table) throws Exception {
        Path place = Files.createTempDirectory("stored-backup");
        try {
            for (ManifestShard shard : table.shards()) {
                Path directory = Files.createDirectory(place.resolve(String.valueOf(shard.id())));
                new ShardDownload(repository(store), Throttle.NONE, new RecordingControl())
                        .fetch(table.name(), shard, ArchiveDestination.directory(directory));
            }
            return TestFiles.contents(place);
        } finally {
            TestFiles.remove(place);
        }
    }

    /**
     * Returns the names of all objects at the location, except entries of the {@link WriterIndex}. Leaves out the random suffixes of files
     * that a further attempt has written.
     *
     * @throws AssertionError if a file exists with and without a suffix
     */
    public Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>();
        for (StoredObject object : objects()) {
            if (!names.add(PlainNames.of(object.name().value()))) {
                throw new AssertionError("there twice: " + object.name());
            }
        }
        return names;
    }

    /** Returns the same without the tombstone of this backup. */
    public Set<String> namesWithoutTombstone() throws Exception {
        Set<String> names = names();
        if (manifest().isEmpty()) {
            names.remove(new BackupNames(id).manifest().value());
        }
        return names;
    }

    /** Returns all objects at the location, except entries of the {@link WriterIndex}, which outlive their backups. */
    public Set<StoredObject> objects() throws IOException {
        Set<StoredObject> objects = new HashSet<>(store.list("", "", PAGE));
        objects.removeIf(object -> WriterIndexEntry.parse(object.name()).isPresent());
        return objects;
    }

    /** Returns the number of unfinished writes at the location. */
    public int unfinished() throws IOException {
        return store.removeUnfinished("", true);
    }
}
