package dev.outrigger.internal.probe;

import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.ShardReport;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.shard.ShardCounts;

/** Writes how many shards of this node are in each {@link ShardCondition}, for {@link StatusRoute}. */
final class ShardCountsJson {

    private ShardCountsJson() {}

    /** Writes the field {@code shards}, unless the node has no shard provider or knows nothing about its shards. */
    static void write(JsonWriter json, HealthReport report) {
        ShardReport shards = report.shards();
        ShardCounts counts = shards.counts().orElse(ShardCounts.NONE);
        if (counts.total() == 0 && !shards.named()) {
            return;
        }
        json.object(
                "shards",
                fields -> fields.field("named", shards.named())
                        .field("total", counts.total())
                        .object("conditions", conditions -> {
                            for (ShardCondition condition : ShardCondition.values()) {
                                conditions.field(condition.label(), count(condition, counts, shards));
                            }
                        })
                        .field("only_recovering", isOnlyRecovering(report)));
    }

    private static int count(ShardCondition condition, ShardCounts counts, ShardReport shards) {
        return switch (condition) {
            case UNAVAILABLE -> counts.unavailable() - shards.recovery().shards();
            case RECOVERING -> shards.recovery().shards();
            case DEGRADED -> counts.degraded();
            case LEADERLESS -> shards.atFault().onlyLeaderless();
            case HEALTHY -> counts.healthy() - shards.atFault().onlyLeaderless();
        };
    }

    /** Tells whether a recovery that has not stalled is all that is wrong on this node. */
    private static boolean isOnlyRecovering(HealthReport report) {
        ShardReport shards = report.shards();
        return shards.isOnlyRecovering()
                && !shards.recovery().isStalled()
                && report.checks().stream().noneMatch(CheckReport::degrades)
                && (report.waitsForRecovery() || (report.isReady() && report.takesTraffic()));
    }

    static JsonSchema schema() {
        JsonSchema conditions = JsonSchema.object();
        for (ShardCondition condition : ShardCondition.values()) {
            conditions = conditions.field(condition.label(), JsonSchema.integer());
        }
        return JsonSchema.object()
                .field(
                        "named",
                        JsonSchema.bool(),
                        "True if the shards are known by their names. Otherwise they have ids that are the same on all"
                                + " nodes.")
                .field(
                        "total",
                        JsonSchema.integer(),
                        "The number of shards of all nodes. If the shards are named, it counts those of this node.")
                .field(
                        "conditions",
                        conditions,
                        "How many of this node's shards are in each condition. " + ShardCondition.MEANING)
                .field(
                        "only_recovering",
                        JsonSchema.bool(),
                        "True if a recovery that has not stalled is this node's only fault.")
                .named("StatusShards");
    }
}
