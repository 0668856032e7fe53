package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListing;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.StoredObject;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Verifies a table that an earlier attempt has completed. Reads every byte, of several files at once. Used by one thread. */
final class ResumedTableVerifier {

    private static final Log LOG = Log.of("outrigger.backup");

    private final AttemptContext attempt;
    private final JobControl control;
    private final TransferControl transferControl;

    ResumedTableVerifier(AttemptContext attempt) {
        this.attempt = attempt;
        this.control = attempt.control();
        this.transferControl =
                new TransferControl(attempt.context().throttle(), control::transferred, control::awaitSlot);
    }

    /** Returns whether all files of the table exist unchanged. Then they count as written by this attempt. */
    boolean isIntact(ManifestTable table) throws IOException {
        try {
            return verify(table);
        } catch (FailedReadException e) {
            if (!e.persists()) {
                throw e;
            }
            LOG.warn(
                    "Backup {} writes table {} again, since the store does not return a file of the earlier attempt ({})",
                    attempt.request().id(),
                    table.name(),
                    e.reason());
            return false;
        }
    }

    private boolean verify(ManifestTable table) throws IOException {
        control.phase(
                "verifying table " + table.name(),
                table.rawBytes(),
                table.shards().size());
        AtomicBoolean damaged = new AtomicBoolean();
        List<Callable<Optional<StoredObject>>> checks = new ArrayList<>();
        table.files()
                .forEach(file -> checks.add(() -> {
                    Optional<StoredObject> intact = damaged.get() ? Optional.empty() : findIntact(file);
                    damaged.compareAndSet(false, intact.isEmpty());
                    return intact;
                }));
        List<Optional<StoredObject>> found =
                new ParallelCalls("verify", attempt.context().parallelShards()).runIo(checks);
        if (damaged.get() || !haveIntactPieces(table)) {
            LOG.warn(
                    "Backup {}: table {} is damaged or archived, and written again",
                    attempt.request().id(),
                    table.name());
            return false;
        }
        List<BackupFile> files = table.files().toList();
        for (int i = 0; i < files.size(); i++) {
            if (files.get(i).isEmbedded()) {
                attempt.budget().take(files.get(i));
            } else {
                attempt.writtenObjects().add(found.get(i).orElseThrow());
            }
        }
        return true;
    }

    /** Reads the pieces that this backup has written. Pieces of earlier backups get only the check that every backup makes before reuse. */
    private boolean haveIntactPieces(ManifestTable table) throws IOException {
        if (table.series().isEmpty()) {
            return true;
        }
        PieceStore pieces = attempt.repository().pieces();
        PieceListing readable = attempt.bases().orElseThrow().readable();
        Predicate<Piece> isOwn =
                piece -> piece.name().writer().equals(attempt.request().id());
        List<Callable<Boolean>> checks = new ArrayList<>();
        for (ManifestShard shard : table.shards()) {
            checks.add(() -> pieces.isUnchanged(shard, readable, control)
                    && pieces.findDamage(shard, isOwn, transferControl).isEmpty());
        }
        return !new ParallelCalls("verify", attempt.context().parallelShards())
                .runIo(checks)
                .contains(false);
    }

    private Optional<StoredObject> findIntact(BackupFile file) throws IOException {
        Optional<StoredObject> stored;
        try {
            stored = attempt.repository().statReadable(List.of(file)).get(0);
        } catch (ArchivedObjectsException e) { // The storage class of archives may be one that cannot be read.
            return Optional.empty();
        }
        if (file.findDamage(stored).isPresent() || !matchesHash(file)) {
            LOG.warn("Backup {}: file {} is damaged", attempt.request().id(), file.name());
            return Optional.empty();
        }
        control.shardDone();
        return stored;
    }

    private boolean matchesHash(BackupFile file) throws IOException {
        try {
            return attempt.repository().files().matchesHash(file, transferControl);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
