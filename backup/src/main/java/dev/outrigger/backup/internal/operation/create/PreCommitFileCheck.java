package dev.outrigger.backup.internal.operation.create;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.operation.verify.VerificationRecorder;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ParallelRequest;
import dev.outrigger.backup.internal.repository.pieces.Piece;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.pieces.PieceListing;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.repository.pieces.PreCommitPieceCheck;
import dev.outrigger.backup.internal.repository.series.Series;
import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore.Protection;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks all files of a backup before its commit, with one request for each file that is not embedded, and one listing of the pieces. Used by one thread. */
final class PreCommitFileCheck {

    private static final String ARCHIVED = "The storage class of the backups cannot be read at once, so each"
            + " incremental backup stores all data again. Set s3-storage-class to a class that needs no restore before"
            + " reading, such as STANDARD_IA.";

    /** A bucket gets smaller pieces in its default class. */
    private static final int MIN_ARCHIVED_BYTES = 128 << 10;

    private final AttemptContext attempt;
    private final BackupRepository repository;

    /** Until when the store protects each file that was looked up. */
    private final List<Optional<Instant>> dates = new ArrayList<>();

    PreCommitFileCheck(AttemptContext attempt) {
        this.attempt = attempt;
        this.repository = attempt.repository();
    }

    /**
     * Checks the files, unless all tables have failed.
     *
     * @return false if the series is damaged, so that the tables must be written again in a new one
     * @throws BackupConflictException if a file that only this backup uses is missing or was replaced
     */
    boolean passes(List<ManifestTable> tables) throws IOException, BackupConflictException {
        dates.clear();
        Optional<SeriesId> series = attempt.series();
        if (tables.stream().noneMatch(table -> table.status() == TableStatus.COMPLETED)) {
            return series.isEmpty() || !repository.hasEnded(series.get());
        }
        if (series.isPresent()) {
            return passes(
                    series.get(),
                    tables.stream().flatMap(table -> table.shards().stream()).toList());
        }
        List<StoredObject> files = attempt.writtenObjects().all();
        requireUnchanged(files, lookUp(files));
        return true;
    }

    private boolean passes(SeriesId series, List<ManifestShard> shards) throws IOException, BackupConflictException {
        Set<ObjectName> names =
                shards.stream().map(shard -> shard.file().name()).collect(Collectors.toSet());
        List<StoredObject> lists = new ArrayList<>();
        List<StoredObject> others = new ArrayList<>();
        attempt.writtenObjects().all().forEach(file -> (names.contains(file.name()) ? lists : others).add(file));
        PieceStore pieces = repository.pieces();
        List<ManifestShard> embedded = shards.stream()
                .filter(shard -> shard.file().isEmbedded() && shard.hasAddedPieces())
                .toList();
        Map<Boolean, List<ManifestShard>> byEmbedding = shards.stream()
                .collect(Collectors.partitioningBy(shard -> shard.file().isEmbedded()));
        boolean areListsRead = true;
        try (PieceListing listing = new PieceListing(attempt.context().pieces().spoolDirectory())) {
            ParallelRequest<Boolean> hasEnded = new ParallelRequest<>(() -> repository.hasEnded(series));
            ParallelRequest<List<Optional<Protection>>> found = new ParallelRequest<>(() -> lookUp(others));
            ParallelRequest<Optional<Protection>> member = new ParallelRequest<>(() -> pieces.find(
                    new SeriesMarkName.Member(series, attempt.request().id())));
            ParallelRequest<Boolean> isArchived = new ParallelRequest<>(() -> isArchived(pieces, embedded));
            repository
                    .requests()
                    .all(hasEnded, found, member, isArchived, () -> pieces.listAll(series, listing, attempt.control()));
            if (hasEnded.get()) {
                return false;
            }
            if (isArchived.get()) {
                attempt.warn(ARCHIVED);
            }
            dates.add(member.get().flatMap(Protection::lockedUntil));
            requireUnchanged(others, found.get());
            // The embedded lists come first, because the store may refuse to return the others.
            if (!haveTheirPieces(series, requireNonNull(byEmbedding.get(true)), listing)
                    || !haveTheirPieces(series, requireNonNull(byEmbedding.get(false)), listing)) {
                return false;
            }
        } catch (ArchivedObjectsException e) {
            areListsRead = false;
            attempt.warn(ARCHIVED);
        }
        // A piece list whose hash matched needs no second request, except to learn how long it is locked.
        if (!areListsRead || areAllLocked()) {
            requireUnchanged(lists, lookUp(lists));
        }
        if (areAllLocked()) {
            dates.addAll(repository.requests().map(embedded, this::lastPieceLockedUntil));
        }
        return true;
    }

    /** In place of an embedded list, the last piece that was written for it has the date. */
    private Optional<Instant> lastPieceLockedUntil(ManifestShard shard) throws IOException {
        return repository.pieces().protection(ownPieces(shard).getLast()).flatMap(Protection::lockedUntil);
    }

    /** Returns the pieces of an embedded list that this backup has written. */
    private List<Piece> ownPieces(ManifestShard shard) throws IOException {
        return PieceListReader.piecesOf(shard, shard.file().embedded().orElseThrow()).stream()
                .filter(piece -> piece.name().writer().equals(attempt.request().id()))
                .toList();
    }

    /** Asks for one large piece, since an embedded list cannot show the storage class. */
    private boolean isArchived(PieceStore pieces, List<ManifestShard> embedded) throws IOException {
        for (ManifestShard shard : embedded) {
            for (Piece piece : ownPieces(shard)) {
                if (piece.bytes() >= MIN_ARCHIVED_BYTES) {
                    return pieces.status(piece).filter(ObjectStatus::archived).isPresent();
                }
            }
        }
        return false;
    }

    private boolean haveTheirPieces(SeriesId series, List<ManifestShard> shards, PieceListing listing)
            throws IOException, BackupConflictException {
        PreCommitPieceCheck check = new PreCommitPieceCheck(repository.pieces(), listing, attempt.control());
        List<Optional<Damage>> found =
                repository.requests().map(shards, (ManifestShard shard) -> check.findDamage(shard));
        for (int i = 0; i < shards.size(); i++) {
            if (found.get(i).isPresent()) {
                Damage damage = found.get(i).get();
                new VerificationRecorder(attempt.context(), repository, attempt.control())
                        .recordInSeries(series, damage);
                if (damage.piece()
                        .filter(piece ->
                                !piece.writer().equals(attempt.request().id()))
                        .isPresent()) {
                    repository.endSeries(series); // Also if the backups that had the piece are deleted by now.
                }
                if (repository.hasEnded(series)) {
                    return false;
                }
                throw loss(damage.path(shards.get(i).file().name()), "was removed from or changed at");
            }
        }
        return true;
    }

    private List<Optional<Protection>> lookUp(List<StoredObject> files) throws IOException {
        return repository.protection(files.stream().map(StoredObject::name).toList());
    }

    private void requireUnchanged(List<StoredObject> files, List<Optional<Protection>> found)
            throws BackupConflictException {
        for (int i = 0; i < files.size(); i++) {
            Optional<StoredObject> now = found.get(i).map(Protection::object);
            if (!now.equals(Optional.of(files.get(i)))) {
                throw loss(files.get(i).name().value(), now.isEmpty() ? "was removed from" : "was changed at");
            }
            dates.add(found.get(i).flatMap(Protection::lockedUntil));
        }
    }

    private static BackupConflictException loss(String file, String fate) {
        return new BackupConflictException(
                "The file " + file + " " + fate + " the location before the backup was complete."
                        + " Check that no lifecycle rule or other program deletes or writes files there, and request a new backup.");
    }

    private boolean areAllLocked() {
        return dates.stream().allMatch(Optional::isPresent);
    }

    /**
     * Returns until when the store protects all files and pieces that have passed; empty if it does not protect one. The oldest file need not
     * be the first to lose its protection, because the period of a bucket can change at any time.
     */
    Optional<Instant> lockedUntil() throws IOException {
        Optional<SeriesId> series = attempt.series();
        if (series.isPresent() && areAllLocked()) {
            dates.add(new Series(repository, series.get()).lockedUntil());
        }
        return areAllLocked()
                ? dates.stream().flatMap(Optional::stream).min(Comparator.naturalOrder())
                : Optional.empty();
    }
}
