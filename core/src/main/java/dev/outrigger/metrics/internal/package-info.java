/**
 * Leads a scrape through its stages, which are the packages {@code collect}, {@code repair} and {@code write}. Also
 * has the metrics of requests and storage.
 */
@NullMarked
package dev.outrigger.metrics.internal;

import org.jspecify.annotations.NullMarked;
