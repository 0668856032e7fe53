package dev.outrigger.backup.internal.job.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.SavedAttemptData;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.result.BackupResult;
import dev.outrigger.backup.internal.job.result.TableResults;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskState;
import dev.outrigger.text.Sentences;
import dev.outrigger.text.TimeText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How a backup has ended, or a scheduled run that could not begin one.
 *
 * @param job the id of the job on the member that ran it
 * @param allTables whether it was a backup of all tables
 * @param error why it is not complete, for people; empty if there is nothing to add
 */
public record EndedBackup(TaskId job, Instant at, String location, boolean allTables, Kind kind, String error) {

    private static final String BEFORE_RETRY = "before_retry";

    enum Kind {
        COMPLETE("is complete"),
        /** No backup was made. */
        FAILED("failed"),
        /** Some tables are missing from the backup. */
        PARTIAL("is partial"),
        /** Has failed after it had waited, or has never begun. */
        GIVEN_UP("was given up"),
        /** An operator has canceled a scheduled backup. */
        CANCELED("was canceled");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reads the job of a backup. Empty if it has not ended, or if an operator has both requested and canceled it. A job that is retried keeps
     * its failure until it completes or fails again.
     */
    static Optional<EndedBackup> ofBackup(Task job) {
        boolean hasOutcome = job.state() == TaskState.COMPLETED || job.state() == TaskState.FAILED;
        return hasOutcome ? ofLastRun(job) : beforeRetry(job).or(() -> ofLastRun(job));
    }

    /** Returns the text that a job saves when it is retried. For a backup it is the failure, which the job's record then no longer shows. */
    static Optional<String> savedOnRetry(Task job) {
        if (job.type().equals(BackupScheduler.TYPE)) {
            return Optional.of(ofFailedRun(job).map(EndedBackup::asSaved).orElse("{}"));
        }
        if (job.type().equals(VerifyTask.TYPE_OF_ALL)) {
            return Optional.empty(); // It begins anew.
        }
        Optional<EndedBackup> failure = job.type().equals(BackupTask.TYPE) ? ofBackup(job) : Optional.empty();
        return failure.map(EndedBackup::asSaved).or(job::saved);
    }

    private String asSaved() {
        return new String(JsonWriter.object(json -> json.object(BEFORE_RETRY, this::write)), UTF_8);
    }

    /** Tells whether an operator has retried a job of the schedule. Otherwise such a job saves only the id of its backup. */
    static boolean isRetriedRun(Task job) {
        return job.saved().filter(text -> text.startsWith("{")).isPresent();
    }

    private static Optional<EndedBackup> beforeRetry(Task job) {
        try {
            return job.saved()
                    .map(saved -> JsonReader.object(saved.getBytes(UTF_8), TaskContext.MAX_SAVED_BYTES))
                    .filter(saved -> saved.has(BEFORE_RETRY))
                    .map(saved -> read(saved.object(BEFORE_RETRY)));
        } catch (JsonFormatException | IllegalArgumentException | DateTimeException e) {
            return Optional.empty(); // Saved by another version.
        }
    }

    private static Optional<EndedBackup> ofLastRun(Task job) {
        BackupRequest request = BackupRequest.decode(job.payload());
        if (!job.state().isFinal()
                || SavedAttemptData.hasBegunAgain(job)
                || (job.state() == TaskState.CANCELED && !BackupScheduler.hasMade(request.id()))) {
            return Optional.empty();
        }
        Optional<String> tableError =
                BackupResult.read(SavedAttemptData.resultOf(job)).flatMap(EndedBackup::tableError);
        Kind kind = kind(job, tableError.isPresent());
        String error = switch (kind) {
            case COMPLETE, CANCELED -> "";
            case FAILED, PARTIAL, GIVEN_UP -> tableError.or(job::lastError).orElse("");
        };
        return Optional.of(
                of(job, request.location().toString(), request.tables().isEmpty(), kind, error));
    }

    /** Reads a job of the schedule. Empty unless it has failed to begin a backup, now or before a retry. */
    static Optional<EndedBackup> ofFailedRun(Task job) {
        if (job.state() != TaskState.FAILED) {
            return isRetriedRun(job) ? beforeRetry(job) : Optional.empty();
        }
        return PlannedRun.of(job)
                .map(PlannedRun::job)
                .filter(run -> run.kind().makesBackup())
                .map(run -> of(
                        job,
                        run.location().toString(),
                        true,
                        Kind.GIVEN_UP,
                        job.lastError().orElse("")));
    }

    private static EndedBackup of(Task job, String location, boolean allTables, Kind kind, String error) {
        Instant at = job.finishedAt().orElseThrow().truncatedTo(ChronoUnit.MILLIS); // As it is stored.
        return new EndedBackup(job.id(), at, location, allTables, kind, error);
    }

    private static Kind kind(Task job, boolean hasFailedTables) {
        if (job.state() == TaskState.COMPLETED) {
            return hasFailedTables ? Kind.PARTIAL : Kind.COMPLETE;
        }
        if (job.state() == TaskState.CANCELED) {
            return Kind.CANCELED;
        }
        return job.waits() > 0 && !hasFailedTables ? Kind.GIVEN_UP : Kind.FAILED;
    }

    /** Returns the error of the first table that is not in a backup. */
    private static Optional<String> tableError(BackupResult result) {
        List<TableResults.Table> failed = result.tables().failed();
        return failed.stream()
                .findFirst()
                .map(table -> Sentences.join(
                        "table " + table.name()
                                + (failed.size() > 1 ? " and " + (failed.size() - 1) + " more were" : " was")
                                + " not backed up",
                        table.error().orElse("")));
    }

    static EndedBackup read(JsonObject json) {
        return new EndedBackup(
                new TaskId(json.string("job_id")),
                Instant.parse(json.string("at")),
                json.string("location"),
                json.optionalBoolean("all_tables").orElse(false),
                Kind.valueOf(json.string("kind").toUpperCase(Locale.ROOT)),
                json.string("error"));
    }

    void write(JsonWriter json) {
        json.field("job_id", job.value())
                .field("at", at)
                .field("location", location)
                .field("all_tables", allTables)
                .field("kind", kind.label())
                .field("error", error);
    }

    EndedBackup withTime(Instant time) {
        return new EndedBackup(job, time, location, allTables, kind, error);
    }

    boolean isFailure() {
        return kind != Kind.COMPLETE;
    }

    /** Returns what became of the backup, such as {@code failed: …}. */
    public String outcome() {
        if (error.isEmpty()) {
            return kind.words + ".";
        }
        // The error of a table continues the sentence, as do all errors that earlier releases have stored.
        return Character.isLowerCase(error.charAt(0))
                ? Sentences.join(kind.words + ": " + error)
                : Sentences.join(kind.words, error);
    }

    /** Returns a sentence with time, location and outcome. */
    String describe() {
        return "The backup of " + TimeText.of(at) + " to " + location + " " + outcome();
    }
}
