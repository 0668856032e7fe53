package dev.outrigger.backup.internal.repository.pieces;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.archive.tar.TarSink;
import dev.outrigger.backup.internal.format.encryption.Recipients;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.backup.internal.format.manifest.ShardPieces;
import dev.outrigger.backup.internal.format.names.PieceGroupId;
import dev.outrigger.backup.internal.format.names.PieceName;
import dev.outrigger.backup.internal.format.names.SeriesMarkName;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.internal.file.Digests;
import dev.outrigger.internal.text.Sentences;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Writes one piece group: those pieces of a shard that its base lacks, and the text of its list. The content decides whether a piece is used again,
 * unless the caller vouches for it by {@link #tryCopyFromBase}. Used by one thread, once.
 */
public final class PieceWriter implements Closeable {

    /** How far the tar may be ahead of a piece that is still being sent. Unchanged pieces wait there, and need only their lines. */
    private static final int MAX_WAITING_PIECES = 256;

    private final BackupContext context;
    private final PieceStore store;
    private final PieceWorkers workers;
    private final JobControl control;
    private final PieceName first;
    private final BasePieceCheck check;
    private final PieceUploads uploads;
    private final SpillingBuffer list;
    private final MessageDigest listHash = Digests.sha256();
    private final Set<PieceGroupId> groups = new LinkedHashSet<>();

    /** The piece that is being read. */
    private PieceBuffer buffer;

    /** Set while the tar is written. */
    private @Nullable SkippedFilePieces unread;

    private int pieceCount;
    private long bytes;
    private long addedBytes;

    /** @param member the backup and its series; its membership file must already exist */
    public PieceWriter(
            BackupContext context,
            PieceStore store,
            PieceWorkers workers,
            SeriesMarkName.Member member,
            Recipients recipients,
            JobControl control) {
        this.context = context;
        this.store = store;
        this.workers = workers;
        this.control = control;
        this.first = new PieceName(
                member.series(), member.id(), PieceGroupId.create(context.random()), 0, recipients.encrypt());
        this.check = new BasePieceCheck(store, member.id());
        this.uploads =
                new PieceUploads(store, workers, context.compression().withWorkers(0), recipients, control, first);
        this.list = new SpillingBuffer(context.pieces().spoolDirectory());
        this.buffer = workers.newBuffer();
    }

    /** Produces the tar of a shard. */
    @FunctionalInterface
    public interface Tar {
        ArchiveSummary writeTo(TarSink sink) throws IOException, InterruptedException;

        /** Called at the end of the tar, before the sink waits for its last pieces. */
        default void ended() {}
    }

    /**
     * Writes the pieces. Their memory and that of the base is free afterwards.
     *
     * @param earlier the base, if the shard has one
     * @param readable the pieces of the series that need no request
     * @param tarBytes the estimated length of the tar
     * @return the lengths of the tar, with length and hash of the list
     */
    public ArchiveSummary write(Optional<ManifestShard> earlier, PieceListing readable, long tarBytes, Tar tar)
            throws IOException, InterruptedException {
        Path spoolDirectory = context.pieces().spoolDirectory();
        UnchangedPieceLookup listed = store.listed(readable);
        try (BasePieceIndex base = new BasePieceIndex(spoolDirectory, workers.reuseLimit())) {
            if (earlier.isPresent()) {
                load(base, earlier.get());
            }
            unread = new SkippedFilePieces(base, listed, check, workers.requests(), control);
            try {
                return tar.writeTo(sink(base, listed, tarBytes, tar));
            } finally {
                unread = null;
                buffer.release();
                uploads.stop();
            }
        } catch (StoreFullException e) {
            discard(e);
            throw e;
        }
    }

    /** Loads the piece list of the base. If the list is gone or unusable, the whole shard is sent. */
    private void load(BasePieceIndex base, ManifestShard earlier) throws IOException, InterruptedException {
        try (PieceListReader pieces = store.list(earlier)) {
            base.load(pieces, earlier.describe(), control);
        } catch (CorruptArchiveException e) {
            check.addDamage(e.damage());
            control.log(Sentences.join(
                    "Shard " + earlier.describe() + " is sent in full, since its last backup is damaged",
                    e.damage().sentence()));
        } catch (StoreException e) {
            if (!e.isPermanent() && !(e instanceof FailedReadException failed && failed.persists())) {
                throw e;
            }
            control.log(Sentences.join(
                    "Shard " + earlier.describe() + " is sent in full, since "
                            + earlier.file().name() + " cannot be read",
                    e.describe()));
        }
    }

    private TarSink sink(BasePieceIndex base, UnchangedPieceLookup listed, long tarBytes, Tar tar) {
        Mac ids = store.ids(first.series());
        PieceCutter.Receiver receiver = new PieceCutter.Receiver() {
            @Override
            public void append(byte[] data, int offset, int count) throws IOException {
                ids.update(data, offset, count); // While the data is in the core's cache.
                buffer.append(data, offset, count);
            }

            @Override
            public void cut() throws IOException {
                add(new Sha256(HexFormat.of().formatHex(ids.doFinal())), base, listed);
                addLines(MAX_WAITING_PIECES);
            }

            @Override
            public ArchiveSummary finish(long rawBytes, long entries) throws IOException {
                tar.ended();
                addLines(0);
                return new ArchiveSummary(list.length(), Digests.hex(listHash), rawBytes, entries);
            }
        };
        return new PieceCutter(receiver, context.pieces().maxPieceBytes(), tarBytes);
    }

    private void add(Sha256 id, BasePieceIndex base, UnchangedPieceLookup listed) throws IOException {
        PieceBuffer next = workers.newBuffer();
        Optional<Piece> known = base.find(id, buffer.length());
        if (known.isEmpty()) {
            uploads.send(buffer, id);
        } else if (listed.confirm(known.get())) {
            uploads.reuse(buffer, known.get());
        } else {
            uploads.reuseOrSend(buffer, known.get(), check);
        }
        buffer = next;
        pieceCount++;
    }

    /** Tells whether the pieces of a file have nothing but its content and padding. */
    public static boolean hasOwnPieces(long fileBytes, int maxPieceBytes) {
        return PieceCutter.isLarge(fileBytes, maxPieceBytes);
    }

    /** Returns how many pieces have ended. After the header of a file with pieces of its own, this is the line of its first one. */
    public int pieceCount() {
        return pieceCount;
    }

    /**
     * Adds the pieces that a file has in the base, in place of its content and padding. Called after the header of a file with pieces of
     * its own.
     *
     * @return false if a piece cannot be used; nothing was added then
     */
    public boolean tryCopyFromBase(int firstLine, long fileBytes) throws IOException {
        int maxPieceBytes = context.pieces().maxPieceBytes();
        return requireNonNull(unread).tryCopy(firstLine, PieceCutter.padded(fileBytes), maxPieceBytes, piece -> {
            uploads.reuse(workers.newBuffer(), piece);
            pieceCount++;
            addLines(MAX_WAITING_PIECES);
        });
    }

    /** Adds the stored pieces to the list, and waits until at most {@code maxWaiting} pieces are pending. */
    private void addLines(int maxWaiting) throws IOException {
        for (Optional<Piece> next = uploads.poll(maxWaiting); next.isPresent(); next = uploads.poll(maxWaiting)) {
            Piece piece = next.get();
            byte[] line = piece.line();
            list.append(line);
            listHash.update(line);
            groups.add(piece.name().group());
            bytes += piece.bytes();
            addedBytes += piece.name().group().equals(first.group()) ? piece.bytes() : 0;
        }
    }

    /** Returns the first damage that was found in the base, after the tar has ended. The new list does not depend on the damaged file. */
    public Optional<Damage> damageOfBase() {
        return check.damage();
    }

    /** Writes the text of the list, after the tar has ended. */
    public void writeList(OutputStream out) throws IOException {
        list.copyTo(out);
    }

    /** Returns what the manifest says about the list, after the tar has ended. */
    public ShardPieces pieces() {
        return new ShardPieces(first.series(), List.copyOf(groups), bytes, addedBytes);
    }

    /**
     * Removes the pieces of this piece group, which has failed, so that no backup can ever name them. Only for a full store: a sweep waits for a
     * manifest or tombstone, and there may be no space for that.
     */
    public void discard(StoreFullException reason) {
        try {
            uploads.removeAll();
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    @Override
    public void close() throws IOException {
        list.close();
    }
}
