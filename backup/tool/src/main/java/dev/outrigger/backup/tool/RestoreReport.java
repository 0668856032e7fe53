package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.directory.StoppedTables;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.host.SetAsideDirectory;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Says how the command {@code restore} has ended, and where data is that was moved aside. Used once. */
final class RestoreReport {

    private final StoppedTables tables;
    private final Output output;

    RestoreReport(StoppedTables tables, Output output) {
        this.tables = tables;
        this.output = output;
    }

    /** @param isResumed whether an earlier run has begun the restore */
    void restored(ToolRestore restore, boolean isResumed) throws IOException {
        String backup = new BackupId(restore.backup()).clientId();
        Optional<Path> aside =
                Optional.of(RestoreSteps.setAside(tables, restore)).filter(Files::exists);
        List<TableName> kept = new ArrayList<>(tables.tables());
        kept.removeAll(Set.copyOf(restore.tables()));
        output.fields(json -> json.field("result", "restored")
                .field("backup_id", backup)
                .field("timestamp", restore.backupTime())
                .field("resumed", isResumed)
                .strings("tables", names(restore.tables()))
                .strings("kept_tables", names(kept))
                .field("set_aside", aside.map(PathArguments::show).orElse(null)));
        output.line((isResumed ? "Finished the interrupted restore of" : "Restored and verified") + " backup " + backup
                + " of " + DisplayFormats.time(restore.backupTime()) + ":");
        for (TableName table : restore.tables()) {
            output.line("  " + PathArguments.show(tables.directory(table)));
        }
        aside.ifPresent(directory -> output.line("The replaced data is in " + PathArguments.show(directory)
                + ". Delete it when you no longer need it."));
        if (!kept.isEmpty()) {
            output.note("The backup lacks these tables, so they stay as they were: "
                    + DisplayFormats.names(kept, DisplayFormats.MAX_NAMES) + ".");
        }
        if (TargetDataDirectory.isRoot()) {
            output.note("The tables and " + PathArguments.show(tables.own())
                    + " belong to root. If the node runs as another user, make that user their owner.");
        }
        noteLeftovers();
        noteSetAside(aside);
    }

    void hasTables() throws IOException {
        List<TableName> existing = tables.tables();
        output.fields(json -> json.field("result", "not_empty").strings("kept_tables", names(existing)));
        output.line("Nothing was restored, because the directory has tables: "
                + DisplayFormats.names(existing, DisplayFormats.MAX_NAMES) + ".");
        noteSetAside(Optional.empty());
    }

    /** Writes only the JSON result, since {@link RestoreChoice} has already printed the message. */
    void noBackups() {
        output.fields(json -> json.field("result", "no_backups"));
    }

    /** @param unfinished says what can be done about the restore that remains, if there is one */
    void failed(Optional<String> unfinished) {
        unfinished.ifPresent(
                text -> output.note(Sentences.join("A restore is unfinished, so the node does not start", text)));
        noteLeftovers();
        noteSetAside(Optional.empty());
    }

    private void noteLeftovers() {
        tables.leftovers().summary().map(Leftovers.Summary::text).ifPresent(output::note);
    }

    /** Points to data that any restore has moved aside, since an earlier run may have been killed before it could report that. */
    private void noteSetAside(Optional<Path> reported) {
        Path all = SetAsideDirectory.in(tables.own());
        try {
            if (FileTree.list(all).stream().anyMatch(each -> !reported.equals(Optional.of(each)))) {
                output.note("Data that restores have moved aside is in " + PathArguments.show(all) + ".");
            }
        } catch (IOException e) {
            output.note(PathArguments.show(all) + " cannot be read. It may have data that restores have moved aside.");
        }
    }

    private static List<String> names(List<TableName> tables) {
        return tables.stream().map(TableName::value).toList();
    }
}
