/** Starts jobs by the clock, and knows how the latest backups have ended. */
@NullMarked
package dev.outrigger.backup.internal.schedule;

import org.jspecify.annotations.NullMarked;
