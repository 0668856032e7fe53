package dev.outrigger.internal.probe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.internal.cluster.ClusterHealth;
import dev.outrigger.internal.cluster.MemberDetails;
import dev.outrigger.internal.cluster.MemberHealth;
import dev.outrigger.internal.cluster.MemberRow;
import dev.outrigger.internal.cluster.OverallStatus;
import dev.outrigger.internal.cluster.ShardIdSet;
import dev.outrigger.internal.health.CheckReport;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.VerdictExplanation;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.shard.ShardCounts;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Serves {@code GET /?verbose}: the {@link NodeStatus} as text for a terminal, with the verdict first. Runs on the event loop.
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

    /** The logger is looked up on demand, because a static initialiser that runs out of memory leaves its class unusable. */
    private static final String LOGGER = "outrigger.health";

    private static final int MAX_MEMBERS = 20;
    private static final int MAX_STEPS = 3;
    private static final int MAX_ADDRESSEES = 5;

    private final NodeStatus.Sources sources;
    private final String pathPrefix;

    /**
     * The properties of the node that do not change while it runs.
     *
     * @param version the version of the host's product
     */
    public record Node(String nodeId, String version, String pathPrefix) {}

    private StatusText(NodeStatus.Sources sources) {
        this.sources = sources;
        this.pathPrefix = sources.node().pathPrefix();
    }

    /** Returns the handler. This loads classes, so the event loop must not call it. */
    public static StatusText of(NodeStatus.Sources sources) {
        NodeStatus.loadClasses();
        return new StatusText(sources);
    }

    @Override
    public Response handle(Request request) {
        NodeStatus status = new NodeStatus(sources, DetailLevel.of(request));
        Table table = new Table();
        switch (DetailLevel.of(request)) {
            case SUMMARY -> addSummary(table, status);
            case REDACTED, FULL -> addAll(table, status);
        }
        return Response.text(200, table.toString());
    }

    /** Adds the names and verdicts that everybody may see. Like a probe, they tell nothing about other members. */
    private void addSummary(Table table, NodeStatus status) {
        HealthReport report = status.report;
        table.add(verdict(status, status.ownHealth.status()), "details need read permission");
        table.addBlank();
        addNode(table, report, DetailLevel.SUMMARY);
        table.addAll("checks", checks(report, DetailLevel.SUMMARY));
        table.add("see", pathPrefix + "/ready?verbose");
    }

    private void addAll(Table table, NodeStatus status) {
        HealthReport report = status.report;
        table.add(verdict(status, status.health()), status.firstLine());
        table.addAll("do", nextSteps(status.problems()));
        table.addBlank();
        addNode(table, report, DetailLevel.FULL);
        status.cluster.ifPresent(known -> table.addAll("members", members(known)));
        table.addAll("checks", checks(report, DetailLevel.FULL));
        if (report.shards().counts().map(ShardCounts::total).orElse(1) > 0) {
            table.add("shards", shards(report));
        }
        table.addAll("warning", report.flaws());
        sources.lines().forEach((name, line) -> {
            String text = lineOf(name, line);
            if (!text.isEmpty()) {
                table.add(name, text);
            }
        });
        table.add("see", pathPrefix + "/ready?verbose for the checks, and " + pathPrefix + "/ for all routes");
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

    /** Returns what to do about the first problems. Each action stands once, after the members that it is for. */
    private static List<String> nextSteps(List<StatusProblems.Entry> problems) {
        Map<String, Set<String>> membersByAction = new LinkedHashMap<>();
        for (StatusProblems.Entry entry : problems) {
            Set<String> members =
                    membersByAction.computeIfAbsent(entry.problem().action(), action -> new LinkedHashSet<>());
            entry.member().ifPresent(members::add);
        }
        membersByAction.remove("");
        return membersByAction.entrySet().stream()
                .limit(MAX_STEPS)
                .map(step -> addressees(step.getValue()) + step.getKey())
                .toList();
    }

    private static String addressees(Set<String> members) {
        if (members.isEmpty()) {
            return "";
        }
        int more = members.size() - MAX_ADDRESSEES;
        return members.stream().limit(MAX_ADDRESSEES).collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more: " : ": ");
    }

    private static String verdict(NodeStatus status, OverallStatus health) {
        if (health == OverallStatus.HEALTHY && !status.report.isReady()) {
            return "NOT READY";
        }
        return health == OverallStatus.HEALTHY && status.headline.isPresent()
                ? "ATTENTION"
                : health.label().toUpperCase(Locale.ROOT);
    }

    private void addNode(Table table, HealthReport report, DetailLevel detailLevel) {
        String maintenance = report.maintenanceReason()
                .map(reason -> ", in maintenance" + (detailLevel.showsDetails() ? ": " + reason : ""))
                .orElse("");
        table.add(
                "node",
                sources.node().nodeId() + ", version " + sources.node().version() + ", up for " + brief(report.uptime())
                        + ", " + readiness(report.isReady(), report.takesTraffic()) + maintenance);
        if (!report.takesTraffic()) {
            String why = switch (detailLevel) {
                case SUMMARY -> String.join(", ", report.trafficReasons());
                case REDACTED, FULL -> VerdictExplanation.refusesTraffic(report);
            };
            table.add("", pathPrefix + "/health/quick answers 503: " + why);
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
        cluster.membersAge().ifPresent(age -> members.add("this list of members is " + brief(age) + " old"));
        return members;
    }

    private static String describe(MemberRow row, ClusterHealth cluster) {
        Optional<MemberHealth> problem = cluster.problemOf(row.address());
        if (!row.answers() && !row.status().isGone()) {
            return problem.map(MemberHealth::explain).orElse(row.address() + " does not answer");
        }
        if (row.status() != MemberStatus.UP) {
            return row.address() + " is " + row.status().label();
        }
        // A member that only misses the replicas of another one calls itself degraded, but is shown as healthy.
        String health = row.summary().map(summary -> summary.health().label()).orElse("up");
        return row.address() + " is " + (problem.isEmpty() ? OverallStatus.HEALTHY.label() : health)
                + row.details().map(StatusText::describe).orElse("")
                + row.isRestartSafe()
                        .map(safe -> safe ? ", safe to restart" : ", not safe to restart")
                        .orElse("");
    }

    private static String describe(MemberDetails details) {
        return " and " + readiness(details.ready(), details.takesTraffic()) + ", leads "
                + ShardIdSet.describeCount(details.leading());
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
                    case REDACTED, FULL -> ": " + VerdictExplanation.of(check).message();
                };
    }

    private static String shards(HealthReport report) {
        boolean well = report.shards().fault().isEmpty()
                && report.shards().ruleHolds()
                && report.shards().allowTraffic()
                && report.shards().counts().filter(ShardCounts::allHealthy).isPresent();
        int active = report.shards().counts().map(ShardCounts::active).orElse(0);
        return well
                ? active + " here, all healthy"
                : VerdictExplanation.of(report, "shards").message();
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
