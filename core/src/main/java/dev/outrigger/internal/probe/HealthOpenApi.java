package dev.outrigger.internal.probe;

import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.shard.ShardStatus;

/** Describes the parameters and responses of the probes for the OpenAPI document. */
final class HealthOpenApi {

    private static final String HEALTH_TAG = "health";
    private static final int OK = 200;
    private static final int UNAVAILABLE = 503;
    private static final String DRAIN =
            "Returns 404 instead of 503 if draining is the only reason, for HAProxy's disable-on-404.";

    private HealthOpenApi() {}

    static Operation constant(String word) {
        return Operation.of(HEALTH_TAG).responses(OK, "The process answers.", Response.TEXT, JsonSchema.enumOf(word));
    }

    static Operation quick() {
        Operation quick = Operation.of(HEALTH_TAG)
                .query("drain", JsonSchema.enumOf("404"), DRAIN)
                .responses(OK, "Traffic should go to this node.", Response.TEXT, JsonSchema.enumOf("OK"))
                .responses(404, "With drain=404: the node drains.", Response.TEXT, JsonSchema.enumOf("UNAVAILABLE"))
                .responses(
                        UNAVAILABLE,
                        "Traffic should go to another node. This does not mean that a restart helps.",
                        Response.TEXT,
                        JsonSchema.enumOf("UNAVAILABLE", "UNAVAILABLE: maintenance"));
        return withWait(quick);
    }

    static Operation health() {
        Operation health = Operation.of(HEALTH_TAG)
                .query(
                        "shards",
                        JsonSchema.enumOf("false"),
                        "Omits the list of shards, which takes about 100 bytes per shard.")
                .query("shard_status", JsonSchema.enumOf(ShardStatus.values()), "Lists only shards with this status.")
                .query(
                        "shard_condition",
                        JsonSchema.enumOf(ShardCondition.values()),
                        "Lists only shards in this condition. " + ShardCondition.MEANING)
                .query(
                        "limit",
                        JsonSchema.integer(0, Integer.MAX_VALUE),
                        "The maximum number of shards. A page of up to " + ShardPageQuery.MAX_SHORT_LIMIT
                                + " is also served if the whole list is too long.")
                .query("after", JsonSchema.integer(-1, Integer.MAX_VALUE), "Lists only shards with a higher id.");
        Operation withResponses = withReport(
                withReport(health, OK, "The process is live.", HealthJson.healthSchema())
                        .error(400, "shard_status, shard_condition, limit or after is invalid."),
                UNAVAILABLE,
                "A critical liveness check failed and no backup or restore excuses it, or the checks have not run for a minute.",
                HealthJson.healthSchema());
        return withWait(withSelection(withResponses, HealthJson.healthSchema())
                .error(404, "A check in ?only= does not exist."));
    }

    static Operation ready() {
        Operation ready = Operation.of(HEALTH_TAG).query("drain", JsonSchema.enumOf("404"), DRAIN);
        Operation withResponses = withReport(
                withReport(
                        withReport(ready, OK, "The node is ready.", HealthJson.readySchema()),
                        404,
                        "The node drains (with drain=404), or a check in ?only= does not exist.",
                        JsonSchema.anyOf(HealthJson.readySchema(), Problem.SCHEMA)),
                UNAVAILABLE,
                "The node is not ready. The response has the reasons.",
                HealthJson.readySchema());
        return withWait(withSelection(withResponses, HealthJson.readySchema()));
    }

    static Operation startup() {
        return withWait(Operation.of(HEALTH_TAG)
                .details("The node has started when every gate has been open once. Maintenance has no effect here.")
                .responses(OK, "The node has started.", Response.JSON, HealthJson.startupSchema())
                .responses(UNAVAILABLE, "The node is starting.", Response.JSON, HealthJson.startupSchema()));
    }

    static Operation check() {
        return Operation.of(HEALTH_TAG)
                .responses(
                        OK,
                        "The check passes. For /livez, it may also have no result yet, or be excused while a backup or restore blocks the engine.",
                        Response.JSON,
                        CheckJson.namedSchema())
                .responses(UNAVAILABLE, "The check does not pass.", Response.JSON, CheckJson.namedSchema())
                .error(404, "The check does not exist.");
    }

    /** Adds a response as JSON and as text. */
    private static Operation withReport(Operation operation, int status, String description, JsonSchema json) {
        return operation
                .responses(status, description, Response.JSON, json)
                .responses(status, description, Response.TEXT, JsonSchema.string());
    }

    private static Operation withSelection(Operation operation, JsonSchema json) {
        Operation withParameters = operation
                .query("only", namesSchema(), "Ignores all other checks. Gates and shards still count.")
                .query("exclude", namesSchema(), "Ignores these checks.")
                .query(
                        "verbose",
                        JsonSchema.string(),
                        "Returns one line of text for each check, like the Kubernetes API server.")
                .query(
                        "degraded",
                        JsonSchema.enumOf("429"),
                        "Returns 429 instead of 200 if the node is degraded, as Consul expects.");
        return withReport(withParameters, 429, "With degraded=429: the node is degraded.", json);
    }

    private static Operation withWait(Operation operation) {
        return operation
                .header(
                        "Prefer",
                        JsonSchema.string(),
                        "wait=N waits up to N seconds (1 to " + ProbeHandler.MAX_WAIT_SECONDS
                                + ") until the probe's result changes or the node drains. A request with only or"
                                + " exclude never waits.")
                .header("If-None-Match", JsonSchema.string(), "The ETag of the last response, for Prefer: wait.")
                .responses(304, "The health has not changed during the wait.");
    }

    private static JsonSchema namesSchema() {
        return JsonSchema.listOf(JsonSchema.string());
    }
}
