/** Built-in routes of health: probes, checks, shards, status, and the cached responses they are served from. */
@NullMarked
package dev.outrigger.internal.probe;

import org.jspecify.annotations.NullMarked;
