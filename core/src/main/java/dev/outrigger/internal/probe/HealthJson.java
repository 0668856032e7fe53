package dev.outrigger.internal.probe;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.GateReport;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.StartupProgress;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.json.JsonSchema;
import dev.outrigger.json.JsonWriter;
import dev.outrigger.shard.ShardCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

/** Writes the JSON documents of a report, except for the list of shards. Not final, so that tests can count the calls and let them fail. */
class HealthJson {

    private final String nodeId;

    HealthJson(String nodeId) {
        this.nodeId = nodeId;
    }

    String nodeId() {
        return nodeId;
    }

    private static JsonSchema withProgress(JsonSchema object, String good, String bad) {
        JsonSchema progress = JsonSchema.object()
                .field("done", JsonSchema.integer(), "How much work is done, in a unit that the host chooses.")
                .field("total", JsonSchema.integer().nullable(), "All work, in the same unit. Null if it is unknown.")
                .field("phase", JsonSchema.string(), "What the node is doing now.")
                .named("Progress");
        return object.field("ok", JsonSchema.bool(), "Whether the node is " + good + ".")
                .field("status", JsonSchema.enumOf(good, bad))
                .field(
                        "reasons",
                        JsonSchema.listOf(JsonSchema.string()),
                        "Why the probe fails: starting, draining, gate:NAME, check:NAME, pause:ID, shards or"
                                + " monitor_stalled. The last means that no check has been scheduled for "
                                + TimeUnit.NANOSECONDS.toSeconds(MonitorWatchdog.STALLED_NANOS) + " seconds.")
                .field(
                        "progress",
                        progress.nullable(),
                        "The progress of the first closed gate that reports one. Null if there is no such gate.");
    }

    /** {@code {"ok":…,"status":…,"node_id":…,…,"checks":{…}}}, without the shards and the warnings. */
    byte[] health(HealthReport report, DetailLevel detailLevel) {
        ShardCounts counts = report.shards().counts().orElse(null);
        return JsonWriter.object(json -> {
            json.field("ok", report.isLive())
                    .field("status", report.status().label())
                    .field("node_id", nodeId)
                    .field("uptime_seconds", report.uptime().toSeconds())
                    .anyField("total_shards", counts == null ? null : counts.total())
                    .anyField("active_shards", counts == null ? null : counts.active());
            writeChecks(json, report, detailLevel, CheckJson.IGNORE_AGES);
        });
    }

    /** {@code {"ok":…,"status":"ready"|"not_ready","reasons":[…],"progress":…,"checks":{…},"warnings":[…],"problems":[…]}}. */
    final byte[] ready(HealthReport report, DetailLevel detailLevel, List<String> warnings) {
        return ready(report, detailLevel, warnings, CheckJson.IGNORE_AGES);
    }

    /** @param ageOffsets is told where the age of each check is, for {@link CheckJson#withAges} */
    byte[] ready(HealthReport report, DetailLevel detailLevel, List<String> warnings, IntConsumer ageOffsets) {
        return JsonWriter.object(json -> {
            json.field("ok", report.isReady())
                    .field("status", report.isReady() ? "ready" : "not_ready")
                    .strings("reasons", report.reasons());
            writeProgress(json, report);
            writeChecks(json, report, detailLevel, ageOffsets);
            json.strings("warnings", warnings);
            // The problems are left out in the first second: nobody needs them yet, and they would slow down the start.
            if (detailLevel.showsDetails()
                    && !report.isReady()
                    && report.uptime().toSeconds() > 0) {
                writeProblems(json, detailLevel.view(report));
            }
        });
    }

    private static void writeProblems(JsonWriter json, HealthReport report) {
        json.array("problems", list -> {
            for (String reason : report.reasons()) {
                VerdictExplanation explanation = VerdictExplanation.of(report, reason);
                list.element(problem -> {
                    problem.field("reason", reason).field("message", explanation.message());
                    CheckJson.writeAction(problem, explanation);
                });
            }
        });
    }

    /** {@code {"ok":…,"status":"started"|"starting","reasons":[…],"progress":…}}. */
    byte[] startup(HealthReport report) {
        return JsonWriter.object(json -> {
            json.field("ok", report.started())
                    .field("status", report.started() ? "started" : "starting")
                    .strings("reasons", report.started() ? List.of() : waitingFor(report));
            writeProgress(json, report);
        });
    }

    /**
     * {@code {"name":…,"ok":…,…}}: a single check.
     *
     * @param ok the verdict of the route
     */
    byte[] check(CheckReport check, boolean ok, DetailLevel detailLevel) {
        return JsonWriter.object(json -> {
            json.field("name", check.name());
            CheckJson.write(json, detailLevel.view(check), ok, detailLevel, CheckJson.IGNORE_AGES);
        });
    }

    private static List<String> waitingFor(HealthReport report) {
        List<String> reasons = new ArrayList<>(List.of("starting"));
        for (GateReport gate : report.gates()) {
            if (!gate.hasBeenOpen()) {
                reasons.add("gate:" + gate.name());
            }
        }
        return reasons;
    }

    private static void writeChecks(
            JsonWriter json, HealthReport report, DetailLevel detailLevel, IntConsumer ageOffsets) {
        json.object("checks", checks -> {
            for (CheckReport check : detailLevel.view(report).checks()) {
                checks.object(
                        check.name(),
                        fields -> CheckJson.write(fields, check, check.status().isPassing(), detailLevel, ageOffsets));
            }
        });
    }

    private static void writeProgress(JsonWriter json, HealthReport report) {
        Optional<StartupProgress> progress = report.progress();
        if (progress.isEmpty()) {
            json.nullField("progress");
            return;
        }
        OptionalLong total = progress.get().total();
        json.object(
                "progress",
                fields -> fields.field("done", progress.get().done())
                        .anyField("total", total.isPresent() ? total.getAsLong() : null)
                        .field("phase", progress.get().phase()));
    }

    static JsonSchema healthSchema() {
        return JsonSchema.object()
                .field("ok", JsonSchema.bool(), "Whether the node is live, so that it needs no restart.")
                .field(
                        "status",
                        JsonSchema.enumOf(HealthStatus.values()),
                        "The node is unhealthy if a critical liveness check fails, or if no check has been scheduled"
                                + " for " + TimeUnit.NANOSECONDS.toSeconds(MonitorWatchdog.DEAD_NANOS)
                                + " seconds. It is degraded if another check fails or is degraded, a shard is not"
                                + " healthy or has no leader, or the shard provider keeps failing.")
                .field("node_id", JsonSchema.string())
                .field("uptime_seconds", JsonSchema.integer())
                .field(
                        "total_shards",
                        JsonSchema.integer().nullable(),
                        "The number of shards of all nodes, or of this node if the shards are named. Null if it is"
                                + " unknown.")
                .field(
                        "active_shards",
                        JsonSchema.integer().nullable(),
                        "The number of shards that are open on this node. Null if it is unknown.")
                .field("checks", JsonSchema.mapOf(CheckJson.schema()), "The checks by name.")
                .optional(
                        "shards",
                        JsonSchema.listOf(ShardListJson.schema()).nullable(),
                        "The shards of this node, unless the request has shards=false. Null if the list exceeds its"
                                + " time or size limit, and warnings then says why.")
                .field(
                        "warnings",
                        JsonSchema.listOf(JsonSchema.string()),
                        "What else an operator should know, such as flaws in the host's reports.")
                .named("Health");
    }

    static JsonSchema readySchema() {
        JsonSchema problem = JsonSchema.object()
                .field("reason", JsonSchema.string(), "One of the reasons, such as check:disk.")
                .field("message", JsonSchema.string())
                .optional("action", JsonSchema.string(), "What to do about it.")
                .optional("link", JsonSchema.string(), "The URL of a page that the host offers for this problem.")
                .named("NotReadyReason");
        return withProgress(JsonSchema.object(), "ready", "not_ready")
                .field("checks", JsonSchema.mapOf(CheckJson.schema()), "The checks by name.")
                .field("warnings", JsonSchema.listOf(JsonSchema.string()))
                .optional(
                        "problems",
                        JsonSchema.listOf(problem),
                        "Explains each reason while the node is not ready. It needs read permission.")
                .named("Readiness");
    }

    static JsonSchema startupSchema() {
        return withProgress(JsonSchema.object(), "started", "starting").named("Startup");
    }
}
