/**
 * Backup and restore for hosts whose tables are directories. Start with {@link dev.outrigger.backup.directory.DirectoryTables}.
 *
 * <pre>
 *   ROOT/TABLE/…                                        a table
 *   ROOT/TABLE/.outrigger-restore                       the restore that has put it in place, if one has
 *   ROOT/.outrigger/restores/RESTORE.TABLE/shard-0/…    a staged table
 *   ROOT/.outrigger/restores/RESTORE.TABLE/replaced/…   the table that it replaces
 *   ROOT/.outrigger/restores/RESTORE.TABLE/exchanging   the exchange has begun; the next start reverts it, unless it is complete and this
 *                                                       file is renamed to "done"
 *   ROOT/.outrigger/temporary/…                         links, copies and checkpoints of snapshots, and what is being deleted; removed at the next start
 * </pre>
 *
 * <p>If one directory {@code PARENT/NAME} is the table, {@code PARENT/.NAME.outrigger} takes the place of {@code ROOT/.outrigger}.
 */
@NullMarked
package dev.outrigger.backup.directory;

import org.jspecify.annotations.NullMarked;
