/**
 * Backup and restore for a sidecar. Start with {@link dev.outrigger.backup.Backups#builder}, and install the result
 * with {@code OpsSidecarBuilder.install}.
 *
 * <p>If a single node keeps its data in directories, pass {@link dev.outrigger.backup.directory.DirectoryTables} as
 * both the source and the target. Only other hosts need to implement {@link dev.outrigger.backup.spi.BackupSource} and
 * {@link dev.outrigger.backup.spi.RestoreTarget}. A {@link dev.outrigger.backup.spi.BackupPolicy} sets the schedule and
 * the retention rule.
 */
@NullMarked
package dev.outrigger.backup;

import org.jspecify.annotations.NullMarked;
