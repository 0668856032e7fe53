package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ShardReport;
import dev.outrigger.json.JsonObject;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import java.util.List;
import java.util.Optional;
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
                            .field("unavailable", JsonSchema.integer()),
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

    /** How many named shards are open on a member, how many of those are not healthy or have no leader, and how many serve no requests. */
    public record NamedCounts(int open, int impaired, int unavailable) {}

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
        named.ifPresent(counts -> json.object(
                "named_shards",
                fields -> fields.field("open", counts.open())
                        .field("impaired", counts.impaired())
                        .field("unavailable", counts.unavailable())));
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
                json.optionalObject("named_shards")
                        .map(counts -> new NamedCounts(
                                Math.toIntExact(counts.longValue("open")),
                                Math.toIntExact(counts.longValue("impaired")),
                                Math.toIntExact(
                                        counts.optionalLong("unavailable").orElse(counts.longValue("impaired"))))),
                json.optionalBoolean("fault_expected").orElse(false));
    }
}
