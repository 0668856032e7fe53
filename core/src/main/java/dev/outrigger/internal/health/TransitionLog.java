package dev.outrigger.internal.health;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import java.util.List;

/** Logs status changes, and new causes of the same status. Guarded by the lock of the monitor. */
final class TransitionLog {

    private static final Log LOG = Log.of("outrigger.health");

    private final String member;
    private final ExpectedProblems expected;
    private final CauseChangeDetector causes = new CauseChangeDetector();

    /**
     * @param member the name of this node
     */
    TransitionLog(String member, ExpectedProblems expected) {
        this.member = member;
        this.expected = expected;
    }

    /** Logs the changes that have led to a report. */
    void write(List<Transition> transitions, HealthReport report) {
        try {
            for (Transition change : transitions) {
                write(expected.adjust(change, report), report);
            }
            for (Transition change : causes.takeDue(report)) {
                write(expected.adjust(change, report), report);
            }
            for (Transition problem : expected.takeOverdue(report)) {
                write(problem, report);
            }
        } catch (OutOfMemoryError e) {
            // It matters more that the report is published.
        }
    }

    private void write(Transition change, HealthReport report) {
        LogEntry.at(LOG, change.level())
                .with("member", member)
                .with("subject", change.subject())
                .with("from", change.from())
                .with("to", change.to())
                .with("reason", change.explanation())
                .besidePairs(brief(change, report))
                .log(message(member, change, report));
    }

    /** Returns a text such as {@code node-1: check:disk is unhealthy: read-only} or {@code node-1: the node is ready}. */
    static String message(String member, Transition change, HealthReport report) {
        String message =
                member + ": " + (isOfCheck(change) ? change.subject() : "the node") + " " + state(change, report);
        return change.explanation().isEmpty() ? message : message + ": " + change.explanation();
    }

    /** Returns a sentence such as {@code The node is ready.}, for lines whose pairs have the names and the reason. */
    static String brief(Transition change, HealthReport report) {
        if (!isOfCheck(change)) {
            return "The node " + state(change, report) + ".";
        }
        boolean isSame = change.from().equals(change.to());
        return "The check " + state(change, report) + (isSame ? ", now for another reason." : ".");
    }

    private static boolean isOfCheck(Transition change) {
        return change.subject().startsWith(CheckReport.REASON_PREFIX);
    }

    private static String state(Transition change, HealthReport report) {
        return change.subject().equals(TransitionHistory.TRAFFIC)
                ? traffic(report)
                : "is " + change.to().replace('_', ' ') + readiness(change, report);
    }

    private static String traffic(HealthReport report) {
        return report.takesTraffic() ? "takes traffic" : "refuses traffic at /health/quick";
    }

    /** Readers take "healthy" and "degraded" for "ready", and a node that was never ready has no other line to correct them. */
    private static String readiness(Transition change, HealthReport report) {
        if (!change.subject().equals("health") || !report.isLive()) {
            return "";
        } else if (report.status() == HealthStatus.DEGRADED) {
            return report.isReady() ? " but ready" : " and not ready";
        }
        return report.isReady() ? "" : " but not ready";
    }
}
