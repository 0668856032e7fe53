/**
 * Keeps a node from hiding or deleting backups that its present data has not made.
 *
 * <p>The <em>lineage</em> lists the backups that the data has made or <em>adopted</em>. Any other backup of the node's writer is <em>foreign</em>,
 * and raises the replacement notice. A complete restore or a dismissal adopts it. The data is <em>new</em> from a start with a new state directory or
 * an emptied data directory until such a restore or dismissal.
 *
 * <p>A cluster that has lost all replicas of a shard keeps its lineage, and adds a {@code ShardLoss} to it. That raises the notice too.
 *
 * <p>{@code LineageTracker} owns the state and has the answers, {@code ForeignBackupScan} applies the rule to a location, and {@code ReplacementService} is what jobs call.
 */
@NullMarked
package dev.outrigger.backup.internal.operation.replacement;

import org.jspecify.annotations.NullMarked;
