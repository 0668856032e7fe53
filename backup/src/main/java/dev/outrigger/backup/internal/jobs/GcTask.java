package dev.outrigger.backup.internal.jobs;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.maintenance.BackupDeletion;
import dev.outrigger.backup.internal.maintenance.BackupExpiration;
import dev.outrigger.backup.internal.maintenance.BackupPolicies;
import dev.outrigger.backup.internal.maintenance.CatalogCache;
import dev.outrigger.backup.internal.maintenance.GarbageCollection;
import dev.outrigger.backup.internal.maintenance.GcResult;
import dev.outrigger.backup.internal.maintenance.MarkerCleanup;
import dev.outrigger.backup.internal.maintenance.RetentionRule;
import dev.outrigger.backup.internal.maintenance.WriterState;
import dev.outrigger.backup.internal.manifest.BackupMarker;
import dev.outrigger.backup.internal.names.BackupId;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.CompletedRehearsal;
import dev.outrigger.backup.store.Location;
import dev.outrigger.task.TaskResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Removes the files of one deleted backup, or all expired backups at a location and what dead writers have left.
 *
 * <p>After a backup it looks only at the backups of this node's writer, since others may have a hundred thousand. Once a day it looks at all.
 */
public final class GcTask extends MaintenanceTask {

    public static final String TYPE = "gc";

    private static final Duration INTERVAL = Duration.ofDays(1);

    private final BackupPolicies policies;
    private final BackupMetrics metrics;
    private final CatalogCache cache;
    private final LongSupplier nanoTime;
    private final Function<String, WriterState> jobs;
    private final Predicate<BackupMarker> hasRestoreEnded;

    /** When this process has last looked at all backups of a location, in nanoseconds. */
    private final Map<Location, Long> lastCollections = new ConcurrentHashMap<>();

    /**
     * Creates the handler.
     *
     * @param cache shared with the list of backups
     * @param nanoTime tells when a day is over, whatever the clock shows
     * @param jobs tells the state of a job of this node
     * @param hasRestoreEnded tells whether a restore of this node has certainly ended
     */
    public GcTask(
            BackupContext context,
            StoreAccess storeAccess,
            BackupPolicies policies,
            BackupMetrics metrics,
            CatalogCache cache,
            LongSupplier nanoTime,
            Function<String, WriterState> jobs,
            Predicate<BackupMarker> hasRestoreEnded) {
        super(context, storeAccess);
        this.policies = policies;
        this.metrics = metrics;
        this.cache = cache;
        this.nanoTime = nanoTime;
        this.jobs = jobs;
        this.hasRestoreEnded = hasRestoreEnded;
    }

    @Override
    TaskResult run(MaintenanceRequest request, BackupRepository repository, TaskControl control)
            throws IOException, RejectedRequestException {
        if (request.backup().isPresent() && !request.unfinished()) {
            return removeFiles(request.backup().get(), request, repository, control);
        }
        Optional<RetentionRule> rule =
                request.selection().isPresent() ? Optional.empty() : policies.retention(request.location());
        if (!request.dryRun()) {
            storeAccess.probe(repository);
            Duration longestRestore = new MarkerCleanup(backupContext, repository, hasRestoreEnded, control).run();
            metrics.at(request.location()).recordLongestRestore(longestRestore);
        }
        boolean ownIsEnough = request.afterBackup() && !isCollectionDue(request.location());
        // Until this job has ended, the next one is a whole collection: it removes what this one leaves if the store
        // fails.
        Long lastCollection = request.dryRun() ? null : lastCollections.remove(request.location());
        BackupExpiration expiration = new BackupExpiration(backupContext, repository, control);
        List<BackupId> expired = request.selection().isPresent()
                ? expiration.run(request.selection().get())
                : expiration.run(rule);
        GcResult collected = ownIsEnough
                ? removeExpired(request.location(), expired, expiration, repository, control)
                : collect(request, expired, repository, control);
        if (ownIsEnough && lastCollection != null) {
            lastCollections.put(request.location(), lastCollection);
        }
        metrics.at(request.location())
                .recordAllVerified(repository.verifications().damaged());
        CompletedRehearsal.read(repository, backupContext.writer())
                .ifPresent(proven -> metrics.at(request.location()).recordRehearsal(proven));
        return TaskResult.of(json -> {
            CatalogJson.write(json, collected);
            CatalogJson.writeExpired(json, expired, rule);
        });
    }

    private boolean isCollectionDue(Location location) {
        Long last = lastCollections.get(location);
        return last == null || nanoTime.getAsLong() - last >= INTERVAL.toNanos();
    }

    private GcResult removeExpired(
            Location location,
            List<BackupId> expired,
            BackupExpiration expiration,
            BackupRepository repository,
            TaskControl control)
            throws IOException {
        metrics.at(location).recordBackups(backupContext.writer(), expiration.remaining());
        return new BackupDeletion(backupContext, repository).finish(expired, control);
    }

    private GcResult collect(
            MaintenanceRequest request, List<BackupId> expired, BackupRepository repository, TaskControl control)
            throws IOException {
        long begin = nanoTime.getAsLong();
        GarbageCollection collection = new GarbageCollection(backupContext, repository, cache, jobs, control);
        GcResult collected = collection.run(request.backup(), expired);
        metrics.at(request.location()).recordCollection(collection.totals(), collected.orphans());
        if (!request.dryRun()) {
            metrics.recordAbortedUploads(collected.abortedUploads());
            lastCollections.put(request.location(), begin);
        }
        return collected;
    }

    private TaskResult removeFiles(
            BackupId id, MaintenanceRequest request, BackupRepository repository, TaskControl control)
            throws IOException {
        BackupDeletion deletion = new BackupDeletion(backupContext, repository);
        GcResult removed = request.dryRun() ? deletion.dryRun(id, control) : deletion.finish(id, control);
        if (!request.dryRun()) {
            metrics.at(request.location()).recordDeleted(id);
        }
        return TaskResult.of(json -> CatalogJson.write(json, removed));
    }
}
