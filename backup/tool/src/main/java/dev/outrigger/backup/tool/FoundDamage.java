package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The damaged pieces that this run of the tool has met. The tool cannot record them at the location. Safe for use by many threads. */
final class FoundDamage {

    private final Set<PieceName> pieces = ConcurrentHashMap.newKeySet();

    void add(DamagedFile file) {
        file.damage().piece().ifPresent(pieces::add);
    }

    boolean isIn(SeriesId series) {
        return pieces.stream().anyMatch(piece -> piece.series().equals(series));
    }

    /** Tells whether an incremental backup uses a damaged piece, or has a damaged list of pieces. Reads only those lists. */
    boolean affects(BackupRepository repository, Manifest backup) throws IOException {
        PieceStore.Check check =
                piece -> Optional.of(piece.name()).filter(pieces::contains).map(Damage::differs);
        for (ManifestShard shard : backup.shards().toList()) {
            if (repository.pieces().findDamage(shard, check).isPresent()) {
                return true;
            }
        }
        return false;
    }
}
