/**
 * The series of incremental backups. A <em>series</em> is some backups of one writer and rule that share pieces; its <em>members</em> are those
 * that have joined it, whether they were committed or not. A <em>sweep</em> removes the pieces that no member needs.
 *
 * <p>The backup protocol shows why a sweep removes no piece that is in use. Its argument also covers these cases:
 *
 * <ul>
 *   <li>A backup that skips a file takes the file's lines from its base, and never from its memory of an earlier list.
 *   <li>A resumed backup, and a node that reuses a finished shard, still have their membership file and no manifest, so the sweep stops.
 *   <li>The sweep reads each manifest again to find its lists. If one is no longer the same, all piece groups that were in use stay whole.
 *   <li>A write that was repeated can arrive late, and bring a removed piece back. No list names that piece, so the next sweep that reads
 *       the lists removes it again.
 *   <li>A job that reads a deleted backup can miss a piece. It reads the manifest again before it records damage.
 *   <li>If the store is full, there may be no room for a tombstone. The job then removes the piece group that it could not finish. No list refers to
 *       that group.
 * </ul>
 *
 * <p>Version 0.4.0 removes only whole piece groups. It can share a series with later versions, because nothing in it needs a group to be complete. It
 * joins before it finds its bases, and reuses only lines of a base. It looks up each piece by the name in a list, and never counts the pieces of a
 * group. Manifests still name every group that their lists use, so it keeps all that a later version keeps.
 */
@NullMarked
package dev.outrigger.backup.internal.repository.series;

import org.jspecify.annotations.NullMarked;
