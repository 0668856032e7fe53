/**
 * What a node remembers of the immutable files that it has read, so that it can skip them and notice when they change. Such a file is
 * <em>known</em>.
 *
 * <p>A large file has pieces of its own. To skip it, the writer copies its lines from the base and takes the known checksum. The
 * tar is the same, byte for byte. A file is skipped only if all of this holds:
 *
 * <ul>
 *   <li>The host has declared it immutable, and it has at least 1 MiB.
 *   <li>It is <em>at rest</em>, and was so at its last reading: it is 2 seconds old, and neither open nor mapped for writing. A file that
 *       is also declared append-only may be open.
 *   <li>It had the same <em>identity</em> before and after that reading, and has it now. That is its device, inode, length and
 *       modification time, and a hash of its first and last 4 KiB. The device may differ if the path is the same.
 *   <li>The base has the hash of a list that this node wrote with that content. A failed backup is never a base, and a sweep protects
 *       the pieces of a skipped file like any others.
 *   <li>All its pieces still have their length and version. The writer confirms the last one before it copies the first line.
 *   <li>Its table has no change record, and it is not the file's turn to be read again.
 * </ul>
 *
 * <p>So a backup misses a change that keeps the identity. Known causes are bit rot, a program that sets the old time again, a new file
 * that gets the inode and the time of a deleted one, and a write through another process's memory mapping. A verification cannot notice
 * a wrong skip, because the old content matches the old checksum.
 *
 * <p>Every reading of a known file compares its checksum, also in a new series and in a full backup at the same location. A file whose
 * ends have changed is still compared if its path and the rest of its identity are the same. On a difference, the backup stores what the
 * disk has. It writes the change record before the shard's list or archive. If that fails, the shard is not written, and the node's next
 * backup at the location writes the record first. The node's next backup at each other location reads the table in full, and writes a
 * record there. A restore drops the knowledge of its table.
 *
 * <p>The knowledge survives a restart in a cache in the state directory. A shard is written to it after its change records, and before
 * its list or archive. The first backup of a process at a location loads the cache, and keeps a shard only if the cache has the hash of
 * that shard in its newest committed backup. Otherwise a backup may have been made that the cache has not seen: by a copy of the volume,
 * before the volume was reverted, or by an older release. Such a cache could skip a file that was found changed, or repeat a change record
 * that an operator has removed. A shard that is dropped, damaged or missing costs one full read. A file that has changed once is
 * read again after each restart, without a comparison, because the operator may have reverted only the volume of the data. If the
 * tables are directories, the start also puts each file in doubt whose ctime is later than the removal of the last snapshot.
 */
@NullMarked
package dev.outrigger.backup.internal.context.knownfiles;

import org.jspecify.annotations.NullMarked;
