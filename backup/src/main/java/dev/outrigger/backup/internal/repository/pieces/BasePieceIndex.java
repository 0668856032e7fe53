package dev.outrigger.backup.internal.repository.pieces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.format.manifest.Sha256;
import dev.outrigger.internal.runtime.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Finds the pieces of a base by their content or their line, with 8 bytes of memory for each. Used by one thread. */
final class BasePieceIndex implements Closeable {

    private static final long OFFSET_MASK = 0xffff_ffffL;

    /** The number of lines between two offsets in {@code marks}. */
    private static final int LINES_PER_MARK = 32;

    private static final Log LOG = Log.of("outrigger.backup");

    private final SpillingBuffer lines;
    private final BasePieceMemoryLimit limit;

    /** The share of the limit that this base holds until it is closed. */
    private int taken;

    /** One sorted entry for each piece: the first 4 bytes of its id, and the offset of its line. */
    private long[] index = new long[0];

    private long[] marks = new long[0];

    /** Creates a base without pieces. */
    BasePieceIndex(Path spoolDirectory, BasePieceMemoryLimit limit) {
        this.limit = limit;
        this.lines = new SpillingBuffer(spoolDirectory);
    }

    /**
     * Waits until the limit has room for a list, and reads it. Pieces beyond the whole limit are not found. After a failure the base has no
     * pieces. Called at most once.
     *
     * @param shard names the shard in messages
     */
    void load(PieceListReader list, String shard, JobControl control) throws IOException, InterruptedException {
        int needed = (int) Math.min(list.size(), limit.maxPieces());
        if (needed < list.size()) {
            String warning =
                    "Shard " + shard + " had " + list.size() + " pieces in its last backup, and only the first "
                            + needed + " can be reused. Every backup reads and uploads the rest again. Split the shard,"
                            + " or the table, into smaller ones.";
            LOG.warn("{}", warning);
            control.log(warning);
        }
        limit.take(needed, shard, control);
        taken = needed;
        long[] entries = new long[needed];
        marks = new long[Math.ceilDiv(needed, LINES_PER_MARK)];
        int count = 0;
        for (Optional<Piece> piece = list.next(); piece.isPresent(); piece = list.next()) {
            if (count < needed) {
                if (count % LINES_PER_MARK == 0) {
                    marks[count / LINES_PER_MARK] = lines.length();
                }
                entries[count++] = keyOf(piece.get().id()) | lines.length();
                lines.append(piece.get().line());
            }
        }
        Arrays.sort(entries);
        index = entries;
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

    /** Returns the number of usable lines. It is less than the list has if the list exceeds the memory limit. */
    int size() {
        return index.length;
    }

    /** Returns a few consecutive lines, counted from 0. The end is exclusive, and at most the {@link #size}. */
    List<Piece> lines(int from, int to) throws IOException {
        long begin = marks[from / LINES_PER_MARK];
        int nextMark = Math.ceilDiv(to, LINES_PER_MARK);
        long end = nextMark < marks.length ? marks[nextMark] : lines.length();
        return Arrays.stream(new String(lines.read(begin, (int) (end - begin)), US_ASCII).split("\n", -1))
                .skip(from % LINES_PER_MARK)
                .limit((long) to - from)
                .map(Piece::parse)
                .toList();
    }

    @Override
    public void close() throws IOException {
        index = new long[0];
        marks = new long[0];
        limit.release(taken);
        taken = 0;
        lines.close();
    }
}
