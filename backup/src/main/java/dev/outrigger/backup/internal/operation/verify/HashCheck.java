package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ShardPieces;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.Prefetch;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.spi.Throttle;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Compares stored bytes with their lengths and hashes. Unpacks nothing, and needs no key. Safe for use by many threads. */
final class HashCheck {

    private static final int THROTTLE_STEP_BYTES = 64 << 10;

    private final BackupRepository repository;
    private final JobControl control;
    private final Throttle throttle;

    HashCheck(BackupRepository repository, JobControl control, Throttle throttle) {
        this.repository = repository;
        this.control = control;
        this.throttle = throttle;
    }

    /**
     * Returns why a part of a backup is damaged, if it is.
     *
     * @param known the pieces that need not be read; the pieces of the shard are added if it is intact
     */
    Optional<Damage> findDamage(BackupPart part, Optional<VerifiedPieces> known)
            throws IOException, InterruptedException {
        Progress progress = new Progress(part);
        TransferControl transfer =
                new TransferControl(throttle, bytes -> control.transferred(progress.add(bytes)), control::awaitSlot);
        if (part.shard().flatMap(ManifestShard::pieces).isEmpty()) {
            return repository.files().matchesHash(part.file(), transfer)
                    ? Optional.empty()
                    : Optional.of(part.file().differs());
        }
        Optional<VerifiedPieces.Reading> reading = known.map(VerifiedPieces::begin);
        Predicate<Piece> wanted = piece -> {
            control.throwIfStopped();
            if (reading.isEmpty() || reading.get().claim(piece)) {
                return true;
            }
            control.skipped(progress.add(piece.bytes()));
            return false;
        };
        awaitThrottle(part);
        Optional<Damage> damage = repository.pieces().findDamage(part.shard().orElseThrow(), wanted, transfer);
        if (damage.isEmpty()) {
            reading.ifPresent(VerifiedPieces.Reading::pass);
        }
        return damage;
    }

    /** Adds the pieces of a backup that this job has just read in full and found intact. */
    void remember(Manifest intact, VerifiedPieces known) throws IOException {
        List<BackupPart> parts = BackupPart.of(intact).stream()
                .filter(part -> part.shard().flatMap(ManifestShard::pieces).isPresent())
                .toList();
        List<Prefetch.Item> lists = parts.stream()
                .map(BackupPart::file)
                .map(Prefetch.Item::document)
                .toList();
        BackupRepository ahead = new Prefetch(lists, throttle).at(repository, control);
        try {
            for (BackupPart part : parts) {
                awaitThrottle(part);
                remember(ahead.pieces(), part.shard().orElseThrow(), known.begin());
            }
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        }
    }

    private void remember(PieceStore pieces, ManifestShard shard, VerifiedPieces.Reading reading) throws IOException {
        PieceStore.Check claim = piece -> {
            control.throwIfStopped();
            reading.claim(piece);
            return Optional.empty();
        };
        // Only the list's hash tells that these are the lines which the verification has read.
        if (pieces.findDamage(shard, claim).isEmpty()) {
            reading.pass();
        }
    }

    /** Waits until the metadata or the piece list of a part may be read. Their readers do not ask the throttle. */
    void awaitThrottle(BackupPart part) throws InterruptedException {
        if (part.shard().isPresent() && part.shard().get().pieces().isEmpty()) {
            return;
        }
        TransferControl transfer = new TransferControl(throttle, bytes -> {}, control::awaitSlot);
        long bytes = part.file().bytes();
        for (long left = part.shard().isPresent() ? PieceListReader.bytesToRead(bytes) : bytes;
                left > 0;
                left -= THROTTLE_STEP_BYTES) {
            transfer.acquire((int) Math.min(left, THROTTLE_STEP_BYTES));
        }
    }

    /** Converts stored bytes to the bytes before compression, which the progress of a job counts. Used by one thread. */
    private static final class Progress {

        private final long raw;
        private final long stored;
        private long done;

        Progress(BackupPart part) {
            this.raw = part.shard().map(ManifestShard::rawBytes).orElse(0L);
            this.stored = part.shard()
                    .flatMap(ManifestShard::pieces)
                    .map(ShardPieces::bytes)
                    .orElse(part.file().bytes());
        }

        long add(long storedBytes) {
            long before = rawDone();
            done += storedBytes;
            return rawDone() - before;
        }

        private long rawDone() {
            return Math.round(Math.min(1, (double) done / stored) * raw);
        }
    }
}
