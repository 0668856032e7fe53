package dev.outrigger.internal.probe;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.shard.ShardCounts;
import java.nio.IntBuffer;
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
    private volatile Encoded<Ready> ready;
    private volatile Encoded<Health> health;

    /**
     * The response of {@code /health}.
     *
     * @param partial the document without the list of shards
     * @param complete the whole response if no shard is open on this node; else empty
     */
    record Health(PartialHealthJson partial, Optional<CompleteResponse> complete) {}

    /**
     * The response of {@code /ready}.
     *
     * @param encoded its body as it was encoded, perhaps with earlier ages
     * @param ageOffsets where the ages are in that body
     */
    private record Ready(CompleteResponse current, byte[] encoded, int[] ageOffsets) {

        Ready withAgesOf(HealthReport report) {
            byte[] body = CheckJson.withAges(encoded, ageOffsets, report.checks());
            return new Ready(current.withBody(body), encoded, ageOffsets);
        }
    }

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

    private DetailLevelResponses(DetailLevelResponses original, Encoded<Ready> ready) {
        this.healthJson = original.healthJson;
        this.detailLevel = original.detailLevel;
        this.tags = original.tags;
        this.ready = ready;
        this.health = original.health;
    }

    CompleteResponse ready() {
        return ready.response().current();
    }

    Health health() {
        return health.response();
    }

    DetailLevelResponses withReadyOf(DetailLevelResponses other) {
        return new DetailLevelResponses(this, other.ready);
    }

    /** Makes {@link #ready()} show a report at an uptime, unless it is current. */
    void renewReady(HealthReport published, long uptimeNanos) {
        Encoded<Ready> last = ready;
        if (last.isCurrent(published, uptimeNanos)) {
            return;
        }
        HealthReport report = published.at(Duration.ofNanos(uptimeNanos));
        // The problems of a node that is not ready depend on the time too.
        boolean onlyAgesDiffer =
                last.shows(published) && last.response().current().status() == 200;
        Ready response = onlyAgesDiffer ? last.response().withAgesOf(report) : encodeReady(report);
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

    private Ready encodeReady(HealthReport report) {
        IntBuffer ageOffsets = IntBuffer.allocate(2 * report.checks().size());
        byte[] json = healthJson.ready(report, detailLevel, report.warnings(), ageOffsets::put);
        CompleteResponse response = response(report.isReady(), json, tags.ready());
        return new Ready(response, response.body(), ageOffsets.array());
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
