/**
 * The results of backup and restore jobs. Each type writes its own JSON, and reads that of every release.
 *
 * <p>A member's part of a backup has the result {@code ShardBackupResult}. The results of all other jobs have no type,
 * because only the task that writes such a result parses it.
 */
@NullMarked
package dev.outrigger.backup.internal.job.result;

import org.jspecify.annotations.NullMarked;
