/**
 * Runs the checks, refreshes the shard states, and publishes both as an immutable report. Start with
 * {@link dev.outrigger.internal.health.HealthMonitor}.
 *
 * <p>{@link dev.outrigger.internal.health.LibraryRegistrar} marks the parts of the library's own extensions, so that they go on
 * while the calls of the host are paused.
 */
@NullMarked
package dev.outrigger.internal.health;

import org.jspecify.annotations.NullMarked;
