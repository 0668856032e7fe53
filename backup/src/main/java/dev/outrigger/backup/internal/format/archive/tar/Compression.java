package dev.outrigger.backup.internal.format.archive.tar;

/**
 * The compression of archives.
 *
 * @param level of zstd, 1 to 19; higher levels need more memory than a reader allows
 * @param workers the number of additional compression threads of zstd, 0 to 64. Without workers, an archive needs about 6 MiB of native
 *     memory and one core. With two workers, it needs 44 MiB, and a large shard takes about half the time
 */
public record Compression(int level, int workers) {

    /** Level 3 without workers: suits several shards at once. */
    public static final Compression DEFAULT = new Compression(3, 0);

    private static final int MAX_LEVEL = 19;
    private static final int MAX_WORKERS = 64;
    private static final int WIDE_WINDOW_LEVEL = 17;
    private static final int MIN_WINDOW_LOG = 10;

    /** @throws IllegalArgumentException if a value is out of range */
    public Compression {
        if (level < 1 || level > MAX_LEVEL) {
            throw new IllegalArgumentException("level: " + level + " (expected: 1 to " + MAX_LEVEL + ")");
        }
        if (workers < 0 || workers > MAX_WORKERS) {
            throw new IllegalArgumentException("workers: " + workers + " (expected: 0 to " + MAX_WORKERS + ")");
        }
    }

    /**
     * Returns the window size as a power of two: 2 MiB, which leaves room in a core's caches, or 8 MiB for the highest levels. A short archive
     * needs less memory.
     */
    int windowLog(long tarBytes) {
        int needed = Long.SIZE - Long.numberOfLeadingZeros(tarBytes);
        return Math.max(MIN_WINDOW_LOG, Math.min(needed, level < WIDE_WINDOW_LEVEL ? 21 : 23));
    }

    public Compression withWorkers(int count) {
        return new Compression(level, count);
    }
}
