package dev.outrigger.backup.internal.verify;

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
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.series.Series;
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

/**
 * Tells who else is affected by the damage of an incremental backup.
 *
 * <pre>
 *   mark the series ──► find the backups whose lists name the piece ──► store their results ──► store the finder's own result
 * </pre>
 *
 * <p>The mark comes first, and ends the series. A backup that is running may have used the piece, and is not found here; so in a marked series
 * retention counts only on verified backups. The own result comes last: after a crash the damage is new again, and all is repeated.
 */
final class SharedDamage {

    private final BackupRepository repository;

    /** The reasons, by the damaged pieces. */
    private final Map<PieceName, String> reasons = new HashMap<>();

    private final Set<RunId> runs = new HashSet<>();

    SharedDamage(BackupRepository repository) {
        this.repository = repository;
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
        reasons.keySet().forEach(piece -> runs.add(piece.run()));
        List<VerificationResult> results = new ArrayList<>();
        if (!reasons.isEmpty()) {
            new Series(repository, series.get()).forEachBackup(repository.manifests(), other -> {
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

    private List<DamagedFile> findingsOf(Manifest backup) throws IOException {
        List<DamagedFile> found = new ArrayList<>();
        for (ManifestTable table : backup.tables()) {
            for (ManifestShard shard : table.shards()) {
                if (!Collections.disjoint(runs, shard.pieces().orElseThrow().runs())) {
                    findDamage(shard)
                            .ifPresent(reason -> found.add(
                                    DamagedFile.of(shard.file().name(), reason).withShardName(shard.name())));
                }
            }
        }
        return found;
    }

    private Optional<String> findDamage(ManifestShard shard) throws IOException {
        try {
            // A list that is gone belongs to a backup that was just deleted, or has damage of its own.
            return repository
                    .pieces()
                    .findDamage(shard, piece -> Optional.ofNullable(reasons.get(piece.name())))
                    .filter(reasons::containsValue);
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
        Set<DamagedFile> unknown = new HashSet<>(found);
        for (VerificationName name : repository.verifications().of(id)) {
            if (name.outcome() == VerificationName.Outcome.DAMAGED) {
                repository
                        .verifications()
                        .read(name)
                        .ifPresent(stored -> stored.result().findings().forEach(unknown::remove));
            }
        }
        return unknown.isEmpty();
    }
}
