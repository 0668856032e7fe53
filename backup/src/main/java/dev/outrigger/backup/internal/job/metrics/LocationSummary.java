package dev.outrigger.backup.internal.job.metrics;

import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.format.names.WriterName;
import dev.outrigger.backup.internal.repository.CompletedTestRestore;
import dev.outrigger.backup.internal.repository.VerificationResult;
import dev.outrigger.backup.internal.repository.retention.BackupTotals;
import dev.outrigger.backup.internal.repository.retention.BackupTotals.Group;
import dev.outrigger.backup.internal.repository.retention.BackupTotals.Total;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** What this node has last found out about the backups at one location. Safe for use by many threads. */
public final class LocationSummary {

    /** A small backup does not tell how long a much larger one takes. */
    private static final long MAX_RATIO = 100;

    /** Only damaged backups. */
    private final Map<BackupId, FileCounts> damaged = new HashMap<>(); // guarded by this

    /** The backups of this node's writer as of the last job, all others as of the last cleanup. */
    private Map<Group, Total> totals = Map.of(); // guarded by this

    /** As of the last sweep or count of each series that has pieces. */
    private final Map<SeriesId, Long> pieceBytes = new HashMap<>(); // guarded by this

    private boolean knowsAllSeries; // guarded by this
    private Optional<ReadRate> readRate = Optional.empty(); // guarded by this
    private volatile Optional<CompletedTestRestore> testRestore = Optional.empty();
    private volatile Duration longestRestore = Duration.ZERO;
    private volatile long orphans;
    private final AtomicLong changes = new AtomicLong();

    record FileCounts(long missing, long corrupt) {

        private static FileCounts of(VerificationResult result) {
            return new FileCounts(result.missing(), result.corrupt());
        }

        private FileCounts max(FileCounts other) {
            return new FileCounts(Math.max(missing, other.missing), Math.max(corrupt, other.corrupt));
        }
    }

    /** @param isRestore whether the data was also written, as in a restore */
    private record ReadRate(long bytes, Duration duration, boolean isRestore) {}

    /** Replaces what is known about the damage of one backup. */
    public synchronized void recordVerified(VerificationResult result) {
        if (result.isFine()) {
            damaged.remove(result.id());
        } else {
            damaged.put(result.id(), FileCounts.of(result));
        }
    }

    /** Replaces what is known about the damage of all backups, and so forgets those that other nodes have deleted. */
    public synchronized void recordAllVerified(List<VerificationResult> results, List<BackupId> unread) {
        damaged.keySet().retainAll(Set.copyOf(unread));
        results.forEach(this::recordVerified);
    }

    /** Adds damage that a restore has found. It may be a part of what is known already. */
    public synchronized void recordDamage(VerificationResult result) {
        damaged.merge(result.id(), FileCounts.of(result), FileCounts::max);
        recordChange();
    }

    public synchronized void recordDeleted(BackupId id) {
        damaged.remove(id);
    }

    /** Records what a cleanup has found. */
    public synchronized void recordCleanup(BackupTotals all, long orphanFiles) {
        totals = all.get();
        orphans = orphanFiles;
    }

    /** Records that a job may have changed which backups exist, or which of them are good. */
    public void recordChange() {
        changes.incrementAndGet();
    }

    /** Returns how often {@link #recordChange} was called. */
    public long changes() {
        return changes.get();
    }

    /** Records the backups of one writer, and keeps what is known of others. */
    public synchronized void recordBackups(WriterName writer, BackupTotals own) {
        own.addOthers(writer, totals);
        totals = own.get();
    }

    /** Records what sweeps have left of some series, and keeps what is known of others. */
    public synchronized void recordPieces(Map<SeriesId, Long> left) {
        pieceBytes.putAll(left);
        pieceBytes.values().removeIf(bytes -> bytes == 0);
    }

    /** Records what cleanups have left of all series, and so forgets those that other nodes have removed. */
    public synchronized void recordAllPieces(Map<SeriesId, Long> left) {
        knowsAllSeries = true;
        pieceBytes.clear();
        recordPieces(left);
    }

    /** Records for how long the oldest restore has used a backup. */
    public void recordLongestRestore(Duration age) {
        longestRestore = age;
    }

    public void recordTestRestore(CompletedTestRestore last) {
        testRestore = Optional.of(last);
    }

    /**
     * Records how fast a job has read. Only another restore replaces the measurement of a restore.
     *
     * @param bytes after unpacking
     */
    public synchronized void recordRead(long bytes, Duration duration, boolean isRestore) {
        if (bytes > 0 && (isRestore || readRate.filter(ReadRate::isRestore).isEmpty())) {
            readRate = Optional.of(new ReadRate(bytes, duration, isRestore));
        }
    }

    /** Estimates how long it takes to restore so many bytes; empty if nothing comparable was measured. */
    public synchronized Optional<Duration> estimateRestore(long bytes) {
        return readRate.filter(measured -> bytes / MAX_RATIO <= measured.bytes())
                .map(measured -> Duration.ofMillis(
                        Math.round((double) measured.duration().toMillis() / measured.bytes() * bytes)));
    }

    synchronized List<FileCounts> damaged() {
        return List.copyOf(damaged.values());
    }

    synchronized Map<Group, Total> totals() {
        return totals;
    }

    /** Returns empty until a cleanup has counted all series. */
    synchronized Optional<Long> pieceBytes() {
        return knowsAllSeries ? Optional.of(pieceBytes.values().stream().reduce(0L, Long::sum)) : Optional.empty();
    }

    Optional<CompletedTestRestore> testRestore() {
        return testRestore;
    }

    Duration longestRestore() {
        return longestRestore;
    }

    long orphans() {
        return orphans;
    }
}
