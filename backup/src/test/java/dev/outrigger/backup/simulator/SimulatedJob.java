package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.MemoryStore;

/** A job of a node, which makes several attempts. After the death of its process, the next attempt is in another one. */
abstract class SimulatedJob {

    private static final int MAX_ATTEMPTS = 4;

    final SimulatedNode node;
    final String id;
    private int attempts;
    private boolean canceled;

    /** Whether the next attempt is the first one in its process. */
    boolean inNewProcess = true;

    /** The keys of the process that makes the present attempt. */
    NodeKeys keys;

    SimulatedJob(SimulatedNode node, String id) {
        this.keys = node.keys;
        this.node = node;
        this.id = id;
        node.begin(id);
    }

    /** Returns the work of the next attempt. */
    final SimulatedProcess.Work nextAttempt(MemoryStore store) {
        attempts++;
        if (inNewProcess) {
            keys = node.keys;
        }
        return attempt(store, attempts == MAX_ATTEMPTS);
    }

    abstract SimulatedProcess.Work attempt(MemoryStore store, boolean last);

    final void cancel() {
        canceled = true;
    }

    final boolean isCanceled() {
        return canceled;
    }

    /** Returns the control of an attempt, which stops it when the job is canceled. */
    final JobControl control() {
        return new JobControl() {
            @Override
            public void phase(String name, long bytes, int shards) {
                begin(name);
            }

            @Override
            public void shardDone() {
                endShard();
            }

            @Override
            public void throwIfStopped() {
                if (canceled) {
                    throw new JobStoppedException(JobStoppedException.Reason.CANCELED);
                }
            }
        };
    }

    /** Returns the repository of an attempt that reads backups. */
    final BackupRepository repository(MemoryStore store) {
        return node.boot().retrying(keys.repository(store), control());
    }

    /** Called when an attempt begins a phase. */
    void begin(String phase) {}

    /** Called when an attempt has done a shard. */
    void endShard() {}

    /** Records the end of an attempt. Returns whether another one follows. */
    final boolean continuesAfter(SimulatedProcess process) {
        inNewProcess = process.isDead();
        boolean done = !process.isDead() && (process.failure() == null || canceled || isFinal(process.failure()));
        if (done || attempts == MAX_ATTEMPTS) {
            end();
            return false;
        }
        return true;
    }

    /** Returns whether a failure ends the job. */
    abstract boolean isFinal(Throwable failure);

    void end() {
        node.end(id);
    }
}
