package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.format.manifest.BackupMarker;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestStatus;
import dev.outrigger.backup.internal.format.manifest.TombstoneDetails;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.MarkerName;
import dev.outrigger.backup.internal.format.names.RepositoryFileName.BackupRecordName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupCommit;
import dev.outrigger.backup.internal.repository.BackupMarkers;
import dev.outrigger.backup.internal.repository.BackupMarkers.Check;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.RecordFiles;
import dev.outrigger.backup.internal.repository.retention.WriterBackup;
import dev.outrigger.backup.internal.repository.retention.WriterBackups;
import dev.outrigger.backup.internal.repository.series.SweepReadPolicy;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Deletes backups.
 *
 * <pre>
 *   manifest ──begin──► tombstone, same files ──finish──► files removed ──► lock of its writer removed ──► tombstone without files
 *              one write: the backup is deleted
 * </pre>
 *
 * <p>A sweep removes the pieces that no other backup needs. It runs before the last step, so that the next attempt repeats it.
 *
 * <p>A backup that is being restored is not deleted: see {@link BackupMarkers}.
 *
 * <p>Both steps can be repeated after a crash. Two nodes may delete the same backup at the same time, and one of them may be paused for any
 * time: no name of the backup is ever used again. Used by one thread at a time.
 */
public final class BackupDeletion {

    /** The number of backups whose names are read at once. */
    static final int MAX_AT_ONCE = 1_000;

    private final BackupContext context;
    private final BackupRepository repository;
    private final BackupMarkers markers;
    private final DeletionLog log;

    public BackupDeletion(BackupContext context, BackupRepository repository) {
        this.context = context;
        this.repository = repository;
        this.markers = repository.markers();
        this.log = new DeletionLog(repository);
    }

    /**
     * Replaces the manifest by a tombstone, with one write. After that the backup does not exist any more. Succeeds if it was replaced
     * before.
     *
     * @param last whether the backup is deleted even if it has the last good copy of a table
     * @throws RejectedRequestException with {@code NOT_FOUND} if the backup does not exist, {@code CONFLICT} if it is being restored or has
     *     the last good copy of a table
     * @throws IOException if the store fails; it is unknown then whether the backup still exists
     */
    public void begin(BackupId id, boolean last) throws IOException, RejectedRequestException {
        if (exists(id)) {
            Check check = last ? Check.NONE : () -> new LastCopyCheck(context, repository, Set.of()).require(id);
            BackupMarker marker = newMarker(id, DeletedByText.ofRequest(last));
            markers.decideDeletion(marker, check);
            complete(id, marker);
        }
    }

    /**
     * Replaces the manifests of several backups of one writer by tombstones. Writes all markers first, and then reads
     * the names at the location once, not for each backup.
     *
     * @param backups of the writer, from which the ids were chosen; empty to delete even the last good copy of a table
     * @param by one of the {@link DeletedByText}
     * @param rejected receives the backups that stay, with the reason
     * @return the backups that were deleted
     */
    List<BackupId> begin(
            List<BackupId> ids, Optional<WriterBackups> backups, String by, BiConsumer<BackupId, String> rejected)
            throws IOException {
        List<BackupId> deleted = new ArrayList<>();
        Map<BackupId, BackupMarker> deletions = new LinkedHashMap<>();
        ManifestBatchReader manifests = repository.listedManifests();
        manifests.forEachBatch(manifests.list(ids), JobControl.NONE, batch -> {
            for (ManifestBatchReader.Result read : batch) {
                try {
                    if (read.manifest()
                                    .filter(found -> found.status().isBackup())
                                    .isPresent()
                            || exists(read.id())) {
                        deletions.put(read.id(), newMarker(read.id(), by));
                    } else {
                        deleted.add(read.id());
                    }
                } catch (RejectedRequestException e) {
                    rejected.accept(read.id(), String.valueOf(e.getMessage()));
                }
            }
        });
        repository.requests().forEach(deletions.values(), markers::write);
        Map<BackupId, List<BackupMarker>> restores = markers.restores(deletions.keySet());
        Function<BackupId, Check> checks =
                backups.isEmpty() ? id -> Check.NONE : checks(backups.get(), deletions.keySet());
        // One after another, so that an interruption leaves no gap among the backups.
        for (BackupMarker marker : deletions.values()) {
            BackupId id = marker.name().id();
            try {
                markers.decideDeletion(marker, restores.getOrDefault(id, List.of()), checks.apply(id));
                complete(id, marker);
                deleted.add(id);
            } catch (RejectedRequestException e) {
                rejected.accept(id, String.valueOf(e.getMessage()));
            }
        }
        return deleted;
    }

    /** Returns the check of each deletion whose marker is written. New damage stops all: it changes which backups have to stay. */
    private Function<BackupId, Check> checks(WriterBackups backups, Set<BackupId> marked) throws IOException {
        Optional<BackupId> damaged = backups.damagedSinceRead();
        backups.readChanges();
        List<WriterBackup> known = backups.known();
        LastCopyCheck others = new LastCopyCheck(context, repository, marked);
        return id -> () -> {
            if (damaged.isPresent()) {
                throw new RejectedRequestException(
                        Reason.CONFLICT,
                        "Backup " + damaged.get() + " was found damaged meanwhile. The next cleanup decides again.");
            }
            others.require(id, known);
        };
    }

    private BackupMarker newMarker(BackupId id, String by) {
        return new BackupMarker(
                new MarkerName(id, MarkerName.Kind.DELETION, context.newToken()),
                context.nodeId(),
                Optional.empty(),
                context.clock().instant(),
                Optional.of(by));
    }

    /** Counts the files and pieces that a deletion of a backup would remove. Changes nothing. */
    public CleanupResult dryRun(BackupId id, JobControl control) throws IOException {
        BackupRepository unchanged = repository.dryRun();
        RemovalTally report = new RemovalTally(context, unchanged, control, SweepReadPolicy.ALWAYS);
        Optional<Manifest> manifest;
        try {
            manifest = repository.manifests().readOrMalformed(id);
        } catch (BadManifestException e) {
            manifest = Optional.of(repository.commitOf(id, context).tombstone(ManifestStatus.DELETING));
        }
        if (manifest.isPresent()) {
            report.removeFiles(List.of(manifest.get()));
            report.deleted(id);
        }
        return report.finish(0);
    }

    /** Returns false if the backup is deleted, but not all its files are removed. */
    private boolean exists(BackupId id) throws IOException, RejectedRequestException {
        try {
            Optional<Manifest> stored = repository.manifests().readOrMalformed(id);
            if (stored.isEmpty() || stored.get().status().isFinal()) {
                throw RejectedRequestException.noBackup(id, stored);
            }
            return stored.get().status().isBackup();
        } catch (BadManifestException e) {
            return true;
        }
    }

    /** Replaces the manifest by a tombstone, after the deletion has been decided. */
    void complete(BackupId id, BackupMarker decided) throws IOException {
        TombstoneDetails deletion = new TombstoneDetails(
                context.clock().instant().truncatedTo(ChronoUnit.SECONDS), decided.node(), decided.deletedBy());
        BackupCommit commit = repository.commitOf(id, context);
        try {
            Optional<Manifest> backup = repository
                    .manifests()
                    .readOrMalformed(id)
                    .filter(manifest -> manifest.status().isBackup());
            if (backup.isPresent()) {
                commit.delete(backup.get(), deletion);
                log.deleted(id, deletion);
            }
        } catch (BadManifestException e) {
            commit.deleteUnreadable(deletion);
            log.deleted(id, deletion);
        }
    }

    /**
     * Removes the files of deleted backups, and the pieces that only they have used. Skips backups that are not deleted.
     *
     * @param series a series that is swept even if none of the backups belongs to it
     * @param reading decides in which series the sweep reads piece lists to remove single pieces
     * @throws dev.outrigger.backup.internal.context.JobStoppedException if the job is stopped; the next call continues
     * @throws IOException if the store fails; the next call continues
     */
    public CleanupResult finish(
            List<BackupId> ids, Optional<SeriesId> series, SweepReadPolicy reading, JobControl control)
            throws IOException {
        RemovalTally report = new RemovalTally(context, repository, control, reading);
        series.ifPresent(report::alsoSweep);
        ManifestBatchReader manifests = repository.listedManifests();
        for (int from = 0; from < ids.size(); from += MAX_AT_ONCE) {
            Map<BackupId, Optional<TombstoneDetails>> withoutFiles = new LinkedHashMap<>();
            List<BackupId> next = ids.subList(from, Math.min(ids.size(), from + MAX_AT_ONCE));
            manifests.forEachBatch(
                    manifests.list(next),
                    control,
                    batch -> removeFiles(batch, control, report)
                            .forEach(tombstone -> withoutFiles.put(tombstone.id(), tombstone.deletion())));
            report.sweepEarly(); // Sweep while the tombstones still name their series for a next attempt.
            finish(withoutFiles, report);
        }
        return report.finish(0);
    }

    /** Removes the files of the deleted backups in a batch, and returns their tombstones. */
    private static List<Manifest> removeFiles(
            List<ManifestBatchReader.Result> batch, JobControl control, RemovalTally report) throws IOException {
        List<Manifest> tombstones = batch.stream()
                .flatMap(read -> report.readable(read).stream())
                .filter(manifest -> manifest.status() == ManifestStatus.DELETING)
                .toList();
        if (!tombstones.isEmpty()) {
            String what = tombstones.size() == 1 ? tombstones.get(0).id().clientId() : tombstones.size() + " backups";
            control.phase(
                    "removing " + what,
                    tombstones.stream().mapToLong(Manifest::fileBytes).sum(),
                    0);
            report.removeFiles(tombstones);
        }
        return tombstones;
    }

    /** Removes the verification results and markers of deleted backups without files, and then the lists of their files. */
    void finish(Map<BackupId, Optional<TombstoneDetails>> withoutFiles, RemovalTally report) throws IOException {
        RecordFiles records = repository.records();
        Map<BackupId, List<BackupRecordName>> names =
                records.list(BackupRecordName.class, Set.copyOf(withoutFiles.keySet())).stream()
                        .collect(Collectors.groupingBy(BackupRecordName::id));
        repository.requests().forEach(withoutFiles.entrySet(), backup -> {
            BackupId id = backup.getKey();
            records.remove(names.getOrDefault(id, List.of()));
            repository.commitOf(id, context).finishDeletion(backup.getValue());
            log.finished(id, backup.getValue());
        });
        withoutFiles.keySet().forEach(report::deleted);
    }
}
