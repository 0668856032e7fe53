package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.directory.StoppedTables;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.BackupNames;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.host.ToolRestore;
import dev.outrigger.backup.internal.host.UnfinishedRestore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.IoCause;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Decides what one run of the command {@code restore} does: nothing, finish an earlier restore, or make a new one. Used once. */
final class RestoreRun {

    private final Options options;
    private final LazyLocation source;
    private final TargetDataDirectory node;
    private final StoppedTables tables;
    private final RestoreReport report;
    private final Output output;
    private final Invocation invocation;
    private final Consumer<String> steps;

    /** What the operator has asked for. */
    record Options(RestoreChoice.Request request, boolean replace, boolean ifEmpty) {

        boolean replacesTables() {
            return replace && !ifEmpty;
        }
    }

    RestoreRun(
            Options options,
            LazyLocation source,
            TargetDataDirectory node,
            Output output,
            Invocation invocation,
            Consumer<String> steps) {
        this.options = options;
        this.source = source;
        this.node = node;
        this.tables = node.tables();
        this.report = new RestoreReport(tables, output);
        this.output = output;
        this.invocation = invocation;
        this.steps = steps;
    }

    void run() throws IOException {
        try {
            Optional<UnfinishedRestore> unfinished = readRecord();
            if (unfinished.filter(this::isRequested).isPresent()) {
                finish(unfinished.get());
            } else if (unfinished.isPresent() && !supersedes(unfinished.get())) {
                throw node.refusal("has another restore. " + describeWaysOut(unfinished.get()));
            } else if (options.ifEmpty() && !tables.filledTables().isEmpty()) {
                report.hasTables();
            } else {
                requireNoTables(tables.filledTables());
                source.open(at -> restore(at, unfinished));
            }
        } catch (IOException | RuntimeException e) {
            report.failed(describeUnfinished());
            throw e;
        }
    }

    /** Reads the record of an unfinished restore. Ignores an unreadable record if the operator wants to replace the tables anyway. */
    private Optional<UnfinishedRestore> readRecord() {
        try {
            return UnfinishedRestore.read(tables.own());
        } catch (IOException e) {
            if (options.replacesTables()) {
                return Optional.empty();
            }
            if (IoCause.of(e) != IoCause.UNKNOWN) {
                throw node.refusal(
                        IoCause.of(e).explain("may have an unfinished restore, but its record cannot be read"));
            }
            throw node.refusal(
                    Sentences.join(
                            "has an unfinished restore that this tool cannot finish",
                            ToolException.reason(e),
                            "To begin again, add --replace and leave out --if-empty. The tool then moves existing tables aside."));
        }
    }

    private boolean isRequested(UnfinishedRestore unfinished) {
        BackupId backup = new BackupId(unfinished.restore().backup());
        List<String> names = List.of(
                backup.value(),
                backup.clientId(),
                new BackupNames(backup).manifest().value());
        Optional<String> id = options.request().id().map(String::strip);
        return unfinished.restore().location().equals(source.location().toString())
                && id.map(typed -> names.contains(typed.substring(typed.lastIndexOf('/') + 1)))
                        .orElseGet(() -> options.request()
                                .writerName()
                                .map(WriterName::value)
                                .equals(unfinished.writer()));
    }

    /** Tells whether this request replaces an unfinished restore. Without --replace, that needs an id and a directory with nothing to lose. */
    private boolean supersedes(UnfinishedRestore unfinished) throws IOException {
        return options.replacesTables() || (options.request().id().isPresent() && hasNothingToLose(unfinished));
    }

    private boolean hasNothingToLose(UnfinishedRestore unfinished) throws IOException {
        return !unfinished.hasChangedTables() && tables.filledTables().isEmpty();
    }

    /** Advises --replace only if it is needed. An init container that keeps it would replace the data at each start. */
    private String describeWaysOut(UnfinishedRestore unfinished) throws IOException {
        return Sentences.join(
                unfinished.describe(tables.own()),
                "To restore another backup instead, give its id"
                        + (hasNothingToLose(unfinished) ? "" : ", add --replace and leave out --if-empty"));
    }

    private Optional<String> describeUnfinished() {
        try {
            Optional<UnfinishedRestore> unfinished = UnfinishedRestore.read(tables.own());
            return unfinished.isPresent() ? Optional.of(describeWaysOut(unfinished.get())) : Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    IoCause.of(e) == IoCause.UNKNOWN
                            ? ToolException.reason(e)
                            : IoCause.of(e).explain("Its record cannot be read"));
        }
    }

    private void requireNoTables(List<TableName> existing) {
        if (!existing.isEmpty() && !options.replacesTables()) {
            throw node.refusal("already has tables: " + DisplayFormats.names(existing, DisplayFormats.MAX_NAMES)
                    + ". Add --replace to replace them; the tool then moves them aside");
        }
    }

    private void restore(OpenLocation at, Optional<UnfinishedRestore> superseded) throws IOException {
        boolean hadRecord = hasRecord();
        RestoreChoice choice = new RestoreChoice(options.request(), at, output, invocation);
        Optional<Manifest> chosen = choice.choose();
        if (chosen.isEmpty()) {
            restoreNothing(hadRecord);
            return;
        }
        Manifest backup = chosen.get();
        UnfinishedRestore record = new UnfinishedRestore(
                describe(backup),
                backup.origin().map(origin -> origin.writer().value()),
                options.replacesTables(),
                superseded.map(UnfinishedRestore::hasChangedTables).orElse(hadRecord));
        RestoreSteps restoreSteps = new RestoreSteps(record, tables, steps);
        try {
            Map<TableName, TableDescription> descriptions = DirectoryTablesOriginCheck.describe(at, backup, output);
            node.requireRestorable(record.restore().tables());
            lockUnchanged(hadRecord);
            restoreSteps.begin();
            try {
                restoreSteps.stage(at, backup, descriptions, output, invocation);
            } catch (IOException | RuntimeException e) {
                if (!hadRecord) { // Otherwise the node must still wait for a restore.
                    giveUp(restoreSteps, e);
                }
                throw e;
            }
        } catch (ToolException e) {
            throw choice.withCandidates(backup, e);
        }
        finish(restoreSteps, record);
        report.restored(record.restore(), false);
    }

    private boolean hasRecord() {
        return Files.exists(UnfinishedRestore.file(tables.own()));
    }

    private void restoreNothing(boolean hadRecord) {
        if (hadRecord) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    source.location() + " has no backup to restore in place of the unfinished restore."
                            + " Give the location to which the node backs up.");
        }
        report.noBackups();
    }

    private ToolRestore describe(Manifest backup) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        return new ToolRestore(
                // The id begins with the time, because it names the directory of the replaced tables.
                new RestoreId(DisplayFormats.time(now).replaceAll("[-:]", "") + "-" + UUID.randomUUID()),
                now,
                source.location().toString(),
                backup.id().value(),
                backup.timestamp(),
                backup.recipients().encrypt(),
                backup.tableNames(TableStatus.COMPLETED));
    }

    /** Locks the directory and checks it again. A new directory is not locked while the store is read, so another process may have changed it. */
    private void lockUnchanged(boolean hadRecord) throws IOException {
        node.lock();
        if (hasRecord() != hadRecord) {
            throw node.refusal("was changed by another restore meanwhile. Run the command again");
        }
        requireNoTables(tables.filledTables());
    }

    private static void giveUp(RestoreSteps restoreSteps, Exception failure) {
        try {
            restoreSteps.end();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private void finish(UnfinishedRestore unfinished) throws IOException {
        ToolRestore restore = unfinished.restore();
        node.requireRestorable(restore.tables());
        node.lock();
        if (!unfinished.replaces()) {
            requireNoTables(createdSince(restore));
        }
        RestoreSteps restoreSteps = new RestoreSteps(
                new UnfinishedRestore(
                        restore,
                        unfinished.writer(),
                        unfinished.replaces() || options.replacesTables(),
                        unfinished.hasChangedTables()),
                tables,
                steps);
        if (restoreSteps.needsStore()) {
            source.open(at -> stageAgain(at, restoreSteps, unfinished));
        }
        finish(restoreSteps, unfinished);
        report.restored(restore, true);
    }

    private void finish(RestoreSteps restoreSteps, UnfinishedRestore record) throws IOException {
        if (!record.hasChangedTables()) {
            tables.recordFiles();
        }
        restoreSteps.finish();
    }

    /** Returns the tables that this restore has not put in place. */
    private List<TableName> createdSince(ToolRestore restore) throws IOException {
        List<TableName> created = new ArrayList<>();
        for (TableName table : tables.filledTables()) {
            if (!tables.isInPlace(restore.restore(), table)) {
                created.add(table);
            }
        }
        return created;
    }

    private void stageAgain(OpenLocation at, RestoreSteps restoreSteps, UnfinishedRestore unfinished)
            throws IOException {
        ToolRestore restore = unfinished.restore();
        BackupId id = new BackupId(restore.backup());
        try {
            Manifest backup = at.backup(id);
            if (!backup.timestamp().equals(restore.backupTime())) {
                throw new ToolException(
                        ExitCode.NOT_FOUND,
                        "Backup " + id.clientId()
                                + " is no longer the backup with which the restore began. Restore another backup.");
            }
            at.requireIdentity(backup);
            restoreSteps.stage(at, backup, DirectoryTablesOriginCheck.describe(at, backup, output), output, invocation);
        } catch (ToolException e) {
            if (e.code() != ExitCode.DAMAGED && e.code() != ExitCode.NOT_FOUND) {
                throw e;
            }
            throw new RestoreChoice(options.request(), at, output, invocation)
                    .withCandidates(id, unfinished.writer().map(WriterName::new), e);
        }
    }
}
