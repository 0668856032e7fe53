package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.archive.ArchiveDestination;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.BackupEntry;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.operation.verify.PartReceiver;
import dev.outrigger.backup.internal.repository.VerificationRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code show}. */
@Command(name = "show", description = "Shows one backup with its shards.", footer = HelpFooters.SHOW)
final class ShowCommand extends LocationCommand {

    @Parameters(index = "1", paramLabel = "ID", description = ID)
    private String id = "";

    @Option(names = "--files", description = "Also lists the files of the shards. This reads their archives.")
    private boolean files;

    @Mixin
    private TableShardOptions selection = new TableShardOptions();

    @Override
    void run(OpenLocation at, Output output, Invocation invocation) throws IOException {
        Manifest backup = at.backup(id);
        List<BackupPart> shards = selection.parts(backup, output).stream()
                .filter(part -> part.shard().isPresent())
                .toList();
        showBackup(output, backup, BackupCatalog.entry(at.repository(), backup));
        showRecord(output, at.repository().verifications().last(backup.id()));
        showShards(output, shards);
        if (files) {
            at.requireIdentity(backup);
            showFiles(output, new PartReader(at, backup, shards));
        } else {
            output.note(
                    "No data was read: the state is what nodes have recorded. The command verify reads the backup.");
        }
    }

    private static void showBackup(Output output, Manifest backup, BackupEntry entry) {
        output.fields(json -> {
            DisplayFormats.write(json, entry, entry.status().label());
            json.field("product_version", backup.product().version()).field("raw_bytes", backup.rawBytes());
        });
        List<List<String>> rows = new ArrayList<>(List.of(
                List.of("Backup", backup.id().clientId()),
                List.of("Location", entry.location()),
                List.of("Time", DisplayFormats.time(backup.timestamp())),
                List.of("Writer", DisplayFormats.writer(entry).orElse(DisplayFormats.NONE)),
                List.of(
                        "Product",
                        backup.product().name() + " " + backup.product().version()),
                List.of("Tables", DisplayFormats.names(entry.tables(), Integer.MAX_VALUE)),
                List.of(
                        "Size",
                        DisplayFormats.size(backup.sizeBytes()) + ", uncompressed "
                                + DisplayFormats.size(backup.rawBytes())),
                List.of("State", DisplayFormats.state(entry))));
        entry.increment().ifPresent(increment -> {
            rows.add(List.of("Added", DisplayFormats.size(increment.addedBytes())));
            rows.add(List.of("Series", increment.series().value()));
        });
        entry.lockedUntil().ifPresent(until -> rows.add(List.of("Locked until", DisplayFormats.lock(until))));
        backup.recipients().keys().forEach(recipient -> rows.add(List.of("Encrypted to", recipient)));
        output.table(rows);
    }

    private static void showRecord(Output output, Optional<VerificationRecord> last) {
        output.fields(json -> json.optionalObject("verification", last, (fields, record) -> record.write(fields)));
        last.ifPresent(record -> record.result()
                .findings()
                .forEach(finding -> output.note("Node " + record.node() + " has found " + finding.file() + " "
                        + finding.state().label() + ".")));
    }

    private static void showShards(Output output, List<BackupPart> shards) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("TABLE", "SHARD", "FILES", "SIZE", "UNCOMPRESSED", "NODE", "ARCHIVE"));
        output.array("shards");
        for (BackupPart part : shards) {
            ManifestShard shard = part.shard().orElseThrow();
            String table = part.table().name().value();
            output.element(json -> shard.write(json.field("table", table)));
            rows.add(List.of(
                    table,
                    shard.describe(),
                    Long.toString(shard.entries()),
                    DisplayFormats.size(shard.sizeBytes()),
                    DisplayFormats.size(shard.rawBytes()),
                    shard.node(),
                    shard.file().isEmbedded()
                            ? "(embedded in the manifest)"
                            : shard.file().name().value()));
        }
        output.line("");
        output.table(rows);
    }

    /** Prints each file name as soon as it is read, because a shard can have millions. */
    private static void showFiles(Output output, PartReader reading) throws IOException {
        output.array("files");
        reading.inOrder(new PartReceiver() {
            @Override
            public ArchiveDestination destination(BackupPart part) {
                String table = part.table().name().value();
                ManifestShard shard = part.shard().orElseThrow();
                output.line("");
                output.line("Table " + table + ", shard " + shard.describe() + ":");
                return ArchiveDestination.discarding().filtered((path, bytes) -> {
                    output.line(" ".repeat(Math.max(0, 14 - Long.toString(bytes).length())) + bytes + "  " + path);
                    output.element(json -> json.field("table", table)
                            .field("shard", shard.id())
                            .field("path", path)
                            .field("bytes", bytes));
                    return false;
                });
            }
        });
        reading.requireIntact(output);
    }
}
