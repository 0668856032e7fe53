package dev.outrigger.internal.probe;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.MonitorState;
import java.time.Duration;
import java.util.List;

/**
 * All responses to probes without parameters, for one report. Safe for use by any thread. The response of {@code
 * /health/quick} is reused from the previous report if it has not changed, so that the transport does not encode it
 * again.
 *
 * @param full the same object as {@code redacted} if the report has no text of an exception, so that it is encoded once
 * @param large whether the report is too large to be encoded on the event loop
 */
record ProbeResponses(
        HealthReport report,
        ETags etags,
        DetailLevelResponses summary,
        DetailLevelResponses redacted,
        DetailLevelResponses full,
        CompleteResponse quick,
        CompleteResponse startup,
        boolean large) {

    /** The tags of the current verdicts. */
    record ETags(VerdictETag health, VerdictETag ready, VerdictETag quick, VerdictETag startup) {}

    private static ProbeResponses of(HealthReport report, HealthJson healthJson, ETags tags, CompleteResponse quick) {
        DetailLevelResponses redacted = new DetailLevelResponses(report, healthJson, DetailLevel.REDACTED, tags);
        return new ProbeResponses(
                report,
                tags,
                new DetailLevelResponses(report, healthJson, DetailLevel.SUMMARY, tags),
                redacted,
                report.hasExceptionText()
                        ? new DetailLevelResponses(report, healthJson, DetailLevel.FULL, tags)
                        : redacted,
                quick,
                Response.json(report.started() ? 200 : 503, healthJson.startup(report))
                        .withHeader("ETag", tags.startup().headerValue()),
                ReportSize.isLarge(report));
    }

    static ProbeResponses first(HealthReport report, HealthJson healthJson) {
        long number = report.time().toEpochMilli();
        ETags tags = new ETags(
                new VerdictETag("health", healthVerdict(report), number),
                new VerdictETag("ready", readyVerdict(report), number),
                new VerdictETag("quick", quickVerdict(report), number),
                new VerdictETag("startup", report.started(), number));
        return of(report, healthJson, tags, quick(report, tags.quick()));
    }

    ProbeResponses next(HealthReport newReport, HealthJson healthJson) {
        ETags tags = new ETags(
                etags.health().next(healthVerdict(newReport)),
                etags.ready().next(readyVerdict(newReport)),
                etags.quick().next(quickVerdict(newReport)),
                etags.startup().next(newReport.started()));
        boolean sameQuick = tags.quick().number() == etags.quick().number();
        return of(newReport, healthJson, tags, sameQuick ? quick : quick(newReport, tags.quick()));
    }

    /**
     * Returns the responses for a new report as {@link #next} does, but encodes nothing if the node is ready, no verdict has changed and the report is small.
     * Then only responses that show checks are outdated, and {@link DetailLevelResponses} renews them on request.
     */
    ProbeResponses nextOnRequest(HealthReport newReport, HealthJson healthJson) {
        boolean same = !newReport.checks().isEmpty()
                && report.isReady()
                && newReport.isReady()
                && report.takesTraffic() == newReport.takesTraffic()
                && healthVerdict(report).equals(healthVerdict(newReport))
                && hasExceptionText() == newReport.hasExceptionText()
                && !ReportSize.isLarge(newReport);
        return same
                ? new ProbeResponses(newReport, etags, summary, redacted, full, quick, startup, false)
                : next(newReport, healthJson);
    }

    /**
     * Returns these responses for a monitor that has stopped, without encoding anything.
     *
     * @param dead the responses for a dead monitor
     */
    ProbeResponses withStoppedMonitor(MonitorState state, ProbeResponses dead) {
        // A stalled monitor does not change the liveness.
        ProbeResponses health = state == MonitorState.DEAD ? dead : this;
        return new ProbeResponses(
                report.withMonitor(state),
                new ETags(health.etags.health(), dead.etags.ready(), dead.etags.quick(), etags.startup()),
                health.summary.withReadyOf(dead.summary),
                health.redacted.withReadyOf(dead.redacted),
                health.full.withReadyOf(dead.full),
                dead.quick,
                startup,
                large);
    }

    /** Returns these responses with their report at a later uptime. Encodes nothing. */
    ProbeResponses at(Duration uptime) {
        return new ProbeResponses(report.at(uptime), etags, summary, redacted, full, quick, startup, large);
    }

    DetailLevelResponses at(DetailLevel detailLevel) {
        return switch (detailLevel) {
            case SUMMARY -> summary;
            case REDACTED -> redacted;
            case FULL -> full;
        };
    }

    /** Tells whether the responses may differ between readers who see exceptions and those who do not. */
    @SuppressWarnings("ReferenceEquality") // Each probe asks, so it does not search the report.
    boolean hasExceptionText() {
        return full != redacted;
    }

    private static CompleteResponse quick(HealthReport report, VerdictETag tag) {
        // Degraded shards still get 200: a load balancer that removes degraded nodes turns one fault into an outage.
        boolean ok = report.takesTraffic();
        return Response.text(ok ? 200 : 503, quickVerdict(report)).withHeader("ETag", tag.headerValue());
    }

    private static String quickVerdict(HealthReport report) {
        if (report.takesTraffic()) {
            return "OK";
        }
        return report.maintenanceReason().isPresent() ? "UNAVAILABLE: maintenance" : "UNAVAILABLE";
    }

    private static List<Object> healthVerdict(HealthReport report) {
        return List.of(report.status(), report.failedChecks());
    }

    private static List<Object> readyVerdict(HealthReport report) {
        return List.of(report.isReady(), report.reasons(), report.failedChecks());
    }
}
