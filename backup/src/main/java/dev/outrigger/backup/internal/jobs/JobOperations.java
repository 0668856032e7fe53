package dev.outrigger.backup.internal.jobs;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.task.TaskState;

/** Describes the parameters and responses of the job routes for the OpenAPI document. */
final class JobOperations {

    private static final JsonSchema PROGRESS = JsonSchema.object()
            .field("phase", JsonSchema.string().nullable())
            .field("done_bytes", JsonSchema.integer())
            .field("total_bytes", JsonSchema.integer().nullable())
            .field("done_shards", JsonSchema.integer())
            .field("total_shards", JsonSchema.integer().nullable())
            .field("remaining_seconds", JsonSchema.integer().nullable())
            .named("JobProgress");

    private static final JsonSchema STATE = JsonSchema.enumOf(TaskState.values(), TaskState::label);

    private static final JsonSchema JOB = JsonSchema.object()
            .field("id", JsonSchema.string())
            .field("type", JsonSchema.string())
            .field("state", STATE)
            .field("priority", JsonSchema.integer())
            .field("attempts", JsonSchema.integer())
            .field("max_attempts", JsonSchema.integer())
            .field("waits", JsonSchema.integer())
            .field("progress", PROGRESS)
            .field("last_error", JsonSchema.string().nullable())
            .field("created_at", JsonSchema.time())
            .field("updated_at", JsonSchema.time())
            .field("finished_at", JsonSchema.time().nullable())
            .field("result", JsonSchema.object().nullable())
            .named("Job");

    private static final Operation BASE = Operation.of("jobs");

    static final Operation LIST = BASE.query(
                    "limit", JsonSchema.integer(1, JobRoutes.MAX_LIMIT), "How many at most; 100 if not said")
            .query("cursor", JsonSchema.string(), "Goes on from what the answer before gave as next")
            .query("state", STATE, "Only those in this state")
            .responses(
                    200,
                    "The jobs, the newest first; next is null on the last page.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("jobs", JsonSchema.listOf(JOB))
                            .field("next", JsonSchema.string().nullable())
                            .named("Jobs"))
            .error(400, "A parameter is malformed.");

    private static final Operation BY_ID =
            BASE.path("id", JsonSchema.pattern("[A-Za-z0-9][A-Za-z0-9-]{0,63}")).error(404, "There is no such job.");

    static final Operation GET = BY_ID.responses(200, "The job as it is now.", Response.JSON, JOB);

    static final Operation EVENTS = BY_ID.header(
                    "Last-Event-ID", JsonSchema.string(), "The event that the client has seen last")
            .responses(
                    200,
                    "Events state, progress and log, at last end; the first one tells everything where the client has seen none, or"
                            + " too old a one.",
                    "text/event-stream",
                    JsonSchema.string())
            .responses(204, "The job has ended, and the client has seen that.");

    private static final Operation CHANGE = BY_ID.responses(200, "The job as it is then.", Response.JSON, JOB)
            .error(409, "The job is in a state that does not allow it.");

    static final Operation CANCEL = CHANGE.details("One that waits is canceled at once, one that runs is asked to end.")
            .error(503, "The node shuts down.");

    static final Operation RETRY = CHANGE.details("Begins at once, with all its attempts again.")
            .error(503, "The node drains, or too many jobs wait.");

    private JobOperations() {}
}
