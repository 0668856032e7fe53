/**
 * The settings of backups, and the interfaces that connect them to an engine. Start with
 * {@link dev.outrigger.backup.spi.BackupPolicy} for the schedule and the retention rule, and
 * {@link dev.outrigger.backup.spi.S3Settings} for an object store.
 *
 * <p>A host that uses {@link dev.outrigger.backup.directory.DirectoryTables} implements none of the interfaces. Other
 * hosts implement {@link dev.outrigger.backup.spi.BackupSource} and {@link dev.outrigger.backup.spi.RestoreTarget}. A
 * cluster also needs {@link dev.outrigger.backup.spi.ShardPlacement}, {@link dev.outrigger.backup.spi.PlanStore} and
 * {@link dev.outrigger.backup.spi.PeerAccess}. An engine that snapshots its whole cluster implements
 * {@link dev.outrigger.backup.spi.SnapshotEngine} instead of the source, the target and the placement.
 */
@NullMarked
package dev.outrigger.backup.spi;

import org.jspecify.annotations.NullMarked;
