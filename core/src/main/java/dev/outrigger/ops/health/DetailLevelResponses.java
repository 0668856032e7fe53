package dev.outrigger.ops.health;

import dev.outrigger.health.internal.HealthReport;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.shard.ShardCounts;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The responses that show the checks, for one detail level. Reports with the same verdicts share an instance. Each response is renewed
 * on its own, so that a probe does not pay for the others.
 *
 * <p>Safe for use by any thread. If two threads renew a response at once and the older report wins, the next request renews it again.
 */
final class DetailLevelResponses {

    /** How old the uptime and the ages of checks in a response may be. */
    static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private final HealthJson healthJson;
    private final DetailLevel detailLevel;
    private final ProbeResponses.ETags tags;
    private volatile Encoded<CompleteResponse> ready;
    private volatile Encoded<Health> health;

    /**
     * The response of {@code /health}.
     *
     * @param partial the document without the list of shards
     * @param complete the whole response if no shard is open on this node; else empty
     */
    record Health(PartialHealthJson partial, Optional<CompleteResponse> complete) {}

    /** A response that shows a published report at some uptime. */
    private record Encoded<T>(T response, HealthReport published, long uptimeNanos) {

        @SuppressWarnings("ReferenceEquality") // Each publication has its own report.
        boolean shows(HealthReport report) {
            return published == report;
        }

        boolean isCurrent(HealthReport report, long nowNanos) {
            return shows(report) && nowNanos - uptimeNanos < MAX_AGE_NANOS;
        }
    }

    /** Encodes both responses. */
    DetailLevelResponses(
            HealthReport report, HealthJson healthJson, DetailLevel detailLevel, ProbeResponses.ETags tags) {
        this.healthJson = healthJson;
        this.detailLevel = detailLevel;
        this.tags = tags;
        this.ready = new Encoded<>(encodeReady(report), report, report.uptime().toNanos());
        this.health =
                new Encoded<>(encodeHealth(report), report, report.uptime().toNanos());
    }

    private DetailLevelResponses(DetailLevelResponses original, Encoded<CompleteResponse> ready) {
        this.healthJson = original.healthJson;
        this.detailLevel = original.detailLevel;
        this.tags = original.tags;
        this.ready = ready;
        this.health = original.health;
    }

    CompleteResponse ready() {
        return ready.response();
    }

    Health health() {
        return health.response();
    }

    DetailLevelResponses withReadyOf(DetailLevelResponses other) {
        return new DetailLevelResponses(this, other.ready);
    }

    /** Makes {@link #ready()} show a report at an uptime, unless it is current. */
    void renewReady(HealthReport published, long uptimeNanos) {
        Encoded<CompleteResponse> last = ready;
        if (last.isCurrent(published, uptimeNanos)) {
            return;
        }
        HealthReport report = published.at(Duration.ofNanos(uptimeNanos));
        // The problems of a node that is not ready depend on the time too.
        boolean onlyAgesDiffer = last.shows(published) && last.response().status() == 200;
        Optional<byte[]> body =
                onlyAgesDiffer ? CheckJson.replaceAges(last.response().body(), report.checks()) : Optional.empty();
        CompleteResponse response = body.isPresent() ? last.response().withBody(body.get()) : encodeReady(report);
        ready = new Encoded<>(response, published, uptimeNanos);
    }

    /** Makes {@link #health()} show a report at an uptime, unless it is current. */
    void renewHealth(HealthReport published, long uptimeNanos) {
        if (!health.isCurrent(published, uptimeNanos)) {
            health = new Encoded<>(encodeHealth(published.at(Duration.ofNanos(uptimeNanos))), published, uptimeNanos);
        }
    }

    static boolean hasNoShards(HealthReport report) {
        return report.shards().counts().map(ShardCounts::active).equals(Optional.of(0));
    }

    private CompleteResponse encodeReady(HealthReport report) {
        return response(report.isReady(), healthJson.ready(report, detailLevel, report.warnings()), tags.ready());
    }

    private Health encodeHealth(HealthReport report) {
        PartialHealthJson partial = new PartialHealthJson(healthJson.health(report, detailLevel), report.warnings());
        return new Health(
                partial,
                hasNoShards(report)
                        ? Optional.of(response(report.isLive(), partial.withEmptyShards(), tags.health()))
                        : Optional.empty());
    }

    private static CompleteResponse response(boolean ok, byte[] json, VerdictETag tag) {
        return Response.json(ok ? 200 : 503, json).withHeader("Vary", "Accept").withHeader("ETag", tag.headerValue());
    }
}
