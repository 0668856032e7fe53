package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.format.names.WriterIndexEntry;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.ApproximateSet;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ManifestBatchReader;
import dev.outrigger.backup.internal.repository.ParallelRequests;
import dev.outrigger.backup.internal.repository.StoredManifests;
import dev.outrigger.backup.internal.repository.pieces.PieceListReader;
import dev.outrigger.backup.internal.repository.pieces.PieceStore;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One series at a location. Safe for use by many threads. */
public final class Series {

    private final BackupRepository repository;
    private final PieceStore pieces;
    private final SeriesId id;

    public Series(BackupRepository repository, SeriesId id) throws IOException {
        this.repository = repository;
        this.pieces = repository.pieces();
        this.id = id;
    }

    /** Receives manifests, one after another. All of them together may not fit into memory. */
    @FunctionalInterface
    public interface Visitor {
        void visit(Manifest backup) throws IOException;
    }

    /** A shard that cannot be restored, and why. */
    public record DamagedShard(ManifestShard shard, Damage damage) {}

    Set<SeriesMarkName.Member> members() throws IOException {
        return pieces.members(List.of(id));
    }

    /** Visits the backups of the series even if membership files are lost. To find them, it reads all manifests of the series' writer. */
    public void searchBackups(WriterName writer, Visitor visitor) throws IOException {
        Set<BackupId> ids = new LinkedHashSet<>();

        try {
            members().forEach(member -> ids.add(member.id()));
        } catch (StoreException e) {
            if (!e.mayConcernOneObject()) { // Otherwise the directory of pieces may be what cannot be read.
                throw e;
            }
        }
        for (WriterIndexEntry entry : repository.index().entries(writer)) {
            if (!ids.contains(entry.id()) && isOfSeries(entry.id())) {
                ids.add(entry.id());
            }
        }
        for (BackupId member : ids) {
            Optional<Manifest> backup = backup(repository.manifests(), member);
            if (backup.isPresent()) {
                visitor.visit(backup.get());
            }
        }
    }

    private boolean isOfSeries(BackupId backup) throws IOException {
        try {
            return repository
                    .manifests()
                    .backup(backup)
                    .flatMap(Manifest::series)
                    .equals(Optional.of(id));
        } catch (BadManifestException | StoreException e) {
            return false; // It is most likely of another series, and must not stop the search in this one.
        }
    }

    private boolean isOwnBackup(Manifest found) {
        return found.status().isBackup() && found.series().equals(Optional.of(id));
    }

    /** Returns the manifest of a member, if it is a backup of this series and can be read. */
    Optional<Manifest> backup(StoredManifests manifests, BackupId member) throws IOException {
        return manifests.readableBackup(member).filter(this::isOwnBackup);
    }

    /**
     * Returns until when the store protects the pieces that backups of the series have written; empty if it does not protect all. Each piece is
     * younger than a membership file. The backups count too, because the period of a bucket can become shorter while one is written.
     */
    public Optional<Instant> lockedUntil() throws IOException {
        Set<SeriesMarkName.Member> members = members();
        ParallelRequests requests = repository.requests();
        List<Optional<Instant>> dates = new ArrayList<>(requests.map(
                members,
                (SeriesMarkName.Member member) -> pieces.find(member).flatMap(ObjectStore.Protection::lockedUntil)));
        ManifestBatchReader manifests = repository.listedManifests();
        manifests.forEachBatch(
                manifests.list(members.stream().map(SeriesMarkName.Member::id).toList()),
                JobControl.NONE,
                batch -> batch.stream()
                        .flatMap(result -> result.manifest().filter(this::isOwnBackup).stream())
                        .forEach(backup -> dates.add(backup.lockedUntil())));
        return dates.contains(Optional.empty())
                ? Optional.empty()
                : dates.stream().flatMap(Optional::stream).min(Comparator.naturalOrder());
    }

    /**
     * Finds a shard whose list is damaged, or names a piece that is missing or has another length. Reads the lists and one listing, since a
     * request for each piece would take minutes. Of more than half a million pieces, only a part is checked.
     */
    public Optional<DamagedShard> findMissing(List<ManifestShard> shards) throws IOException {
        PieceStore.Check check = checkByListing();
        return repository
                .requests()
                .atMost(PieceListReader.MAX_OPEN)
                .map(shards, shard -> findDamage(shard, check))
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<DamagedShard> findDamage(ManifestShard shard, PieceStore.Check check) throws IOException {
        return pieces.findDamage(shard, check).map(damage -> new DamagedShard(shard, damage));
    }

    /**
     * Lists the pieces, and returns a check for those that are missing or have another length. Unlike the exact {@code PieceListing} of a
     * writer, it needs no disk and ignores versions, which change when a location is copied. It may overlook damage.
     */
    public PieceStore.Check checkByListing() throws IOException {
        ApproximateSet listed = new ApproximateSet(id.hashCode());
        pieces.forEach(List.of(id), (name, bytes) -> listed.add(name + " " + bytes));
        return piece -> listed.mayContain(piece.name() + " " + piece.bytes())
                ? Optional.empty()
                : piece.findDamage(pieces.stat(piece.name()));
    }
}
