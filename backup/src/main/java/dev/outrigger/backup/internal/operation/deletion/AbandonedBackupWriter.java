package dev.outrigger.backup.internal.operation.deletion;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.format.manifest.BackupLockRecord;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.StoredLock;
import dev.outrigger.backup.internal.repository.series.AbandonedBackupCheck;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * The writer of an unfinished backup that is probably gone. Only an operator can be certain, and abort the backup.
 *
 * @param evidence why it seems to be gone, for people
 * @param remedy has the request that aborts the backup
 */
record AbandonedBackupWriter(String evidence, String remedy) {

    /**
     * Looks at the lock of a backup without a manifest.
     *
     * @param jobs tells the state of a job of this node
     * @return empty if the writer is at work, or is a job of this node
     */
    static Optional<AbandonedBackupWriter> find(
            BackupContext context, BackupRepository repository, Function<String, LockOwnerState> jobs, StoredLock lock)
            throws IOException {
        AbandonedBackupCheck idle = new AbandonedBackupCheck(repository, lock.id());
        String abort = "send " + idle.abortRequest(context);
        Optional<BackupLockRecord> owner = lock.lock();
        if (owner.isPresent() && owner.get().nodeId().equals(context.nodeId())) {
            String job = owner.get().jobId();
            return jobs.apply(job) == LockOwnerState.UNKNOWN
                    ? Optional.of(new AbandonedBackupWriter(
                            "It was begun by job " + job + ", which this node does not have",
                            "Unless another process with the node id " + context.nodeId() + " is writing it, " + abort))
                    : Optional.empty();
        }
        return idle.since(
                        owner.flatMap(BackupLockRecord::series), context.clock().instant())
                .map(written -> new AbandonedBackupWriter(
                        owner.map(known -> "Node " + known.nodeId()).orElse("An unknown node")
                                + " is writing it, but has recorded no progress since " + written,
                        "If that node is gone, " + abort));
    }
}
