package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.ShardRegion;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Writes the JSON documents of the cluster routes. Some use camel case, since their clients expect it. */
final class ClusterJson {

    private static final int OK = 200;
    private static final int UNSAFE = 503;
    private static final String AGE = "age_seconds";
    private static final String AGE_DESCRIPTION =
            "How old this answer is, because the host is not asked while its engine is closed. Absent if it is current.";

    private ClusterJson() {}

    private static JsonSchema memberSchema() {
        JsonSchema uniqueAddress = JsonSchema.object()
                .field("address", addressSchema())
                .field(
                        "uid",
                        JsonSchema.integer(),
                        "A number that changes at each restart of the member. It is 0 if the host has none.");
        return JsonSchema.object()
                .field("address", addressSchema())
                .field(
                        "status",
                        JsonSchema.enumOf(MemberStatus.values()),
                        "A full member is up. One that has joined while others were unreachable is weakly_up, one that"
                                + " leaves and has handed over everything is exiting, and one that was declared dead"
                                + " is down.")
                .field("roles", JsonSchema.listOf(JsonSchema.string()))
                .field("uniqueAddress", uniqueAddress, "Tells apart the processes that have run at one address.")
                .field(
                        "version",
                        JsonSchema.string().nullable(),
                        "The version of the host's product on the member. Null if it is unknown.")
                .field(
                        "ops_url",
                        JsonSchema.string().nullable(),
                        "The URL of the member's sidecar. Null if it is unknown.")
                .named("Member");
    }

    static CompleteResponse members(ClusterState state, Optional<Duration> age) {
        return Response.json(OK, JsonWriter.object(json -> {
            json.field("selfAddress", state.self().address().value())
                    .field("leader", state.leader().map(NodeAddress::value).orElse(null))
                    .objects("members", state.members(), ClusterJson::write);
            age.ifPresent(old -> json.field(AGE, old.toSeconds()));
        }));
    }

    private static void write(JsonWriter json, Member member) {
        json.field("address", member.address().value())
                .field("status", member.status().label())
                .strings("roles", member.roles())
                .object(
                        "uniqueAddress",
                        unique -> unique.field("address", member.address().value())
                                .field("uid", member.uniqueAddress().uid()))
                .field("version", member.version().orElse(null))
                .field("ops_url", member.opsUrl().map(URI::toString).orElse(null));
    }

    static CompleteResponse leader(ClusterState state, Optional<Duration> age) {
        return Response.json(OK, JsonWriter.object(json -> {
            json.field("leader", state.leader().map(NodeAddress::value).orElse(null))
                    .field("isSelf", state.isLeader());
            age.ifPresent(old -> json.field(AGE, old.toSeconds()));
        }));
    }

    static CompleteResponse regions(String type, List<ShardRegion> regions) {
        return Response.json(
                OK,
                JsonWriter.object(
                        json -> json.field("typeName", type).objects("regions", regions, ClusterJson::write)));
    }

    private static void write(JsonWriter json, ShardRegion region) {
        json.field("address", region.address().value()).numbers("shards", region.shards());
        writeNames(json, "shardNames", region.names());
    }

    private static void writeNames(JsonWriter json, String field, Map<Integer, String> names) {
        if (!names.isEmpty()) {
            json.anyField(field, names);
        }
    }

    static CompleteResponse safety(RestartVerdict verdict, JsonWriter.Part more) {
        RestartSafety safety = verdict.shards();
        return Response.json(verdict.isSafe() ? OK : UNSAFE, JsonWriter.object(json -> {
            json.field("safe", verdict.isSafe()).object("risks", lists -> {
                safety.shardsAtRisk().forEach((risk, shards) -> lists.numbers(risk.label(), shards));
                lists.strings(BuiltInProblem.MEMBERS_NOT_READY.label(), verdict.membersNotReady());
            });
            writeNames(json, "shard_names", safety.names());
            json.field("recovered_percent", safety.recoveredPercent());
            if (!verdict.isSafe()) {
                json.objects(
                        "problems",
                        verdict.reasons(),
                        (fields, risk) -> fields.field("reason", risk.label())
                                .field("message", verdict.meaningOf(risk))
                                .field("action", risk.action()));
            }
            more.writeTo(json);
        }));
    }

    static CompleteResponse leaving() {
        return Response.json(OK, JsonWriter.object(json -> json.field("status", "leaving")));
    }

    static CompleteResponse downed(NodeAddress address) {
        return Response.json(OK, JsonWriter.object(json -> json.field("downed", address.value())));
    }

    private static JsonSchema addressSchema() {
        return JsonSchema.string();
    }

    private static JsonSchema shardsSchema() {
        return JsonSchema.listOf(JsonSchema.integer());
    }

    /** The names of shards by id. The field is absent if there are none. */
    private static JsonSchema shardNamesSchema() {
        return JsonSchema.mapOf(JsonSchema.string());
    }

    /** The schema of {@code /cluster/members}. */
    static JsonSchema membersSchema() {
        return JsonSchema.object()
                .field("selfAddress", addressSchema(), "The address of this node.")
                .field(
                        "leader",
                        addressSchema().nullable(),
                        "The address of the cluster's leader. Null if there is none.")
                .field("members", JsonSchema.listOf(memberSchema()))
                .optional(AGE, JsonSchema.integer(), AGE_DESCRIPTION)
                .named("Members");
    }

    /** The schema of {@code /cluster/leader}. */
    static JsonSchema leaderSchema() {
        return JsonSchema.object()
                .field(
                        "leader",
                        addressSchema().nullable(),
                        "The address of the cluster's leader. Null if there is none.")
                .field("isSelf", JsonSchema.bool(), "Whether this node is the leader.")
                .optional(AGE, JsonSchema.integer(), AGE_DESCRIPTION)
                .named("Leader");
    }

    /** The schema of {@code /cluster/shards}. */
    static JsonSchema regionsSchema() {
        JsonSchema region = JsonSchema.object()
                .field("address", addressSchema())
                .field("shards", shardsSchema(), "The ids of the shards on this member.")
                .optional("shardNames", shardNamesSchema(), "The names of these shards by id, if they have names.");
        return JsonSchema.object()
                .field("typeName", JsonSchema.string(), "The type of shards that the request has named.")
                .field("regions", JsonSchema.listOf(region), "The members, each with its shards of this type.")
                .named("Regions");
    }

    /** The schema of {@code /cluster/restart-safety}. */
    static JsonSchema safetySchema() {
        JsonSchema problem = JsonSchema.object()
                .field(
                        "reason",
                        JsonSchema.string(),
                        "The name of a list in risks, replicas_unknown if the host's report has lost replicas, or"
                                + " engine_closed if a job has closed the engine. With these two, risks may lack shards.")
                .field("message", JsonSchema.string())
                .field("action", JsonSchema.string(), "What to do about it.");
        return JsonSchema.object()
                .field("safe", JsonSchema.bool(), "Whether this node can stop now without any of the risks.")
                .field(
                        "risks",
                        risksSchema(),
                        "What would be at risk if this node stopped now. A shard that is not movable is not at risk if"
                                + " its replica on this node has already stopped. No shard is listed for the only"
                                + " remaining member of a cluster, or for a node with singleNode(true) and no cluster,"
                                + " although its data is unavailable while it is down. A node that has"
                                + " singleNode(false), or reports a remote replica or a movable shard, never counts as"
                                + " the only one.")
                .optional(
                        "shard_names",
                        shardNamesSchema(),
                        "The names of the first " + RestartSafety.MAX_NAMES_PER_RISK
                                + " shards of each risk, by id. /health has the names of all shards.")
                .field(
                        "recovered_percent",
                        JsonSchema.number(),
                        "The share of this node's replicas that are in sync, which stays below 100 until the node has"
                                + " first been ready, and is 0 while its engine is closed. After a restart, wait until the node"
                                + " is ready and reports 100 before you restart the next one.")
                .optional("problems", JsonSchema.listOf(problem), "Explains each risk. Absent if the node is safe.")
                .optional(
                        "shards",
                        JsonSchema.listOf(RequestedShardReplicas.schema()),
                        "The shards that the parameter shards names.")
                .named("RestartSafety");
    }

    private static JsonSchema risksSchema() {
        return JsonSchema.object()
                .field(
                        "quorum_loss",
                        shardsSchema(),
                        "The ids of the shards that would lose the majority of their voters. A voter that lags behind"
                                + " still counts.")
                .field(
                        "offline",
                        shardsSchema(),
                        "The ids of the shards that would go offline, because no other node has a replica in sync.")
                .field(
                        "below_min_in_sync",
                        shardsSchema(),
                        "The ids of the shards that would refuse writes, because too few replicas would be in sync.")
                .field("single_replica", shardsSchema(), "The ids of the shards whose only replica is on this node.")
                .optional(
                        "no_ready_member",
                        shardsSchema(),
                        "The ids of the movable shards, unless another member is known to be up and ready.")
                .field(
                        "members_not_ready",
                        JsonSchema.listOf(addressSchema()),
                        "The members to wait for, because they are less ready than this node, judged by /ready and"
                                + " /health/quick. Equally unready members do not wait for each other, and one that"
                                + " does not report its readiness counts as ready. A member that becomes unreachable"
                                + " is listed for "
                                + TimeUnit.NANOSECONDS.toSeconds(ClusterHealthCheck.NEWLY_AWAY_NANOS)
                                + " seconds, until the shard states reflect its absence. With named shards or without"
                                + " any, it stays listed until it returns or is declared down.");
    }

    /** The schema of {@code /cluster/leave}. */
    static JsonSchema leavingSchema() {
        return JsonSchema.object().field("status", JsonSchema.enumOf("leaving"));
    }

    /** The schema of {@code /cluster/down}. */
    static JsonSchema downedSchema() {
        return JsonSchema.object()
                .field("downed", addressSchema(), "The address of the member that was declared dead.");
    }
}
