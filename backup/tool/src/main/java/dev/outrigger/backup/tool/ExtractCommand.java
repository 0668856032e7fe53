package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BadManifestException;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableMetadata;
import dev.outrigger.backup.internal.operation.verify.BackupPart;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code extract}. */
@Command(
        name = "extract",
        description = "Verifies a backup, table, shard or file, and writes it into a directory.",
        footer = HelpFooters.EXTRACT)
final class ExtractCommand extends LocationCommand {

    @Parameters(index = "1", paramLabel = "ID", description = ID)
    private String id = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIRECTORY",
            description = "An empty or new directory. The files of a shard go to DIRECTORY/TABLE/SHARD.")
    private String to = "";

    @Mixin
    private TableShardOptions selection = new TableShardOptions();

    @Option(
            names = "--file",
            paramLabel = "PATH",
            description = "Only this file of the shard. It goes directly into DIRECTORY.")
    private @Nullable String file;

    @Override
    void run(OpenLocation at, Output output, Invocation invocation) throws IOException {
        if (file != null && !selection.isShard()) {
            throw new ToolException(
                    ExitCode.USAGE, "--file needs --table and --shard. The command 'show --files' lists them.");
        }
        Path directory = new PathArguments(invocation).path("--to", to);
        try {
            Extraction.requireUsable(directory, at.location());
            extract(at, output, invocation, directory);
        } catch (StoreException e) {
            throw e;
        } catch (IOException e) { // A local failure, since the location throws only StoreException.
            throw ToolException.unwritable(
                    directory, e, "Then run the command again, or use another directory in --to.");
        }
    }

    private void extract(OpenLocation at, Output output, Invocation invocation, Path directory) throws IOException {
        Manifest backup = at.backup(id);
        at.requireIdentity(backup);
        List<BackupPart> parts = selection.parts(backup, output);
        output.fields(json ->
                json.field("backup_id", backup.id().clientId()).field("directory", PathArguments.show(directory)));
        Optional<String> path = Optional.ofNullable(file).map(typed -> typed.replaceFirst("^(\\.?/)+", ""));
        PartReader reading = new PartReader(at, backup, parts);
        try (Extraction extraction = Extraction.begin(directory, parts, path, output)) {
            if (selection.isShard() && Extraction.canBeDirectory(parts.get(0).table())) {
                metadata(at, parts.get(0).table(), output).ifPresent(extraction::describe);
            }
            if (mayLoadCodeFrom(directory)) {
                PartReader.loadZstd(directory.toRealPath());
            }
            reading.inParallel(extraction, invocation);
            reading.requireIntact(output);
            extraction.complete();
        }
    }

    /** Tells whether a native library may be loaded from a directory. Root must not run a file that another user could replace. */
    private static boolean mayLoadCodeFrom(Path directory) throws IOException {
        for (Path above = directory.toRealPath();
                above != null && TargetDataDirectory.isRoot();
                above = above.getParent()) {
            if (!Files.getOwner(above).getName().equals("root")) {
                return false;
            }
        }
        return true;
    }

    /** Returns empty if the metadata is unreadable. That is no failure: extracting one shard is how to rescue a table that has lost its metadata. */
    private static Optional<TableMetadata> metadata(OpenLocation at, ManifestTable table, Output output)
            throws IOException {
        try {
            return Optional.of(at.repository().files().metadata(table));
        } catch (BadManifestException | StoreException e) {
            output.note(
                    "Empty directories may be missing, and the files are private and not executable:"
                            + " the metadata of the table lists directories and modes, and cannot be read. The command verify tells why.");
            return Optional.empty();
        }
    }
}
