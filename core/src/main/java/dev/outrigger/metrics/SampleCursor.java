package dev.outrigger.metrics;

/**
 * Iterates once over the samples of a family.
 *
 * <p>Each collection has its own cursor, which one scrape thread reads. It is not always read to its end, so it must not hold a lock between
 * calls.
 */
@FunctionalInterface
public interface SampleCursor {

    /**
     * Writes the next sample, or all lines of the next histogram or summary series, or nothing for a series that no longer exists.
     *
     * @return {@code false} if there was no sample left and nothing was written
     * @throws Exception if the sample cannot be read: the family ends here, and the error is counted
     */
    boolean writeNext(SampleWriter out) throws Exception;
}
