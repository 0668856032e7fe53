package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ShardReport;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a member reports about its own readiness and problems. Immutable.
 *
 * @param ready whether it answers {@code /ready} with 200
 * @param takesTraffic whether it answers {@code /health/quick} with 200
 * @param leading how many shards it leads
 * @param shardsAllowRestart whether it can go down now without risk for a shard; empty if its host does not say
 * @param problems what is wrong there, the most important first
 * @param led the shards that it leads; none if their ids are too many or local
 * @param named the numbers of its shards if they are named. Their ids are local, so it tells none
 * @param faultExpected whether its only fault is normal for now, so that the others need not warn about it
 */
public record MemberDetails(
        boolean ready,
        boolean takesTraffic,
        int leading,
        Optional<Boolean> shardsAllowRestart,
        List<MemberProblem> problems,
        ShardIdSet led,
        Optional<NamedCounts> named,
        boolean faultExpected) {

    static final JsonSchema SCHEMA = JsonSchema.object()
            .field("ready", JsonSchema.bool())
            .field("takes_traffic", JsonSchema.bool(), "Whether /health/quick returns 200.")
            .field("leading", JsonSchema.integer(), "The number of shards that this member leads.")
            .field(
                    "shards_allow_restart",
                    JsonSchema.bool().nullable(),
                    "Whether this member can stop without risk for a shard. Null if its host does not tell.")
            .field(
                    "problems",
                    JsonSchema.listOf(MemberProblem.schema()
                            .optional(
                                    "redacted_message",
                                    JsonSchema.string(),
                                    "What to show instead of the message to a client that may not see the text of an exception.")
                            .named("MemberProblem")))
            .optional("led", JsonSchema.string(), "The ids of the shards that this member leads.")
            .optional(
                    "named_shards",
                    JsonSchema.object()
                            .field("open", JsonSchema.integer())
                            .field("impaired", JsonSchema.integer())
                            .field("unavailable", JsonSchema.integer())
                            .optional(
                                    "total",
                                    JsonSchema.integer(),
                                    "How many shards the cluster should have, if the host states that.")
                            .optional(
                                    "name_hashes",
                                    JsonSchema.string(),
                                    "If the host states a total, 8 bytes for each shard that serves requests or"
                                            + " recovers, in Base64. Absent if the shards are unknown, or too many"
                                            + " to send."),
                    "If the shards are named, how many are open, how many of those are not healthy or have no"
                            + " leader, and how many are unavailable.")
            .optional(
                    "fault_expected",
                    JsonSchema.bool(),
                    "True if this member's only fault is normal for now, such as a recovery that has not stalled.")
            .named("MemberDetails");

    public MemberDetails {
        problems = List.copyOf(problems);
    }

    /**
     * How many named shards are open on a member, how many of those are not healthy or have no leader, and how many serve no requests.
     *
     * @param total how many shards the cluster should have, if the host has stated that
     * @param present the shards that serve requests or recover; empty if the host states no total, or they are not known or too many
     */
    public record NamedCounts(
            int open, int impaired, int unavailable, Optional<Integer> total, Optional<ShardNameSet> present) {

        public NamedCounts(int open, int impaired, int unavailable) {
            this(open, impaired, unavailable, Optional.empty(), Optional.empty());
        }

        NamedCounts withoutNames() {
            return new NamedCounts(open, impaired, unavailable, total, Optional.empty());
        }

        private void write(JsonWriter json) {
            json.field("open", open).field("impaired", impaired).field("unavailable", unavailable);
            total.ifPresent(number -> json.field("total", number));
            present.ifPresent(names -> json.field("name_hashes", names.toString()));
        }

        private static NamedCounts read(JsonObject json) {
            OptionalLong total = json.optionalLong("total");
            return new NamedCounts(
                    Math.toIntExact(json.longValue("open")),
                    Math.toIntExact(json.longValue("impaired")),
                    Math.toIntExact(json.optionalLong("unavailable").orElse(json.longValue("impaired"))),
                    total.isPresent() ? Optional.of(Math.toIntExact(total.getAsLong())) : Optional.empty(),
                    json.optionalString("name_hashes").map(ShardNameSet::parse));
        }
    }

    /**
     * Tells whether the only fault of a node is a recovery that has not stalled, or a shard provider whose last states still count. A provider
     * may be slow while it hands over shards.
     */
    public static boolean isFaultExpected(HealthReport report) {
        ShardReport shards = report.shards();
        boolean recovers = shards.isOnlyRecovering() && !shards.recovery().isStalled();
        boolean unread = shards.fault().isPresent() && !shards.degrades();
        return (recovers || unread) && MemberProblem.reasons(report).equals(Set.of(BuiltInProblem.SHARDS.label()));
    }

    MemberDetails redacted() {
        return new MemberDetails(
                ready,
                takesTraffic,
                leading,
                shardsAllowRestart,
                problems.stream().map(MemberProblem::redacted).toList(),
                led,
                named,
                faultExpected);
    }

    void write(JsonWriter json) {
        json.field("ready", ready)
                .field("takes_traffic", takesTraffic)
                .field("leading", leading)
                .anyField("shards_allow_restart", shardsAllowRestart.orElse(null))
                .objects("problems", problems, (fields, problem) -> problem.writeForRelay(fields))
                .field("led", led.toString());
        named.ifPresent(counts -> json.object("named_shards", counts::write));
        if (faultExpected) {
            json.field("fault_expected", true);
        }
    }

    static MemberDetails read(JsonObject json) {
        boolean ready = json.optionalBoolean("ready").orElse(false);
        return new MemberDetails(
                ready,
                json.optionalBoolean("takes_traffic").orElse(true),
                Math.toIntExact(json.longValue("leading")),
                json.optionalBoolean("shards_allow_restart"),
                json.objects("problems").stream().map(MemberProblem::read).toList(),
                ShardIdSet.parse(json.optionalString("led").orElse("")),
                json.optionalObject("named_shards").map(NamedCounts::read),
                json.optionalBoolean("fault_expected").orElse(false));
    }
}
