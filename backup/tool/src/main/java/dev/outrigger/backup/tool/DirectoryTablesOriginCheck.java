package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.host.DirectoryMetadata;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.operation.verify.PartReceiver;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Checks that {@code DirectoryTables} has made a backup. With any other source, the host must put the files in place itself. */
final class DirectoryTablesOriginCheck {

    private DirectoryTablesOriginCheck() {}

    /** Returns the verified description of each table. Fails if one is damaged, or is not that of a directory. */
    static Map<TableName, TableDescription> describe(OpenLocation at, Manifest backup, Output output)
            throws IOException {
        if (backup.completedTables().isEmpty()) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    "Backup " + backup.id().clientId() + " has no table to restore. Use another backup.");
        }
        for (ManifestTable table : backup.completedTables()) {
            if (!Extraction.canBeDirectory(table)) {
                throw refusal(
                        backup,
                        table.name(),
                        "has the shards " + DisplayFormats.names(table.shardIds(), DisplayFormats.MAX_NAMES));
            }
        }
        Map<TableName, TableDescription> descriptions = new ConcurrentHashMap<>();
        List<BackupPart> parts = backup.completedTables().stream()
                .map(table -> new BackupPart(table, Optional.empty()))
                .toList();
        PartReader reading = new PartReader(at, backup, parts);
        reading.inOrder(new PartReceiver() {
            @Override
            public void metadata(TableMetadata metadata) {
                descriptions.put(metadata.name(), metadata.description());
            }
        });
        if (reading.hasFindings()) {
            reading.requireIntact(output);
        }
        for (Map.Entry<TableName, TableDescription> table : descriptions.entrySet()) {
            requireDirectory(backup, table.getKey(), table.getValue());
        }
        return descriptions;
    }

    private static void requireDirectory(Manifest backup, TableName table, TableDescription description) {
        if (!DirectoryMetadata.isOfDirectory(description)) {
            throw refusal(backup, table, "has the schema of another source");
        }
        try {
            DirectoryMetadata.of(description);
        } catch (TableException e) {
            throw new ToolException(
                    ExitCode.DAMAGED,
                    "The list of directories and modes of table " + table + " in backup "
                            + backup.id().clientId()
                            + " is damaged, or was written by a later version. Use a later version of the tool, or another backup.",
                    e);
        }
    }

    private static ToolException refusal(Manifest backup, TableName table, String predicate) {
        return new ToolException(
                ExitCode.USAGE,
                "Backup " + backup.id().clientId() + " was not made by DirectoryTables: its table " + table + " "
                        + predicate + ". Restore it on a running node, or get its files with the command extract.");
    }
}
