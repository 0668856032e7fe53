package dev.outrigger.metrics;

import java.util.List;

/**
 * Returns how much the host stores and how much it can store. Implemented by the host.
 *
 * <p>Called on a scrape thread, once each time the metrics are collected and never by two threads at the same time. If
 * it throws, these metrics are missing from that scrape.
 */
@FunctionalInterface
public interface StorageUsage {

    /**
     * Returns the current usage, each pair of tenant and bucket once.
     *
     * @throws Exception if the usage is not available now
     */
    List<StorageSpace> spaces() throws Exception;
}
