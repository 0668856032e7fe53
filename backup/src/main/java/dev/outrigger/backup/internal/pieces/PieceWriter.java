package dev.outrigger.backup.internal.pieces;

import dev.outrigger.backup.internal.archive.TransferControl;
import dev.outrigger.backup.internal.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.archive.tar.CompressedOutput;
import dev.outrigger.backup.internal.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.archive.tar.Digests;
import dev.outrigger.backup.internal.archive.tar.TarSink;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.encryption.Recipients;
import dev.outrigger.backup.internal.manifest.ManifestShard;
import dev.outrigger.backup.internal.manifest.Sha256;
import dev.outrigger.backup.internal.manifest.ShardPieces;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.names.PieceName;
import dev.outrigger.backup.internal.names.RunId;
import dev.outrigger.backup.internal.names.SeriesId;
import dev.outrigger.backup.store.ObjectSink;
import dev.outrigger.backup.store.ObjectStatus;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreFullException;
import dev.outrigger.backup.store.StoredObject;
import dev.outrigger.log.Log;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Writes one run: those pieces of a shard that its base lacks, and the text of its list. Only the content decides whether a piece is used
 * again. Used by one thread, once.
 */
public final class PieceWriter implements Closeable {

    private static final Log LOG = Log.of("outrigger.backup");

    /** For the bases of all threads together: 8 MiB of memory, and up to 4 TB of data. */
    private static final int MAX_BASE_PIECES = 1 << 20;

    /** More than compression and encryption add to a piece: this fraction of it, and the header of age for 16 recipients. */
    private static final int OVERHEAD = 128;

    private static final int MAX_HEADER_BYTES = 4096;

    private final BackupContext context;
    private final PieceStore store;
    private final Recipients recipients;

    private final Spool list;
    private final MessageDigest listHash = Digests.sha256();
    private final Set<RunId> runs = new LinkedHashSet<>();

    /** The name of the next piece that is written. */
    private PieceName next;

    private long bytes;
    private long addedBytes;
    private long lostPieces;
    private boolean hasReadReplaced;
    private Optional<String> damage = Optional.empty();

    /** @param backup whose member file in the series is written */
    public PieceWriter(
            BackupContext context, PieceStore store, SeriesId series, BackupId backup, Recipients recipients) {
        this.context = context;
        this.store = store;
        this.recipients = recipients;

        this.list = new Spool(context.pieces().spoolDirectory());
        this.next = new PieceName(series, backup, RunId.create(context.random()), 0, recipients.encrypt());
    }

    /** Produces the tar of a shard. */
    @FunctionalInterface
    public interface Tar {
        ArchiveSummary writeTo(TarSink sink) throws IOException, InterruptedException;
    }

    /**
     * Writes the pieces. Their memory and that of the base is free afterwards.
     *
     * @param earlier the base, if the shard has one
     * @param tarBytes the estimated length of the tar
     * @return the lengths of the tar, with length and hash of the list
     */
    public ArchiveSummary write(Optional<ManifestShard> earlier, JobControl control, long tarBytes, Tar tar)
            throws IOException, InterruptedException {
        try (BaseList base = new BaseList(context.pieces().spoolDirectory())) {
            if (earlier.isPresent()) {
                load(base, earlier.get(), control);
            }
            return tar.writeTo(sink(base, tarBytes));
        } catch (StoreFullException e) {
            discard(e);
            throw e;
        }
    }

    /** If the list is gone or unusable, the shard is sent whole. */
    private void load(BaseList base, ManifestShard earlier, JobControl control) throws IOException {
        try (PieceList pieces = store.list(earlier)) {
            base.load(pieces, MAX_BASE_PIECES / Math.max(1, context.parallelShards()));
        } catch (CorruptArchiveException e) {
            damage = Optional.of(String.valueOf(e.getMessage()));
            control.log("shard " + earlier.describe() + " is sent whole: " + e.getMessage());
        } catch (StoreException e) {
            if (!e.isPermanent() && !(e instanceof FailedReadException failed && failed.persists())) {
                throw e;
            }
            control.log("shard " + earlier.describe() + " is sent whole, since "
                    + earlier.file().name() + " cannot be read: " + e.describe());
        }
    }

    private TarSink sink(BaseList base, long tarBytes) {
        int maxBytes = context.pieces().maxPieceBytes();
        PieceCutter.Receiver receiver = new PieceCutter.Receiver() {
            @Override
            public void accept(RawPiece piece) throws IOException {
                add(piece, base);
            }

            @Override
            public ArchiveSummary finish(long rawBytes, long entries) {
                return new ArchiveSummary(list.length(), Digests.hex(listHash), rawBytes, entries);
            }
        };
        return new PieceCutter(new RawPiece(store.ids(next.series()), maxBytes), receiver, maxBytes, tarBytes);
    }

    private void add(RawPiece raw, BaseList base) throws IOException {
        Sha256 id = raw.finishId();
        Optional<Piece> known = base.find(id, raw.length());
        Piece piece = known.isPresent() && isUsable(known.get()) ? known.get() : write(raw, id);
        byte[] line = piece.line();
        list.append(line);
        listHash.update(line);
        runs.add(piece.name().run());
        bytes += piece.bytes();
    }

    private boolean isUsable(Piece piece) throws IOException {
        try {
            Optional<ObjectStatus> found = store.status(piece);
            if (found.filter(piece::isUnchanged).isPresent()) {
                return true;
            }
            if (damage.isEmpty()) {
                damage = findDamage(piece, found);
            }
        } catch (FailedReadException e) {
            if (!e.persists()) {
                throw e;
            }
        }
        if (lostPieces++ == 0) {
            LOG.warn(
                    "Backup {}: {} is missing, replaced or archived. Such pieces are sent again; verify the earlier backups",
                    next.writer(),
                    piece.name());
        }
        return false;
    }

    /** Another version is no damage by itself: all pieces have one after a copy of the location. So only the first such piece is read. */
    private Optional<String> findDamage(Piece piece, Optional<ObjectStatus> found) throws IOException {
        Optional<String> visible = piece.findDamage(found.map(ObjectStatus::object));
        if (visible.isPresent() || hasReadReplaced || found.orElseThrow().archived()) {
            return visible;
        }
        hasReadReplaced = true;
        try {
            return store.findDamage(piece, TransferControl.NONE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Interrupts.toIoException(e);
        }
    }

    /** Returns the first damage that was found in the base, after the tar has ended. This run does not rest on it. */
    public Optional<String> damageOfBase() {
        return damage;
    }

    private Piece write(RawPiece raw, Sha256 id) throws IOException {
        PieceName name = next;
        next = name.withNumber(name.number() + 1);
        try (ObjectSink sink = store.create(name, raw.length() + raw.length() / OVERHEAD + MAX_HEADER_BYTES);
                CompressedOutput out =
                        new CompressedOutput(sink, context.compression().withWorkers(0), recipients, raw.length())) {
            raw.writeTo(out);
            ArchiveSummary written = out.finish(new byte[0], raw.length(), 0);
            StoredObject stored = sink.commit().requireBytes(written.bytes());
            addedBytes += stored.bytes();
            return new Piece(
                    name, stored.bytes(), new Sha256(written.sha256()), raw.length(), id, Piece.versionOf(stored));
        }
    }

    /** Writes the text of the list, after the tar has ended. */
    public void writeList(OutputStream out) throws IOException {
        list.copyTo(out);
    }

    /** Returns what the manifest says about the list, after the tar has ended. */
    public ShardPieces pieces() {
        return new ShardPieces(next.series(), List.copyOf(runs), bytes, addedBytes);
    }

    /**
     * Removes the pieces of this run, which has failed, so that no backup can ever name them. Only for a full store:
     * a sweep waits for a manifest or tombstone, and there may be no space for that.
     */
    public void discard(StoreFullException reason) {
        try {
            for (long number = 0; number < next.number(); number++) {
                store.remove(next.withNumber(number));
            }
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    @Override
    public void close() throws IOException {
        list.close();
    }
}
