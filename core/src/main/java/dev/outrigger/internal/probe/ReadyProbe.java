package dev.outrigger.internal.probe;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthReport;
import java.util.List;

/**
 * Responds to {@code /ready}: should the node receive traffic, and if not, why?
 *
 * @param title the name of the probe in the last line of the text format
 * @param traffic gets the reports of selected checks, by which a node can be ready that is not ready otherwise
 */
record ReadyProbe(HealthJson healthJson, String title, FirstTrafficLatch traffic) implements Probe {

    private static final List<String> ONLY_DRAINING = List.of("draining");

    @Override
    public Response respond(ProbeResponses responses, ProbeQuery query) {
        if (query.isDefault()) {
            return responses.at(query.detailLevel()).ready();
        }
        HealthReport report = query.checks().applyTo(responses.report());
        traffic.accept(report);
        List<String> warnings = query.checks().warnings(responses.report());
        return addHeaders(respond(report, query, warnings), responses, query);
    }

    /** The problems of a node that is not ready are left out in its first second. */
    @Override
    public boolean showsTimes(ProbeResponses responses) {
        return !responses.report().checks().isEmpty()
                || responses.summary().ready().status() != 200;
    }

    @Override
    public boolean renew(ProbeResponses responses, ProbeQuery query, long uptimeNanos) {
        if (!query.isDefault()) {
            return false;
        }
        responses.at(query.detailLevel()).renewReady(responses.report(), uptimeNanos);
        return true;
    }

    @Override
    public VerdictETag etag(ProbeResponses responses) {
        return responses.etags().ready();
    }

    private CompleteResponse respond(HealthReport report, ProbeQuery query, List<String> warnings) {
        int statusCode = statusCode(report, query);
        return query.asText()
                ? Response.text(statusCode, HealthText.ready(title, report, query.detailLevel(), warnings))
                : Response.json(statusCode, healthJson.ready(report, query.detailLevel(), warnings));
    }

    private static int statusCode(HealthReport report, ProbeQuery query) {
        if (report.isReady()) {
            return query.degradedAs429() && report.status() == HealthStatus.DEGRADED ? 429 : 200;
        }
        // HAProxy lets existing sessions continue after a 404, so a broken node must not send it.
        return query.drainAs404() && report.reasons().equals(ONLY_DRAINING) ? 404 : 503;
    }
}
