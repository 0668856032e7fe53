/** The metrics of backups, restores and tasks. */
@NullMarked
package dev.outrigger.backup.internal.job.metrics;

import org.jspecify.annotations.NullMarked;
