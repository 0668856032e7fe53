package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.FileRemoval;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.series.PieceSweep;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects what a deletion or a cleanup has done. Used by one thread. */
final class RemovalTally {

    private final JobControl control;
    private final FileRemoval files;
    private final PieceSweep sweep;

    private final List<BackupId> deleted = new ArrayList<>();
    private final List<BackupId> givenUp = new ArrayList<>();
    private final List<BackupId> leftAlone = new ArrayList<>();

    /** The series that need a sweep. */
    private final Set<SeriesId> unswept = new LinkedHashSet<>();

    private final boolean isDryRun;
    private boolean sweepsAll;

    RemovalTally(BackupContext context, BackupRepository repository, JobControl control, SweepReadPolicy reading) {
        this.sweep = new PieceSweep(context, repository, control, reading);
        this.control = control;
        this.isDryRun = repository.isDryRun();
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

    /** Records that files of a backup stay, because its manifest cannot be used. */
    void leftAlone(BackupId id, BadManifestException refusal) {
        control.log("files of backup " + id + " stay. " + refusal.getMessage());
        leftAlone.add(id);
    }

    /** Removes the files of deleted backups. */
    void removeFiles(List<Manifest> tombstones) throws IOException {
        files.collectDeleted(tombstones, this::leftAlone);
        for (Manifest tombstone : tombstones) {
            tombstone.series().ifPresent(unswept::add);
            if (tombstone.tables().isEmpty()) { // The manifest was unreadable, so its series is unknown.
                sweepsAll = true;
            }
        }
    }

    /** Returns the manifest or tombstone that was read. If it is unreadable, records that the files of its backup stay. */
    Optional<Manifest> readable(ManifestBatchReader.Result read) {
        read.refusal().ifPresent(refusal -> leftAlone(read.id(), refusal));
        return read.manifest();
    }

    void alsoSweep(SeriesId series) {
        unswept.add(series);
    }

    void sweepAll() {
        sweepsAll = true;
    }

    /** Sweeps now, except in a dry run, which would count a piece in each sweep. */
    void sweepEarly() throws IOException {
        if (!isDryRun) {
            sweep();
        }
    }

    private void sweep() throws IOException {
        Set<BackupId> gone = new HashSet<>(deleted);
        gone.addAll(givenUp);
        if (sweepsAll) {
            sweep.runAll(gone);
        } else {
            sweep.run(unswept, gone);
        }
        sweepsAll = false;
        unswept.clear();
    }

    /** Removes the pieces that the deleted backups do not need any more, and returns what was done. */
    CleanupResult finish(long orphans) throws IOException {
        sweep();
        return new CleanupResult(
                deleted,
                givenUp,
                leftAlone,
                files.files() + sweep.files(),
                files.bytes() + sweep.bytes(),
                files.unfinishedWrites() + sweep.unfinishedWrites(),
                orphans + sweep.orphans(),
                sweep.keptBytes());
    }
}
