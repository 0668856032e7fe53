package dev.outrigger.backup.internal.operation.restore;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Records shards that are staged while others are still being downloaded, so that the next attempt does not download them again. At most one
 * record each second: each lists all of them. The last shard is not recorded here, because the table may go live as soon as the plan
 * lists all of them. Safe for use by many threads.
 */
final class StagedShardRecorder implements TableDownload.ShardListener {

    private static final long INTERVAL = TimeUnit.SECONDS.toNanos(1);

    private final Set<Integer> staged; // guarded by this
    private final int total;
    private final Recorder recorder;
    private long recordedAt = System.nanoTime() - INTERVAL; // guarded by this

    /** Stores the ids of all shards that are staged now. */
    @FunctionalInterface
    interface Recorder {

        void record(Set<Integer> staged) throws IOException;
    }

    /** @param total the number of shards that have to be staged, including those in {@code staged} */
    StagedShardRecorder(Set<Integer> staged, int total, Recorder recorder) {
        this.staged = new HashSet<>(staged);
        this.total = total;
        this.recorder = recorder;
    }

    @Override
    public synchronized void shardStaged(int shard) throws IOException {
        staged.add(shard);
        if (System.nanoTime() - recordedAt >= INTERVAL) {
            recordAll();
        }
    }

    /** Records all staged shards now, because this attempt ends. */
    synchronized void recordAll() throws IOException {
        if (staged.size() < total) {
            recorder.record(Set.copyOf(staged));
            recordedAt = System.nanoTime();
        }
    }
}
