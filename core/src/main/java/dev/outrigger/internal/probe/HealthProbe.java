package dev.outrigger.internal.probe;

import dev.outrigger.health.HealthStatus;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.http.StreamResponse;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.http.EmptyBody;
import dev.outrigger.shard.ShardCounts;
import java.util.List;

/**
 * Responds to {@code /health}: is the node live? With the full report and the list of shards.
 *
 * @param title the name of the probe in the last line of the text format
 */
record HealthProbe(HealthJson healthJson, ShardListCache shardListCache, String title) implements Probe {

    @Override
    public Response respond(ProbeResponses responses, ProbeQuery query) {
        if (query.isDefault()) {
            DetailLevelResponses.Health encoded =
                    responses.at(query.detailLevel()).health();
            return encoded.complete()
                    .filter(withEmptyList -> query.includeShards())
                    .map(Response.class::cast)
                    .orElseGet(() -> json(responses, query, responses.report(), encoded.partial()));
        }
        HealthReport report = query.checks().applyTo(responses.report());
        List<String> warnings = query.checks().warnings(responses.report());
        if (query.asText()) {
            String text = HealthText.health(title, report, query.detailLevel(), warnings);
            return addHeaders(Response.text(statusCode(report, query), text), responses, query);
        }
        return json(
                responses,
                query,
                report,
                new PartialHealthJson(healthJson.health(report, query.detailLevel()), warnings));
    }

    @Override
    public boolean listsShards() {
        return true;
    }

    @Override
    public boolean showsTimes(ProbeResponses responses) {
        return true;
    }

    @Override
    public boolean renew(ProbeResponses responses, ProbeQuery query, long uptimeNanos) {
        if (!query.isDefault()) {
            return false;
        }
        responses.at(query.detailLevel()).renewHealth(responses.report(), uptimeNanos);
        return true;
    }

    @Override
    public VerdictETag etag(ProbeResponses responses) {
        return responses.etags().health();
    }

    private Response json(
            ProbeResponses responses, ProbeQuery query, HealthReport report, PartialHealthJson partialHealth) {
        CompleteResponse template = addHeaders(Response.json(statusCode(report, query), new byte[0]), responses, query);
        if (!query.includeShards()) {
            return template.withBody(partialHealth.withoutShards());
        }
        if (DetailLevelResponses.hasNoShards(report)) {
            return template.withBody(partialHealth.withEmptyShards());
        }
        if (query.headersOnly()) {
            return new StreamResponse(template.status(), template.headers(), new EmptyBody());
        }
        return shardListCache.respond(
                new ShardListResponse(template, partialHealth, query.page(), query.detailLevel()),
                report.shards().isHung(),
                report.shards().counts().map(ShardCounts::active).orElse(Integer.MAX_VALUE));
    }

    private static int statusCode(HealthReport report, ProbeQuery query) {
        if (!report.isLive()) {
            return 503;
        }
        return query.degradedAs429() && report.status() == HealthStatus.DEGRADED ? 429 : 200;
    }
}
