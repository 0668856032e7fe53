package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.disk.IdleFileCheck;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.names.SeriesId;
import dev.outrigger.backup.internal.operation.verify.VerificationRecorder;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.pieces.PieceWorkers;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/** The threads and limits that the shards of all tables of one attempt share. Safe for use by many threads. */
public final class ShardWorkers implements AutoCloseable {

    final BackupContext context;
    final BackupRepository repository;
    final JobControl control;
    final ShardConcurrencyLimits limits;
    final TablesWithChangeRecords changedTables;

    /** Shared by all shards, since the check has to inspect each file descriptor of the process. */
    final IdleFileCheck idleCheck = new IdleFileCheck();

    /** Also used for the archives of full backups, since their upload parts need the memory that piece readers would use. */
    final PieceWorkers pieces;

    private final AtomicBoolean recordsDamage = new AtomicBoolean();

    /** Starts no thread yet. */
    public ShardWorkers(BackupContext context, BackupRepository repository, JobControl control) {
        int requests = repository.requests().limit();
        this.context = context;
        this.repository = repository;
        this.control = control;
        this.limits = new ShardConcurrencyLimits(context.parallelShards(), requests);
        this.changedTables = new TablesWithChangeRecords(repository.changes(), context.writer());
        this.pieces = new PieceWorkers(context, repository.sendLimits(), requests);
    }

    /** Tells whether the job has threads that only wait for the store. */
    boolean overlaps() {
        return (context.parallelShards() > 0
                        || StoreWaitTracker.current().scheduler().isPresent())
                && repository.requests().limit() > 1;
    }

    /** Runs compression on a small pool, because the C library keeps the memory of a compressor for each thread that has ever used one. */
    <T> T compress(Callable<T> work) throws Exception {
        if (!overlaps() || context.parallelShards() == 0) {
            return work.call();
        }
        Subtask<T> task = new Subtask<>(work);
        task.start(pieces.compressors());
        return task.join();
    }

    /** Records only the first damage that a shard meets, because that searches the whole series. */
    void recordDamage(SeriesId series, Damage damage) throws IOException {
        if (!recordsDamage.getAndSet(true)) {
            boolean isRecorded = false;
            try {
                if (!new VerificationRecorder(context, repository, control).recordInSeries(series, damage)) {
                    // This backup uploads the lost data again, so no later one would meet the damage.
                    repository.endSeries(series);
                }
                isRecorded = true;
            } finally {
                recordsDamage.set(isRecorded);
            }
        }
    }

    /** Ends the threads. Called when all shards have ended. */
    @Override
    public void close() {
        pieces.close();
    }
}
