package dev.outrigger.backup.internal.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.result.RestoreResult;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.Task;
import dev.outrigger.task.TaskContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The warnings for the result of a restore. They are saved with the job, since a later attempt cannot find what an earlier one has removed. */
public final class RestoreWarnings {

    private static final String FIELD = "warnings";

    private final TaskControl control;
    private final Set<String> warnings;

    RestoreWarnings(TaskControl control) {
        this.control = control;
        this.warnings = new LinkedHashSet<>(saved(control.task()));
    }

    private static List<String> saved(Task task) {
        try {
            return RestoreResult.read(SavedOutcome.of(task).result())
                    .map(RestoreResult::warnings)
                    .or(() -> task.saved()
                            .map(text -> JsonReader.object(text.getBytes(UTF_8), TaskContext.MAX_SAVED_BYTES))
                            .flatMap(json -> json.optionalStrings(FIELD)))
                    .orElse(List.of());
        } catch (JsonFormatException | IllegalArgumentException e) {
            return List.of(); // Saved by another version.
        }
    }

    /** Adds a warning, unless it is known. Called by the thread of the attempt. */
    public void add(String warning) {
        if (!warnings.contains(warning)
                && warnings.add(
                        warnings.size() < RestorePlanner.MAX_REMOVALS ? warning : "The log has more warnings.")) {
            control.save(new String(JsonWriter.object(json -> json.strings(FIELD, warnings)), UTF_8));
        }
    }

    List<String> all() {
        return List.copyOf(warnings);
    }
}
