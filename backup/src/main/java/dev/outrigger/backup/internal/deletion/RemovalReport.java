package dev.outrigger.backup.internal.deletion;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.FileRemoval;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Collects what a deletion or a garbage collection has done. Used by one thread. */
final class RemovalReport {

    private final JobControl control;
    private final FileRemoval files;

    private final List<BackupId> deleted = new ArrayList<>();
    private final List<BackupId> givenUp = new ArrayList<>();
    private final List<BackupId> leftAlone = new ArrayList<>();

    RemovalReport(BackupRepository repository, JobControl control) {
        this.control = control;
        this.files = repository.removal(control);
    }

    /** Returns the removal whose files are counted. */
    FileRemoval files() {
        return files;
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

    /** Removes the files of a deleted backup. */
    void removeFiles(Manifest tombstone) throws IOException {
        files.collectDeleted(tombstone, reason -> leftAlone(tombstone.id(), reason));
    }

    GcResult result(long orphans) {
        return new GcResult(
                deleted, givenUp, leftAlone, files.files(), files.bytes(), files.unfinishedWrites(), orphans);
    }
}
