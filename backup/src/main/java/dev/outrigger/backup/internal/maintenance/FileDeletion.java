package dev.outrigger.backup.internal.maintenance;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Removes files of backups, and counts them. Files that do not exist any more are ignored. Used by one thread. */
final class FileDeletion {

    private final ObjectStore store;
    private final JobControl control;
    private final boolean dryRun;
    private final List<BackupId> deleted = new ArrayList<>();
    private final List<BackupId> givenUp = new ArrayList<>();
    private final List<BackupId> leftAlone = new ArrayList<>();
    private long files;
    private long bytes;
    private int abortedUploads;

    FileDeletion(ObjectStore store, JobControl control, boolean dryRun) {
        this.store = store;
        this.control = control;
        this.dryRun = dryRun;
    }

    /** Records that a deleted backup is completely removed. */
    void deleted(BackupId id) {
        deleted.add(id);
    }

    /** Records that an unfinished backup was aborted, and that its files are removed. */
    void givenUp(BackupId id) {
        givenUp.add(id);
    }

    /** Records that files of a backup stay, because it is not certain that they belong to nobody else. */
    void leftAlone(BackupId id, String reason) {
        control.log("files of backup " + id + " stay: " + reason);
        leftAlone.add(id);
    }

    /** Returns what was removed so far. */
    GcResult result(long orphans) {
        return new GcResult(deleted, givenUp, leftAlone, files, bytes, abortedUploads, orphans);
    }

    boolean isDryRun() {
        return dryRun;
    }

    /** Removes files. Nobody may use their names again, so it does not matter how late this happens. */
    void delete(Stream<ObjectName> names) throws IOException {
        for (ObjectName name : (Iterable<ObjectName>) names::iterator) {
            control.throwIfStopped();
            Optional<StoredObject> file = store.stat(name);
            if (file.isPresent()) {
                if (!dryRun) {
                    store.delete(name);
                }
                files++;
                bytes += file.get().bytes();
                control.transferred(file.get().bytes());
            }
        }
    }

    /** Removes unfinished writes of an object. Nobody may finish them any more. */
    void removeUnfinished(ObjectName name) throws IOException {
        control.throwIfStopped();
        abortedUploads += store.removeUnfinished(name.value(), dryRun);
    }
}
