package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose a table or a shard of a backup. */
final class TableShardOptions {

    @Option(names = "--table", paramLabel = "TABLE", description = "Only this table.")
    private @Nullable String table;

    @Option(
            names = "--shard",
            paramLabel = "SHARD",
            description = "Only this shard of the table, by its number or name.")
    private @Nullable String shard;

    boolean isShard() {
        return shard != null;
    }

    /** Returns the chosen parts. For a whole backup, reports the tables that it lacks. */
    List<BackupPart> parts(Manifest backup, Output output) {
        if (table == null) {
            if (shard != null) {
                throw new ToolException(
                        ExitCode.USAGE, "--shard needs --table. The command show lists the tables and their shards.");
            }
            reportFailedTables(backup, output);
            return BackupPart.of(backup);
        }
        ManifestTable chosen = findTable(backup, table);
        return shard != null
                ? List.of(new BackupPart(chosen, Optional.of(findShard(chosen, shard))))
                : BackupPart.of(backup).stream()
                        .filter(part -> part.table().name().equals(chosen.name()))
                        .toList();
    }

    private static void reportFailedTables(Manifest backup, Output output) {
        List<ManifestTable> failed = backup.tables().stream()
                .filter(each -> each.error().isPresent())
                .toList();
        output.fields(json -> json.objects(
                "failed_tables",
                failed,
                (fields, each) -> fields.field("table", each.name().value())
                        .field("error", each.error().orElseThrow())));
        failed.forEach(each -> output.note(lacking(each)));
    }

    private static String lacking(ManifestTable failed) {
        // The error is in quotes, since its remedy was meant for the node.
        return "The backup is partial: it lacks table '" + failed.name() + "', which failed when the backup was made."
                + " The error was: \"" + failed.error().orElseThrow() + "\"";
    }

    /** Finds a table by its name or its encoded name, because people also copy the name from a file name. */
    private static ManifestTable findTable(Manifest backup, String name) {
        ManifestTable found = backup.tables().stream()
                .filter(each -> each.name().value().equals(name))
                .findFirst()
                .or(() -> backup.tables().stream()
                        .filter(each -> each.name().encoded().equals(name))
                        .findFirst())
                .orElseThrow(() -> notFound("--table", name, backup.tableNames(TableStatus.COMPLETED)));
        if (found.error().isPresent()) {
            throw new ToolException(ExitCode.NOT_FOUND, lacking(found) + " Use another backup for that table.");
        }
        return found;
    }

    private static ManifestShard findShard(ManifestTable table, String name) {
        return table.shards().stream()
                .filter(each -> Integer.toString(each.id()).equals(name))
                .findFirst()
                .or(() -> table.shards().stream()
                        .filter(each -> each.name().equals(Optional.of(name)))
                        .findFirst())
                .orElseThrow(() -> notFound(
                        "--shard",
                        name,
                        table.shards().stream().map(ManifestShard::describe).toList()));
    }

    private static ToolException notFound(String option, String typed, List<?> known) {
        return new ToolException(
                ExitCode.NOT_FOUND,
                option + ": '" + typed + "' (expected: one that the backup has: "
                        + DisplayFormats.names(known, DisplayFormats.MAX_NAMES) + ")");
    }
}
