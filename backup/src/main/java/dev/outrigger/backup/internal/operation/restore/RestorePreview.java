package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.spi.TableName;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a restore would do on this node.
 *
 * @param tables the expected outcome of each table
 * @param replaced the tables that exist and would be replaced, by their names after the restore
 * @param setAside the directory that would get the old files of each table
 * @param downloadBytes the length of the files that would be downloaded
 * @param restoredBytes their length after unpacking
 * @param usableBytes the free space for restored tables; empty if unknown
 */
public record RestorePreview(
        List<TableRestoreOutcome> tables,
        Set<TableName> replaced,
        Map<TableName, Path> setAside,
        long downloadBytes,
        long restoredBytes,
        OptionalLong usableBytes) {}
