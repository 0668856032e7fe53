package dev.outrigger.internal.probe;

import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Handler;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Operation;
import dev.outrigger.http.Problem;
import dev.outrigger.http.Request;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.internal.cluster.LocalShardObserver;
import dev.outrigger.internal.cluster.MemberDetails;
import dev.outrigger.internal.cluster.MemberProblem;
import dev.outrigger.internal.cluster.MemberSummary;
import dev.outrigger.internal.health.CheckStatus;
import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.json.JsonSchema;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code GET /cluster/summary}, with which the members of a cluster ask each other every 2 seconds. The response is
 * encoded when something has changed. A member that knows it gets 304.
 */
public final class SummaryRoute implements Handler {

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(10).toNanos();

    private static final Operation OPERATION = Operation.of("cluster")
            .details("The members of a cluster call this route. Its fields may change with each version.")
            .header("If-None-Match", JsonSchema.string(), "The ETag of the last response.")
            .responses(200, "The summary.", Response.JSON, MemberSummary.SCHEMA)
            .responses(304, "The summary has not changed.")
            .error(503, "No recent summary is available.");

    private final HealthMonitor monitor;
    private final ProblemTimes times;
    private final LocalShardObserver shards;
    private final Supplier<Optional<Boolean>> shardsAllowRestart;
    private final LongSupplier nanoTime;

    /** Distinguishes the ETags of this process from those of others. */
    private final String process = Long.toHexString(ThreadLocalRandom.current().nextLong());

    /** Written by one publishing thread after the other. */
    private volatile @Nullable Published latest;

    private SummaryRoute(
            HealthMonitor monitor,
            ProblemTimes times,
            LocalShardObserver shards,
            Supplier<Optional<Boolean>> shardsAllowRestart,
            LongSupplier nanoTime) {
        this.monitor = monitor;
        this.times = times;
        this.shards = shards;
        this.shardsAllowRestart = shardsAllowRestart;
        this.nanoTime = nanoTime;
    }

    private record Published(long number, MemberSummary summary, Encoded full, Encoded redacted, long nanos) {}

    private record Encoded(String etag, CompleteResponse response) {

        static Encoded of(MemberSummary summary, String version) {
            String etag = "\"" + version + "\"";
            return new Encoded(etag, Response.json(200, summary.toJson()).withHeader("ETag", etag));
        }
    }

    /**
     * Returns the handler, and subscribes it to the reports of a monitor.
     *
     * @param shards the shards of this node
     * @param shardsAllowRestart whether this node can go down now without risk for a shard, if that is known; must not block
     * @param nanoTime monotonic, in nanoseconds
     */
    public static SummaryRoute of(
            HealthMonitor monitor,
            ProblemTimes times,
            LocalShardObserver shards,
            Supplier<Optional<Boolean>> shardsAllowRestart,
            LongSupplier nanoTime) {
        SummaryRoute route = new SummaryRoute(monitor, times, shards, shardsAllowRestart, nanoTime);
        monitor.addListener(route::publish);
        return route;
    }

    public Route route() {
        return Route.get(MemberSummary.PATH)
                .lane(Lane.LOOP)
                .summary("The health and the shards of this member, for other members")
                .describedBy(OPERATION)
                .handledBy(this);
    }

    /** Returns what this member tells the others; empty before the first report. */
    public Optional<MemberSummary> summary() {
        return Optional.ofNullable(latest).map(Published::summary);
    }

    private void publish(HealthReport report) {
        NodeHealthSummary health = NodeHealthSummary.of(report);
        boolean checksPass = report.checks().stream().allMatch(check -> check.status() == CheckStatus.HEALTHY);
        MemberSummary summary = new MemberSummary(
                health.status(), health.message(), checksPass, shards.latest(report), Optional.of(details(report)));
        Published before = latest;
        if (before != null && before.summary().equals(summary)) {
            latest = new Published(before.number(), summary, before.full(), before.redacted(), nanoTime.getAsLong());
            return;
        }
        long number = before == null ? 0 : before.number() + 1;
        String version = process + "-" + number;
        Encoded full = Encoded.of(summary, version);
        Encoded redacted = report.hasExceptionText() ? Encoded.of(summary.redacted(), version + "-redacted") : full;
        latest = new Published(number, summary, full, redacted, nanoTime.getAsLong());
    }

    private MemberDetails details(HealthReport report) {
        // The start of the node is not slowed down by the texts of problems.
        List<MemberProblem> problems = report.uptime().toSeconds() > 0 ? times.own(report) : List.of();
        return new MemberDetails(
                report.isReady(),
                report.takesTraffic(),
                shards.leading(),
                shardsAllowRestart.get(),
                problems,
                shards.led(report),
                shards.named(report),
                MemberDetails.isFaultExpected(report));
    }

    @Override
    public Response handle(Request request) {
        request.notes().periodic();
        monitor.requestReport(); // The poll of the shards may hang.
        Published current = latest;
        if (current == null || nanoTime.getAsLong() - current.nanos() > MAX_AGE_NANOS) {
            throw Problem.busy(
                            "This member has no recent health report, because it is starting or overloaded. Try again.",
                            1)
                    .asException();
        }
        Encoded shown = request.canSeeExceptions() ? current.full() : current.redacted();
        return request.header("If-None-Match").filter(shown.etag()::equals).isPresent()
                ? Response.empty(304).withHeader("ETag", shown.etag())
                : shown.response();
    }
}
