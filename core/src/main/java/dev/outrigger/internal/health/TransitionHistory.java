package dev.outrigger.internal.health;

import dev.outrigger.health.HealthStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.slf4j.event.Level;

/** The last status changes, oldest first. Written while holding the lock of the monitor, read by any thread. */
final class TransitionHistory {

    static final String TRAFFIC = "traffic";

    static final String HEALTH = "health";
    static final String READY = "ready";

    /** Stands for the earlier state of a problem that was normal at first. */
    private static final String EXPECTED = "expected";

    private static final String ACCEPTED = "accepted";
    private static final String REFUSED = "refused";
    static final int MAX_ENTRIES = 64;

    /** Guarded by itself. */
    private final Deque<Entry> entries = new ArrayDeque<>();

    private record Entry(Transition full, Transition redacted) {}

    /** Records the changes between two reports, and returns them. */
    List<Transition> recordChanges(HealthReport before, HealthReport after) {
        List<Transition> found = changesBetween(before, after);
        List<Transition> redacted =
                !found.isEmpty() && after.hasExceptionText() ? changesBetween(before, after.redacted()) : found;
        synchronized (entries) {
            for (int i = 0; i < found.size(); i++) {
                entries.add(new Entry(found.get(i), redacted.get(i)));
            }
            while (entries.size() > MAX_ENTRIES) {
                entries.removeFirst();
            }
        }
        return found;
    }

    List<Transition> latest() {
        synchronized (entries) {
            return entries.stream().map(Entry::full).toList();
        }
    }

    List<Transition> latestRedacted() {
        synchronized (entries) {
            return entries.stream().map(Entry::redacted).toList();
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
            addCheck(found, before, after, i);
        }
        if (before.status() != after.status()) {
            found.add(ofHealth(after, before.status().label()));
        }
        if (before.isReady() && !after.isReady()) {
            found.add(ofNotReady(after, READY));
        } else if (!before.isReady() && after.isReady()) {
            found.add(change(after, Level.INFO, READY, "not_ready", READY, "", ""));
        }
        addTraffic(found, before, after);
        return found;
    }

    /** Describes each problem of a report, as if it had just begun. */
    static List<Transition> problemsOf(HealthReport report) {
        List<Transition> problems = new ArrayList<>();
        for (CheckReport check : report.checks()) {
            if (check.degrades()) {
                problems.add(ofCheck(report, EXPECTED, check));
            }
        }
        if (report.status() != HealthStatus.HEALTHY) {
            problems.add(ofHealth(report, EXPECTED));
        }
        if (!report.isReady()) {
            problems.add(ofNotReady(report, EXPECTED));
        }
        if (!report.takesTraffic() && !report.isDraining()) {
            String why = VerdictExplanation.refusesTraffic(report);
            problems.add(change(report, Level.WARN, TRAFFIC, EXPECTED, REFUSED, why, why));
        }
        return problems;
    }

    private static Transition ofHealth(HealthReport report, String from) {
        Level level = switch (report.status()) {
            case HEALTHY -> Level.INFO;
            case DEGRADED -> levelOfDegraded(report);
            case UNHEALTHY -> Level.ERROR;
        };
        return change(
                report,
                level,
                HEALTH,
                from,
                report.status().label(),
                VerdictExplanation.notHealthy(report, false),
                VerdictExplanation.notHealthy(report, true));
    }

    private static Transition ofNotReady(HealthReport report, String from) {
        // A drain is intended, so it gets no warning.
        Level level = report.reasons().equals(List.of("draining")) ? Level.INFO : Level.WARN;
        return change(
                report,
                level,
                READY,
                from,
                "not_ready",
                VerdictExplanation.notReady(report, false),
                VerdictExplanation.notReady(report, true));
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

    private static void addCheck(List<Transition> found, HealthReport before, HealthReport after, int index) {
        CheckReport check = after.checks().get(index);
        // A check that joins the report later moves the others. Its arrival is no change unless it has a problem.
        Optional<CheckReport> earlier = index < before.checks().size()
                        && before.checks().get(index).name().equals(check.name())
                ? Optional.of(before.checks().get(index))
                : before.check(check.name());
        if (earlier.isPresent() ? earlier.get().status() != check.status() : check.degrades()) {
            found.add(ofCheck(after, earlier.isPresent() ? earlier.get().status() : CheckStatus.UNKNOWN, check));
        }
    }

    /** Describes a check of a report, which had another status or another cause before. */
    static Transition ofCheck(HealthReport report, CheckStatus before, CheckReport check) {
        return ofCheck(report, before.label(), check);
    }

    private static Transition ofCheck(HealthReport report, String from, CheckReport check) {
        VerdictExplanation explanation = VerdictExplanation.of(check);
        boolean isHealthy = check.status() == CheckStatus.HEALTHY;
        return new Transition(
                report.time(),
                level(report, check),
                check.reasonCode(),
                from,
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
