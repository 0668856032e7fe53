package dev.outrigger.backup.internal.node.upkeep;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.ChangeRecord;
import dev.outrigger.backup.internal.repository.ChangeRecords;
import dev.outrigger.backup.internal.repository.ChangedFiles;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.retention.CopyBeforeChange;
import dev.outrigger.backup.internal.repository.retention.TableChangeRecords;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.TimeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Explains the {@linkplain ChangeRecordName change records} of this node's writer at one location. Used by one thread. */
final class ChangedFileProblems {

    /** How many tables, and how many files and backups of each, a message names. One record is read for each table. */
    private static final int MAX_NAMED = 3;

    private static final int MAX_NAME_CHARS = 200;

    private final BackupContext context;
    private final BackupRepository repository;

    ChangedFileProblems(BackupContext context, BackupRepository repository) {
        this.context = context;
        this.repository = repository;
    }

    List<UpkeepProblem> find() throws IOException {
        List<TableChangeRecords> tables = TableChangeRecords.read(context, repository, context.writer());
        List<UpkeepProblem> found = new ArrayList<>();
        for (TableChangeRecords table : tables.subList(0, Math.min(MAX_NAMED, tables.size()))) {
            found.add(new UpkeepProblem(cause(table), remedy(table)));
        }
        if (tables.size() > MAX_NAMED) {
            found.add(new UpkeepProblem(
                    "Immutable files have changed in " + tables.size() + " tables in all",
                    listRequest() + " lists all tables"));
        }
        return found;
    }

    private String cause(TableChangeRecords table) throws IOException {
        ChangeRecords changes = repository.changes();
        // Without a private key, a node knows only the paths in its own records.
        ChangeRecordName name = table.records().stream()
                .filter(changes::isOwn)
                .findFirst()
                .orElse(table.records().get(0));
        String what = changes.read(context.writer(), name)
                .map(this::describe)
                .orElseGet(() -> "Immutable files of table " + table.name() + " have changed, but their record "
                        + name.file() + " at " + repository.location() + " cannot be read");
        int records = table.records().size();
        return what + ". "
                + table.keptBy(name)
                        .map(ChangedFileProblems::describeKept)
                        .orElse("Retention keeps all backups, since a manifest is unreadable")
                + (records > 1 ? ". The table has " + records + " such records" : "");
    }

    private String describe(ChangeRecord record) {
        ChangedFiles files = record.files();
        String named = files.paths().isEmpty()
                ? (record.count() == 1 ? "An immutable file" : record.count() + " immutable files")
                : (record.count() == 1 ? "The immutable file " : "The immutable files ")
                        + some(files.paths(), record.count());
        return named + " of table " + files.table() + ", shard " + files.shard()
                + (record.count() == 1 ? ", has" : ", have") + " changed on node "
                + Excerpt.of(files.node(), MAX_NAME_CHARS) + ", as backup "
                + files.foundBy().clientId() + " at " + repository.location() + " has found"
                + (files.paths().isEmpty()
                        ? ". This node has no private key for the file names, but that node has logged them at "
                                + TimeText.of(files.time())
                        : "");
    }

    private static String describeKept(Map<BackupId, CopyBeforeChange> kept) {
        if (kept.isEmpty()) {
            return "No backup of the table from before the change is left";
        }
        String ids = some(kept.keySet().stream().map(BackupId::clientId).toList(), kept.size());
        return kept.values().stream().allMatch(CopyBeforeChange::certain)
                ? "Retention keeps backup " + ids + ", which has the earlier content"
                : "The last backup with the earlier content has failed, is damaged or is gone, so retention keeps all that may have it: "
                        + ids;
    }

    private static String some(List<String> names, long count) {
        List<String> shown = names.subList(0, Math.min(MAX_NAMED, names.size()));
        return shown.stream().map(name -> Excerpt.of(name, MAX_NAME_CHARS)).collect(Collectors.joining(", "))
                + (count > shown.size() ? " and " + (count - shown.size()) + " more" : "");
    }

    private String remedy(TableChangeRecords table) {
        String removal = context.request("DELETE", "/changed-files/{table}").replace("{table}", table.key());
        return "Check the disk and the files of table " + table.name() + " that " + listRequest()
                + " lists. If they are damaged, get them back from a replica or an earlier backup."
                + " If the host has changed them, it must not declare them immutable. Then make a new backup, and send "
                + RepositoryFactory.withLocation(removal, repository.location()) + "&version=" + table.version()
                + ". That lets retention delete the earlier backups, which may have the only intact copy."
                + " Until then, each backup reads the whole table";
    }

    private String listRequest() {
        return RepositoryFactory.withLocation(context.request("GET", "/changed-files"), repository.location());
    }
}
