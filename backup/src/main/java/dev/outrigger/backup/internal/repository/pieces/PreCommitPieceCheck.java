package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.store.ObjectStatus;
import java.io.IOException;
import java.util.Optional;

/** Checks before a commit that the lists of the backup are intact, and that their pieces have not changed. Safe for use by many threads. */
public final class PreCommitPieceCheck {

    private final PieceStore store;
    private final PieceListing listing;
    private final JobControl control;

    /** @param listing of all pieces of the series, begun after the last list was written */
    public PreCommitPieceCheck(PieceStore store, PieceListing listing, JobControl control) {
        this.store = store;
        this.listing = listing;
        this.control = control;
    }

    /** Returns why a shard could not be restored. Takes one request if the listing has all its pieces. */
    public Optional<Damage> findDamage(ManifestShard shard) throws IOException {
        control.throwIfStopped();
        return isListed(shard) ? Optional.empty() : store.findDamage(shard, this::findDamage);
    }

    /** Tells whether the listing has all pieces of a shard. Reports no damage, since the hash of the piece list is known only at its end. */
    private boolean isListed(ManifestShard shard) throws IOException {
        try (PieceListReader list = store.listUnchecked(shard)) {
            for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
                if (!listing.has(piece.get())) {
                    return false;
                }
            }
            return true;
        } catch (CorruptArchiveException e) {
            return false;
        }
    }

    private Optional<Damage> findDamage(Piece piece) throws IOException, InterruptedException {
        if (listing.has(piece)) {
            return Optional.empty();
        }
        control.throwIfStopped();
        Optional<ObjectStatus> found = store.status(piece);
        Optional<Damage> visible = piece.findDamage(found.map(ObjectStatus::object));
        if (visible.isPresent() || piece.isSame(found.orElseThrow().object())) {
            return visible;
        }
        // Another version is no damage by itself: a tool may have copied the piece onto itself.
        return found.get().archived()
                ? Optional.of(Damage.differs(piece.name()))
                : store.findDamage(piece, TransferControl.NONE);
    }
}
