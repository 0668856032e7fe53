package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.BasePieceMemoryLimit;
import dev.outrigger.backup.internal.context.OutageTracker;
import dev.outrigger.backup.internal.context.PieceSettings;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.context.SetAsideTables;
import dev.outrigger.backup.internal.context.TestRestorePreemption;
import dev.outrigger.backup.internal.context.knownfiles.KnownFiles;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.host.LeftoverOwner;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.host.TableLayoutOwner;
import dev.outrigger.backup.internal.job.BackupRestoreOrder;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.DamageRecordMigration;
import dev.outrigger.backup.internal.job.DamageReporter;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.RestoreReadinessGate;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.metrics.BackupMetrics;
import dev.outrigger.backup.internal.job.missing.JobHistory;
import dev.outrigger.backup.internal.job.missing.MissingItems;
import dev.outrigger.backup.internal.job.missing.WatchedSettings;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.job.schedule.ScheduledJob;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.internal.node.Topology;
import dev.outrigger.backup.internal.operation.replacement.EmptiedDataDetector;
import dev.outrigger.backup.internal.operation.replacement.LineageTracker;
import dev.outrigger.backup.internal.operation.replacement.ReplacementService;
import dev.outrigger.backup.internal.operation.replacement.ShardLossDetector;
import dev.outrigger.backup.internal.operation.replacement.SharedLineage;
import dev.outrigger.backup.internal.operation.replacement.ToolRestores;
import dev.outrigger.backup.internal.repository.ObjectStoreFactory;
import dev.outrigger.backup.internal.repository.RepositoryFactory;
import dev.outrigger.backup.internal.repository.TimedStoreCalls;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Creates the services that all jobs of a node share, from the node's settings. */
final class JobServicesFactory {

    private JobServicesFactory() {}

    /**
     * Creates the services. Reads the job history, so that metrics and known damage are available before the first request.
     *
     * @param created returns the topology, which exists only after the services
     */
    static JobServices services(
            BackupsBuilder settings,
            ObjectStoreFactory stores,
            JobStateStores jobStores,
            TaskQueue queue,
            Topology.Factory topology,
            Supplier<Topology> created,
            Supplier<AdminApi> adminApi) {
        Set<Location> locations = new LinkedHashSet<>(settings.policies.locations());
        locations.addAll(settings.roots);
        LineageTracker tracker = jobStores.migration().openLineage(jobStores.lineage(), locations, settings.clock);
        SharedLineage sharedLineage = new SharedLineage(
                tracker, () -> created.get().otherMembers().ask(), settings.placement.map(any -> jobStores.plans()));
        BackupContext backup = backupContext(settings, adminApi, sharedLineage.ownership());
        BackupMetrics metrics = new BackupMetrics(settings.clock);
        metrics.readHistory(queue.tasks(BackupTask.JOB), queue.tasks(RestoreTask.JOB));
        DamageRecordMigration legacyDamage = new DamageRecordMigration(backup);
        legacyDamage.readHistory(queue);
        RepositoryFactory repositories = new RepositoryFactory(
                settings.opener.orElse(stores::open),
                settings.keys.signer(),
                settings.keys.encryption(),
                legacyDamage::store,
                settings.nodeId,
                settings.s3InUse().unconditionalAllowed(),
                new TimedStoreCalls(settings.nanoTime),
                settings.maxParallelRequests);
        RestoreContext restore = new RestoreContext(
                settings.product.name(),
                settings.target,
                jobStores.plans(),
                settings.throttle,
                backup.throttle(),
                settings.parallelShards,
                new DamageReporter(backup, repositories, metrics),
                new TestRestorePreemption(),
                backup.knownFiles(),
                SetAsideTables.of(settings.target, settings.clock),
                leftovers(settings, jobStores, backup));
        ShardLossDetector detector = new ShardLossDetector(
                tracker, sharedLineage, () -> created.get().newMembers());
        ReplacementService replacement = new ReplacementService(
                tracker,
                sharedLineage,
                detector,
                backup,
                repositories,
                locations,
                settings::isOnlyRead,
                settings.policies.longestRestoreProtection());
        return new JobServices(
                backup,
                restore,
                repositories,
                queue,
                settings.policies,
                metrics,
                new RestoreReadinessGate(),
                new BackupRestoreOrder(queue, jobStores.plans(), topology::address),
                replacement,
                new ToolRestores(tracker),
                emptiedDataDetector(settings, locations, tracker),
                missingItems(settings, jobStores, backup, queue),
                outageTracker(settings, backup),
                settings.bytesPerSecond.isPresent(),
                settings.nanoTime);
    }

    /** Joins the leftovers of the state directory, the data directories and an engine's snapshots. */
    private static Leftovers leftovers(BackupsBuilder settings, JobStateStores jobStores, BackupContext backup) {
        Leftovers all = jobStores.leftovers();
        all.include(() -> List.of(backup.knownFiles().leftovers()));
        all.include(SetAsideTables.of(settings.source, settings.clock)::leftovers);
        all.include(SetAsideTables.of(settings.target, settings.clock)::leftovers);
        if (settings.source instanceof LeftoverOwner owner) {
            Leftovers ofSource = owner.sweepAtStart();
            all.include(() -> List.of(ofSource));
        }
        return all;
    }

    private static EmptiedDataDetector emptiedDataDetector(
            BackupsBuilder settings, Set<Location> locations, LineageTracker tracker) {
        List<Path> reserved = new ArrayList<>(JobStateStores.directories(settings.stateDirectory));
        for (Location location : locations) {
            if (location instanceof FileLocation file) {
                reserved.add(file.directory());
            }
        }
        // A cluster member does not look for emptied tables, since it gets its data back from the other members.
        return new EmptiedDataDetector(
                tracker,
                settings.placement.isEmpty() ? TableLayout.of(settings.source).filesAtStart() : List.of(),
                reserved,
                settings.source instanceof TableLayoutOwner,
                settings.policies.policies().stream()
                        .flatMap(policy -> policy.shrinkingTables().stream())
                        .collect(Collectors.toSet()),
                Optional.of(settings.startedEmpty).filter(any -> settings.placement.isEmpty()));
    }

    private static MissingItems missingItems(
            BackupsBuilder settings, JobStateStores jobStores, BackupContext backup, TaskQueue queue) {
        ConfiguredPolicies policies = settings.policies;
        WatchedSettings watched = new WatchedSettings(
                settings.placement.isPresent() ? settings.nodeId : "",
                policies.locations().stream()
                        .filter(location -> policies.schedule(location).isPresent())
                        .toList(),
                settings.operatorPolicy.setsSchedule(),
                settings.keys.signingKey().isPresent(),
                settings.keySources.isSigningKeySet);
        return MissingItems.open(
                settings.stateDirectory,
                settings.placement.map(any -> jobStores.plans()),
                backup,
                policies.locations(),
                watched,
                jobHistory(queue));
    }

    private static JobHistory jobHistory(TaskQueue queue) {
        List<Location> planned = queue.tasks(BackupScheduler.JOB)
                .filter(task -> !task.state().isFinal())
                .flatMap(task -> ScheduledJob.of(task).stream())
                .filter(job -> job.kind() == ScheduledJob.Kind.BACKUP)
                .map(ScheduledJob::location)
                .toList();
        return new JobHistory(planned, queue.tasks(BackupTask.JOB).toList());
    }

    private static OutageTracker outageTracker(BackupsBuilder settings, BackupContext backup) {
        return new OutageTracker(
                backup.ticker(), Collections.min(List.of(settings.retryFor, settings.taskOptions.maxWait())));
    }

    private static BackupContext backupContext(
            BackupsBuilder settings, Supplier<AdminApi> adminApi, BackupOwnership ownership) {
        return new BackupContext(
                settings.nodeId,
                settings.writer(),
                UUID.randomUUID().toString(),
                settings.product,
                settings.source,
                OperatorRateLimit.throttle(settings.throttle, settings.bytesPerSecond),
                settings.parallelShards,
                settings.compression,
                settings.clock,
                settings.nanoTime::getAsLong,
                new SecureRandom(),
                new PieceSettings(
                        settings.policies::seriesLength,
                        PieceSettings.MAX_PIECE_BYTES,
                        settings.stateDirectory.resolve(JobStateStores.PARTS),
                        BasePieceMemoryLimit::new,
                        settings.embeddedBytes),
                adminApi,
                new KnownFiles(
                        Optional.of(JobStateStores.knownFiles(settings.stateDirectory)), settings.policies::schedule),
                ownership);
    }
}
