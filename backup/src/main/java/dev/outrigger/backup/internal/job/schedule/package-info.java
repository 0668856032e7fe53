/** Starts jobs by the clock, and knows which are overdue and how the latest backups have ended. */
@NullMarked
package dev.outrigger.backup.internal.job.schedule;

import org.jspecify.annotations.NullMarked;
