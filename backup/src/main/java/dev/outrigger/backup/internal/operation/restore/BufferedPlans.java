package dev.outrigger.backup.internal.operation.restore;

import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget.Staging;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * The plans as the steps of one member read and change them. Each read and each write has the size of the whole plan, so many tables share them.
 *
 * <ul>
 *   <li>The outcome of a step is {@linkplain #record buffered} until the next write. A crash before that only makes the member repeat the step.
 *   <li>A read is shared for {@link #INTERVAL}. It may lack what other members have done since, as any read may after a pause. It never lacks
 *       what this member has done with the table, for any restore, since the rules of the protocol rest on that.
 * </ul>
 *
 * <p>Safe for use by many threads, but only one at a time for each table of a restore.
 */
public final class BufferedPlans {

    /** How long a read is shared, and the least time between two writes that {@link #record} causes. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private final RestorePlans plans;
    private final LongSupplier nanoTime;

    /** Lets one thread read for all that wait. Never taken under the lock of this object, since the store may hang. */
    private final Object reading = new Object();

    private final Map<RestoreId, Map<TableName, Change>> buffered = new HashMap<>(); // guarded by this

    /** Replaced instead of cleared, so that a read that has begun earlier is not shared. Guarded by this, and its content by {@link #reading}. */
    private Map<RestoreId, Read> reads = new HashMap<>();

    private long writtenAt; // guarded by this

    public BufferedPlans(RestorePlans plans, LongSupplier nanoTime) {
        this.plans = plans;
        this.nanoTime = nanoTime;
        this.writtenAt = nanoTime.getAsLong() - INTERVAL.toNanos();
    }

    /** @param listener receives the table as it is stored */
    private record Change(UnaryOperator<PlannedTable> step, Consumer<PlannedTable> listener) {

        Change andThen(Change next) {
            return new Change(table -> next.step.apply(step.apply(table)), listener.andThen(next.listener));
        }
    }

    /** @param all the plans that were listed before the plan was read, if a step has needed them */
    private record Read(long begunAt, Optional<List<RestorePlan>> all, Optional<RestorePlan> plan) {}

    /** Returns the plan of a table; empty if it does not exist or is malformed. */
    Optional<RestorePlan> read(Staging key) throws IOException {
        return read(key, false).plan();
    }

    /** Returns the plan of a table, unless the member {@linkplain RestorePlan#isSuspended must leave the table} to a successor. */
    Optional<RestorePlan> readUnlessSuspended(Staging key, NodeAddress member) throws IOException {
        Read read = read(key, true);
        return read.plan()
                .filter(plan ->
                        !plan.isSuspended(key.table(), member, read.all().orElseThrow()));
    }

    private Read read(Staging key, boolean needsAll) throws IOException {
        flush(key.table());
        synchronized (reading) {
            long now = nanoTime.getAsLong();
            Map<RestoreId, Read> shared = sharedReads();
            Read read = shared.get(key.restore());
            if (read == null
                    || now - read.begunAt() >= INTERVAL.toNanos()
                    || (needsAll && read.all().isEmpty())) {
                // Listed first, because a successor is removed only after it has changed this plan.
                Optional<List<RestorePlan>> all =
                        needsAll ? Optional.of(plans.list().plans()) : Optional.empty();
                read = new Read(now, all, plans.read(key.restore()));
                shared.put(key.restore(), read);
            }
            return read;
        }
    }

    /** Writes the buffered changes if one of them concerns a table. */
    void flush(TableName table) throws IOException {
        if (isBuffered(table)) {
            flush();
        }
    }

    private synchronized boolean isBuffered(TableName table) {
        return buffered.values().stream().anyMatch(changes -> changes.containsKey(table));
    }

    private synchronized Map<RestoreId, Read> sharedReads() {
        return reads;
    }

    /** Makes the next step read the store. Called by one who has seen later plans. */
    public synchronized void forgetReads() {
        reads = new HashMap<>();
    }

    /**
     * Changes a table with the next write, and writes now unless it has done so within {@link #INTERVAL}.
     *
     * @param step may be applied again to its own result
     * @throws IOException if that write fails; the change stays buffered
     */
    void record(Staging key, UnaryOperator<PlannedTable> step) throws IOException {
        record(key, step, stored -> {});
    }

    /** @param listener receives the table when the change is stored */
    void record(Staging key, UnaryOperator<PlannedTable> step, Consumer<PlannedTable> listener) throws IOException {
        synchronized (this) {
            buffered.computeIfAbsent(key.restore(), any -> new HashMap<>())
                    .merge(key.table(), new Change(step, listener), Change::andThen);
            long now = nanoTime.getAsLong();
            if (now - writtenAt < INTERVAL.toNanos()) {
                return;
            }
            writtenAt = now; // So that no other thread writes too.
        }
        flush();
        synchronized (this) {
            writtenAt = nanoTime.getAsLong(); // Or a slow store would get a write for each change.
        }
    }

    /** Writes the buffered changes, if there are any. */
    public void flush() throws IOException {
        for (RestoreId restore : bufferedRestores()) {
            update(restore, plan -> plan);
        }
    }

    private synchronized Set<RestoreId> bufferedRestores() {
        return Set.copyOf(buffered.keySet());
    }

    /** Changes a plan now, as {@link RestorePlans#update} does. The buffered changes come first, in the same write. */
    public Optional<RestorePlan> update(RestoreId restore, UnaryOperator<RestorePlan> step) throws IOException {
        Map<TableName, Change> changes = changesOf(restore);
        Optional<RestorePlan> stored;
        try {
            stored = plans.update(restore, plan -> {
                // Taken after each read, so that no change is repeated over a later one that another thread has
                // written.
                changes.clear();
                changes.putAll(changesOf(restore));
                return step.apply(plan.withTables(table -> apply(changes, table)));
            });
        } finally {
            forgetReads();
        }
        removeWritten(restore, changes)
                .forEach((table, change) ->
                        stored.flatMap(plan -> plan.table(table)).ifPresent(change.listener()));
        return stored;
    }

    private synchronized Map<TableName, Change> changesOf(RestoreId restore) {
        return new HashMap<>(buffered.getOrDefault(restore, Map.of()));
    }

    private static PlannedTable apply(Map<TableName, Change> changes, PlannedTable table) {
        Change change = changes.get(table.target());
        return change == null ? table : change.step().apply(table);
    }

    /** Returns the changes that this call has removed. One that has grown meanwhile stays. */
    private synchronized Map<TableName, Change> removeWritten(RestoreId restore, Map<TableName, Change> written) {
        Map<TableName, Change> rest = buffered.computeIfAbsent(restore, any -> new HashMap<>());
        written.entrySet().removeIf(change -> !rest.remove(change.getKey(), change.getValue()));
        if (rest.isEmpty()) {
            buffered.remove(restore);
        }
        return written;
    }
}
