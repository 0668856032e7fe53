package dev.outrigger.backup.internal.job.schedule;

import dev.outrigger.backup.internal.job.SavedAttemptData;
import dev.outrigger.backup.internal.job.StoredBackupTaskPayload;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.result.BackupResult;
import dev.outrigger.backup.internal.job.result.TableResults;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.internal.text.TimeText;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How a job has ended, or a run of the schedule that could not begin one.
 *
 * @param job the id of the job on the member that ran it
 * @param allTables whether it was a backup of all tables
 * @param error why it is not complete, for people; empty if there is nothing to add
 * @param waits how often the job has had to wait
 * @param isOutage whether the error is an outage of the store
 */
public record EndedRun(
        TaskId job,
        Instant at,
        String location,
        boolean allTables,
        Kind kind,
        String error,
        int waits,
        boolean isOutage) {

    /** How the run has ended. */
    public enum Kind {
        COMPLETE("is complete"),
        /** The job has failed. If it was a backup, none was made. */
        FAILED("failed"),
        /** Some tables are missing from the backup. */
        PARTIAL("is partial"),
        /** A backup has failed after it had waited, or has never begun. */
        GIVEN_UP("was given up"),
        /** An operator has canceled the job. */
        CANCELED("was canceled");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reads a job that has ended. Empty if its end says nothing about the work at a location. */
    public static Optional<EndedRun> of(Job job) {
        return switch (job.input().orElse(null)) {
            case BackupRequest request -> ofBackup(job, request);
            case PlannedRun run
            when job.state() == TaskState.FAILED -> {
                boolean isBackup = run.job().kind().makesBackup();
                yield Optional.of(of(
                        job, run.job().location(), isBackup, isBackup ? Kind.GIVEN_UP : Kind.FAILED, job.lastError()));
            }
            case StoredBackupTaskPayload request ->
                Optional.of(of(job, request.location(), false, kind(job), job.lastError()));
            case null, default -> Optional.empty();
        };
    }

    /** Empty if a new job has taken its place, or if an operator has both requested and canceled it. */
    private static Optional<EndedRun> ofBackup(Job job, BackupRequest request) {
        if (SavedAttemptData.hasBegunAgain(job)
                || (job.state() == TaskState.CANCELED && !BackupScheduler.hasMade(request.id()))) {
            return Optional.empty();
        }
        Optional<String> tableError =
                BackupResult.read(SavedAttemptData.resultOf(job)).flatMap(EndedRun::tableError);
        Kind kind = kind(job);
        if (kind == Kind.COMPLETE && tableError.isPresent()) {
            kind = Kind.PARTIAL;
        } else if (kind == Kind.FAILED && tableError.isEmpty() && job.waits() > 0) {
            kind = Kind.GIVEN_UP;
        }
        return Optional.of(
                of(job, request.location(), request.tables().isEmpty(), kind, tableError.or(job::lastError)));
    }

    private static EndedRun of(Job job, Location location, boolean allTables, Kind kind, Optional<String> error) {
        return new EndedRun(
                job.id(),
                job.finishedAt().orElseThrow().truncatedTo(ChronoUnit.MILLIS), // As it is stored.
                location.toString(),
                allTables,
                kind,
                kind == Kind.COMPLETE || kind == Kind.CANCELED ? "" : error.orElse(""),
                job.waits(),
                job.storeFault().isOutage());
    }

    private static Kind kind(Job job) {
        return switch (job.state()) {
            case COMPLETED -> Kind.COMPLETE;
            case CANCELED -> Kind.CANCELED;
            default -> Kind.FAILED;
        };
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

    /** Orders runs by their end. A time in the future comes from a clock that was wrong, and must not hide what happens until then. */
    static Comparator<EndedRun> byTime(Instant now) {
        return Comparator.comparing((EndedRun run) -> !run.isInFuture(now))
                .thenComparing(EndedRun::at)
                .thenComparing(EndedRun::job);
    }

    boolean isInFuture(Instant now) {
        return !at.isBefore(now.plus(BackupScheduler.MAX_CLOCK_DIFFERENCE));
    }

    static EndedRun read(JsonObject json) {
        return new EndedRun(
                new TaskId(json.string("job_id")),
                Instant.parse(json.string("at")),
                json.string("location"),
                json.optionalBoolean("all_tables").orElse(false),
                Kind.valueOf(json.string("kind").toUpperCase(Locale.ROOT)),
                json.string("error"),
                Math.toIntExact(json.optionalLong("waits").orElse(0)),
                json.optionalBoolean("outage").orElse(false));
    }

    void write(JsonWriter json) {
        json.field("job_id", job.value())
                .field("at", at)
                .field("location", location)
                .field("all_tables", allTables)
                .field("kind", kind.label())
                .field("error", error)
                .field("waits", waits)
                .field("outage", isOutage);
    }

    EndedRun withTime(Instant time) {
        return new EndedRun(job, time, location, allTables, kind, error, waits, isOutage);
    }

    boolean isFailure() {
        return kind != Kind.COMPLETE;
    }

    /** Returns what became of the job, such as {@code failed: …}. */
    public String outcome() {
        if (error.isEmpty()) {
            return kind.words + ".";
        }
        // The error of a table continues the sentence.
        return Character.isLowerCase(error.charAt(0))
                ? Sentences.join(kind.words + ": " + error)
                : Sentences.join(kind.words, error);
    }

    /** Returns a sentence with the time, location and outcome of a backup. */
    String describe() {
        return "The backup of " + TimeText.of(at) + " to " + location + " " + outcome();
    }
}
