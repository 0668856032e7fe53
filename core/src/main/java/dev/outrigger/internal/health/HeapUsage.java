package dev.outrigger.internal.health;

/**
 * What garbage collections have left in the part of the heap that can hold long-lived objects.
 *
 * @param collections the number of collections so far that would have freed old garbage, or started to
 * @param isOldGeneration whether that part is an old generation with a size of its own, and not the whole heap
 */
record HeapUsage(long collections, long usedBytes, long maxBytes, boolean isOldGeneration) {

    double ratio() {
        return Math.min(1, (double) usedBytes / maxBytes);
    }
}
