package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestSigner;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.store.ArchivedObjectsException;
import dev.outrigger.backup.internal.store.ChunkedBytes;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.ObjectExistsException;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.backup.internal.store.ObjectSink;
import dev.outrigger.backup.internal.store.ObjectStatus;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.StoreCaveat;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/** The files in {@code pieces/} at one location, and the lists that name them. Safe for use by many threads. */
public final class PieceStore {

    private final ObjectStore lists;
    private final ObjectStore store;
    private final ManifestSigner signer;

    /** @param location the store of the backups */
    public PieceStore(ObjectStore location, ManifestSigner signer) throws IOException {
        this.lists = location;
        this.store = location.pieces();
        this.signer = signer;
    }

    /** Receives the pieces of a listing, one after another. */
    @FunctionalInterface
    public interface Visitor {
        void visit(PieceName name, long bytes) throws IOException;
    }

    /** Writes a membership file or a damage marker, unless it exists. It is never replaced, since its age tells how long the series is locked. */
    public void add(SeriesMarkName name) throws IOException {
        try {
            store.putIfAbsent(name.file(), new byte[0]);
        } catch (ObjectExistsException e) {
            // An earlier attempt has written it, or another node.
        }
    }

    /** Lists the membership files of some series. */
    public Set<SeriesMarkName.Member> members(Collection<SeriesId> series) throws IOException {
        Set<SeriesMarkName.Member> members = new LinkedHashSet<>();
        store.forEach(
                series.stream().map(SeriesMarkName.Member::prefix).toList(),
                object -> SeriesMarkName.Member.parse(object.name()).ifPresent(members::add));
        return members;
    }

    /** Tells whether a membership file or a damage marker exists, and how the store protects it. */
    public Optional<ObjectStore.Protection> find(SeriesMarkName name) throws IOException {
        return store.protection(name.file());
    }

    public boolean isDamaged(SeriesId series) throws IOException {
        return find(new SeriesMarkName.DamageMark(series)).isPresent();
    }

    /** Lists the pieces of some series. The visitor may remove pieces. */
    public void forEach(Collection<SeriesId> series, Visitor visitor) throws IOException {
        store.forEach(series.stream().map(PieceName::prefix).toList(), object -> visit(object, visitor));
    }

    /** Lists the pieces of all series. */
    public void forEach(Visitor visitor) throws IOException {
        store.forEach(object -> visit(object, visitor));
    }

    private static void visit(StoredObject object, Visitor visitor) throws IOException {
        Optional<PieceName> name = PieceName.parse(object.name());
        if (name.isPresent()) {
            visitor.visit(name.get(), object.bytes());
        }
    }

    /** Returns the files that somebody has begun to write, and not finished. */
    public Set<ObjectName> unfinished() throws IOException {
        // Each denied request is an entry in somebody's audit log.
        return store.caveats().contains(StoreCaveat.HIDES_UPLOADS) ? Set.of() : store.unfinished();
    }

    /** Removes the unfinished writes of a file that nobody needs any more, and returns their number. */
    public int removeUnfinished(ObjectName name) throws IOException {
        return store.removeUnfinished(name.value(), false);
    }

    /** Removes a piece that no backup can ever name. */
    public void remove(PieceName name) throws IOException {
        store.delete(name.file());
    }

    public Optional<StoredObject> stat(PieceName name) throws IOException {
        return store.stat(name.file());
    }

    /** Returns when a piece was written, by the clock of the store, if it exists. */
    public Optional<Instant> modifiedAt(PieceName name) throws IOException {
        return store.modifiedAt(name.file());
    }

    /** Fills a listing with the pieces of a series. */
    public void listAll(SeriesId series, PieceListing listing, JobControl control) throws IOException {
        store.forEach(PieceName.prefix(series), listing.collector(control));
    }

    /** Fills a listing with pieces of a series that are certainly not archived. See {@link ObjectStore#forEachReadable}. */
    public void listReadable(SeriesId series, PieceListing listing, JobControl control) throws IOException {
        store.forEachReadable(PieceName.prefix(series), listing.collector(control));
    }

    /** Tells whether the list of a shard is intact, and each of its pieces is still the object that was written, and can be read now. */
    public boolean isUnchanged(ManifestShard shard, PieceListing readable, JobControl control) throws IOException {
        UnchangedPieceLookup listed = listed(readable);
        Check check = piece -> {
            control.throwIfStopped();
            return listed.confirm(piece)
                            || status(piece).filter(piece::isUnchanged).isPresent()
                    ? Optional.empty()
                    : Optional.of(Damage.differs(piece.name()));
        };
        return findDamage(shard, check).isEmpty();
    }

    UnchangedPieceLookup listed(PieceListing readable) {
        return new UnchangedPieceLookup(store, readable);
    }

    /** Tells how the store protects a piece, if it exists. */
    public Optional<ObjectStore.Protection> protection(Piece piece) throws IOException {
        return store.protection(piece.name().file());
    }

    public Optional<ObjectStatus> status(Piece piece) throws IOException {
        return StoredFileReader.of(store, piece).status();
    }

    /**
     * Opens the list of a shard.
     *
     * @throws CorruptArchiveException if it is missing, or differs from the manifest's hash
     */
    public PieceListReader list(ManifestShard shard) throws IOException {
        return PieceListReader.open(lists, shard);
    }

    /** Opens the list of a shard, and reads it only once. Its lines may be wrong until its end has been read. */
    public PieceListReader listUnchecked(ManifestShard shard) {
        return PieceListReader.openUnchecked(lists, shard);
    }

    /** Writes the piece list of a shard, and leaves the commit to the caller. After an outage, the content is written again. */
    public ObjectSink createList(ObjectName name, long maxBytes, ObjectStore.Content content) throws IOException {
        return lists.createWith(name, maxBytes, content);
    }

    /** Looks for damage of one piece. */
    @FunctionalInterface
    public interface Check {

        Optional<Damage> findDamage(Piece piece) throws IOException, InterruptedException;
    }

    /** Returns the damage of the list of a shard, or else the first damage that a check finds in one of its pieces. */
    public Optional<Damage> findDamage(ManifestShard shard, Check check) throws IOException {
        try (PieceListReader list = list(shard)) {
            for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
                Optional<Damage> damage = check.findDamage(piece.get());
                if (damage.isPresent()) {
                    return damage;
                }
            }
            return Optional.empty();
        } catch (CorruptArchiveException e) {
            return Optional.of(e.damage());
        } catch (InterruptedException e) {
            throw Interrupts.restoreFlag(e);
        }
    }

    /** Reads every stored byte of a piece, and returns its damage. Needs no key. */
    public Optional<Damage> findDamage(Piece piece, TransferControl transferControl)
            throws IOException, InterruptedException {
        return compare(piece, read(piece), transferControl);
    }

    /** Reads the list of a shard and every stored byte of the wanted pieces, and returns the first damage. Needs no key. */
    public Optional<Damage> findDamage(ManifestShard shard, Predicate<Piece> wanted, TransferControl transferControl)
            throws IOException, InterruptedException {
        try (PieceReadQueue queue = new PieceReadQueue(this, list(shard), wanted, store.readAhead())) {
            for (Optional<PieceReadQueue.Opened> next = queue.next(); next.isPresent(); next = queue.next()) {
                Optional<Damage> damage = compare(next.get().piece(), next.get().stored(), transferControl);
                if (damage.isPresent()) {
                    return damage;
                }
            }
            return Optional.empty();
        } catch (CorruptArchiveException e) {
            return Optional.of(e.damage());
        }
    }

    private static Optional<Damage> compare(Piece piece, Optional<InputStream> stored, TransferControl transferControl)
            throws IOException, InterruptedException {
        if (stored.isEmpty()) {
            return Optional.of(Damage.missing(piece.name()));
        }
        BackupFile file = new BackupFile(piece.name().file(), piece.bytes(), piece.sha256(), Recipients.NONE);
        return file.matches(stored.get(), transferControl)
                ? Optional.empty()
                : Optional.of(Damage.differs(piece.name()));
    }

    /**
     * Opens the compressed data of a shard.
     *
     * @throws CorruptArchiveException if its list is missing, or differs from the manifest's hash
     */
    public PieceInput open(ManifestShard shard, UnaryOperator<InputStream> decryption) throws IOException {
        return new PieceInput(
                this, new PieceReadQueue(this, list(shard), piece -> true, store.readAhead()), decryption);
    }

    Optional<InputStream> read(Piece piece) throws IOException {
        try {
            return StoredFileReader.of(store, piece).open(piece.bytes());
        } catch (ArchivedObjectsException e) {
            throw archived(piece.name().series(), e);
        }
    }

    /** Returns the failure for a series with archived pieces. To name them all would take a request for each piece. */
    public static StoreException archived(SeriesId series, @Nullable Throwable cause) {
        return new StoreException(
                StoreException.Kind.ARCHIVED,
                new Diagnosis(
                        "The store has moved files of this incremental backup to an archive (InvalidObjectState).",
                        "Thaw the objects "
                                + ObjectStore.PIECES + "/" + PieceName.prefix(series)
                                + "* with RestoreObject, and try again when that is done."),
                "series " + series,
                cause);
    }

    StoredObject put(PieceName name, ChunkedBytes content) throws IOException {
        return store.putPiece(name.file(), content);
    }

    Mac ids(SeriesId series) {
        return signer.pieceIds(series);
    }
}
