package dev.outrigger.backup.internal.node.cluster;

import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RejectedRequestException.Reason;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskConflictException;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.UnknownTaskException;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Accepts requests of coordinators for the shards that this member leads. Repeating a request renews its lease. The lease is half of the
 * {@linkplain dev.outrigger.backup.spi.PeerAccess#memberTimeout() member timeout}; without a renewal the work stops. Safe for use by many
 * threads.
 */
final class ShardBackupHandler {

    private static final Log LOG = Log.of("outrigger.backup");

    /** Short, or the coordinator would take a member whose store hangs for dead. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(2);

    private final RepositoryFactory repositories;
    private final TaskQueue queue;
    private final InstantSource clock;
    private final Duration leaseDuration;
    private final LastReadLock lastLock = new LastReadLock();

    /** The time of the last renewal, by the id of the request. */
    private final Map<String, Instant> lastRenewals = new ConcurrentHashMap<>();

    /** @param leaseDuration how long a request stays valid without a renewal */
    ShardBackupHandler(JobServices services, InstantSource clock, Duration leaseDuration) {
        this.repositories = services.repositories();
        this.queue = services.queue();
        this.clock = clock;
        this.leaseDuration = leaseDuration;
    }

    /**
     * Accepts a request, or renews its lease.
     *
     * @return the job that writes the shards
     * @throws RejectedRequestException if the location is not allowed, no such backup is being written there, or this member
     *     lacks the key for a test restore
     * @throws IOException if the thread is interrupted; a failure of the store is left to the job
     */
    Job submit(ShardBackupRequest request) throws IOException, RejectedRequestException {
        Optional<Job> known = renewLease(request);
        if (known.isPresent()) {
            return known.get();
        }
        requireLocked(request);
        return enqueue(request);
    }

    private synchronized Optional<Job> renewLease(ShardBackupRequest request) {
        Optional<Job> known = queue.tasks(ShardTask.typeOf(request))
                .filter(task -> requestOf(task).id().equals(request.id()))
                .findFirst();
        known.filter(job -> !job.state().isFinal()).ifPresent(job -> lastRenewals.put(request.id(), clock.instant()));
        return known;
    }

    /** Synchronized, because the same request may arrive twice at the same time. */
    private synchronized Job enqueue(ShardBackupRequest request) {
        return renewLease(request).orElseGet(() -> {
            cancelEarlier(request);
            lastRenewals.put(request.id(), clock.instant());
            return queue.enqueue(ShardTask.typeOf(request).request(request).maxAttempts(1));
        });
    }

    private void requireLocked(ShardBackupRequest request) throws IOException, RejectedRequestException {
        try {
            repositories.ask(RepositoryFactory.parseLocation(request.location()), CHECK_TIMEOUT, repository -> {
                requireLocked(request, repository);
                return true;
            });
        } catch (StoreException e) {
            // The job checks the lock again. Its failure tells the coordinator more than an HTTP status would, because
            // a status may also come from a proxy.
            LOG.debug("The lock of backup {} cannot be checked now", request.backup(), e);
        }
    }

    private void requireLocked(ShardBackupRequest request, BackupRepository repository)
            throws IOException, RejectedRequestException {
        if (request.testRestore()) {
            repository.files().requireKey(request.recipients());
            return;
        }
        repositories.capabilities(repository);
        try {
            new ShardWriteFence(repository, request, lastLock, 1).requireLocked();
        } catch (BackupConflictException e) {
            throw new RejectedRequestException(Reason.CONFLICT, String.valueOf(e.getMessage()));
        }
    }

    /** Cancels the jobs of earlier attempts of the same coordinator. Their result is not used, and they would delay this one. */
    private void cancelEarlier(ShardBackupRequest request) {
        for (Job job : queue.tasks(ShardTask.typeOf(request)).toList()) {
            ShardBackupRequest other = requestOf(job);
            if (!job.state().isFinal()
                    && other.isSameBackup(request)
                    && !other.attemptId().equals(request.attemptId())) {
                try {
                    queue.cancel(job.id());
                } catch (TaskConflictException | UnknownTaskException e) {
                    LOG.debug("Job {} has already ended", job.id(), e);
                }
            }
        }
    }

    LastReadLock lastLock() {
        return lastLock;
    }

    static ShardBackupRequest requestOf(Job job) {
        return job.input(ShardBackupRequest.class).orElseThrow();
    }

    /** Tells whether a request is still valid. The first call for an unknown request starts its lease. */
    boolean isLeaseValid(ShardBackupRequest request) {
        Instant last = lastRenewals.computeIfAbsent(request.id(), any -> clock.instant());
        return last.plus(leaseDuration).isAfter(clock.instant());
    }

    /** Removes the lease of an ended request. */
    void releaseLease(ShardBackupRequest request) {
        lastRenewals.remove(request.id());
    }
}
