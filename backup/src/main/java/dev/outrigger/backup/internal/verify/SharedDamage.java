package dev.outrigger.backup.internal.verify;

import dev.outrigger.backup.internal.archive.TransferControl;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.manifest.Manifest;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.ManifestTable;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.PieceName;
import dev.outrigger.backup.internal.names.RunId;
import dev.outrigger.backup.internal.names.SeriesFile;
import dev.outrigger.backup.internal.names.SeriesId;
import dev.outrigger.backup.internal.names.VerificationName;
import dev.outrigger.backup.internal.pieces.Piece;
import dev.outrigger.backup.internal.pieces.PieceStore;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.series.Series;
import dev.outrigger.backup.store.ObjectName;
import dev.outrigger.backup.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells who else is affected by the damage of an incremental backup.
 *
 * <pre>
 *   mark the series ──► check the rest of each damaged shard ──► find the backups whose lists name a damaged piece ──► store their results
 *     ──► store the finder's own result
 * </pre>
 *
 * <p>The mark comes first, and ends the series. A backup that is running may have used the piece, and is not found here; so in a marked series
 * retention counts only on verified backups. The own result comes last: after a crash the damage is new again, and all is repeated.
 */
final class SharedDamage {

    /** Bounds the memory. A backup that has none of so many damaged pieces is left to its own verification. */
    private static final int MAX_PIECES = 10_000;

    private final BackupRepository repository;
    private final Optional<TransferControl> reading;

    /** The reasons, by the damaged pieces. */
    private final Map<PieceName, String> reasons = new HashMap<>();

    private final Set<RunId> runs = new HashSet<>();

    /** @param reading present if the pieces of a damaged shard may be read; otherwise a listing tells which are missing */
    SharedDamage(BackupRepository repository, Optional<TransferControl> reading) {
        this.repository = repository;
        this.reading = reading;
    }

    /**
     * Marks the series of a damaged backup, if it has one.
     *
     * @param findings its damaged files
     * @return the results that other backups need
     */
    List<VerificationResult> mark(Manifest damaged, List<DamagedFile> findings) throws IOException {
        Optional<SeriesId> series = damaged.series();
        if (series.isEmpty()) {
            return List.of();
        }
        repository.pieces().add(new SeriesFile.DamageMark(series.get()));
        findings.forEach(
                finding -> Piece.namedBy(finding.reason()).ifPresent(piece -> reasons.put(piece, finding.reason())));
        List<VerificationResult> results = new ArrayList<>();
        if (!reasons.isEmpty()) {
            Series all = new Series(repository, series.get());
            addHiddenPieces(all, damaged, findings);
            reasons.keySet().forEach(piece -> runs.add(piece.run()));
            all.forEachBackup(repository.manifests(), other -> {
                List<DamagedFile> found = other.id().equals(damaged.id()) ? List.of() : findingsOf(other);
                if (!found.isEmpty() && !isKnown(other.id(), found)) {
                    // A wrong hash needs no key to be found, and none to be found gone.
                    VerificationResult result = VerificationResult.of(other.id(), other.token(), found.size(), found);
                    results.add(other.recipients().encrypt() ? result.ofStoredBytes() : result);
                }
            });
        }
        return results;
    }

    /** A reader stops at the first damaged piece of a shard. Other backups may share only later ones: the very first has the time of its backup. */
    private void addHiddenPieces(Series series, Manifest damaged, List<DamagedFile> findings) throws IOException {
        PieceStore pieces = repository.pieces();
        PieceStore.Check check =
                reading.isPresent() ? piece -> pieces.findDamage(piece, reading.get()) : series.checkByListing();
        PieceStore.Check collect = piece -> {
            if (reasons.size() < MAX_PIECES && !reasons.containsKey(piece.name())) {
                check.findDamage(piece).ifPresent(reason -> reasons.put(piece.name(), reason));
            }
            return Optional.empty();
        };
        Set<ObjectName> lists = findings.stream().map(DamagedFile::file).collect(Collectors.toSet());
        for (ManifestTable table : damaged.tables()) {
            for (ManifestShard shard : table.shards()) {
                try {
                    if (lists.contains(shard.file().name())) {
                        findDamage(shard, collect);
                    }
                } catch (StoreException e) {
                    // A piece that can never be read must not keep the known damage from being stored.
                }
            }
        }
    }

    private List<DamagedFile> findingsOf(Manifest backup) throws IOException {
        List<DamagedFile> found = new ArrayList<>();
        for (ManifestTable table : backup.tables()) {
            for (ManifestShard shard : table.shards()) {
                if (!Collections.disjoint(runs, shard.pieces().orElseThrow().runs())) {
                    findDamage(shard, piece -> Optional.ofNullable(reasons.get(piece.name())))
                            .ifPresent(reason -> found.add(
                                    DamagedFile.of(shard.file().name(), reason).withShardName(shard.name())));
                }
            }
        }
        return found;
    }

    private Optional<String> findDamage(ManifestShard shard, PieceStore.Check check) throws IOException {
        try {
            // A list that is gone belongs to a backup that was just deleted, or has damage of its own.
            return repository.pieces().findDamage(shard, check).filter(reasons::containsValue);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Interrupts.toIoException(e);
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                throw e;
            }
            return Optional.empty(); // Its own verification reports that it cannot be read.
        }
    }

    /** Tells whether a stored result has these files. It may have more, and another one would hide them. */
    private boolean isKnown(BackupId id, List<DamagedFile> found) throws IOException {
        Set<ObjectName> unknown = found.stream().map(DamagedFile::file).collect(Collectors.toCollection(HashSet::new));
        for (VerificationName name : repository.verifications().of(id)) {
            if (name.outcome() == VerificationName.Outcome.DAMAGED) {
                repository
                        .verifications()
                        .read(name)
                        .ifPresent(stored ->
                                stored.result().findings().forEach(finding -> unknown.remove(finding.file())));
            }
        }
        return unknown.isEmpty();
    }
}
