package dev.outrigger.backup.internal.node.http;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.task.TaskState;

/** Describes the parameters and responses of the job routes for the OpenAPI document. */
final class JobRoutesOpenApi {

    private static final JsonSchema PROGRESS = JsonSchema.object()
            .field("phase", JsonSchema.string().nullable())
            .field("done_bytes", JsonSchema.integer())
            .field("total_bytes", JsonSchema.integer().nullable())
            .field("done_shards", JsonSchema.integer())
            .field("total_shards", JsonSchema.integer().nullable())
            .field("remaining_seconds", JsonSchema.integer().nullable())
            .named("JobProgress");

    private static final JsonSchema STATE = JsonSchema.enumOf(TaskState.values(), TaskState::label);

    private static final JsonSchema PART = JsonSchema.object()
            .field("id", JsonSchema.string())
            .field("table", JsonSchema.string().nullable())
            .field("state", STATE)
            .field("last_error", JsonSchema.string().nullable())
            .named("JobPart");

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
            .optional("backup_id", JsonSchema.string())
            .optional("location", JsonSchema.string())
            .optional("table", JsonSchema.string())
            .optional("dry_run", JsonSchema.bool())
            .optional("waits_for_store", JsonSchema.bool())
            .optional("parent_id", JsonSchema.string())
            .optional("part_count", JsonSchema.integer())
            .optional("parts", JsonSchema.listOf(PART))
            .named("Job");

    private static final Operation BASE = Operation.of("jobs");

    static final Operation LIST = BASE.query(
                    "limit", JsonSchema.integer(1, JobRoutes.MAX_LIMIT), "The maximum number of jobs. Default: 100.")
            .query("cursor", JsonSchema.string(), "The field next of the previous page.")
            .query("state", STATE, "Lists only jobs in this state.")
            .query(
                    "role",
                    JsonSchema.enumOf("main", "part", "background"),
                    "part selects the parts of this node's jobs. background selects the parts of other members' jobs,"
                            + " and routine jobs unless they fail: schedule, dropped-table, and the cleanup after a backup."
                            + " main selects the rest.")
            .responses(
                    200,
                    "The jobs, newest first. The field next is null on the last page.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("jobs", JsonSchema.listOf(JOB))
                            .field("next", JsonSchema.string().nullable())
                            .named("Jobs"))
            .error(400, "A parameter is malformed.");

    private static final Operation BY_ID =
            BASE.path("id", JsonSchema.pattern("[A-Za-z0-9][A-Za-z0-9-]{0,63}")).error(404, "The job does not exist.");

    static final Operation GET = BY_ID.responses(200, "The job.", Response.JSON, JOB);

    static final Operation EVENTS = BY_ID.header(
                    "Last-Event-ID", JsonSchema.string(), "The id of the last event that the client has received.")
            .responses(
                    200,
                    "The events state, progress and log, and finally end. If Last-Event-ID is missing or too old, the first"
                            + " event has the whole job.",
                    "text/event-stream",
                    JsonSchema.string())
            .responses(204, "The job has ended, and the client has received all events.");

    private static final Operation CHANGE = BY_ID.responses(200, "The job after the change.", Response.JSON, JOB)
            .error(409, "The state of the job does not allow this change.");

    static final Operation CANCEL = CHANGE.details("A pending job is canceled at once. A running job is asked to stop.")
            .error(503, "The node is shutting down.");

    static final Operation RETRY = CHANGE.details("The job is due at once, and its count of attempts is reset.")
            .error(503, "The node drains, or too many jobs are pending.");

    private JobRoutesOpenApi() {}
}
