package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.operation.catalog.BackupCatalog;
import dev.outrigger.backup.internal.operation.catalog.EntryStatus;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.operation.verify.PartReceiver;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code verify}. */
@Command(
        name = "verify",
        description = "Reads every byte of a backup, and names each damaged file.",
        footer = HelpFooters.VERIFY)
final class VerifyCommand extends LocationCommand {

    @Parameters(index = "1", paramLabel = "ID", description = ID)
    private String id = "";

    @Override
    VariablePolicy variablePolicy() {
        return VariablePolicy.VERIFYING;
    }

    @Override
    void run(OpenLocation at, Output output, Invocation invocation) throws IOException {
        Manifest backup = at.backup(id);
        at.checkGivenIdentities(backup);
        boolean unpacks = at.canRead(backup);
        List<BackupPart> parts = new TableShardOptions().parts(backup, output);
        boolean recordedAsDamaged = BackupCatalog.entry(at.repository(), backup).status() == EntryStatus.DAMAGED;
        output.fields(json -> json.field("backup_id", backup.id().clientId())
                .field("depth", unpacks ? "content" : "stored")
                .field("files", parts.size())
                .field("size_bytes", backup.sizeBytes()));

        PartReader reading = new PartReader(at, backup, parts);
        reading.inParallel(PartReceiver.NONE, invocation);
        if (!unpacks) {
            output.note("Nothing was decrypted, so this does not show that the backup can be restored. For that, give "
                    + KeyArguments.IDENTITY + " with " + DisplayFormats.privateKey(backup.recipients()) + ".");
        }
        output.note("The result is not stored, so no node and no list shows it.");
        reading.requireIntact(output);

        output.line("Backup " + backup.id().clientId() + (unpacks ? " is intact: " : " is stored as it was written: ")
                + DisplayFormats.count(backup.completedTables().size(), "table")
                + ", " + DisplayFormats.count(backup.shardCount(), "shard") + ", "
                + DisplayFormats.size(backup.sizeBytes())
                + (unpacks
                        ? ". Every byte was read, and all lengths and checksums are right."
                        : ". Only the lengths and hashes of the encrypted files were checked."));
        if (recordedAsDamaged) {
            output.note(
                    "A node found damage in this backup earlier. The backup is listed as damaged until a node verifies it again.");
        }
    }
}
