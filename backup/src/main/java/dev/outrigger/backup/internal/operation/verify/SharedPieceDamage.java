package dev.outrigger.backup.internal.operation.verify;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.DamagedFile;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.pieces.FailedReadException;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.repository.series.Series;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.StoreException;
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

/** Finds the backups of a series that its damage affects. Changes nothing. Used by one thread, once. */
final class SharedPieceDamage {

    /** Limits the memory for damaged pieces. If a backup uses only damaged pieces beyond this limit, its own verification must find them. */
    static final int MAX_PIECES = 10_000;

    private final BackupRepository repository;
    private final PieceStore pieces;
    private final Series series;

    private final Map<PieceName, Damage> byPiece = new HashMap<>();

    private final Set<PieceGroupId> groups = new HashSet<>();

    /** Present if the search also compares all piece lists with a listing of the pieces. */
    private Optional<PieceStore.Check> listing = Optional.empty();

    SharedPieceDamage(BackupRepository repository, SeriesId series) throws IOException {
        this.repository = repository;
        this.pieces = repository.pieces();
        this.series = new Series(repository, series);
    }

    /** Adds damage if it is that of a piece. Backups share no other files. */
    void add(Damage damage) {
        damage.piece().ifPresent(piece -> {
            byPiece.put(piece, damage);
            groups.add(piece.group());
        });
    }

    Set<PieceName> pieces() {
        return byPiece.keySet();
    }

    /** Also searches for missing piece lists and pieces. If one file is gone, others usually are too, and a job stops at the first one. */
    void addMissing() throws IOException {
        try {
            listing = Optional.of(series.checkByListing());
        } catch (StoreException e) {
            if (!e.mayConcernOneObject()) {
                throw e;
            }
        }
    }

    /**
     * Reads the rest of each damaged shard. A reader stops at the first damaged piece, and other backups may share only later ones.
     */
    void addHidden(Manifest damaged, List<DamagedFile> findings, TransferControl reading) throws IOException {
        PieceStore.Check collect = piece -> {
            if (byPiece.size() < MAX_PIECES && !byPiece.containsKey(piece.name())) {
                try {
                    pieces.findDamage(piece, reading).ifPresent(this::add);
                } catch (FailedReadException e) {
                    doubt(e, damaged).ifPresent(this::add);
                }
            }
            return Optional.empty();
        };
        Set<ObjectName> lists = findings.stream()
                .filter(finding -> finding.damage().piece().isPresent())
                .map(DamagedFile::file)
                .collect(Collectors.toSet());
        for (ManifestShard shard : damaged.shards().toList()) {
            try {
                if (lists.contains(shard.file().name())) {
                    findDamage(damaged, shard, collect);
                }
            } catch (StoreException e) {
                // A piece that times out for ever must not keep the known damage from being stored.
            }
        }
    }

    /** Returns a result for each affected backup, unless its stored results already report that damage. */
    List<VerificationResult> unrecorded(WriterName writer, JobControl control) throws IOException {
        List<VerificationResult> results = new ArrayList<>();
        if (listing.isEmpty() && byPiece.isEmpty()) {
            return results;
        }
        series.searchBackups(writer, backup -> {
            control.throwIfStopped();
            List<DamagedFile> found = findingsOf(backup);
            // The files of a backup that was deleted meanwhile are gone for a good reason.
            if (!found.isEmpty()
                    && !repository.verifications().cover(backup.id(), found)
                    && repository.manifests().state(backup.id()).mayExist()) {
                // This damage was found without a key, so a node without one may also clear it.
                VerificationResult result = VerificationResult.of(backup.id(), backup.token(), found.size(), found);
                results.add(backup.recipients().encrypt() ? result.ofStoredBytes() : result);
            }
        });
        return results;
    }

    private List<DamagedFile> findingsOf(Manifest backup) throws IOException {
        List<ManifestShard> suspects = backup.shards()
                .filter(shard -> listing.isPresent()
                        || !Collections.disjoint(
                                groups, shard.pieces().orElseThrow().groups()))
                .toList();
        return repository
                .requests()
                .atMost(PieceListReader.MAX_OPEN)
                .map(suspects, shard -> findingOf(backup, shard))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<DamagedFile> findingOf(Manifest backup, ManifestShard shard) throws IOException {
        return findDamage(backup, shard, this::knownDamage)
                .map(damage -> new DamagedFile(shard.file().name(), shard.name(), damage));
    }

    private Optional<Damage> knownDamage(Piece piece) throws IOException, InterruptedException {
        Optional<Damage> damage = Optional.ofNullable(byPiece.get(piece.name()));
        return damage.isPresent() || listing.isEmpty() ? damage : listing.get().findDamage(piece);
    }

    private Optional<Damage> findDamage(Manifest backup, ManifestShard shard, PieceStore.Check check)
            throws IOException {
        try {
            return pieces.findDamage(shard, check);
        } catch (FailedReadException e) {
            return Optional.of(doubt(e, backup).orElseThrow(() -> e));
        } catch (StoreException e) {
            if (!e.isPermanent()) {
                throw e;
            }
            return Optional.empty(); // Its own verification reports that it is archived.
        }
    }

    private Optional<Damage> doubt(FailedReadException failure, Manifest backup) throws IOException {
        return repository.isDoubt(failure, backup.id()) ? Optional.of(failure.damage()) : Optional.empty();
    }
}
