package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds archived pieces before a restore needs them. A listing tells which pieces can be archived, but only a request for each tells whether
 * it is archived or thawed. That would take minutes for a large backup, so a random sample of those is asked for. Used once.
 */
public final class ArchivedPieceCheck {

    private static final int MAX_ASKED = 256;

    private final ObjectStore store;
    private final PieceStore pieces;

    // Guarded by this, since several threads read the lists.
    private final List<PieceName> sample = new ArrayList<>();
    private long candidates;

    /** Empty if no piece can be archived. */
    private volatile Optional<ApproximateSet> archivable = Optional.empty();

    /** @param store the store of {@code pieces/} */
    ArchivedPieceCheck(ObjectStore store, PieceStore pieces) {
        this.store = store;
        this.pieces = pieces;
    }

    /** Lists the pieces that can be archived. This need not wait for the check of the lists. */
    public void list(SeriesId series) throws IOException {
        store.forEachArchivable(PieceName.prefix(series), object -> {
            if (archivable.isEmpty()) {
                archivable = Optional.of(new ApproximateSet(series.hashCode()));
            }
            archivable.orElseThrow().add(object.name().value());
        });
    }

    /**
     * Checks the pieces of some shards, whose lists are intact. Called after {@link #list}.
     *
     * @return a warning if only a sample of the pieces was checked
     * @throws StoreException if one is archived
     */
    public Optional<String> requireNone(SeriesId series, List<ManifestShard> shards) throws IOException {
        if (archivable.isPresent()) {
            drawSample(archivable.orElseThrow(), shards);
        }
        if (ParallelRequests.of(store).map(sample, this::isArchived).contains(true)) {
            throw PieceStore.archived(series, null);
        }
        return candidates <= MAX_ASKED
                ? Optional.empty()
                : Optional.of("up to " + candidates + " pieces have a storage class that can be archived, and only "
                        + MAX_ASKED + " of them were checked; dry_run=data reads all");
    }

    private boolean isArchived(PieceName name) throws IOException {
        return store.status(name.file()).filter(ObjectStatus::archived).isPresent();
    }

    private void drawSample(ApproximateSet listed, List<ManifestShard> shards) throws IOException {
        PieceStore.Check collector = piece -> {
            if (listed.mayContain(piece.name().file().value())) {
                offer(piece.name());
            }
            return Optional.empty();
        };
        ParallelRequests.of(store)
                .atMost(PieceListReader.MAX_OPEN)
                .forEach(shards, (ManifestShard shard) -> pieces.findDamage(shard, collector));
    }

    /** Reservoir sampling: each piece has the same chance, and each dry run asks for other ones. */
    private synchronized void offer(PieceName name) {
        long place = ThreadLocalRandom.current().nextLong(++candidates);
        if (sample.size() < MAX_ASKED) {
            sample.add(name);
        } else if (place < MAX_ASKED) {
            sample.set((int) place, name);
        }
    }
}
