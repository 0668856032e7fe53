package dev.outrigger.backup.internal.create;

import dev.outrigger.backup.internal.manifest.BackupFile;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.repository.ObjectLookup;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The files that an attempt has written, with their versions at that time. Safe for use by many threads. */
public final class WrittenObjects {

    private final List<StoredObject> objects = new ArrayList<>(); // guarded by this

    public synchronized void add(StoredObject file) {
        objects.add(file);
    }

    /** Returns a file by its name, if it was written. */
    public synchronized Optional<StoredObject> find(ObjectName name) {
        return objects.stream().filter(file -> file.name().equals(name)).findFirst();
    }

    /**
     * Checks that every file is unchanged. Called before the commit.
     *
     * @param parallelShards as for {@link ObjectLookup}
     * @throws BackupConflictException if a file is missing or was replaced
     */
    void requireUnchanged(ObjectStore store, int parallelShards) throws IOException, BackupConflictException {
        List<StoredObject> files = snapshot();
        List<Optional<StoredObject>> found =
                ObjectLookup.stat(store, files.stream().map(StoredObject::name).toList(), parallelShards);
        for (int i = 0; i < files.size(); i++) {
            StoredObject file = files.get(i);
            Optional<StoredObject> now = found.get(i);
            if (!now.equals(Optional.of(file))) {
                throw new BackupConflictException("file: " + file.name()
                        + (now.isEmpty() ? " is gone" : " is not what was written")
                        + " (expected: nobody else writes or removes what is claimed)");
            }
        }
    }

    /** Removes files from this list, because they are deleted. */
    synchronized void forget(Collection<ObjectName> names) {
        objects.removeIf(file -> names.contains(file.name()));
    }

    /** Removes the files that the manifest or tombstone of their backup does not name, if they still are what was written. */
    void removeUnused(ObjectStore store, Manifest decided) throws IOException {
        Set<ObjectName> used = decided.files().map(BackupFile::name).collect(Collectors.toSet());
        for (StoredObject file : snapshot()) {
            if (!used.contains(file.name()) && store.stat(file.name()).equals(Optional.of(file))) {
                store.delete(file.name());
            }
        }
    }

    private synchronized List<StoredObject> snapshot() {
        return List.copyOf(objects);
    }
}
