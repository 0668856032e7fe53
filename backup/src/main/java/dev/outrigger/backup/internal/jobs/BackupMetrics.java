package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.maintenance.BackupTotals;
import dev.outrigger.backup.internal.maintenance.BackupTotals.Group;
import dev.outrigger.backup.internal.maintenance.BackupTotals.Total;
import dev.outrigger.backup.internal.names.WriterName;
import dev.outrigger.backup.internal.task.TaskQueue;
import dev.outrigger.backup.store.Location;
import dev.outrigger.log.Log;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.task.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Metrics of backups and restores. Safe for use by many threads. */
public final class BackupMetrics {

    private static final Log LOG = Log.of("outrigger.backup");

    private final TransferMetrics backup;
    private final TransferMetrics restore;
    private final LongAdder abortedUploads = new LongAdder();

    /** The result of the last garbage collection at each location. */
    private final Map<Location, Long> orphans = new ConcurrentHashMap<>();

    private final Map<Location, Duration> longestRestores = new ConcurrentHashMap<>();

    /** The backups at each location: those of this node's writer as of the last job, all others as of the last garbage collection. */
    private final Map<Location, Map<Group, Total>> backups = new ConcurrentHashMap<>();

    private final DamageMetrics damage = new DamageMetrics();
    private final RehearsalMetrics rehearsals = new RehearsalMetrics();

    public BackupMetrics(InstantSource clock) {
        this.backup = new TransferMetrics(clock);
        this.restore = new TransferMetrics(clock);
    }

    public TransferMetrics backup() {
        return backup;
    }

    public TransferMetrics restore() {
        return restore;
    }

    public DamageMetrics damage() {
        return damage;
    }

    RehearsalMetrics rehearsals() {
        return rehearsals;
    }

    /** Reads the recorded jobs of earlier processes, so that the time of the last backup is known after a restart. */
    public void readHistory(TaskQueue queue) {
        backup.readHistory(queue.tasks(BackupTask.TYPE));
        restore.readHistory(queue.tasks(RestoreTask.TYPE));
    }

    void recordGc(Location location, long uploads, long orphanFiles) {
        abortedUploads.add(uploads);
        orphans.put(location, orphanFiles);
    }

    /** Records for how long the oldest restore has used a backup at a location. */
    void recordLongestRestore(Location location, Duration age) {
        longestRestores.put(location, age);
    }

    void recordBackups(Location location, BackupTotals totals) {
        backups.put(location, totals.get());
    }

    /** Records the backups of one writer, and keeps what is known of others. */
    void recordBackups(Location location, WriterName writer, BackupTotals totals) {
        backups.compute(location, (any, earlier) -> {
            totals.addOthers(writer, earlier == null ? Map.of() : earlier);
            return totals.get();
        });
    }

    /** Returns the backups of each writer and rule at all locations. */
    private List<Map.Entry<Group, Total>> groupTotals() {
        Map<Group, Total> sums =
                new TreeMap<>(Comparator.comparing(Group::writer).thenComparing(Group::rule));
        backups.values().forEach(totals -> totals.forEach((group, total) -> sums.merge(group, total, Total::plus)));
        return List.copyOf(sums.entrySet());
    }

    private static Labels labels(Map.Entry<Group, Total> group) {
        return Labels.of(
                "writer", group.getKey().writer(), "rule", group.getKey().rule());
    }

    /**
     * Describes the last backup for people.
     *
     * @param failures of {@link LatestBackups#describeFailures}
     */
    public String lastBackup(Optional<String> failures) {
        String good = backup.lastSuccess()
                .map(age -> "the last one that this node remembers was completed " + ago(age))
                .orElse("this node remembers none that was completed");
        return good
                + failures.map(text -> "; " + text).orElse("")
                + (damage.backups() > 0 ? "; damaged backups: " + damage.backups() : "");
    }

    private static String ago(Duration age) {
        if (age.toHours() == 0) {
            return Math.max(0, age.toMinutes()) + " min ago";
        }
        return age.isNegative() ? "in the future: a clock is or was wrong" : age.toHours() + " h ago";
    }

    /** Returns the metrics of backups and restores, whose names begin with a prefix. */
    public MetricsSource metrics(String prefix, LatestBackups latest) {
        List<MetricFamily> families = new ArrayList<>(backup.families(prefix + "_backup", "backups"));
        families.addAll(restore.families(prefix + "_restore", "restores"));
        families.add(latest.metric(prefix + "_backup_latest_failure_timestamp_seconds"));
        families.add(damage.family(prefix + "_backup_shards"));
        families.addAll(rehearsals.families(prefix + "_backup"));
        families.add(MetricFamily.counter(
                prefix + "_backup_aborted_uploads_total",
                "Incomplete uploads that were removed.",
                abortedUploads::sum));
        families.add(MetricFamily.gauge(
                prefix + "_backup_orphans",
                "Backup files that belong to no backup, as of the last garbage collection.",
                () -> orphans.values().stream().mapToLong(Long::longValue).sum()));
        families.add(MetricFamily.gauge(
                prefix + "_backup_oldest_restore_seconds",
                "Age of the oldest restore of any node that still uses a backup, as of the last garbage collection.",
                () -> longestRestores.values().stream()
                        .mapToLong(Duration::toSeconds)
                        .max()
                        .orElse(0)));
        families.add(MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_backup_stored",
                "Backups at the locations of this node, as of its last retention or garbage collection job.",
                this::groupTotals,
                BackupMetrics::labels,
                group -> group.getValue().backups()));
        families.add(MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_backup_stored_bytes",
                "Size of the backups at the locations of this node, as of its last retention or garbage collection job.",
                this::groupTotals,
                BackupMetrics::labels,
                group -> group.getValue().bytes()));
        return MetricsSource.of("backup", families);
    }

    /** Metrics of backups or of restores since the start of the process. Safe for use by many threads. */
    public static final class TransferMetrics {

        private static final double MILLIS = 1_000;
        private static final long NEVER = 0;

        private final InstantSource clock;
        private final LongAdder bytes = new LongAdder();
        private final List<StatusCounter> statusCounters = Stream.of("completed", "partial", "failed")
                .map(status -> new StatusCounter(status, Labels.of("status", status), new LongAdder()))
                .toList();
        private final AtomicLong lastSuccessMillis = new AtomicLong(NEVER);
        private final AtomicLong lastDurationMillis = new AtomicLong();

        TransferMetrics(InstantSource clock) {
            this.clock = clock;
        }

        /** Counts the jobs that ended with a status. */
        private record StatusCounter(String status, Labels labels, LongAdder count) {}

        public void transferred(long more) {
            bytes.add(more);
        }

        /**
         * Records the end of a job.
         *
         * @param status {@code completed}, {@code partial} or {@code failed}
         * @param requestedAt when the job was requested
         */
        public void recordEnd(String status, Instant requestedAt) {
            statusCounters.stream()
                    .filter(known -> known.status().equals(status))
                    .forEach(known -> known.count().increment());
            updateLast(status, requestedAt, clock.instant());
        }

        /** Reads the jobs of earlier processes, which are not counted. */
        private void readHistory(Stream<Task> jobs) {
            // The last one counts. A time in the future comes from a clock that was wrong once, and must not be it.
            Instant now = clock.instant();
            jobs.filter(job -> job.result().json().isPresent())
                    .sorted(Comparator.comparing((Task job) -> !endOf(job).isAfter(now))
                            .thenComparing(TransferMetrics::endOf))
                    .forEach(job -> {
                        try {
                            String status = job.result().object().orElseThrow().string("status");
                            updateLast(status, job.createdAt(), endOf(job));
                        } catch (RuntimeException e) {
                            LOG.warn("The result of {} cannot be read", job, e);
                        }
                    });
        }

        private static Instant endOf(Task job) {
            return job.finishedAt().orElse(job.updatedAt());
        }

        private void updateLast(String status, Instant requestedAt, Instant at) {
            if (status.equals("completed")) {
                lastSuccessMillis.set(at.toEpochMilli());
                lastDurationMillis.set(Math.max(0, at.toEpochMilli() - requestedAt.toEpochMilli()));
            }
        }

        /** Returns how long ago the last job succeeded. */
        private Optional<Duration> lastSuccess() {
            long millis = lastSuccessMillis.get();
            return millis == NEVER
                    ? Optional.empty()
                    : Optional.of(Duration.between(Instant.ofEpochMilli(millis), clock.instant()));
        }

        /** A time in the future comes from a clock that was wrong. It counts as none, or it would hide that later backups fail. */
        private double lastSuccessSeconds() {
            long millis = lastSuccessMillis.get();
            return millis > clock.millis() ? NEVER : millis / MILLIS;
        }

        /**
         * Returns the metric families.
         *
         * @param prefix of the metric names, such as {@code outrigger_backup}
         * @param what describes the jobs, such as {@code backups}
         */
        List<MetricFamily> families(String prefix, String what) {
            return List.of(
                    MetricFamily.counter(prefix + "_bytes_total", "Bytes transferred by " + what + ".", bytes::sum),
                    MetricFamily.ofEach(
                            MetricType.COUNTER,
                            prefix + "_ended_total",
                            "Ended " + what + ", by status.",
                            () -> statusCounters,
                            StatusCounter::labels,
                            each -> each.count().sum()),
                    MetricFamily.gauge(
                            prefix + "_last_success_timestamp_seconds",
                            "End time of the latest of the completed " + what + "; 0 if this node knows none.",
                            this::lastSuccessSeconds),
                    MetricFamily.gauge(
                            prefix + "_last_duration_seconds",
                            "Duration of the latest of the completed " + what + ", from request to end.",
                            () -> lastDurationMillis.get() / MILLIS));
        }
    }
}
