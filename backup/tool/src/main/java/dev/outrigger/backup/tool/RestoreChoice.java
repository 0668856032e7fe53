package dev.outrigger.backup.tool;

import dev.outrigger.backup.internal.format.manifest.BackupOrigin;
import dev.outrigger.backup.internal.format.manifest.Manifest;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.ChangeRecordName;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.settings.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which backup the command {@code restore} takes: the one that is named, or the newest of a writer. It never takes an older one by
 * itself, since nobody watches an init container that succeeds. Used by one thread.
 */
final class RestoreChoice {

    private final Request request;
    private final OpenLocation at;
    private final Output output;
    private final Invocation invocation;

    /** What the operator has typed. An id overrides all objections to a backup, and must exist whatever {@code ifAnyBackup} says. */
    record Request(Optional<String> id, Optional<String> writer, boolean ifAnyBackup) {

        Request {
            if (id.isEmpty() && writer.isEmpty()) {
                throw new ToolException(
                        ExitCode.USAGE,
                        "No backup is named. Give the id of a backup, or name the writer whose newest backup to restore"
                                + " in --writer or OUTRIGGER_BACKUP_WRITER.");
            }
            writer.ifPresent(Request::parse);
        }

        Optional<WriterName> writerName() {
            return writer.map(Request::parse);
        }

        /** Parses the name as a setting, which drops spaces and quotes, so that the same text means the same writer as on the host. */
        private static WriterName parse(String typed) {
            try {
                return Settings.of(Map.of("writer", typed), List.of("writer"))
                        .read("writer", "a node id, or the name that the host gives its writer", WriterName::new)
                        .orElseThrow();
            } catch (IllegalArgumentException e) {
                throw new ToolException(ExitCode.USAGE, "--" + e.getMessage());
            }
        }
    }

    RestoreChoice(Request request, OpenLocation at, Output output, Invocation invocation) {
        this.request = request;
        this.at = at;
        this.output = output;
        this.invocation = invocation;
    }

    /** Returns a backup that the keys can read. Returns empty only if the location has none at all, and the request allows that. */
    Optional<Manifest> choose() throws IOException {
        Optional<Manifest> backup = request.id().isPresent()
                ? Optional.of(named(request.id().get()))
                : newest(request.writerName().orElseThrow());
        backup.ifPresent(at::requireIdentity);
        if (backup.isPresent()) {
            noteChanges(backup.get());
        }
        return backup;
    }

    /** Warns of changed immutable files. It does not fail: an earlier backup lacks all later writes, so only the operator can choose. */
    private void noteChanges(Manifest backup) throws IOException {
        Optional<BackupOrigin> origin = backup.origin();
        if (origin.isEmpty()) {
            return;
        }
        Set<String> changed = at.repository().changes().list(origin.get().writer()).stream()
                .filter(record -> record.end() <= origin.get().sequence())
                .map(ChangeRecordName::table)
                .collect(Collectors.toSet());
        List<TableName> tables = backup.tableNames(TableStatus.COMPLETED).stream()
                .filter(table -> changed.contains(ChangeRecordName.key(table)))
                .toList();
        if (!tables.isEmpty()) {
            output.note(
                    "Backup " + backup.id().clientId() + " may have damaged files in "
                            + RestoreObjections.tables(tables)
                            + ": a node has found that immutable files had changed on its disk. An earlier backup may have them intact.");
        }
    }

    /** Adds the other backups of the writer to a failure, if that says that a backup is damaged. */
    ToolException withCandidates(Manifest backup, ToolException failure) {
        return failure.code() == ExitCode.DAMAGED
                ? withCandidates(backup.id(), backup.origin().map(BackupOrigin::writer), failure)
                : failure;
    }

    /** Adds the other backups of the writer to a failure that rules out one of them. */
    ToolException withCandidates(BackupId backup, Optional<WriterName> writer, ToolException failure) {
        if (writer.isEmpty()) {
            return failure;
        }
        try {
            WriterHistory history = WriterHistory.read(at, writer.get());
            AlternativeBackups candidates =
                    AlternativeBackups.find(at, history, RestoreObjections.read(at, history), Optional.of(backup));
            return new ToolException(
                    failure.code(),
                    Sentences.join(String.valueOf(failure.getMessage())) + offer(candidates),
                    failure.getCause());
        } catch (IOException e) {
            output.note(
                    "The other backups cannot be listed. " + ToolException.of(e).getMessage());
            return failure;
        }
    }

    private Manifest named(String typed) throws IOException {
        Manifest backup = at.backup(typed);
        String name = backup.id().clientId();
        Optional<WriterName> writer = backup.origin().map(BackupOrigin::writer);
        if (request.writer().isPresent() && writer.isPresent() && !writer.equals(request.writerName())) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    "Backup " + name + " was made by writer '" + writer.get() + "', not by '"
                            + request.writerName().orElseThrow()
                            + "'. To restore it all the same, leave out --writer.");
        }
        List<TableName> failed = backup.tableNames(TableStatus.FAILED);
        if (!failed.isEmpty()) {
            output.note("Backup " + name + " is partial: it lacks " + RestoreObjections.tables(failed) + ".");
        }
        if (at.repository().verifications().of(backup.id()).isDamaged()) {
            output.note("A node has found damage in backup " + name + ".");
        }
        return backup;
    }

    private Optional<Manifest> newest(WriterName writer) throws IOException {
        WriterHistory history = WriterHistory.read(at, writer);
        if (history.backups().isEmpty()) {
            acceptNoBackup(writer);
            return Optional.empty();
        }
        WriterHistoryEntry newest = history.backups().get(0);
        RestoreObjections objections = RestoreObjections.read(at, history);
        Optional<RestoreObjections.Objection> objection = objections.to(newest);
        if (objection.isPresent()) {
            throw new ToolException(
                    objection.get().code(),
                    Sentences.join(
                                    "Cannot restore the newest backup of writer '" + writer + "'",
                                    objection.get().message())
                            + offer(AlternativeBackups.find(at, history, objections, Optional.empty())));
        }
        history.gapsAfter(newest).stream()
                .limit(DisplayFormats.MAX_NAMES)
                .forEach(gap -> output.note("The later backup " + gap + "."));
        return Optional.of(at.backup(newest.id()));
    }

    private void acceptNoBackup(WriterName writer) throws IOException {
        List<String> unfinished = EmptyLocationCheck.require(at, writer);
        if (!unfinished.isEmpty()) {
            output.note("Unfinished, and so not restored: " + DisplayFormats.names(unfinished, DisplayFormats.MAX_NAMES)
                    + ".");
        }
        if (!request.ifAnyBackup()) {
            throw new ToolException(
                    ExitCode.NOT_FOUND,
                    at.location()
                            + " has no backups. Check that this is the location to which the node backs up."
                            + " Only if the node may start without any data, add --if-any-backup.");
        }
        output.line(at.location() + " has no backups, so nothing was restored.");
    }

    /** Lists the alternative backups for the end of the error message, because an init container may show only its last line. */
    private String offer(AlternativeBackups candidates) {
        candidates.write(output);
        if (candidates.isEmpty()) {
            return " The writer has no other backup that can be read.";
        }
        Optional<String> best = candidates.best().map(BackupId::clientId);
        return " Candidates, the newest first: " + candidates.describe() + ". To restore "
                + best.orElse("one of them all the same") + ", run: " + commandWith(best.orElse("ID"));
    }

    private String commandWith(String id) {
        List<String> arguments = new ArrayList<>(invocation.arguments());
        request.id().ifPresent(typed -> arguments.remove(indexOfId(arguments, typed)));
        arguments.add(id);
        return Invocation.commandLine(arguments);
    }

    /** Finds the backup id among the arguments. Skips the values of options, which may be the same word. */
    private static int indexOfId(List<String> arguments, String typed) {
        for (int i = arguments.size() - 1; i > 0; i--) {
            if (arguments.get(i).equals(typed) && !arguments.get(i - 1).startsWith("--")) {
                return i;
            }
        }
        return arguments.lastIndexOf(typed);
    }
}
