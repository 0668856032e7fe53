/**
 * The pieces of incremental backups. A <em>piece</em> is a part of a shard's tar, compressed and encrypted by itself. The <em>list</em> of a
 * shard names all its pieces in order. The <em>base</em> is an earlier list of the same shard and series, whose pieces a writer uses again.
 */
@NullMarked
package dev.outrigger.backup.internal.repository.pieces;

import org.jspecify.annotations.NullMarked;
