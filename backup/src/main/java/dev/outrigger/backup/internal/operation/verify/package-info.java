/**
 * Reads every byte of backups, and records what is damaged.
 *
 * <p>A scheduled verification reads a shared piece once. A piece counts as read once its whole shard has passed, and only for lists that
 * expect the same name, length and hash. A job that continues after a restart keeps its results, but remembers no piece. A backup that is
 * only hashed gets the result {@code verified_stored}, which never replaces a {@code verified} or {@code verified_by_restore}. In a series
 * with a damage marker or a damaged backup, each backup is read in full.
 */
@NullMarked
package dev.outrigger.backup.internal.operation.verify;

import org.jspecify.annotations.NullMarked;
