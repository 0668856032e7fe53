package dev.outrigger.ops.cluster;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.cluster.ShardRegion;
import dev.outrigger.health.internal.BuiltInProblem;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;

/** Writes the JSON documents of the cluster routes. Some use camel case, since their clients expect it. */
final class ClusterJson {

    private static final int OK = 200;
    private static final int UNSAFE = 503;

    private ClusterJson() {}

    private static JsonSchema memberSchema() {
        return JsonSchema.object()
                .field("address", addressSchema())
                .field("status", JsonSchema.enumOf(MemberStatus.values()))
                .field("roles", JsonSchema.listOf(JsonSchema.string()))
                .field(
                        "uniqueAddress",
                        JsonSchema.object().field("address", addressSchema()).field("uid", JsonSchema.integer()))
                .field("version", JsonSchema.string().nullable())
                .field("ops_url", JsonSchema.string().nullable())
                .named("Member");
    }

    static CompleteResponse members(ClusterState state) {
        return Response.json(
                OK,
                JsonWriter.object(json -> json.field(
                                "selfAddress", state.self().address().value())
                        .field("leader", state.leader().map(NodeAddress::value).orElse(null))
                        .objects("members", state.members(), ClusterJson::write)));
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

    static CompleteResponse leader(ClusterState state) {
        return Response.json(
                OK,
                JsonWriter.object(json -> json.field(
                                "leader", state.leader().map(NodeAddress::value).orElse(null))
                        .field("isSelf", state.isLeader())));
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

    static CompleteResponse safety(RestartSafety safety, JsonWriter.Part more) {
        return Response.json(safety.isSafe() ? OK : UNSAFE, JsonWriter.object(json -> {
            json.field("safe", safety.isSafe()).object("risks", lists -> {
                safety.shardsAtRisk().forEach((risk, shards) -> lists.numbers(risk.label(), shards));
                lists.strings(BuiltInProblem.MEMBERS_NOT_READY.label(), safety.membersNotReady());
            });
            writeNames(json, "shard_names", safety.names());
            json.field("recovered_percent", safety.recoveredPercent());
            if (!safety.isSafe()) {
                json.objects("problems", safety.reasons(), ClusterJson::write);
            }
            more.writeTo(json);
        }));
    }

    private static void write(JsonWriter json, BuiltInProblem risk) {
        json.field("reason", risk.label()).field("message", risk.meaning()).field("action", risk.action());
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
                .field("selfAddress", addressSchema())
                .field("leader", addressSchema().nullable())
                .field("members", JsonSchema.listOf(memberSchema()))
                .named("Members");
    }

    /** The schema of {@code /cluster/leader}. */
    static JsonSchema leaderSchema() {
        return JsonSchema.object()
                .field("leader", addressSchema().nullable())
                .field("isSelf", JsonSchema.bool())
                .named("Leader");
    }

    /** The schema of {@code /cluster/shards}. */
    static JsonSchema regionsSchema() {
        return JsonSchema.object()
                .field("typeName", JsonSchema.string())
                .field(
                        "regions",
                        JsonSchema.listOf(JsonSchema.object()
                                .field("address", addressSchema())
                                .field("shards", shardsSchema())
                                .optional("shardNames", shardNamesSchema())))
                .named("Regions");
    }

    /** The schema of {@code /cluster/restart-safety}. */
    static JsonSchema safetySchema() {
        return JsonSchema.object()
                .field("safe", JsonSchema.bool())
                .field(
                        "risks",
                        JsonSchema.object()
                                .field("quorum_loss", shardsSchema())
                                .field("offline", shardsSchema())
                                .field("below_min_in_sync", shardsSchema())
                                .field("single_replica", shardsSchema())
                                .optional("no_ready_member", shardsSchema())
                                .field("members_not_ready", JsonSchema.listOf(addressSchema())))
                .optional("shard_names", shardNamesSchema())
                .field("recovered_percent", JsonSchema.number())
                .optional(
                        "problems",
                        JsonSchema.listOf(JsonSchema.object()
                                .field("reason", JsonSchema.string())
                                .field("message", JsonSchema.string())
                                .field("action", JsonSchema.string())))
                .optional("shards", JsonSchema.listOf(RequestedShardReplicas.schema()))
                .named("RestartSafety");
    }

    /** The schema of {@code /cluster/leave}. */
    static JsonSchema leavingSchema() {
        return JsonSchema.object().field("status", JsonSchema.enumOf("leaving"));
    }

    /** The schema of {@code /cluster/down}. */
    static JsonSchema downedSchema() {
        return JsonSchema.object().field("downed", addressSchema());
    }
}
