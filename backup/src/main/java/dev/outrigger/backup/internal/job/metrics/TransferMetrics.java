package dev.outrigger.backup.internal.job.metrics;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Metrics of backups or of restores since the start of the process. Safe for use by many threads. */
public final class TransferMetrics {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final double MILLIS = 1_000;
    private static final long NEVER = 0;

    private final InstantSource clock;
    private final LongAdder bytes = new LongAdder();
    private final Map<JobOutcome, Long> ended = new ConcurrentHashMap<>();
    private final AtomicLong lastSuccessMillis = new AtomicLong(NEVER);
    private final AtomicLong lastDurationMillis = new AtomicLong();

    TransferMetrics(InstantSource clock) {
        this.clock = clock;
    }

    public void transferred(long more) {
        bytes.add(more);
    }

    public void recordEnd(JobOutcome outcome, Instant requestedAt) {
        count(outcome);
        updateLast(outcome, requestedAt, clock.instant());
    }

    /** Counts a job that cannot be the last success. */
    void count(JobOutcome outcome) {
        ended.merge(outcome, 1L, Long::sum);
    }

    /** Records the end of a job of an earlier process, which is not counted. */
    void recordEarlierEnd(JobOutcome outcome, Job job) {
        updateLast(outcome, job.createdAt(), endOf(job));
    }

    /** Passes on the jobs that have a result, in the order in which they have ended. */
    void replay(Stream<Job> jobs, Consumer<Job> reader) {
        // The last job sets the metrics. Jobs that end in the future go first, since their clock was wrong.
        Instant now = clock.instant();
        jobs.filter(job -> job.result().json().isPresent())
                .sorted(Comparator.comparing((Job job) -> !endOf(job).isAfter(now))
                        .thenComparing(TransferMetrics::endOf))
                .forEach(job -> {
                    try {
                        reader.accept(job);
                    } catch (RuntimeException e) {
                        LOG.warn("The result of {} cannot be read", job, e);
                    }
                });
    }

    private static Instant endOf(Job job) {
        return job.finishedAt().orElse(job.updatedAt());
    }

    private void updateLast(JobOutcome outcome, Instant requestedAt, Instant at) {
        if (outcome == JobOutcome.COMPLETED) {
            lastSuccessMillis.set(at.toEpochMilli());
            lastDurationMillis.set(Math.max(0, at.toEpochMilli() - requestedAt.toEpochMilli()));
        }
    }

    /** Returns how long ago the last job succeeded. */
    Optional<Duration> lastSuccess() {
        long millis = lastSuccessMillis.get();
        return millis == NEVER
                ? Optional.empty()
                : Optional.of(Duration.between(Instant.ofEpochMilli(millis), clock.instant()));
    }

    /** Returns 0 for a time in the future. Such a time comes from a wrong clock, and would hide that later backups fail. */
    private double lastSuccessSeconds(Optional<Instant> ofOtherMember) {
        long own = lastSuccessMillis.get();
        long other = ofOtherMember.map(Instant::toEpochMilli).orElse(NEVER);
        long now = clock.millis();
        return Math.max(own > now ? NEVER : own, other > now ? NEVER : other) / MILLIS;
    }

    /**
     * Returns the metric families.
     *
     * @param prefix begins the metric names, such as {@code outrigger_backup}
     * @param what describes the jobs, such as {@code backups}
     * @param bytesHelp says which bytes they count
     * @param ofOtherMember returns the end of a later success than this node's jobs have had
     */
    List<MetricFamily> families(
            String prefix, String what, String bytesHelp, Supplier<Optional<Instant>> ofOtherMember) {
        return List.of(
                MetricFamily.counter(prefix + "_bytes_total", bytesHelp, bytes::sum),
                MetricFamily.ofEach(
                        MetricType.COUNTER,
                        prefix + "_ended_total",
                        "Ended " + what + ", by status.",
                        () -> List.of(JobOutcome.values()),
                        outcome -> Labels.of("status", outcome.label()),
                        outcome -> ended.getOrDefault(outcome, 0L)),
                MetricFamily.gauge(
                        prefix + "_last_success_timestamp_seconds",
                        "End time of the latest of the completed " + what + "; 0 if this node knows none.",
                        () -> lastSuccessSeconds(ofOtherMember.get())),
                MetricFamily.gauge(
                        prefix + "_last_duration_seconds",
                        "Duration of the latest of the completed " + what + ", from request to end.",
                        () -> lastDurationMillis.get() / MILLIS));
    }
}
