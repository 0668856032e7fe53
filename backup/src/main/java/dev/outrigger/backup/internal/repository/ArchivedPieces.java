package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.names.PieceName;
import dev.outrigger.backup.internal.names.SeriesId;
import dev.outrigger.backup.internal.pieces.PieceStore;
import dev.outrigger.backup.store.ObjectStatus;
import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Finds archived pieces before a restore needs them. A listing tells which pieces can be archived, but only a request for each tells whether
 * it is archived or thawed. That would take minutes for a large backup, so a random sample of those is asked for. Used by one thread, once.
 */
public final class ArchivedPieces {

    private static final int MAX_ASKED = 256;

    private final ObjectStore store;
    private final PieceStore pieces;

    // Guarded by this, since several threads read the lists.
    private final List<PieceName> sample = new ArrayList<>();
    private long candidates;

    /** @param store that of the pieces */
    ArchivedPieces(ObjectStore store, PieceStore pieces) {
        this.store = store;
        this.pieces = pieces;
    }

    /**
     * Checks the pieces of some shards, whose lists are intact.
     *
     * @return a warning if not all were asked for
     * @throws StoreException if one is archived
     */
    public Optional<String> requireNone(SeriesId series, List<ManifestShard> shards, int parallelShards)
            throws IOException {
        drawSample(series, shards, parallelShards);
        List<Callable<Boolean>> requests = new ArrayList<>();
        sample.forEach(name -> requests.add(
                () -> store.status(name.file()).filter(ObjectStatus::archived).isPresent()));
        if (BackupRepository.requestThreads("lookup", parallelShards)
                .runIo(requests)
                .contains(true)) {
            throw PieceStore.archived(series, null);
        }
        return candidates <= MAX_ASKED
                ? Optional.empty()
                : Optional.of("up to " + candidates + " pieces have a storage class that can be archived, and only "
                        + MAX_ASKED + " of them were checked; dry_run=data reads all");
    }

    private void drawSample(SeriesId series, List<ManifestShard> shards, int parallelShards) throws IOException {
        ApproximateSet archivable = new ApproximateSet(series.hashCode());
        AtomicBoolean isAnyArchivable = new AtomicBoolean();
        store.forEachArchivable(PieceName.prefix(series), object -> {
            archivable.add(object.name().value());
            isAnyArchivable.set(true);
        });
        if (!isAnyArchivable.get()) {
            return;
        }
        PieceStore.Check collector = piece -> {
            if (archivable.mayContain(piece.name().file().value())) {
                offer(piece.name());
            }
            return Optional.empty();
        };
        List<Callable<Optional<String>>> lists = new ArrayList<>();
        shards.forEach(shard -> lists.add(() -> pieces.findDamage(shard, collector)));
        BackupRepository.requestThreads("lookup", parallelShards).runIo(lists);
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
