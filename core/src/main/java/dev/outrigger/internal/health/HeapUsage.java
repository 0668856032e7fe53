package dev.outrigger.internal.health;

/**
 * What garbage collections have left in the part of the heap that can hold long-lived objects.
 *
 * @param collections the number of collections so far that would have freed old garbage, or started to
 * @param maxBytes the size of that part
 */
record HeapUsage(long collections, long usedBytes, long maxBytes, Part part) {

    enum Part {
        WHOLE_HEAP,
        /** An old generation with a size of its own. */
        OLD_GENERATION,
        /** What objects could take of the heap before allocations failed. The rest is lost in gaps at the ends of regions. */
        USABLE
    }

    double ratio() {
        return Math.min(1, (double) usedBytes / maxBytes);
    }
}
