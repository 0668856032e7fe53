package dev.outrigger.backup.internal.store.s3;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The buffers for the parts of all uploads. Together they use at most 32 MiB of memory. A part for which no memory is left is in a temporary
 * file. Safe for use by many threads.
 *
 * <p>An upload has a limited number of parts, so their size follows from the length of the object: 8 MiB up to 78 GiB, 477 MiB for 5 TB.
 */
public final class PartBuffers {

    /** The number of parts that S3 allows. */
    public static final int MAX_PARTS = 10_000;

    static final long MAX_MEMORY_BYTES = 32 << 20;

    /** The part size, unless an object needs larger parts. S3 requires at least 5 MiB. */
    static final long MIN_PART_BYTES = 8 << 20;

    private static final long UNIT_BYTES = 1 << 20;

    private final Path directory;
    private final int maxParts;

    /** The memory that is not reserved. Guarded by this. */
    private long freeBytes = MAX_MEMORY_BYTES;

    /**
     * @param directory for temporary files; only this object uses it, and creates it when it needs it
     * @param maxParts the number of parts that an upload can have
     */
    public PartBuffers(Path directory, int maxParts) {
        this.directory = directory;
        this.maxParts = maxParts;
    }

    /**
     * Returns an empty buffer for the parts of one object.
     *
     * @param maxBytes the greatest length that the object can have
     */
    PartBuffer allocate(long maxBytes) throws IOException {
        long partBytes = partBytes(maxBytes, maxParts);
        long needed = Math.min(partBytes, maxBytes);
        return reserve(needed)
                ? new MemoryPart(partBytes, () -> release(needed))
                : SpooledPart.create(partBytes, directory);
    }

    /** Returns the size of all parts but the last. */
    static long partBytes(long maxBytes, int maxParts) {
        long needed = Math.ceilDiv(maxBytes, maxParts);
        return Math.max(MIN_PART_BYTES, Math.ceilDiv(needed, UNIT_BYTES) * UNIT_BYTES);
    }

    private synchronized boolean reserve(long bytes) {
        if (bytes > freeBytes) {
            return false;
        }
        freeBytes -= bytes;
        return true;
    }

    private synchronized void release(long bytes) {
        freeBytes += bytes;
    }
}
