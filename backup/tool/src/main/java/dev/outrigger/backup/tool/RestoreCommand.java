package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code restore}. */
@Command(
        name = "restore",
        description = "Verifies a backup, and makes it the data of a stopped node whose tables are directories.",
        footer = HelpFooters.RESTORE)
final class RestoreCommand {

    @Parameters(index = "0", paramLabel = "LOCATION", description = LocationCommand.LOCATION)
    private String location = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "The backup to restore. Default: the newest backup of --writer.")
    private @Nullable String id;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIRECTORY",
            description = "The directory that the node passes to DirectoryTables. It need not exist.")
    private String to = "";

    @Option(names = "--one-table", description = "The node uses DirectoryTables.oneTable: DIRECTORY is the table.")
    private boolean isOneTable;

    @Option(
            names = "--writer",
            paramLabel = "NAME",
            description = "The writer whose newest backup is restored: the node id, unless the node has a writer name."
                    + " Default without an ID: OUTRIGGER_BACKUP_WRITER.")
    private @Nullable String writer;

    @Option(
            names = "--replace",
            description = "Replaces existing tables. They are moved aside, and never deleted."
                    + " Tables that the backup lacks stay in place.")
    private boolean replace;

    @Option(
            names = "--if-empty",
            description = "Succeeds without asking the store if DIRECTORY has tables with files, even with --replace.")
    private boolean ifEmpty;

    @Option(
            names = "--if-any-backup",
            description = "Succeeds without restoring if the location answers and has no backups at all.")
    private boolean ifAnyBackup;

    @Option(names = "--allow-unlocked", description = "Restores even if the file system of DIRECTORY has no locks.")
    private boolean allowsUnlocked;

    String location() {
        return location;
    }

    /** @param steps called before each change of the file system */
    void run(LazyLocation source, Output output, Invocation invocation, Consumer<String> steps) throws IOException {
        RestoreChoice.Request request =
                new RestoreChoice.Request(Optional.ofNullable(id), writer(invocation), ifAnyBackup);
        Path directory = new PathArguments(invocation).path("--to", to);
        output.fields(json -> json.field("directory", PathArguments.show(directory)));
        boolean refusesTables = !replace && !ifEmpty;
        try (TargetDataDirectory node =
                TargetDataDirectory.find(directory, isOneTable, refusesTables, source.location(), steps)) {
            if (allowsUnlocked) {
                node.allowUnlocked();
            }
            new RestoreRun(new RestoreRun.Options(request, replace, ifEmpty), source, node, output, invocation, steps)
                    .run();
        } catch (StoreException e) {
            throw e;
        } catch (IOException e) { // A local failure, since the location throws only StoreException.
            throw ToolException.unwritable(directory, e, "Then run the same command again.");
        }
    }

    /** An id makes the variable irrelevant, so that a copy of a node can restore a backup of the original in its own environment. */
    private Optional<String> writer(Invocation invocation) {
        if (writer != null || id != null) {
            return Optional.ofNullable(writer);
        }
        NodeEnvironment variables = new NodeEnvironment(invocation, VariablePolicy.BINDING);
        Optional<String> ofNode = variables.writer();
        variables.reportUse();
        return ofNode;
    }
}
