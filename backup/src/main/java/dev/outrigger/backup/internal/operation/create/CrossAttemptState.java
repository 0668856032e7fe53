package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.format.manifest.ManifestShard;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.format.manifest.TableStatus;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.host.BackupWarning;
import dev.outrigger.backup.internal.host.DetachedSnapshot;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.StaleSnapshotException;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.SnapshotAttempt;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * What a backup keeps from one attempt to the next in the same process: the open snapshots, and what was written from them. So the next
 * attempt writes only the missing shards, and reads nothing back. Used by one thread at a time.
 */
public final class CrossAttemptState implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.backup");

    private final SnapshotSpaceLimit.Share space;
    private final Map<TableName, OpenTable> open = new HashMap<>();
    private final Map<TableName, ManifestTable> completed = new LinkedHashMap<>();
    private final WrittenObjects writtenObjects = new WrittenObjects();
    private final LockWriteSchedule lockSchedule = new LockWriteSchedule();
    private final UnusedLockEntries reservedNames = new UnusedLockEntries();
    private final Set<BackupWarning> warnings = new LinkedHashSet<>();
    private final Set<BackupWarning> memberWarnings = new LinkedHashSet<>();

    private final Map<BackupStatistic, Long> statistics = BackupStatistic.zeros();

    private final Set<SeriesId> joined = new LinkedHashSet<>();

    /** The complete tables for which this backup has written a piece. */
    private final Set<TableName> withOwnPiece = new HashSet<>();

    private EmbeddingBudget budget = new EmbeddingBudget(0);

    /** The series in which all shards so far were written. */
    private Optional<SeriesId> series = Optional.empty();

    /** The tables whose snapshots were requested for the same moment, including those that have failed. */
    private final Set<TableName> together = new LinkedHashSet<>();

    private final Map<TableName, TableException> failed = new HashMap<>();
    private final Set<TableName> retaken = new HashSet<>();

    /**
     * The snapshot of a table that is not complete.
     *
     * @param takenAt when the snapshot was begun
     * @param written the shards that are at the location, by their ids; several threads add to it
     */
    record OpenTable(
            TableSnapshot snapshot, TableWithFiles files, Instant takenAt, Map<Integer, ManifestShard> written) {

        List<ShardWithFiles> missing() {
            return files.shards().stream()
                    .filter(shard -> !written.containsKey(shard.id()))
                    .toList();
        }
    }

    /** Creates an instance that does not limit the disk space of its snapshots. */
    public CrossAttemptState() {
        this(SnapshotSpaceLimit.unlimited());
    }

    public CrossAttemptState(SnapshotSpaceLimit.Share space) {
        this.space = space;
    }

    public SnapshotSpaceLimit.Share space() {
        return space;
    }

    /** Adds work of this node or of a member to a counter. Any thread may call this. */
    public void count(BackupStatistic statistic, long amount) {
        statistics.merge(statistic, amount, Long::sum);
    }

    /** Returns the sums over all attempts with these snapshots. */
    public Map<BackupStatistic, Long> statistics() {
        return Map.copyOf(statistics);
    }

    WrittenObjects writtenObjects() {
        return writtenObjects;
    }

    LockWriteSchedule lockSchedule() {
        return lockSchedule;
    }

    UnusedLockEntries reservedNames() {
        return reservedNames;
    }

    EmbeddingBudget budget() {
        return budget;
    }

    /** Forgets the complete tables that an attempt does not keep, so that no later one takes them over. */
    void retainCompleted(Set<TableName> kept) {
        completed.values().removeIf(table -> table.status() == TableStatus.COMPLETED && !kept.contains(table.name()));
        withOwnPiece.retainAll(kept);
    }

    boolean hasOwnPiece() {
        return !withOwnPiece.isEmpty();
    }

    Optional<SeriesId> series() {
        return series;
    }

    /** Returns each series in which this process may have written pieces. */
    Set<SeriesId> joined() {
        return joined;
    }

    /** Sets the series. If it changes, all tables are written again from new snapshots, so that they can still be from the same moment. */
    void useSeries(Optional<SeriesId> other, int embeddedBytes) {
        if (!other.equals(series)) {
            series = other;
            other.ifPresent(joined::add);
            close();
            budget = new EmbeddingBudget(other.isPresent() ? embeddedBytes : 0);
            completed.clear();
            withOwnPiece.clear();
            together.clear();
            failed.clear();
        }
    }

    /**
     * Takes the snapshots of several tables at the same moment, if the host can. It is not asked once a table is open or complete, since that one
     * is from another moment anyway.
     */
    void openTogether(List<TableName> tables, BackupContext context) throws IOException {
        if (tables.size() > 1 && !context.source().needsOneCut() && open.isEmpty() && completed.isEmpty()) {
            takeTogether(tables, context);
        }
    }

    private void takeTogether(List<TableName> tables, BackupContext context) throws IOException {
        space.awaitRoom();
        Instant now = context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
        Map<TableName, TableSnapshot> taken;
        try {
            taken = HostPauseRecorder.callHost(
                    context.source(), () -> context.source().snapshots(tables));
        } catch (OutOfMemoryError | JobStoppedException e) {
            throw e; // The next attempt can take them together.
        } catch (Exception | Error e) {
            Interrupts.throwIfInterrupted(e);
            LOG.warn(
                    "The application could not take the snapshots of all tables together. Each table gets its own.", e);
            addWarning(BackupWarning.of(Sentences.join(
                    "The tables of this backup are not from the same point in time",
                    TableException.explain("Their snapshots could not be taken together", e))));
            return;
        }
        together.addAll(taken.keySet());
        List<Throwable> failures = new ArrayList<>();
        for (Map.Entry<TableName, TableSnapshot> table : taken.entrySet()) {
            try {
                add(table.getKey(), table.getValue(), now, context.parallelShards());
            } catch (TableException e) {
                failed.put(table.getKey(), e); // Another snapshot would be of another moment.
            } catch (Exception | Error e) {
                LOG.warn("The files of table {} could not be listed; it gets another snapshot", table.getKey(), e);
                failures.add(e);
            }
        }
        for (Throwable failure : failures) { // Throw only after each snapshot is registered or closed.
            Interrupts.throwIfInterrupted(failure);
            if (failure instanceof OutOfMemoryError e) {
                throw e;
            }
        }
    }

    /** Returns the snapshot of a table, which is taken unless that was done before; empty if the table does not exist. */
    Optional<OpenTable> open(TableName table, BackupId backup, BackupContext context) throws Exception {
        if (failed.containsKey(table)) {
            throw failed.get(table);
        }
        if (!open.containsKey(table)) {
            space.awaitRoom();
            Instant now = context.clock().instant().truncatedTo(ChronoUnit.MILLIS);
            Optional<TableSnapshot> snapshot = take(context.source(), table, SnapshotAttempts.next(backup));
            if (snapshot.isPresent()) {
                add(table, snapshot.get(), now, context.parallelShards());
            }
        }
        return Optional.ofNullable(open.get(table));
    }

    private static Optional<TableSnapshot> take(BackupSource source, TableName table, SnapshotAttempt attempt)
            throws Exception {
        return HostPauseRecorder.callHost(source, () -> {
            if (source.needsOneCut()) {
                source.takeCut(table, attempt);
            }
            return source.snapshot(table, attempt);
        });
    }

    private void add(TableName table, TableSnapshot snapshot, Instant takenAt, int parallelShards) throws Exception {
        try {
            TableWithFiles files = TableWithFiles.of(table, snapshot, parallelShards);
            space.add(snapshot, files.bytes());
            open.put(table, new OpenTable(snapshot, files, takenAt, new ConcurrentHashMap<>()));
        } finally {
            if (!open.containsKey(table)) {
                space.close(snapshot);
            }
        }
    }

    /** Remembers that a snapshot must not be read again, in case the attempt ends before it is replaced. */
    void markStale(TableName table, StaleSnapshotException reason) {
        failed.put(table, reason);
    }

    boolean canRetake(TableName table) {
        return !retaken.contains(table);
    }

    /** Replaces a stale snapshot, and all that were taken with it. Returns their tables, which must be written again. */
    List<TableName> retake(TableName stale, BackupContext context) throws IOException {
        TableLayout layout = TableLayout.of(context.source());
        List<TableName> tables = together.contains(stale)
                ? together.stream()
                        .filter(other -> other.equals(stale) || layout.shareMoment(stale, other))
                        .sorted()
                        .toList()
                : List.of(stale);
        for (TableName table : tables) {
            closeSnapshot(table);
            failed.remove(table);
            completed.remove(table);
            withOwnPiece.remove(table);
            retaken.add(table);
        }
        if (tables.size() > 1) {
            takeTogether(tables, context);
        }
        return tables;
    }

    /** Adds a warning for the result of the job. Returns false if it was added before. */
    boolean addWarning(BackupWarning warning) {
        return warnings.add(warning);
    }

    /** Like {@link #addWarning}, for what a member reports about itself. */
    boolean addMemberWarning(BackupWarning warning) {
        return memberWarnings.add(warning);
    }

    /** Those of members come last, since a result shows only the first, and many members must not hide a warning about the data. */
    List<BackupWarning> warnings() {
        return Stream.concat(warnings.stream(), memberWarnings.stream()).toList();
    }

    /** Returns the open snapshots. */
    List<TableWithFiles> listed() {
        return open.values().stream().map(OpenTable::files).toList();
    }

    /** Returns the ids of the shards in the snapshot of a table; none if it is not open. */
    List<Integer> shards(TableName table) {
        return Stream.ofNullable(open.get(table))
                .flatMap(snapshot -> snapshot.files().shards().stream())
                .map(ShardWithFiles::id)
                .toList();
    }

    /** Returns the snapshot of a table if it is open. */
    Optional<OpenTable> find(TableName table) {
        return Optional.ofNullable(open.get(table));
    }

    /** Tells whether a table has an open snapshot that may keep its engine paused, or block the host's next one. */
    boolean mayHoldHost(TableName table) {
        return find(table)
                .filter(found -> !(found.snapshot() instanceof DetachedSnapshot))
                .isPresent();
    }

    private void closeSnapshot(TableName table) {
        Optional.ofNullable(open.remove(table)).ifPresent(closed -> space.close(closed.snapshot()));
    }

    /** Closes the snapshot of a table that is complete or has failed. */
    void close(ManifestTable table) {
        completed.put(table.name(), table);
        if (table.shards().stream().anyMatch(ManifestShard::hasAddedPieces)) {
            withOwnPiece.add(table.name());
        }
        closeSnapshot(table.name());
    }

    /** Returns a table if an attempt in this process has completed it, so that its files need not be read. */
    Optional<ManifestTable> completed(TableName table) {
        return Optional.ofNullable(completed.get(table)).filter(found -> found.status() == TableStatus.COMPLETED);
    }

    /** Closes all snapshots. */
    @Override
    public void close() {
        open.values().forEach(table -> space.close(table.snapshot()));
        open.clear();
        space.leave();
    }
}
