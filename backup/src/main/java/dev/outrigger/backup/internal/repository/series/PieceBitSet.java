package dev.outrigger.backup.internal.repository.series;

import dev.outrigger.backup.internal.format.names.PieceName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * An exact set of pieces in bounded memory, with one bit for each. If there are too many, it covers only a part of all names, and
 * {@link #next} covers another part. Safe for use by many threads.
 */
final class PieceBitSet {

    /** About 10 MB of memory, for up to 6.4 million pieces. */
    static final int MAX_BLOCKS = 100_000;

    private static final long END = 1L << 62;

    private final long seed;
    private final int maxBlocks;
    private final long from;

    // Guarded by this. The blocks whose place is at least "from" and less than "to" are covered.
    private final Map<Block, Long> blocks = new HashMap<>();
    private long to;

    /** A block of 64 pieces of a piece group. A list is untrusted input, so the memory must not depend on how large a piece number is. */
    private record Block(long group, long index) {

        static Block of(PieceName piece) {
            // Twelve letters and digits fit into 63 bits.
            return new Block(Long.parseLong(piece.group().value(), Character.MAX_RADIX), piece.number() / Long.SIZE);
        }
    }

    /** @param seed decides which names are in the same part */
    PieceBitSet(long seed, int maxBlocks) {
        this(seed, maxBlocks, 0, END);
    }

    private PieceBitSet(long seed, int maxBlocks, long from, long to) {
        this.seed = seed;
        this.maxBlocks = maxBlocks;
        this.from = from;
        this.to = to;
    }

    /** Marks a piece, if it is covered. Fewer names may be covered afterwards. */
    synchronized void add(PieceName piece) {
        add(Block.of(piece), bitOf(piece));
    }

    /** Marks the covered pieces of one or more sets that were {@linkplain #encode encoded} one after another. */
    synchronized void addEncoded(long[] numbers) {
        for (int i = 0; i < numbers.length; i += 3) {
            add(new Block(numbers[i], numbers[i + 1]), numbers[i + 2]);
        }
    }

    /** Returns the set as three numbers for each block, if it covers all names. */
    synchronized Optional<long[]> encode() {
        return from > 0 || to < END
                ? Optional.empty()
                : Optional.of(blocks.entrySet().stream()
                        .flatMapToLong(block -> LongStream.of(
                                block.getKey().group(), block.getKey().index(), block.getValue()))
                        .toArray());
    }

    private void add(Block block, long bits) {
        if (covers(block)) {
            blocks.merge(block, bits, (old, more) -> old | more);
        }
        while (blocks.size() > maxBlocks && to - from > 1) {
            to = from + (to - from) / 2;
            blocks.keySet().removeIf(each -> !covers(each));
        }
    }

    /** Tells whether this set knows if a piece was added. Each name is covered by exactly one part. */
    synchronized boolean covers(PieceName piece) {
        return covers(Block.of(piece));
    }

    private boolean covers(Block block) {
        long place = mix(mix(block.group() ^ seed) + block.index()) >>> 2;
        return from <= place && place < to;
    }

    /** Tells whether a covered piece was added. */
    synchronized boolean contains(PieceName piece) {
        return (blocks.getOrDefault(Block.of(piece), 0L) & bitOf(piece)) != 0;
    }

    /** Returns an empty set for the next part of the names, unless this is the last. */
    synchronized Optional<PieceBitSet> next() {
        return to == END
                ? Optional.empty()
                : Optional.of(new PieceBitSet(seed, maxBlocks, to, Math.min(END, to + (to - from))));
    }

    private static long bitOf(PieceName piece) {
        return 1L << (piece.number() % Long.SIZE);
    }

    /** Mixes the bits as SplitMix64 does. */
    private static long mix(long value) {
        long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
