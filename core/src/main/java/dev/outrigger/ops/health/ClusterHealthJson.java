package dev.outrigger.ops.health;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.internal.ClusterHealth;
import dev.outrigger.cluster.internal.MemberDetails;
import dev.outrigger.cluster.internal.MemberHealth;
import dev.outrigger.cluster.internal.MemberRow;
import dev.outrigger.cluster.internal.MemberSummary;
import dev.outrigger.cluster.internal.OverallStatus;
import dev.outrigger.cluster.internal.ShardIdSet;
import dev.outrigger.cluster.internal.ShardSummary;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Writes the health of a cluster for {@link StatusRoute}. */
final class ClusterHealthJson {

    private ClusterHealthJson() {}

    private static JsonSchema rowSchema() {
        return JsonSchema.object()
                .field("address", JsonSchema.string())
                .field("status", JsonSchema.enumOf(MemberStatus.values()))
                .field("answers", JsonSchema.bool())
                .field("health", OverallStatus.schema())
                .field("ready", JsonSchema.bool().nullable())
                .field("restart_safe", JsonSchema.bool().nullable())
                .field("leading", JsonSchema.integer().nullable())
                .field("open", JsonSchema.integer().nullable())
                .field("impaired", JsonSchema.integer().nullable())
                .field("takes_traffic", JsonSchema.bool().nullable())
                .field("away", JsonSchema.bool())
                .named("MemberRow");
    }

    static void write(JsonWriter json, ClusterHealth cluster) {
        json.field("members", cluster.members())
                .field("self", cluster.self())
                .objects("not_well", cluster.problems(), (fields, member) -> write(fields, member, cluster.names()))
                .object("missing_shards", fields -> write(fields, cluster.missing(), cluster.names()))
                .objects("nodes", cluster.rows(), ClusterHealthJson::write);
    }

    private static void write(JsonWriter json, MemberHealth member, Map<Integer, String> names) {
        json.field("address", member.address())
                .field("status", member.status().label())
                .field("answers", member.answers())
                .field("health", member.health().label())
                .field("message", member.message())
                .optionalObject("shards", member.shards(), (fields, shards) -> write(fields, shards, names));
    }

    /** Writes a member. Fields that the member does not report are null. */
    private static void write(JsonWriter json, MemberRow row) {
        Optional<MemberDetails> details = row.details();
        Optional<ShardSummary> shards = row.summary().flatMap(MemberSummary::shards);
        OverallStatus health = row.summary().map(MemberSummary::health).orElse(OverallStatus.UNKNOWN);
        json.field("address", row.address())
                .field("status", row.status().label())
                .field("answers", row.answers())
                .field("health", health.label())
                .anyField("ready", details.map(MemberDetails::ready).orElse(null))
                .anyField("restart_safe", row.isRestartSafe().orElse(null))
                .anyField("leading", details.map(MemberDetails::leading).orElse(null))
                .anyField(
                        "open",
                        shards.map(known -> known.open().count())
                                .or(() -> row.namedShards().map(MemberDetails.NamedCounts::open))
                                .orElse(null))
                .anyField(
                        "impaired",
                        shards.map(known -> known.impaired().count())
                                .or(() -> row.namedShards().map(MemberDetails.NamedCounts::impaired))
                                .orElse(null))
                .anyField(
                        "takes_traffic",
                        details.map(MemberDetails::takesTraffic).orElse(null))
                .field("away", row.isAway());
    }

    /** Writes how many shards there are, and the first ids. */
    private static void write(JsonWriter json, ShardIdSet shards, Map<Integer, String> names) {
        List<Integer> ids = shards.first(ShardSummary.SHOWN);
        json.field("count", shards.count()).numbers("ids", ids);
        Map<Integer, String> shown = new TreeMap<>(names);
        shown.keySet().retainAll(ids);
        if (!shown.isEmpty()) {
            json.anyField("names", shown);
        }
    }

    private static JsonSchema shardsSchema() {
        return JsonSchema.object()
                .field("count", JsonSchema.integer())
                .field("ids", JsonSchema.listOf(JsonSchema.integer()))
                .optional("names", JsonSchema.mapOf(JsonSchema.string()))
                .named("AffectedShards");
    }

    static JsonSchema schema() {
        return JsonSchema.object()
                .field("members", JsonSchema.integer())
                .field("self", JsonSchema.string())
                .field(
                        "not_well",
                        JsonSchema.listOf(JsonSchema.object()
                                .field("address", JsonSchema.string())
                                .field("status", JsonSchema.enumOf(MemberStatus.values()))
                                .field("answers", JsonSchema.bool())
                                .field("health", OverallStatus.schema())
                                .field("message", JsonSchema.string())
                                .field("shards", shardsSchema().nullable())
                                .named("MemberHealth")))
                .field("missing_shards", shardsSchema())
                .field("nodes", JsonSchema.listOf(rowSchema()))
                .named("ClusterHealth");
    }
}
