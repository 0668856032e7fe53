package dev.outrigger.internal.probe;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.ClusterHealthCheck;
import dev.outrigger.internal.cluster.MemberDetails;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.cluster.MemberSummary;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.cluster.ShardIdSet;
import dev.outrigger.internal.cluster.ShardSummary;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Writes the health of a cluster for {@link StatusRoute}. */
final class ClusterHealthJson {

    private ClusterHealthJson() {}

    private static JsonSchema memberSchema() {
        return JsonSchema.object()
                .field("address", JsonSchema.string())
                .field("status", JsonSchema.enumOf(MemberStatus.values()), "What the host reports about the member.")
                .field(
                        "answers",
                        JsonSchema.bool(),
                        "Whether the member's sidecar answers. Also true if the address of that sidecar is unknown.")
                .field(
                        "health",
                        OverallStatus.schema(),
                        "What the member reports about itself. It is unknown if the member does not tell.");
    }

    private static JsonSchema rowSchema() {
        String orNull = " Null if the member does not tell.";
        return memberSchema()
                .field("ready", JsonSchema.bool().nullable(), "Whether its /ready returns 200." + orNull)
                .field(
                        "restart_safe",
                        JsonSchema.bool().nullable(),
                        "Whether it can safely stop now. This can lag behind its /cluster/restart-safety by a few"
                                + " seconds." + orNull)
                .field("leading", JsonSchema.integer().nullable(), "The number of shards that it leads." + orNull)
                .field("open", JsonSchema.integer().nullable(), "The number of its open shards." + orNull)
                .field(
                        "impaired",
                        JsonSchema.integer().nullable(),
                        "The number of its shards that are not healthy or have no leader." + orNull)
                .field("takes_traffic", JsonSchema.bool().nullable(), "Whether its /health/quick returns 200." + orNull)
                .field(
                        "away",
                        JsonSchema.bool(),
                        "True if the member does not answer, or if the cluster reports it as unreachable, down or"
                                + " removed.")
                .named("MemberRow");
    }

    static void write(JsonWriter json, ClusterHealth cluster) {
        json.field("members", cluster.members())
                .field("self", cluster.self())
                .objects("not_well", cluster.problems(), (fields, member) -> write(fields, member, cluster.names()))
                .object("missing_shards", fields -> writeMissing(fields, cluster))
                .objects("nodes", cluster.rows(), ClusterHealthJson::write);
        cluster.membersAge().ifPresent(age -> json.field("members_age_seconds", age.toSeconds()));
    }

    private static void writeMissing(JsonWriter json, ClusterHealth cluster) {
        if (cluster.hasNamedShards()) {
            json.field("count", cluster.missing().count()).numbers("ids", List.of());
        } else {
            write(json, cluster.missing(), cluster.names());
        }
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
                .field(
                        "ids",
                        JsonSchema.listOf(JsonSchema.integer()),
                        "The ids of the first " + ShardSummary.SHOWN + " shards.")
                .optional(
                        "names",
                        JsonSchema.mapOf(JsonSchema.string()),
                        "The names of these shards by id, as far as they have names.")
                .named("AffectedShards");
    }

    static JsonSchema schema() {
        JsonSchema notWell = memberSchema()
                .field("message", JsonSchema.string())
                .field(
                        "shards",
                        shardsSchema().nullable(),
                        "All shards of a member that is away, or else those that are not healthy or have no leader."
                                + " Null if they are unknown.")
                .named("MemberHealth");
        return JsonSchema.object()
                .field("members", JsonSchema.integer(), "The number of members.")
                .field("self", JsonSchema.string(), "The address of this node.")
                .field("not_well", JsonSchema.listOf(notWell), "The members that have problems.")
                .field(
                        "missing_shards",
                        shardsSchema(),
                        "The shards that no reachable member has served for "
                                + TimeUnit.NANOSECONDS.toSeconds(ClusterHealthCheck.MISSING_NANOS)
                                + " seconds. Finding them needs several members that all report their shards, and ids"
                                + " that run from 0 without gaps. Named shards need a stated total instead, and are only"
                                + " counted.")
                .field("nodes", JsonSchema.listOf(rowSchema()), "All members, sorted by address.")
                .optional(
                        "members_age_seconds",
                        JsonSchema.integer(),
                        "How old the list of members and their statuses is, because the host fails or its engine is"
                                + " closed. Absent if the list is current.")
                .named("ClusterHealth");
    }
}
