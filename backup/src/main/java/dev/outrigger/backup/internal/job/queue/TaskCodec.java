package dev.outrigger.backup.internal.job.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.json.JsonFormatException;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonReader;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskProgress;
import dev.outrigger.task.TaskRequest;
import dev.outrigger.task.TaskResult;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a task as one JSON object, and decodes it. Task stores use this format.
 *
 * <pre>
 *   {"format_version":2,"id":"…","version":3,"type":"backup","payload":"…","priority":0,"max_attempts":5,"not_before":null,
 *    "state":"running","attempts":1,"waits":0,"due":"…","fence":1,"cancel_requested":false,
 *    "progress":{"phase":"…","done_bytes":0,"total_bytes":null,"done_shards":0,"total_shards":null,
 *    "remaining_seconds":null},"saved":null,
 *    "last_error":null,"store_fault":"none","created_at":"…","updated_at":"…","finished_at":null,"result":null}
 * </pre>
 */
public final class TaskCodec {

    /** Enough for the largest payload, saved text and result if every character is escaped. */
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final int FORMAT_VERSION = 2;
    private static final Set<String> RAW_FIELDS = Set.of("result");

    private TaskCodec() {}

    public static byte[] encode(Job task) {
        TaskRequest request = task.request();
        return JsonWriter.object(json -> json.field("format_version", FORMAT_VERSION)
                .field("id", task.id().value())
                .field("version", task.version())
                .field("type", request.type())
                .field("payload", request.payload())
                .field("priority", request.priority())
                .field("max_attempts", request.maxAttempts())
                .field("not_before", request.due().orElse(null))
                .field("state", task.state().label())
                .field("attempts", task.attempts())
                .field("waits", task.waits())
                .field("due", task.due())
                .field("fence", task.fencingToken())
                .field("cancel_requested", task.cancelRequested())
                .object("progress", progressFields(task.progress()))
                .field("saved", task.saved().orElse(null))
                .field("last_error", task.lastError().orElse(null))
                .field("store_fault", task.storeFault().label())
                .field("created_at", task.createdAt())
                .field("updated_at", task.updatedAt())
                .field("finished_at", task.finishedAt().orElse(null))
                .encodedField("result", task.result().json().orElse("null").getBytes(UTF_8)));
    }

    /** Returns the fields of a progress, for stored tasks and HTTP responses. */
    public static JsonWriter.Part progressFields(TaskProgress progress) {
        return json -> json.field("phase", progress.phase().isEmpty() ? null : progress.phase())
                .field("done_bytes", progress.doneBytes())
                .anyField("total_bytes", orNull(progress.totalBytes()))
                .field("done_shards", progress.doneShards())
                .anyField("total_shards", orNull(progress.totalShards()))
                .anyField("remaining_seconds", orNull(progress.remainingSeconds()));
    }

    private static @Nullable Long orNull(OptionalLong number) {
        return number.isPresent() ? number.getAsLong() : null;
    }

    /**
     * Decodes a task.
     *
     * @throws IllegalArgumentException if the text is invalid or truncated, or has a newer format; the message does not quote it
     */
    public static Job decode(byte[] utf8) {
        try {
            JsonObject json = JsonReader.object(utf8, MAX_BYTES, RAW_FIELDS);
            long version = json.longValue("format_version");
            if (version < 1 || version > FORMAT_VERSION) {
                throw new IllegalArgumentException(
                        "task record: this version reads only the formats 1 to " + FORMAT_VERSION);
            }
            TaskBuilder task = taskBuilder(json);
            task.storeFault = version == 1 ? faultOfVersion1(task) : StoreFault.of(json.string("store_fault"));
            return task.build();
        } catch (JsonFormatException e) {
            throw new IllegalArgumentException("task record: " + e.getMessage(), e);
        } catch (ArithmeticException | DateTimeException e) {
            throw new IllegalArgumentException("task record: a number or a time is out of range", e);
        }
    }

    /** Version 1 has a {@code lease}, which is ignored, and does not tell what its job has waited for. Most often that is the store. */
    private static StoreFault faultOfVersion1(TaskBuilder task) {
        return task.waits > 0 ? StoreFault.UNAVAILABLE : StoreFault.NONE;
    }

    private static TaskBuilder taskBuilder(JsonObject json) {
        TaskRequest request = new TaskRequest(
                json.string("type"),
                json.string("payload"),
                Math.toIntExact(json.longValue("priority")),
                Math.toIntExact(json.longValue("max_attempts")),
                optionalTime(json, "not_before"));
        TaskBuilder task = new TaskBuilder(new TaskId(json.string("id")), request, time(json, "created_at"));
        task.version = json.longValue("version");
        task.state = TaskState.of(json.string("state"))
                .orElseThrow(() -> new IllegalArgumentException("task record: unknown state"));
        task.attempts = Math.toIntExact(json.longValue("attempts"));
        task.waits = Math.toIntExact(json.optionalLong("waits").orElse(0)); // Earlier versions did not store it.
        task.due = time(json, "due");
        task.fencingToken = json.longValue("fence");
        task.cancelRequested = json.optionalBoolean("cancel_requested").orElse(false);
        task.progress = progress(json.object("progress"));
        task.saved = json.optionalString("saved");
        task.lastError = json.optionalString("last_error");
        task.updatedAt = time(json, "updated_at");
        task.finishedAt = optionalTime(json, "finished_at");
        task.result = new TaskResult(json.optionalString("result").filter(text -> !text.equals("null")));
        return task;
    }

    private static TaskProgress progress(JsonObject json) {
        return new TaskProgress(
                json.optionalString("phase").orElse(""),
                json.longValue("done_bytes"),
                json.optionalLong("total_bytes"),
                json.longValue("done_shards"),
                json.optionalLong("total_shards"),
                json.optionalLong("remaining_seconds"));
    }

    private static Instant time(JsonObject json, String name) {
        return Instant.parse(json.string(name));
    }

    private static Optional<Instant> optionalTime(JsonObject json, String name) {
        return json.optionalString(name).map(Instant::parse);
    }
}
