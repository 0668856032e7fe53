package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Asks the store for those pieces of a base that no listing has confirmed, and keeps the first damage. Safe for use by many threads. */
final class BasePieceCheck {

    private static final Log LOG = Log.of("outrigger.backup");

    private final PieceStore store;
    private final BackupId backup;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final AtomicBoolean hasReadReplaced = new AtomicBoolean();
    private final AtomicReference<@Nullable Damage> damage = new AtomicReference<>();

    BasePieceCheck(PieceStore store, BackupId backup) {
        this.store = store;
        this.backup = backup;
    }

    /** Tells whether a piece is still the object that was written, and can be read now. */
    boolean isUsable(Piece piece) throws IOException {
        try {
            Optional<ObjectStatus> found = store.status(piece);
            if (found.filter(piece::isUnchanged).isPresent()) {
                return true;
            }
            if (damage().isEmpty()) {
                findDamage(piece, found).ifPresent(this::addDamage);
            }
        } catch (FailedReadException e) {
            if (!e.persists()) {
                throw e;
            }
        }
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "Backup {} cannot reuse {}, which is missing, replaced or archived, and uploads that data again."
                            + " Verify the earlier backups, which may be damaged.",
                    backup,
                    piece.name());
        }
        return false;
    }

    /** Looks for damage. A changed version alone is none, since copying a location changes all versions. So only the first such piece is read. */
    private Optional<Damage> findDamage(Piece piece, Optional<ObjectStatus> found) throws IOException {
        Optional<Damage> visible = piece.findDamage(found.map(ObjectStatus::object));
        if (visible.isPresent() || found.orElseThrow().archived() || hasReadReplaced.getAndSet(true)) {
            return visible;
        }
        try {
            return store.findDamage(piece, TransferControl.NONE);
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        }
    }

    void addDamage(Damage found) {
        damage.compareAndSet(null, found);
    }

    Optional<Damage> damage() {
        return Optional.ofNullable(damage.get());
    }
}
