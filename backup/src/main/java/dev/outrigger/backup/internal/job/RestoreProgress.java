package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.RestoreId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Knows when each unfinished restore last made progress, as far as this process has seen. It never asks what a restore waits for, because no list of
 * causes is complete. Work that is merely repeated is no progress.
 *
 * <p>Safe for use by many threads. Never blocks.
 */
final class RestoreProgress {

    /** After this time without progress, a restore is stalled. Half a minute, since a node learns late of the progress of other members. */
    static final Duration MAX_STANDSTILL = Duration.ofSeconds(30);

    private final LongSupplier nanoTime;
    private final Map<RestoreId, Position> positions = new HashMap<>(); // guarded by this

    RestoreProgress(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Records the plans of all unfinished restores, and forgets any others. */
    synchronized void observeAll(List<RestorePlan> plans) {
        positions.keySet().retainAll(BackupClaim.ids(plans));
        plans.forEach(this::observe);
    }

    /** Records a plan. To see it for the first time counts as progress. */
    synchronized void observe(RestorePlan plan) {
        Position position = positions.computeIfAbsent(plan.restore(), any -> new Position(plan));
        long steps =
                plan.tables().stream().mapToLong(table -> steps(plan, table)).sum();
        position.advanceIf(steps > position.steps || plan.heartbeats() != position.plan.heartbeats());
        position.steps = Math.max(steps, position.steps);
        position.plan = plan;
    }

    /** Leaves out the shards of a single node. It reports their bytes at once, and would notice the shards only later. */
    private static long steps(RestorePlan plan, PlannedTable table) {
        long ofMembers = table.members().values().stream()
                .mapToLong(member -> member.staged().size() + (member.swapped() ? 1 : 0))
                .sum();
        return (table.state().isSettled() ? 1 : 0) + (plan.isLocal() ? 0 : ofMembers);
    }

    /** Records how many bytes the restore of a single node has done in all. */
    synchronized void downloaded(RestoreId restore, long bytes) {
        Position position = positions.get(restore);
        if (position != null) {
            position.advanceIf(bytes > position.bytes);
            position.bytes = Math.max(bytes, position.bytes);
        }
    }

    /** Records whether a restore waits for a backup. The end of that wait is progress, or the next backup would begin only to be discarded. */
    synchronized void setHeldBack(RestoreId restore, boolean isHeldBack) {
        Position position = positions.get(restore);
        if (position != null) {
            position.advanceIf(position.isHeldBack && !isHeldBack);
            position.isHeldBack = isHeldBack;
        }
    }

    synchronized void forget(RestoreId restore) {
        positions.remove(restore);
    }

    /** Returns the plans as they were last seen. */
    synchronized List<RestorePlan> plans() {
        return positions.values().stream().map(position -> position.plan).toList();
    }

    synchronized boolean isStalled(RestoreId restore) {
        Position position = positions.get(restore);
        return position != null && nanoTime.getAsLong() - position.reachedAt >= MAX_STANDSTILL.toNanos();
    }

    /** The furthest that a restore has got. */
    private final class Position {

        private RestorePlan plan;
        private long steps;
        private long bytes;
        private boolean isHeldBack;
        private long reachedAt = nanoTime.getAsLong();

        Position(RestorePlan plan) {
            this.plan = plan;
        }

        void advanceIf(boolean hasAdvanced) {
            if (hasAdvanced) {
                reachedAt = nanoTime.getAsLong();
            }
        }
    }
}
