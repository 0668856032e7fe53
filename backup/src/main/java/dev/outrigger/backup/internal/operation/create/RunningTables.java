package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.TableLayoutOwner;
import dev.outrigger.backup.internal.operation.create.CrossAttemptState.OpenTable;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The tables of this node that an attempt is writing. Small ones mostly wait for the store, so further tables begin beside them. Used by the
 * thread of the job, which alone takes and closes snapshots.
 */
public final class RunningTables implements AutoCloseable {

    /** No further table begins while the running ones have this size. Its snapshot would only age, and its file list would use memory. */
    static final long MAX_BYTES = 64 << 20;

    /** A table below this size ends after a few requests. */
    private static final long SMALL_BYTES = 1 << 20;

    private final AttemptContext attempt;
    private final int maxShards;
    private final DaemonThreadPool threads;

    /** The oldest is first. */
    private final List<Running> running = new ArrayList<>();

    /** Gets a permit whenever a table has ended. That allocates nothing, so the job wakes up even if the heap is full. */
    private final Semaphore changes = new Semaphore(0);

    /** Null until the first table, since the coordinator of a cluster needs none. */
    private @Nullable ShardWorkers workers;

    final class Running {

        final TableName name;
        final long bytes;
        private final int shards;
        private final LocalSnapshotWriter table;
        private final Subtask<ManifestTable> task = new Subtask<>(this::write);
        private volatile boolean hasEnded;

        private Running(OpenTable open, ShardWorkers shared) throws IOException {
            this.name = open.files().name();
            this.bytes = open.files().tarBytes();
            this.shards = Math.max(1, open.files().shards().size());
            this.table = new LocalSnapshotWriter(attempt, shared, open);
        }

        private ManifestTable write() throws Exception {
            try {
                return table.write();
            } finally {
                hasEnded = true;
                changes.release();
            }
        }

        /** Waits for the end of the table. Throws its failure. */
        ManifestTable result() throws Exception {
            try {
                return task.join();
            } catch (OutOfMemoryError e) { // The next attempt may have memory, and continues with what is complete.
                throw new StoreException(StoreException.Kind.WAIT, ParallelCalls.NO_MEMORY, e);
            }
        }
    }

    RunningTables(AttemptContext attempt) {
        this.attempt = attempt;
        this.maxShards = attempt.repository().requests().limit();
        this.threads = DaemonThreadPool.of("backup", maxShards);
    }

    /** Begins to write a table. Called when {@link #awaitTurn} or {@link #awaitAny} has returned nothing. */
    void start(OpenTable open) throws IOException, InterruptedException {
        if (workers == null) {
            workers = new ShardWorkers(attempt.context(), attempt.repository(), attempt.control());
        }
        Running added = new Running(open, workers);
        announce(open);
        added.table.shards().begin();
        running.add(added);
        if (workers.overlaps()) {
            added.task.start(threads);
        } else {
            added.task.run();
        }
    }

    private void announce(OpenTable open) {
        TableWithFiles files = open.files();
        if (running.isEmpty()) {
            List<ShardWithFiles> missing = open.missing();
            attempt.control()
                    .phase(
                            "table " + files.name(),
                            files.bytes(),
                            files.shards().size());
            attempt.control()
                    .remaining(missing.stream().mapToLong(ShardWithFiles::bytes).sum(), missing.size());
        } else {
            continuePhase(files.bytes(), files.shards().size());
        }
    }

    /** Names the oldest running table in the job's phase, since that is the one to look at if the job is stuck. */
    private void continuePhase(long bytes, int shards) {
        attempt.control().continuePhase("table " + running.get(0).name, bytes, shards);
    }

    /** Waits until a table may begin, or returns one that has ended before. */
    Optional<Running> awaitTurn(TableName next) throws InterruptedIOException {
        return await(() -> hasRoomFor(next));
    }

    /** Returns the next table that ends; empty if none is running. */
    Optional<Running> awaitAny() throws InterruptedIOException {
        return await(() -> false);
    }

    private Optional<Running> await(BooleanSupplier mayGoOn) throws InterruptedIOException {
        while (!running.isEmpty()) {
            changes.drainPermits();
            Optional<Running> ended =
                    running.stream().filter(table -> table.hasEnded).findFirst();
            if (ended.isPresent()) {
                running.remove(ended.get());
                return ended;
            }
            continuePhase(0, 0);
            if (mayGoOn.getAsBoolean()) {
                break;
            }
            StoreWaitTracker.current()
                    .scheduler()
                    .ifPresent(scheduler -> scheduler.runUntil(() -> changes.availablePermits() > 0));
            try {
                changes.acquire();
            } catch (InterruptedException e) {
                throw Interrupts.restoreFlag(e);
            }
        }
        return Optional.empty();
    }

    private boolean hasRoomFor(TableName next) {
        CrossAttemptState snapshots = attempt.snapshots();
        long bytes = running.stream().mapToLong(table -> table.bytes).sum();
        if (bytes >= MAX_BYTES
                || running.stream().mapToInt(table -> table.shards).sum() >= maxShards) {
            return false;
        }
        // Each table that begins before the backup has a piece of its own must write one.
        if (attempt.needsOwnPiece() && running.stream().anyMatch(table -> table.bytes < SMALL_BYTES)) {
            return false;
        }
        Optional<OpenTable> open = snapshots.find(next);
        if (open.isPresent()) {
            // A large table waits, since it would be written in vain if a snapshot taken with it turns out to be stale.
            // A partly written table waits too, since it begins a new phase in which that part counts as done.
            return open.get().written().isEmpty() && open.get().files().tarBytes() < MAX_BYTES;
        }
        // A host's own source may pause the next engine, whose shards would then wait behind the uploads of these.
        return attempt.context().source() instanceof TableLayoutOwner
                && running.stream().noneMatch(table -> snapshots.mayHoldHost(table.name))
                && snapshots.space().hasRoomBeside(bytes);
    }

    /** Prevents further shards from being read, and returns the tables, which may still be running. */
    List<Running> stop(Throwable reason) {
        running.forEach(table -> table.table.shards().stop(reason));
        return List.copyOf(running);
    }

    /** Waits until all tables have ended. */
    @Override
    public void close() {
        threads.join(() -> {});
        if (workers != null) {
            workers.close();
        }
    }
}
