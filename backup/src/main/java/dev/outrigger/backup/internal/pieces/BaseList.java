package dev.outrigger.backup.internal.pieces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.internal.manifest.Sha256;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.LongStream;

/** Finds the pieces of a base by their content, with 8 bytes of memory for each. Used by one thread. */
final class BaseList implements Closeable {

    private static final long OFFSET_MASK = 0xffff_ffffL;

    private final Spool lines;

    /** Sorted. Each has the first 4 bytes of an id, and the offset of its line. */
    private long[] index = new long[0];

    /** Creates a base without pieces. */
    BaseList(Path spoolDirectory) {
        this.lines = new Spool(spoolDirectory);
    }

    /**
     * Reads a list. After a failure the base has no pieces.
     *
     * @param maxPieces further ones are not found; at most 8 million, so that an offset fits
     */
    void load(PieceList list, int maxPieces) throws IOException {
        LongStream.Builder entries = LongStream.builder();
        int count = 0;
        for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
            if (count++ < maxPieces) {
                entries.add(keyOf(piece.get().id()) | lines.length());
                lines.append(piece.get().line());
            }
        }
        index = entries.build().toArray();
        Arrays.sort(index);
    }

    private static long keyOf(Sha256 id) {
        return HexFormat.fromHexDigitsToLong(id.hex(), 0, Long.BYTES) << Integer.SIZE;
    }

    /** Returns a piece with some content, if the base has one. */
    Optional<Piece> find(Sha256 id, long rawBytes) throws IOException {
        long key = keyOf(id);
        int found = Arrays.binarySearch(index, key);
        for (int i = found < 0 ? -found - 1 : found; i < index.length && (index[i] & ~OFFSET_MASK) == key; i++) {
            String text = new String(lines.read(index[i] & OFFSET_MASK, Piece.MAX_LINE_BYTES), US_ASCII);
            Piece piece = Piece.parse(text.substring(0, text.indexOf('\n')));
            if (piece.id().equals(id) && piece.rawBytes() == rawBytes) {
                return Optional.of(piece);
            }
        }
        return Optional.empty();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
