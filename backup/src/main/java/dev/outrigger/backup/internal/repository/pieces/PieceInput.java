package dev.outrigger.backup.internal.repository.pieces;

import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.archive.TransferControl;
import dev.outrigger.backup.internal.format.archive.tar.CompressedInput;
import dev.outrigger.backup.internal.format.archive.tar.CorruptArchiveException;
import dev.outrigger.backup.internal.format.archive.tar.SingleFileInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The compressed data of a shard in pieces. Checks length and hash of each piece before the next one begins. Used by one thread. */
public final class PieceInput extends CompressedInput {

    private final PieceStore store;
    private final PieceReadQueue queue;
    private final UnaryOperator<InputStream> decryption;

    /** The piece that is being read, or was read last. */
    private PieceReadQueue.@Nullable Opened piece;

    /** Null between two pieces. */
    private @Nullable SingleFileInput content;

    /** Why the next piece could not be opened. */
    private @Nullable IOException failure;

    PieceInput(PieceStore store, PieceReadQueue queue, UnaryOperator<InputStream> decryption) {
        this.store = store;
        this.queue = queue;
        this.decryption = decryption;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        while (true) {
            if (content == null) {
                content = openNext();
            }
            if (content == null) {
                return -1;
            }
            int got = content.read(buffer, offset, length);
            if (got >= 0) {
                return got;
            }
            content.verify();
            content = null;
        }
    }

    @Override
    public boolean canSkip() {
        return true;
    }

    @Override
    public OptionalLong skipTo(long offset, long until) throws IOException {
        queue.moveTo(offset, until);
        if (piece != null && offset < piece.end()) {
            return OptionalLong.empty();
        }
        if (content != null) { // Its first bytes were used, and its hash is known only at its end.
            content.transferTo(OutputStream.nullOutputStream());
            content.verify();
            content = null;
        }
        content = openNext();
        return OptionalLong.of(
                piece == null ? queue.rawBytes() : piece.end() - piece.piece().rawBytes());
    }

    private @Nullable SingleFileInput openNext() throws IOException {
        try {
            closePiece();
            piece = queue.next().orElse(null);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
        if (piece == null) {
            return null;
        }
        Piece expected = piece.piece();
        InputStream stored =
                piece.stored().orElseThrow(() -> new CorruptArchiveException(Damage.missing(expected.name())));
        return new SingleFileInput(
                stored, decryption, expected.bytes(), expected.sha256().hex());
    }

    private void closePiece() throws IOException {
        if (piece != null && piece.stored().isPresent()) {
            piece.stored().get().close();
        }
    }

    @Override
    public void rethrowFailure() throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (content != null) {
            content.rethrowFailure();
        }
    }

    /** Does nothing: the list and each piece were checked at their ends. */
    @Override
    public void verify() {}

    /**
     * Closes this stream after the tar was found corrupt, and tells whether a piece is the reason. A decoder may fail before the end of the
     * piece, so its hash is checked by another read.
     */
    public Optional<Damage> findDamagedPiece() throws IOException, InterruptedException {
        close();
        if (piece == null) {
            return Optional.empty();
        }
        return piece.stored().isEmpty()
                ? Optional.of(Damage.missing(piece.piece().name()))
                : store.findDamage(piece.piece(), TransferControl.NONE);
    }

    @Override
    public void close() throws IOException {
        try (queue) {
            closePiece();
        }
    }
}
