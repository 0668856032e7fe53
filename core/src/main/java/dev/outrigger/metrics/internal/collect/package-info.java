/** The first stage of a scrape: calls the host, and isolates the calls that throw or hang. */
@NullMarked
package dev.outrigger.metrics.internal.collect;

import org.jspecify.annotations.NullMarked;
