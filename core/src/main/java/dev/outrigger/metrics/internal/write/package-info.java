/**
 * The last stage of a scrape: one writer for each format. A writer refuses no sample, and never takes back a byte.
 */
@NullMarked
package dev.outrigger.metrics.internal.write;

import org.jspecify.annotations.NullMarked;
