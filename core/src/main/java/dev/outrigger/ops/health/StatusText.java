package dev.outrigger.ops.health;

import static java.util.Objects.requireNonNull;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.internal.ClusterHealth;
import dev.outrigger.cluster.internal.MemberDetails;
import dev.outrigger.cluster.internal.MemberHealth;
import dev.outrigger.cluster.internal.MemberRow;
import dev.outrigger.cluster.internal.MemberSummary;
import dev.outrigger.cluster.internal.OverallStatus;
import dev.outrigger.health.internal.CheckReport;
import dev.outrigger.health.internal.CheckStatus;
import dev.outrigger.health.internal.Explanation;
import dev.outrigger.health.internal.HealthReport;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.log.Log;
import dev.outrigger.shard.ShardCounts;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Serves {@code GET /?verbose}: the node and its cluster in some lines of text, the verdict first. For {@code curl}. Runs on the event loop.
 *
 * <pre>
 *   DEGRADED  n3 does not answer; 4 shards have lost a replica
 *   do        n3: Start the member. If it is already running, check its address and port in /health/cluster.
 *
 *   node      n1, version 1.2, up for 3h12m, ready
 *   members   n1 is healthy and ready, leads 2 shards, not safe to restart (this node)
 *             n2 is healthy and ready, leads 2 shards, not safe to restart
 *             n3 does not answer, because the connection is refused
 *   checks    6, all healthy
 *   shards    4 here, all healthy
 *   backup    the last backup recorded on this node was completed 20 h ago
 *   jobs      none running
 *   sidecar   Outrigger x.y.z
 *   see       /ready?verbose for the checks, and / for all routes
 * </pre>
 */
public final class StatusText implements Handler {

    /** Only the name: this class is first used by a request, and a static initialiser that meets a full heap fails for good. */
    private static final String LOGGER = "outrigger.health";

    private static final int MAX_MEMBERS = 20;
    private static final int MAX_STEPS = 3;

    private final Node node;
    private final Supplier<HealthReport> latest;
    private final Supplier<Optional<ClusterHealth>> cluster;
    private final BooleanSupplier leaveHasFailed;
    private final Map<String, Supplier<String>> lines;

    /**
     * @param cluster the health of the cluster; empty without one, and before it is known
     * @param leaveHasFailed whether this node failed to leave its cluster
     * @param lines what the host, extensions and the sidecar add, by the word before it
     */
    public StatusText(
            Node node,
            Supplier<HealthReport> latest,
            Supplier<Optional<ClusterHealth>> cluster,
            BooleanSupplier leaveHasFailed,
            Map<String, Supplier<String>> lines) {
        this.node = node;
        this.latest = latest;
        this.cluster = cluster;
        this.leaveHasFailed = leaveHasFailed;
        this.lines = lines;
    }

    /**
     * The properties of the node that do not change while it runs.
     *
     * @param version the version of the host's product
     * @param pathPrefix the prefix of all paths
     */
    public record Node(String nodeId, String version, String pathPrefix) {}

    @Override
    public Response handle(Request request) {
        HealthReport report = latest.get();
        Table table = new Table();
        switch (DetailLevel.of(request)) {
            case SUMMARY -> addSummary(table, report);
            case FULL -> addAll(table, report, cluster.get());
        }
        return Response.text(200, table.toString());
    }

    /** Adds the names and verdicts that everybody may see. */
    private void addSummary(Table table, HealthReport report) {
        table.add(
                verdict(
                        report,
                        OverallHealth.of(report).status(),
                        Headline.of(lines).isPresent()),
                "details need read permission");
        table.addBlank();
        addNode(table, report, DetailLevel.SUMMARY);
        table.addAll("checks", checks(report, DetailLevel.SUMMARY));
        table.add("see", node.pathPrefix() + "/ready?verbose");
    }

    private void addAll(Table table, HealthReport report, Optional<ClusterHealth> clusterHealth) {
        OverallHealth own = OverallHealth.of(report);
        OverallHealth health = clusterHealth.map(own::with).orElse(own);
        addFirstLine(table, report, health);
        table.addAll(
                "do",
                nextSteps(StatusProblems.of(report, node.nodeId(), clusterHealth, leaveHasFailed.getAsBoolean())));
        table.addBlank();
        addNode(table, report, DetailLevel.FULL);
        clusterHealth.ifPresent(known -> table.addAll("members", members(known)));
        table.addAll("checks", checks(report, DetailLevel.FULL));
        if (report.shards().counts().map(ShardCounts::total).orElse(1) > 0) {
            table.add("shards", shards(report));
        }
        lines.forEach((name, line) -> {
            String text = lineOf(name, line);
            if (!text.isEmpty()) {
                table.add(name, text);
            }
        });
        table.add(
                "see",
                node.pathPrefix() + "/ready?verbose for the checks, and " + node.pathPrefix() + "/ for all routes");
    }

    private void addFirstLine(Table table, HealthReport report, OverallHealth health) {
        boolean healthy = health.status() == OverallStatus.HEALTHY;
        String message = healthy && !report.isReady() ? firstReason(report) : health.message();
        String rest = healthy && report.isReady() ? "" : message;
        Optional<Headline> headline = Headline.of(lines);
        table.add(
                verdict(report, health.status(), headline.isPresent()),
                headline.map(first -> first.text() + " (see '" + first.line() + "' below)" + first.rest(rest, report))
                        .orElse(message));
    }

    /** Returns the line of an extension, whose error must not hide the others. */
    private static String lineOf(String name, Supplier<String> line) {
        try {
            return requireNonNull(line.get(), "the line");
        } catch (RuntimeException | Error e) {
            Log.of(LOGGER)
                    .warn(
                            "The line '{}' of /?verbose failed. Report this error to the developers of the host.",
                            name,
                            e);
            return "not known, because the code for this line has failed; the outrigger.health log has its error";
        }
    }

    /** Returns what to do about the first problems. */
    private static List<String> nextSteps(List<StatusProblems.Entry> problems) {
        return problems.stream()
                .filter(entry -> !entry.problem().action().isEmpty())
                .map(entry -> entry.member().map(member -> member + ": ").orElse("")
                        + entry.problem().action())
                .distinct()
                .limit(MAX_STEPS)
                .toList();
    }

    private static String verdict(HealthReport report, OverallStatus status, boolean hasHeadline) {
        if (status == OverallStatus.HEALTHY && !report.isReady()) {
            return "NOT READY";
        }
        return status == OverallStatus.HEALTHY && hasHeadline
                ? "ATTENTION"
                : status.label().toUpperCase(Locale.ROOT);
    }

    private String firstReason(HealthReport report) {
        if (leaveHasFailed.getAsBoolean()) {
            return StatusProblems.LEAVE_FAILED;
        }
        String reason = report.reasons().get(0);
        return reason + ": " + Explanation.of(report, reason).message();
    }

    private void addNode(Table table, HealthReport report, DetailLevel detailLevel) {
        String maintenance = report.maintenanceReason()
                .map(reason -> ", in maintenance" + (detailLevel == DetailLevel.FULL ? ": " + reason : ""))
                .orElse("");
        table.add(
                "node",
                node.nodeId() + ", version " + node.version() + ", up for " + brief(report.uptime()) + ", "
                        + readiness(report.isReady(), report.takesTraffic()) + maintenance);
        if (!report.takesTraffic()) {
            String why = switch (detailLevel) {
                case SUMMARY -> String.join(", ", report.trafficReasons());
                case FULL -> Explanation.refusesTraffic(report);
            };
            table.add("", node.pathPrefix() + "/health/quick answers 503: " + why);
        }
    }

    private static String readiness(boolean ready, boolean takesTraffic) {
        if (!ready) {
            return "not ready";
        }
        return takesTraffic ? "ready" : "ready but refuses traffic";
    }

    private static List<String> members(ClusterHealth cluster) {
        List<String> members = new ArrayList<>();
        cluster.rows().stream()
                .limit(MAX_MEMBERS)
                .forEach(row -> members.add(
                        describe(row, cluster) + (row.address().equals(cluster.self()) ? " (this node)" : "")));
        if (cluster.rows().size() > MAX_MEMBERS) {
            members.add("and " + (cluster.rows().size() - MAX_MEMBERS) + " more");
        }
        return members;
    }

    private static String describe(MemberRow row, ClusterHealth cluster) {
        if (!row.answers() && !row.status().isGone()) {
            return cluster.problems().stream()
                    .filter(problem -> problem.address().equals(row.address()))
                    .map(MemberHealth::explain)
                    .findFirst()
                    .orElse(row.address() + " does not answer");
        }
        if (row.status() != MemberStatus.UP) {
            return row.address() + " is " + row.status().label();
        }
        // A member that only misses the replicas of another one says "degraded", and is well.
        boolean well = cluster.problems().stream()
                .noneMatch(problem -> problem.address().equals(row.address()));
        String health = row.summary().map(summary -> summary.health().label()).orElse("up");
        return row.address() + " is " + (well ? OverallStatus.HEALTHY.label() : health)
                + row.summary()
                        .flatMap(MemberSummary::details)
                        .map(StatusText::describe)
                        .orElse("")
                + row.isRestartSafe()
                        .map(safe -> safe ? ", safe to restart" : ", not safe to restart")
                        .orElse("");
    }

    private static String describe(MemberDetails details) {
        return " and " + readiness(details.ready(), details.takesTraffic()) + ", leads " + count(details.leading());
    }

    private static String count(int shards) {
        return shards == 1 ? "1 shard" : shards + " shards";
    }

    private static List<String> checks(HealthReport report, DetailLevel detailLevel) {
        List<String> lines = report.checks().stream()
                .filter(check -> check.status() != CheckStatus.HEALTHY)
                .map(check -> describe(check, detailLevel))
                .toList();
        return lines.isEmpty() ? List.of(report.checks().size() + ", all healthy") : lines;
    }

    private static String describe(CheckReport check, DetailLevel detailLevel) {
        return check.name() + " is " + check.status().label()
                + switch (detailLevel) {
                    case SUMMARY -> "";
                    case FULL -> ": " + Explanation.of(check).message();
                };
    }

    private static String shards(HealthReport report) {
        boolean well = report.shards().fault().isEmpty()
                && report.shards().ruleHolds()
                && report.shards().counts().filter(ShardCounts::allHealthy).isPresent();
        int active = report.shards().counts().map(ShardCounts::active).orElse(0);
        return well
                ? active + " here, all healthy"
                : Explanation.of(report, "shards").message();
    }

    /** Returns a duration as {@code 3h12m}, or in seconds below a minute. */
    private static String brief(Duration duration) {
        ChronoUnit unit = duration.toMinutes() > 0 ? ChronoUnit.MINUTES : ChronoUnit.SECONDS;
        return duration.truncatedTo(unit).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    /** Lines with a word in the first column. */
    private static final class Table {

        private final StringBuilder text = new StringBuilder();

        void add(String name, String line) {
            text.append(String.format(Locale.ROOT, "%-9s %s\n", HealthText.oneLine(name), HealthText.oneLine(line)));
        }

        void addAll(String name, List<String> all) {
            for (int i = 0; i < all.size(); i++) {
                add(i == 0 ? name : "", all.get(i));
            }
        }

        void addBlank() {
            text.append('\n');
        }

        @Override
        public String toString() {
            return text.toString();
        }
    }
}
