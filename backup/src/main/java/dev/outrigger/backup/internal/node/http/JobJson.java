package dev.outrigger.backup.internal.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.Job.StoreFault;
import dev.outrigger.backup.internal.job.queue.TaskCodec;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.json.JsonWriter;
import java.util.Optional;

/** Writes a task as JSON, without its payload and the saved state of its handler. Clients see it as a job. */
public final class JobJson {

    private JobJson() {}

    public static byte[] of(TaskQueue queue, Job task) {
        return JsonWriter.object(json -> write(json, queue, task));
    }

    static void write(JsonWriter json, TaskQueue queue, Job task) {
        write(json, task, queue.waitsForStore(task), task.result().json());
    }

    /** @param result the result to show, as JSON */
    static void write(JsonWriter json, Job task, boolean waitsForStore, Optional<String> result) {
        json.field("id", task.id().value())
                .field("type", task.type())
                .field("state", task.state().label())
                .field("priority", task.priority())
                .field("attempts", task.attempts())
                .field("max_attempts", task.maxAttempts())
                .field("waits", task.waits())
                .object("progress", TaskCodec.progressFields(task.progress()))
                .field("last_error", task.lastError().orElse(null))
                .field("created_at", task.createdAt())
                .field("updated_at", task.updatedAt())
                .field("finished_at", task.finishedAt().orElse(null))
                .encodedField("result", result.orElse("null").getBytes(UTF_8));
        if (waitsForStore) {
            json.field("waits_for_store", true);
        }
        if (task.storeFault() != StoreFault.NONE) {
            json.field("store_fault", task.storeFault().label());
        }
    }
}
