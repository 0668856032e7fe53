package dev.outrigger.backup.internal.repository.pieces;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.format.archive.tar.ArchiveSummary;
import dev.outrigger.backup.internal.format.archive.tar.TarSink;
import java.io.IOException;
import java.util.zip.CRC32C;

/**
 * Cuts a tar into pieces, at places that stay where they are when other files change.
 *
 * <p>A large entry is cut before its content, after each full piece, and after its padding. So neither its name nor its length is in a piece
 * of its content, and a file that is renamed or appended to keeps its pieces. Small entries share a piece, which ends after an entry that a
 * hash of its name selects, or before one that does not fit. Used by one thread.
 */
final class PieceCutter implements TarSink {

    private static final int BLOCK_BYTES = 512;

    /** An entry is large if it has at least the maximum length of a piece divided by this number. */
    private static final int LARGE = 4;

    /** A piece of small entries has, on average, the maximum length divided by this number. */
    private static final int MEAN = 2;

    /** A tar that is shorter than the maximum length of a piece divided by this number is not worth three objects. */
    private static final int TINY = 8;

    private final Receiver receiver;
    private final int maxBytes;
    private final boolean isTiny;
    private int pieceBytes;
    private boolean cutsAfterEntry;

    /** Stores the pieces. */
    interface Receiver {

        /** Receives the next bytes of the current piece. */
        void append(byte[] bytes, int offset, int count) throws IOException;

        /** Ends the current piece, which is not empty. */
        void cut() throws IOException;

        /** Ends the tar, and returns a summary with the given counts and the length and hash of the piece list. */
        ArchiveSummary finish(long rawBytes, long entries) throws IOException;
    }

    /** @param tarBytes the estimated length of the tar */
    PieceCutter(Receiver receiver, int maxBytes, long tarBytes) {

        this.receiver = receiver;
        this.maxBytes = maxBytes;
        this.isTiny = tarBytes < maxBytes / TINY;
    }

    /** Tells whether the content of an entry, with its padding, shares no piece with anything else. A tar with such an entry is not tiny. */
    static boolean isLarge(long contentBytes, int maxBytes) {
        return contentBytes >= maxBytes / LARGE;
    }

    /** Returns the length of content with its padding. */
    static long padded(long contentBytes) {
        return contentBytes + (-contentBytes & (BLOCK_BYTES - 1));
    }

    @Override
    public void beginEntry(String name, byte[] header, long contentBytes) throws IOException {
        if (isLarge(contentBytes, maxBytes)) {
            write(header, header.length);
            cut();
            cutsAfterEntry = true;
            return;
        }
        long entryBytes = header.length + padded(contentBytes);
        if (pieceBytes + entryBytes > maxBytes) {
            cut();
        }
        write(header, header.length);
        CRC32C crc = new CRC32C();
        crc.update(name.getBytes(UTF_8));
        cutsAfterEntry = crc.getValue() % (maxBytes / MEAN) < entryBytes;
    }

    @Override
    public void write(byte[] buffer, int length) throws IOException {
        for (int at = 0; at < length; ) {
            int step = Math.min(length - at, maxBytes - pieceBytes);
            receiver.append(buffer, at, step);
            pieceBytes += step;
            at += step;
            if (pieceBytes == maxBytes) {
                cut();
            }
        }
    }

    @Override
    public void endEntry(byte[] padding) throws IOException {
        write(padding, padding.length);
        if (cutsAfterEntry) {
            separate();
        }
    }

    @Override
    public void separate() throws IOException {
        if (!isTiny) {
            cut();
        }
    }

    @Override
    public ArchiveSummary finish(byte[] end, long rawBytes, long entries) throws IOException {
        write(end, end.length);
        cut();
        return receiver.finish(rawBytes, entries);
    }

    private void cut() throws IOException {
        if (pieceBytes > 0) {
            receiver.cut();
            pieceBytes = 0;
        }
    }
}
