package dev.outrigger.backup.internal.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.result.RestoreResult;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskContext;
import dev.outrigger.task.TaskResult;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Data that a job saves in its record in addition to its result and error. Waiting requests and later attempts read it.
 *
 * @param isConflict whether the job failed because a name is in use
 * @param result the result with the outcome of each table, if the job got that far
 * @param warnings the warnings of a restore that has no result yet
 */
public record SavedAttemptData(boolean isConflict, TaskResult result, List<String> warnings) {

    private static final SavedAttemptData NONE = new SavedAttemptData(false, TaskResult.none(), List.of());
    private static final String CONFLICT = "conflict";
    private static final String DOCUMENT = "outcome";
    private static final String WARNINGS = "warnings";

    /** Returns the data of a job that failed because a name is in use. */
    static String conflict() {
        return new String(JsonWriter.object(json -> json.field(CONFLICT, true)), UTF_8);
    }

    /** Returns the data of a job that has an outcome for each table. */
    static String ended(byte[] result) {
        return new String(JsonWriter.object(json -> json.encodedField(DOCUMENT, result)), UTF_8);
    }

    /** Returns the data of a running restore that has warnings. */
    static String warned(Set<String> warnings) {
        return new String(JsonWriter.object(json -> json.strings(WARNINGS, warnings)), UTF_8);
    }

    /** Returns the data of a backup that has left its work to a new job. */
    static String begunAgain() {
        return "{\"begun_again\":true}";
    }

    /** Tells whether a new job has taken the place of a failed one, so that only the outcome of the new job counts. */
    public static boolean hasBegunAgain(Job job) {
        return job.state() == TaskState.FAILED && job.saved().equals(Optional.of(begunAgain()));
    }

    /** Removes the data of an earlier attempt. */
    static void clear(TaskJobControl control) {
        if (!of(control.task()).equals(NONE)) {
            control.save("{}");
        }
    }

    /** Returns the result of a job, or the one that it has saved: the queue stores a result only when a job completes. */
    public static TaskResult resultOf(Job job) {
        return job.result().json().isPresent() ? job.result() : of(job).result();
    }

    public static SavedAttemptData of(Job task) {
        try {
            return task.saved()
                    .map(saved ->
                            JsonReader.object(saved.getBytes(UTF_8), TaskContext.MAX_SAVED_BYTES, Set.of(DOCUMENT)))
                    .map(json -> new SavedAttemptData(
                            json.optionalBoolean(CONFLICT).orElse(false),
                            new TaskResult(json.optionalString(DOCUMENT)),
                            json.optionalStrings(WARNINGS).orElse(List.of())))
                    .orElse(NONE);
        } catch (JsonFormatException e) {
            return NONE; // Saved by another version.
        }
    }

    /** Returns the warnings of the earlier attempts of a restore. */
    List<String> restoreWarnings() {
        try {
            return RestoreResult.read(result).map(RestoreResult::warnings).orElse(warnings);
        } catch (JsonFormatException | IllegalArgumentException e) {
            return List.of(); // Saved by another version.
        }
    }
}
