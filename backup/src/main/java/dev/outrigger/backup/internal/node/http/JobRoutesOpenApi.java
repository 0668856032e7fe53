package dev.outrigger.backup.internal.node.http;

import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonSchema;

/** Describes the parameters and responses of the job routes for the OpenAPI document. */
final class JobRoutesOpenApi {

    private static final JsonSchema PROGRESS = JsonSchema.object()
            .field(
                    "phase",
                    JsonSchema.string().nullable(),
                    "The current step in a few words. Null if the job reports none.")
            .field("done_bytes", JsonSchema.integer(), "The bytes that are done, counted without compression.")
            .field(
                    "total_bytes",
                    JsonSchema.integer().nullable(),
                    "All bytes, counted without compression. Null until it is known.")
            .field("done_shards", JsonSchema.integer())
            .field("total_shards", JsonSchema.integer().nullable(), "Null until it is known.")
            .field(
                    "remaining_seconds",
                    JsonSchema.integer().nullable(),
                    "An estimate. Null until it is known, and while the job does not run.")
            .named("JobProgress");

    private static final JsonSchema STATE = JsonSchema.enumOf(TaskState.values(), TaskState::label);

    private static final JsonSchema PART = JsonSchema.object()
            .field("id", JsonSchema.string())
            .field("table", JsonSchema.string().nullable())
            .field("state", STATE)
            .field(
                    "last_error",
                    JsonSchema.string().nullable(),
                    "The reason for the last failure or wait. Null if there was none.")
            .named("JobPart");

    private static final JsonSchema JOB = JsonSchema.object()
            .field("id", JsonSchema.string())
            .field(
                    "type",
                    JsonSchema.string(),
                    "backup and restore make and restore a backup. verify verifies one backup, and scrub all backups"
                            + " at a location. prove runs a test restore, and gc a cleanup. schedule waits for the"
                            + " next scheduled time, so it is usually pending. dropped-table records at a location"
                            + " that the host has dropped a table. backup-shards and prove-shards do one member's"
                            + " share of a cluster's backup or test restore. A host can add its own types.")
            .field("state", STATE)
            .field(
                    "priority",
                    JsonSchema.integer(),
                    "Of the jobs that are due, the one with the lowest number runs first.")
            .field(
                    "attempts",
                    JsonSchema.integer(),
                    "The number of attempts so far. After a temporary error, the job is retried until it has used"
                            + " max_attempts.")
            .field("max_attempts", JsonSchema.integer())
            .field(
                    "waits",
                    JsonSchema.integer(),
                    "How often the job has waited, for example for the store, a member or memory. Waiting does not use"
                            + " up attempts.")
            .field("progress", PROGRESS)
            .field(
                    "last_error",
                    JsonSchema.string().nullable(),
                    "The reason for the last failure or wait. Null if there was none.")
            .field("created_at", JsonSchema.time())
            .field("updated_at", JsonSchema.time())
            .field(
                    "finished_at",
                    JsonSchema.time().nullable(),
                    "When the job completed, failed or was canceled. Null until then.")
            .field(
                    "result",
                    JsonSchema.object().nullable(),
                    "The outcome of a completed job, as the route that starts the job describes it. Check its status,"
                            + " because a completed backup or restore can be partial. A scrub lists the damaged"
                            + " backups in damaged, and counts in hashed_backups those whose hashes it has compared"
                            + " without unpacking them.")
            .optional("backup_id", JsonSchema.string())
            .optional("location", JsonSchema.string())
            .optional("table", JsonSchema.string())
            .optional("dry_run", JsonSchema.bool(), "Present and true if the job only reports what it would do.")
            .optional(
                    "waits_for_store",
                    JsonSchema.bool(),
                    "Present and true while a running job waits for a store that does not answer, or holds up this"
                            + " pending job for that reason.")
            .optional(
                    "store_fault",
                    JsonSchema.enumOf("unavailable", "local", "refused"),
                    "Present if last_error is a failure to use the store. It is unavailable if the store may come back,"
                            + " local if something else may, such as the node's disk, and refused if waiting does not"
                            + " help.")
            .optional("parent_id", JsonSchema.string(), "The job on this node of which this job is a part.")
            .optional("part_count", JsonSchema.integer(), "The number of jobs on this node that are parts of this job.")
            .optional(
                    "parts",
                    JsonSchema.listOf(PART),
                    "Up to " + JobTree.MAX_PARTS + " of these parts, with those that have not completed first.")
            .named("Job");

    private static final Operation BASE = Operation.of("jobs");

    static final Operation LIST = BASE.details("Each node shows only its own jobs.")
            .query(
                    "limit",
                    JsonSchema.integer(1, JobRoutes.MAX_LIMIT),
                    "The maximum number of jobs. Default: " + JobRoutes.DEFAULT_LIMIT + ".")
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
                    "The jobs, newest first.",
                    Response.JSON,
                    JsonSchema.object()
                            .field("jobs", JsonSchema.listOf(JOB))
                            .field(
                                    "next",
                                    JsonSchema.string().nullable(),
                                    "The cursor of the next page. Null on the last page.")
                            .named("Jobs"))
            .error(400, "A parameter is malformed.");

    private static final Operation BY_ID =
            BASE.path("id", JsonSchema.pattern("[A-Za-z0-9][A-Za-z0-9-]{0,63}")).error(404, "The job does not exist.");

    static final Operation GET = BY_ID.responses(200, "The job.", Response.JSON, JOB);

    static final Operation EVENTS = BY_ID.header(
                    "Last-Event-ID", JsonSchema.string(), "The id of the last event that the client has received.")
            .responses(
                    200,
                    "The server-sent events state, progress and log, and finally end. state and end contain the job,"
                            + " but omit a large result. If Last-Event-ID is missing or too old, the first event has"
                            + " the whole job.",
                    "text/event-stream",
                    JsonSchema.string())
            .responses(204, "The job has ended, and the client has received all events.");

    private static final Operation CHANGE = BY_ID.responses(200, "The job after the change.", Response.JSON, JOB)
            .error(409, "The state of the job does not allow this change.");

    static final Operation CANCEL = CHANGE.details(
                    "A pending job is canceled at once. A running job is asked to stop. Canceling a restore does not"
                            + " bring back tables that were already replaced, so check its final state. If it is"
                            + " canceled, no table was changed. If it is completed, some tables were restored, and the"
                            + " result lists the others as failed. If it is failed, the node may be unable to tell"
                            + " which tables were replaced, so check the data.")
            .error(503, "The node is shutting down.");

    static final Operation RETRY = CHANGE.details(
                    "The job is due at once, and its count of attempts is reset. A backup that had begun to write to"
                            + " its location fails again, and a restore that has ended is not repeated. Send a new"
                            + " request for these. It may reuse the id of the failed backup.")
            .error(503, "The node drains, or too many jobs are pending.");

    private JobRoutesOpenApi() {}
}
