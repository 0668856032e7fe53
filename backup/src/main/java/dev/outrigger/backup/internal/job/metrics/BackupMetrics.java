package dev.outrigger.backup.internal.job.metrics;

import dev.outrigger.backup.internal.context.JobOutcome;
import dev.outrigger.backup.internal.format.manifest.IncrementalSummary;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.result.BackupResult;
import dev.outrigger.backup.internal.job.result.RestoreResult;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.repository.CompletedTestRestore;
import dev.outrigger.backup.internal.repository.DamagedFileState;
import dev.outrigger.backup.internal.repository.retention.BackupTotals.Group;
import dev.outrigger.backup.internal.repository.retention.BackupTotals.Total;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.metrics.Labels;
import dev.outrigger.metrics.MetricFamily;
import dev.outrigger.metrics.MetricType;
import dev.outrigger.metrics.MetricsSource;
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
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Metrics of backups and restores. Safe for use by many threads. */
public final class BackupMetrics {

    private static final double MILLIS = 1_000;

    private final InstantSource clock;
    private final Instant startedAt;
    private final TransferMetrics backup;
    private final TransferMetrics restore;
    private final LongAdder skippedBytes = new LongAdder();
    private final LongAdder abortedUploads = new LongAdder();

    private final LongAdder failedTestRestores = new LongAdder();
    private final Map<Location, LocationSummary> locations = new ConcurrentHashMap<>();

    /** The last incremental backup at each location. Only the location of a policy has such backups, so the map stays small. */
    private final Map<String, IncrementalSummary> lastIncrements = new ConcurrentSkipListMap<>();

    /** The time until which the last completed backup in a bucket is locked. */
    private volatile Optional<Instant> lockedUntil = Optional.empty();

    public BackupMetrics(InstantSource clock) {
        this.clock = clock;
        this.startedAt = clock.instant();
        this.backup = new TransferMetrics(clock);
        this.restore = new TransferMetrics(clock);
    }

    public TransferMetrics backup() {
        return backup;
    }

    public TransferMetrics restore() {
        return restore;
    }

    public LocationSummary at(Location location) {
        return locations.computeIfAbsent(location, any -> new LocationSummary());
    }

    public void recordSkipped(long bytes) {
        skippedBytes.add(bytes);
    }

    public void recordFailedTestRestore() {
        failedTestRestores.increment();
    }

    /** Reads the recorded jobs of earlier processes, so that the time of the last backup is known after a restart. */
    public void readHistory(Stream<Job> backups, Stream<Job> restores) {
        backup.replay(backups, job -> {
            BackupResult result = BackupResult.read(job.result()).orElseThrow();
            BackupRequest request = job.input(BackupRequest.class).orElseThrow();
            if (request.tables().isEmpty()) {
                backup.recordEarlierEnd(result.tables().outcome(), job);
            }
            recordResult(request, result);
        });
        restore.replay(restores, job -> {
            RestoreResult result = RestoreResult.read(job.result()).orElseThrow();
            restore.recordEarlierEnd(result.tables().outcome(), job);
        });
    }

    /** Records the end of a backup. One of selected tables is not the last success, since that would hide how old the copies of the others are. */
    public void recordBackup(BackupRequest request, BackupResult result, Instant requestedAt) {
        if (request.tables().isEmpty()) {
            backup.recordEnd(result.tables().outcome(), requestedAt);
        } else {
            backup.count(result.tables().outcome());
        }
        recordResult(request, result);
    }

    /** Records until when a backup is locked, and what it has added. Only completed backups count. */
    private void recordResult(BackupRequest request, BackupResult result) {
        Location location = request.location();
        if (result.tables().outcome() != JobOutcome.COMPLETED) {
            return;
        }
        result.increment().ifPresent(last -> lastIncrements.put(location.toString(), last));
        // A directory has no Object Lock, so a backup there must not reset the time that is known for a bucket.
        if (location instanceof S3Location && request.tables().isEmpty()) {
            lockedUntil = result.lockedUntil();
        }
    }

    public void recordAbortedUploads(long uploads) {
        abortedUploads.add(uploads);
    }

    /** Returns the backups of each writer and rule at all locations. */
    private List<Map.Entry<Group, Total>> groupTotals() {
        Map<Group, Total> sums =
                new TreeMap<>(Comparator.comparing(Group::writer).thenComparing(Group::rule));
        summaries()
                .forEach(summary -> summary.totals().forEach((group, total) -> sums.merge(group, total, Total::plus)));
        return List.copyOf(sums.entrySet());
    }

    private static Labels labels(Map.Entry<Group, Total> group) {
        return Labels.of(
                "writer", group.getKey().writer(), "rule", group.getKey().rule());
    }

    /**
     * Describes the last backup for people. Without the record of a job, it tells what else the node knows of backups.
     *
     * @param ofOtherMember the end of a later backup than this node's jobs have made
     */
    public String lastBackup(WriterName writer, boolean restoredByTool, Optional<Instant> ofOtherMember) {
        String good = ofOtherMember
                .map(end ->
                        "the last backup of the cluster was completed " + ago(Duration.between(end, clock.instant())))
                .or(() -> backup.lastSuccess()
                        .map(age -> "the last backup recorded on this node was completed " + ago(age)))
                .or(() -> describeStored(writer))
                .orElse(
                        restoredByTool
                                ? "the backup tool has restored a backup, and this node knows no newer one"
                                : "no completed backup is recorded on this node");
        long damaged = damaged().count();
        return good + (damaged > 0 ? "; damaged backups: " + damaged : "");
    }

    private Optional<String> describeStored(WriterName writer) {
        return groupTotals().stream()
                .filter(group -> group.getKey().writer().equals(writer.value()))
                .map(group -> group.getValue().backups())
                .reduce(Long::sum)
                .map(count -> "the last cleanup found " + count + (count == 1 ? " backup" : " backups")
                        + " of this node's writer");
    }

    private static String ago(Duration age) {
        if (age.toHours() == 0) {
            return Math.max(0, age.toMinutes()) + " min ago";
        }
        return age.isNegative() ? "in the future: a clock is or was wrong" : age.toHours() + " h ago";
    }

    /**
     * Returns the metrics of backups and restores, whose names begin with a prefix.
     *
     * @param ofOtherMember returns the end of a later backup than this node's jobs have made
     * @param latestFailure creates the metric of the latest backup from its name
     * @param expectedRuns creates the metric of the schedules from its name
     */
    public MetricsSource metrics(
            String prefix,
            WriterName writer,
            Supplier<Optional<Instant>> ofOtherMember,
            Function<String, MetricFamily> latestFailure,
            Function<String, MetricFamily> expectedRuns) {
        List<MetricFamily> families = new ArrayList<>(backup.families(
                prefix + "_backup",
                "backups",
                "Bytes that backups have read, before compression, changed or not.",
                ofOtherMember));
        families.add(MetricFamily.counter(
                prefix + "_backup_skipped_bytes_total",
                "Bytes of immutable files that backups have not read again.",
                skippedBytes::sum));
        families.addAll(
                restore.families(prefix + "_restore", "restores", "Bytes transferred by restores.", Optional::empty));
        families.add(latestFailure.apply(prefix + "_backup_latest_failure_timestamp_seconds"));
        families.add(expectedRuns.apply(prefix + "_backup_expected_timestamp_seconds"));
        families.add(writerStart(prefix, writer));
        families.add(MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_backup_shards",
                "Backup files that were missing or corrupt when they were last read.",
                () -> List.of(DamagedFileState.values()),
                state -> Labels.of("state", state.label()),
                state -> damaged()
                        .mapToLong(files -> state == DamagedFileState.MISSING ? files.missing() : files.corrupt())
                        .sum()));
        families.add(MetricFamily.gauge(
                prefix + "_backup_locked_until_timestamp_seconds",
                "Time until which Object Lock protects the last completed backup in a bucket; 0 if it does not, or this node knows none.",
                () -> lockedUntil.map(Instant::getEpochSecond).orElse(0L)));
        families.addAll(testRestoreFamilies(prefix + "_backup"));
        families.add(MetricFamily.counter(
                prefix + "_backup_aborted_uploads_total",
                "Incomplete uploads that were removed.",
                abortedUploads::sum));
        families.addAll(cleanupFamilies(prefix));
        families.addAll(incrementalFamilies(prefix));
        return MetricsSource.of("backup", families);
    }

    /** Returns what the last cleanup has found at the locations. */
    private List<MetricFamily> cleanupFamilies(String prefix) {
        List<MetricFamily> families = new ArrayList<>();
        families.add(MetricFamily.gauge(
                prefix + "_backup_orphans",
                "Backup files that belong to no backup, as of the last cleanup.",
                () -> summaries().mapToLong(LocationSummary::orphans).sum()));
        families.add(MetricFamily.gauge(
                prefix + "_backup_oldest_restore_seconds",
                "Age of the oldest restore of any node that still uses a backup, as of the last cleanup.",
                () -> summaries()
                        .mapToLong(summary -> summary.longestRestore().toSeconds())
                        .max()
                        .orElse(0)));
        families.add(MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_backup_stored",
                "Backups at the locations of this node, as of its last cleanup.",
                this::groupTotals,
                BackupMetrics::labels,
                group -> group.getValue().backups()));
        families.add(MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_backup_stored_bytes",
                "Size of the backups at the locations of this node without their pieces, as of its last cleanup.",
                this::groupTotals,
                BackupMetrics::labels,
                group -> group.getValue().bytes()));
        return families;
    }

    private MetricFamily writerStart(String prefix, WriterName writer) {
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_backup_writer_start_timestamp_seconds",
                "Time at which this node has started, with the name of its writer.",
                () -> List.of(writer),
                name -> Labels.of("writer", name.value()),
                name -> startedAt.getEpochSecond());
    }

    private List<MetricFamily> incrementalFamilies(String prefix) {
        List<MetricFamily> families = new ArrayList<>();
        families.add(MetricFamily.ofEach(
                MetricType.GAUGE,
                prefix + "_backup_piece_bytes",
                "Size of the pieces of incremental backups at the locations of this node, as of its last count.",
                () -> summaries().flatMap(summary -> summary.pieceBytes().stream()).reduce(Long::sum).stream()
                        .toList(),
                bytes -> Labels.none(),
                bytes -> bytes));
        families.add(ofLastIncrements(
                prefix + "_backup_last_incremental_added_bytes",
                "Bytes that the last completed incremental backup at a location has written.",
                IncrementalSummary::addedBytes));
        families.add(ofLastIncrements(
                prefix + "_backup_last_incremental_size_bytes",
                "Bytes that a restore of the last completed incremental backup at a location downloads.",
                IncrementalSummary::sizeBytes));
        return families;
    }

    private MetricFamily ofLastIncrements(String name, String help, ToLongFunction<IncrementalSummary> bytes) {
        return MetricFamily.ofEach(
                MetricType.GAUGE,
                name,
                help,
                () -> List.copyOf(lastIncrements.entrySet()),
                last -> Labels.of("location", last.getKey()),
                last -> bytes.applyAsLong(last.getValue()));
    }

    private List<MetricFamily> testRestoreFamilies(String prefix) {
        return List.of(
                MetricFamily.gauge(
                        prefix + "_proven_timestamp_seconds",
                        "Time of the last successful test restore; 0 if there was none.",
                        () -> ofLastTestRestore(last -> last.provenAt().toEpochMilli())),
                MetricFamily.gauge(
                        prefix + "_proven_duration_seconds",
                        "Duration of the last successful test restore: the recovery time.",
                        () -> ofLastTestRestore(last -> last.duration().toMillis())),
                MetricFamily.gauge(
                        prefix + "_proven_data_timestamp_seconds",
                        "Start time of the backup in the last successful test restore: the recovery point.",
                        () -> ofLastTestRestore(last -> last.dataTime().toEpochMilli())),
                MetricFamily.counter(
                        prefix + "_prove_failures_total", "Failed test restores.", failedTestRestores::sum));
    }

    /** Returns a time or a duration of the last test restore, in seconds; 0 if there was none. */
    private double ofLastTestRestore(ToLongFunction<CompletedTestRestore> millis) {
        return summaries()
                .flatMap(summary -> summary.testRestore().stream())
                .max(Comparator.comparing(CompletedTestRestore::provenAt))
                .map(last -> millis.applyAsLong(last) / MILLIS)
                .orElse(0.0);
    }

    /** Returns the counts of each damaged backup. */
    private Stream<LocationSummary.FileCounts> damaged() {
        return summaries().flatMap(summary -> summary.damaged().stream());
    }

    private Stream<LocationSummary> summaries() {
        return locations.values().stream();
    }
}
