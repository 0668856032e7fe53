/**
 * Keeps a node from hiding or deleting backups that it does not remember making.
 *
 * <p>The <em>lineage</em> lists the backups that the data has made or <em>adopted</em>. Any other backup of the node's writer is <em>foreign</em>,
 * and raises the replacement notice. A complete restore or a dismissal adopts it. The data is <em>new</em> from a start with a new state directory or
 * an emptied data directory until such a restore or dismissal.
 *
 * <p>A cluster that has lost all replicas of a shard keeps its lineage, and adds a {@code ShardLoss} to it. That raises the notice too.
 *
 * <p>{@code LineageTracker} owns the state and has the answers, {@code ForeignBackupScan} applies the rule to a location, and {@code ReplacementService} is what jobs call.
 *
 * <p>Besides the losses that leave the lineage as it is, such as deleted rows, these cases raise no notice:
 *
 * <ul>
 *   <li>The volume is rolled back to a snapshot that was taken during the newest backup. That looks like a crash, since
 *       the snapshot has the stamp of that backup. The backup expires as usual, although it may have newer data than
 *       the volume.
 *   <li>An accident happened before the first start of 0.6.0 and the earlier release missed it, or a copy still runs
 *       such a release.
 *   <li>A copy has restored the original's backups. It looks like the replacement until the original has made another
 *       backup. Meanwhile the backup tool can choose a backup of the copy.
 *   <li>The backup tool has restored a backup that may be empty, and its location does not answer yet. Meanwhile the
 *       node deletes no foreign backup.
 *   <li>The backups are on a volume that is not mounted yet, or in a subdirectory that no policy names. No rule deletes
 *       them, but the node does not wait for a restore.
 * </ul>
 */
@NullMarked
package dev.outrigger.backup.internal.operation.replacement;

import org.jspecify.annotations.NullMarked;
