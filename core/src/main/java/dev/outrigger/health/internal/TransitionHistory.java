package dev.outrigger.health.internal;

import dev.outrigger.health.HealthStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.slf4j.event.Level;

/** The last status changes, oldest first. Written while holding the lock of the monitor, read by any thread. */
final class TransitionHistory {

    static final String TRAFFIC = "traffic";

    private static final String ACCEPTED = "accepted";
    private static final String REFUSED = "refused";
    static final int MAX_ENTRIES = 64;

    /** Guarded by itself. */
    private final Deque<Transition> entries = new ArrayDeque<>();

    /** Records the changes between two reports, and returns them. */
    List<Transition> recordChanges(HealthReport before, HealthReport after) {
        List<Transition> found = changesBetween(before, after);
        synchronized (entries) {
            entries.addAll(found);
            while (entries.size() > MAX_ENTRIES) {
                entries.removeFirst();
            }
        }
        return found;
    }

    List<Transition> latest() {
        synchronized (entries) {
            return List.copyOf(entries);
        }
    }

    private static List<Transition> changesBetween(HealthReport before, HealthReport after) {
        List<Transition> found = new ArrayList<>();
        if (before.lifecycle() != after.lifecycle()) {
            found.add(change(
                    after,
                    Level.INFO,
                    "lifecycle",
                    before.lifecycle().label(),
                    after.lifecycle().label(),
                    "",
                    ""));
        }
        for (int i = 0; i < after.checks().size(); i++) {
            addCheck(found, after, before.checks().get(i), after.checks().get(i));
        }
        HealthStatus health = after.status();
        if (before.status() != health) {
            Level level = switch (health) {
                case HEALTHY -> Level.INFO;
                case DEGRADED -> levelOfDegraded(after);
                case UNHEALTHY -> Level.ERROR;
            };
            found.add(change(
                    after,
                    level,
                    "health",
                    before.status().label(),
                    health.label(),
                    VerdictExplanation.notHealthy(after, false),
                    VerdictExplanation.notHealthy(after, true)));
        }
        if (before.isReady() && !after.isReady()) {
            // A drain is intended, so it gets no warning.
            Level level = after.reasons().equals(List.of("draining")) ? Level.INFO : Level.WARN;
            found.add(change(
                    after,
                    level,
                    "ready",
                    "ready",
                    "not_ready",
                    VerdictExplanation.notReady(after, false),
                    VerdictExplanation.notReady(after, true)));
        } else if (!before.isReady() && after.isReady()) {
            found.add(change(after, Level.INFO, "ready", "not_ready", "ready", "", ""));
        }
        addTraffic(found, before, after);
        return found;
    }

    /**
     * Adds a transition if the node begins or ceases to take traffic, or refuses it for new reasons. Without the last case, a node that starts or
     * becomes ready with a broken shard would only say that it is ready.
     */
    private static void addTraffic(List<Transition> found, HealthReport before, HealthReport after) {
        String from = before.takesTraffic() ? ACCEPTED : REFUSED;
        if (after.takesTraffic()) {
            if (!before.takesTraffic()) {
                found.add(change(after, Level.INFO, TRAFFIC, from, ACCEPTED, "", ""));
            }
            return;
        }
        List<String> reasons = knownTrafficReasons(after);
        if (before.takesTraffic()
                || (!after.isDraining() && !reasons.isEmpty() && !reasons.equals(knownTrafficReasons(before)))) {
            String why = VerdictExplanation.refusesTraffic(after);
            // A drain is on purpose. A node that is not ready and had no traffic either may still be starting, and its
            // faults have warnings of their own.
            boolean expected = after.isDraining() || (!before.takesTraffic() && !after.isReady());
            found.add(change(after, expected ? Level.INFO : Level.WARN, TRAFFIC, from, REFUSED, why, why));
        }
    }

    /** Says why a starting node refuses traffic, since a gate can stay closed for long. Uses only codes, as full texts would slow the start. */
    static Transition ofStart(HealthReport report) {
        String why = String.join(", ", report.trafficReasons());
        return change(report, Level.INFO, TRAFFIC, "unknown", REFUSED, why, why);
    }

    /** Returns the reasons to refuse traffic, except those of every start: gates that have not opened yet, and missing first results. */
    private static List<String> knownTrafficReasons(HealthReport report) {
        if (!report.started()) {
            return List.of();
        }
        List<String> reasons = new ArrayList<>(report.trafficReasons());
        for (CheckReport check : report.checks()) {
            if (check.last().isEmpty()) {
                reasons.remove(check.reasonCode());
            }
        }
        if (report.shards().counts().isEmpty() && report.shards().fault().isEmpty()) {
            reasons.remove("shards");
        }
        return reasons;
    }

    private static void addCheck(List<Transition> found, HealthReport report, CheckReport before, CheckReport after) {
        if (before.status() != after.status()) {
            found.add(ofCheck(report, before.status(), after));
        }
    }

    /** Describes a check of a report, which had another status or another cause before. */
    static Transition ofCheck(HealthReport report, CheckStatus before, CheckReport check) {
        VerdictExplanation explanation = VerdictExplanation.of(check);
        boolean isHealthy = check.status() == CheckStatus.HEALTHY;
        return new Transition(
                report.time(),
                level(report, check),
                check.reasonCode(),
                before.label(),
                check.status().label(),
                isHealthy ? "" : explanation.message(),
                isHealthy ? "" : explanation.text(),
                check.stack());
    }

    private static Level level(HealthReport report, CheckReport check) {
        return switch (check.status()) {
            case HEALTHY, UNKNOWN -> Level.INFO;
            case DEGRADED -> levelOfDegraded(report);
            case UNHEALTHY, HUNG, STALE -> check.failsLiveness() ? Level.ERROR : Level.WARN;
        };
    }

    /** Returns INFO while the node starts or stops, because many components are normally degraded then. */
    private static Level levelOfDegraded(HealthReport report) {
        return report.started() && !report.isDraining() ? Level.WARN : Level.INFO;
    }

    private static Transition change(
            HealthReport report,
            Level level,
            String subject,
            String from,
            String to,
            String reason,
            String explanation) {
        return new Transition(report.time(), level, subject, from, to, reason, explanation, List.of());
    }
}
