package dev.outrigger.backup.internal.job;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.DamageListener;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.format.Damage;
import dev.outrigger.backup.internal.format.manifest.BackupFile;
import dev.outrigger.backup.internal.format.names.BackupId;
import dev.outrigger.backup.internal.job.metrics.BackupMetrics;
import dev.outrigger.backup.internal.operation.verify.BackupVerifier;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.ObjectName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Logs, counts and stores the damage that restores find. Safe for use by many threads. */
public final class DamageReporter implements DamageListener {

    private static final Log LOG = Log.of("outrigger.backup");

    private final BackupContext context;
    private final RepositoryFactory repositories;
    private final BackupMetrics metrics;

    /** One lock for each location, because a lock is held during requests to the store. */
    private final Map<Location, Object> locks = new ConcurrentHashMap<>();

    public DamageReporter(BackupContext context, RepositoryFactory repositories, BackupMetrics metrics) {
        this.context = context;
        this.repositories = repositories;
        this.metrics = metrics;
    }

    /** Handles one report at a time, so that shards which fail together do not store the same damage twice. */
    @Override
    public void damaged(Location location, BackupId backup, BackupFile file, Damage damage) {
        StoreWaitTracker.current().call(() -> {
            synchronized (locks.computeIfAbsent(location, any -> new Object())) {
                store(location, backup, file.name(), damage);
                return true;
            }
        });
    }

    private void store(Location location, BackupId backup, ObjectName file, Damage damage) {
        try (BackupRepository repository = repositories.open(location)) {
            new BackupVerifier(context, repository, JobControl.NONE)
                    .recordDamage(backup, file, damage)
                    .forEach(metrics.at(location)::recordDamage);
        } catch (IOException | RejectedRequestException | RuntimeException e) {
            LOG.warn("Backup {}: file {} is damaged, which could not be stored: {}", backup, file, damage.reason(), e);
        }
    }
}
