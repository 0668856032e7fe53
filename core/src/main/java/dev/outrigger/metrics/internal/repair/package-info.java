/**
 * The second stage of a scrape: merges, splits and filters families, so that a format allows them. A valid family
 * passes untouched.
 */
@NullMarked
package dev.outrigger.metrics.internal.repair;

import org.jspecify.annotations.NullMarked;
