package dev.outrigger.backup;

import dev.outrigger.backup.internal.context.AdminApi;
import dev.outrigger.backup.internal.context.BackupOwnership;
import dev.outrigger.backup.internal.context.FindingSource;
import dev.outrigger.backup.internal.format.manifest.HostProduct;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.job.BackupService;
import dev.outrigger.backup.internal.job.BackupTask;
import dev.outrigger.backup.internal.job.CleanupTask;
import dev.outrigger.backup.internal.job.DroppedTableService;
import dev.outrigger.backup.internal.job.JobServices;
import dev.outrigger.backup.internal.job.PartialRestoreStatus;
import dev.outrigger.backup.internal.job.RestoreService;
import dev.outrigger.backup.internal.job.RestoreTask;
import dev.outrigger.backup.internal.job.RestoreWarningStatus;
import dev.outrigger.backup.internal.job.RestoredBackupFinder;
import dev.outrigger.backup.internal.job.StoredBackupService;
import dev.outrigger.backup.internal.job.TaskJobControl;
import dev.outrigger.backup.internal.job.TestRestoreTask;
import dev.outrigger.backup.internal.job.VerifyTask;
import dev.outrigger.backup.internal.job.WaitingBackupSnapshots;
import dev.outrigger.backup.internal.job.metrics.BackupMetrics;
import dev.outrigger.backup.internal.job.metrics.TaskMetrics;
import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.JobHandler;
import dev.outrigger.backup.internal.job.queue.JobType;
import dev.outrigger.backup.internal.job.queue.TaskQueue;
import dev.outrigger.backup.internal.job.queue.TaskRefusedException;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.backup.internal.job.queue.TaskStoreException;
import dev.outrigger.backup.internal.job.schedule.BackupScheduler;
import dev.outrigger.backup.internal.job.schedule.LatestBackupCheck;
import dev.outrigger.backup.internal.job.schedule.ScheduleTable;
import dev.outrigger.backup.internal.node.ClosedTablesCheck;
import dev.outrigger.backup.internal.node.JobStateStores;
import dev.outrigger.backup.internal.node.LocationCheck;
import dev.outrigger.backup.internal.node.PrivateKeysCheck;
import dev.outrigger.backup.internal.node.ReplacedTableUpkeep;
import dev.outrigger.backup.internal.node.StateDirectoryCheck;
import dev.outrigger.backup.internal.node.Topology;
import dev.outrigger.backup.internal.node.UnfinishedJobsText;
import dev.outrigger.backup.internal.node.WrittenLocations;
import dev.outrigger.backup.internal.node.http.AcknowledgementRoutes;
import dev.outrigger.backup.internal.node.http.AllLocationsListing;
import dev.outrigger.backup.internal.node.http.BackupRoutes;
import dev.outrigger.backup.internal.node.http.CatalogRoutes;
import dev.outrigger.backup.internal.node.http.ChangedFileRoutes;
import dev.outrigger.backup.internal.node.http.DroppedTableRoutes;
import dev.outrigger.backup.internal.node.http.JobResponse;
import dev.outrigger.backup.internal.node.http.JobRoutes;
import dev.outrigger.backup.internal.node.http.ReplacementRoutes;
import dev.outrigger.backup.internal.node.http.RequestDefaults;
import dev.outrigger.backup.internal.node.http.RequestOutcomeListener;
import dev.outrigger.backup.internal.node.http.RestoreRoutes;
import dev.outrigger.backup.internal.node.http.RetentionRoute;
import dev.outrigger.backup.internal.node.upkeep.UpkeepCheck;
import dev.outrigger.backup.internal.operation.create.ClearTextGuard;
import dev.outrigger.backup.internal.operation.replacement.ReplacementCheck;
import dev.outrigger.backup.internal.operation.replacement.ReplacementSearch;
import dev.outrigger.backup.internal.operation.replacement.RestoreWait;
import dev.outrigger.backup.internal.repository.ObjectStoreFactory;
import dev.outrigger.backup.internal.repository.retention.ConfiguredPolicies;
import dev.outrigger.backup.internal.store.AllowedLocations;
import dev.outrigger.backup.internal.store.FileLocation;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Route;
import dev.outrigger.internal.health.BackupSettings;
import dev.outrigger.internal.health.LibraryContext;
import dev.outrigger.internal.health.LibraryRegistrar;
import dev.outrigger.internal.http.DryRunGuard;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import dev.outrigger.ops.Extension;
import dev.outrigger.ops.Registrar;
import dev.outrigger.task.TaskId;
import dev.outrigger.task.TaskOptions;
import dev.outrigger.task.TaskRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Adds backup and restore to a sidecar.
 *
 * <pre>{@code
 * try (Backups backups = Backups.builder("node-1", "kv-node", "1.0", source, target, Path.of("/var/lib/node/ops"))
 *                 .root("file:///var/backups")
 *                 .open();
 *         OpsSidecar sidecar = OpsSidecar.builder("node-1").install(backups).start()) {
 *     …
 * }
 * }</pre>
 *
 * <p>Adds routes below the prefix of the admin API, metrics, checks that are not critical, and the readiness gates
 * {@code restoring} and {@code backup-tables}. Jobs run while the sidecar runs. The gate {@code backup-jobs} is closed
 * until the node accepts jobs, unless the host {@linkplain BackupsBuilder#startedByHost() starts the jobs itself}. Jobs
 * that were interrupted by the end of the last process continue first.
 *
 * <p>The sidecar does not start if the host uses the name of one of these checks, gates or routes.
 *
 * <p>Safe for use by any thread. Can be installed in one sidecar.
 */
public final class Backups implements Extension, AutoCloseable {

    private static final Log LOG = Log.of("outrigger.backup");

    /** One worker for each of the six types of long tasks, one for short tasks, and one for the cleanup after canceled tasks. */
    private static final int WORKERS = 8;

    private final ObjectStoreFactory stores;
    private final JobStateStores jobStores;
    private final StateDirectoryCheck stateCheck;
    private final Optional<PrivateKeysCheck> keysCheck;
    private final UnusedSettings unusedSettings;
    private final SidecarStartWait sidecarWait;
    private final LocationCheck locationCheck;
    private final UpkeepCheck upkeepCheck;
    private final Set<String> hostTaskTypes;
    private final ClosedTablesCheck closedTables;
    private final ReplacedTableUpkeep replacedTables;
    private final TaskQueue queue;
    private final boolean startedByHost;
    private final AtomicBoolean startCalled = new AtomicBoolean();
    private final AtomicBoolean awaitsMigration = new AtomicBoolean();
    private final ReadinessGate jobsGate = ReadinessGate.closed("backup-jobs", "jobs are not accepted yet");

    /** Whether interrupted jobs are recovered and new jobs are accepted. */
    private volatile boolean started;

    /** Whether the startup cleanups and the scheduled jobs have been recorded. */
    private volatile boolean scheduled;

    /** Has the prefixes of the sidecar, once it starts. */
    private volatile AdminApi adminApi = AdminApi.withoutPrefix();

    private final WaitingBackupSnapshots waitingBackups;
    private final BackupService backups;
    private final RestoreService restores;
    private final StoredBackupService storedBackups;
    private final DroppedTableService droppedTables;
    private final ConfiguredPolicies policies;
    private final Set<Location> roots;

    /** The local directories that the engine or the jobs write to. */
    private final List<Path> writtenDirectories;

    /** The locations of the policies, or the roots if there is no policy. */
    private final List<Location> usualLocations;

    private final BackupScheduler scheduler;
    private final JobServices services;
    private final Topology topology;
    private final ScheduleTable schedules;
    private final LatestBackupCheck latest;
    private final PartialRestoreStatus partialRestore;
    private final ReplacementSearch search;
    private final ReplacementCheck replacementCheck;
    private final RestoreWait restoreWait;
    private final Optional<ReadinessGate> waitGate;
    private final Object closeLock = new Object();

    Backups(BackupsBuilder settings, JobStateStores jobStores) {
        this.jobStores = jobStores;
        this.stateCheck =
                new StateDirectoryCheck(settings.stateDirectory, jobStores.plans()::unreadable, this::maintain);
        this.keysCheck = settings.keys.healthCheck();
        this.stores = new ObjectStoreFactory(
                AllowedLocations.of(settings.roots),
                settings.s3InUse(),
                settings.stateDirectory.resolve(JobStateStores.PARTS),
                settings.nanoTime);
        this.hostTaskTypes = Set.copyOf(settings.hostTasks.keySet());
        this.startedByHost = settings.startedByHost;
        this.closedTables = new ClosedTablesCheck(settings.source, settings.target);
        this.waitingBackups = new WaitingBackupSnapshots(settings.target, settings.nanoTime::getAsLong);
        this.policies = settings.policies;
        this.roots = Set.copyOf(settings.roots);
        this.writtenDirectories = writtenDirectories(settings);
        this.usualLocations = policies.locations().isEmpty() ? List.copyOf(settings.roots) : policies.locations();
        this.schedules = new ScheduleTable(
                settings.stateDirectory, jobStores.migration().schedules(), policies, settings.clock, this::jobs);
        this.latest = new LatestBackupCheck(schedules, policies, settings.clock);

        Topology.Factory chosen = settings.topology();
        this.queue = TaskQueue.builder(jobStores.tasks())
                .digest(schedules)
                .saveOnRetry(BackupScheduler::savedOnRetry)
                .workers(WORKERS + hostWorkers(settings) + chosen.workers())
                .declare(jobTypes())
                .clocks(settings.clock, settings.nanoTime)
                .build();
        this.services =
                JobServicesFactory.services(settings, stores, jobStores, queue, chosen, this::topology, () -> adminApi);
        this.replacedTables = new ReplacedTableUpkeep(services.restore().setAside());
        this.topology = chosen.create(services, schedules);
        this.partialRestore = new PartialRestoreStatus(queue, settings.clock, topology.restores()::membersBehind);
        this.backups = new BackupService(services, topology.tableWriter());
        this.restores = new RestoreService(services, topology.restores());
        this.storedBackups = new StoredBackupService(services, restores, topology.testedShards());
        this.droppedTables = new DroppedTableService(services);
        this.scheduler = new BackupScheduler(services, backups, topology.runClaims());
        this.search = new ReplacementSearch(
                services.replacement(), services.backup(), services.repositories(), storedBackups::list);

        this.replacementCheck = new ReplacementCheck(search);
        services.restoreGate().watch(search::mayHaveNotice);
        this.locationCheck = newLocationCheck(settings);
        this.upkeepCheck = new UpkeepCheck(
                services, storedBackups, schedules, topology.tableWriter(), settings.writableRoots(), () -> started);
        this.unusedSettings = new UnusedSettings(settings);
        this.sidecarWait = new SidecarStartWait(queue, jobTypes());
        addTaskTypes(settings.taskOptions, settings.keys.clearAllowed());
        topology.open(settings.taskOptions);
        settings.hostTasks.forEach((type, task) -> queue.addType(type, task.options(), task.handler()::run));
        this.restoreWait =
                new RestoreWait(settings.waitMode(), services.replacement(), search, policies.restrictions());
        updateWait(); // After the topology has learned what the backup tool has restored.
        this.waitGate = restoreWait.gate();
        services.replacement().watch(this::replacementChanged);
        closedTables.start();
    }

    private static List<Path> writtenDirectories(BackupsBuilder settings) {
        List<Path> directories = new ArrayList<>(TableLayout.of(settings.source).dataDirectories());
        directories.addAll(TableLayout.of(settings.target).dataDirectories());
        directories.add(settings.stateDirectory);
        // A location below a root may be a volume of its own.
        List<Location> locations = new ArrayList<>(settings.policies.locations());
        locations.addAll(settings.roots);
        for (Location location : locations) {
            if (location instanceof FileLocation file && !settings.isOnlyRead(location)) {
                directories.add(file.directory());
            }
        }
        return directories;
    }

    private static int hostWorkers(BackupsBuilder settings) {
        return settings.hostTasks.values().stream()
                .mapToInt(task -> task.options().concurrency())
                .sum();
    }

    private LocationCheck newLocationCheck(BackupsBuilder settings) {
        return new LocationCheck(
                usualLocations,
                settings::isOnlyRead,
                services,
                new WrittenLocations(this::jobs, topology::writesTo),
                () -> !startedByHost || started);
    }

    private void replacementChanged() {
        search.logNotice();
        replacementCheck.update();
        services.restoreGate().noticeChanged();
        updateWait();
    }

    private void updateWait() {
        boolean hasChanged = restoreWait.update();
        if (!policies.restrictions().waitsForRestore()) {
            services.filledTables().endStart();
        }
        if (hasChanged && startCalled.get()) {
            scheduled = false;
            schedule();
        }
    }

    /** Drives the wait for a restore, also while the state directory is full, and before a host starts the jobs. */
    private HealthResult checkState() {
        if (policies.restrictions().waitsForRestore()) {
            search.startIfDue();
            updateWait();
        }
        HealthResult result = stateCheck.check();
        return awaitsMigration.get() && result.equals(HealthResult.healthy())
                ? jobStores.migration().postponed()
                : result;
    }

    Collection<Job> jobs() {
        return queue.tasks();
    }

    TaskQueue queue() {
        return queue;
    }

    BackupOwnership ownership() {
        return services.backup().ownership();
    }

    private Topology topology() {
        return topology;
    }

    /** Returns the types of the library's own jobs. {@link #addTaskTypes} and the topology add their handlers. */
    static List<JobType<?>> jobTypes() {
        List<JobType<?>> all = new ArrayList<>(BackupsBuilder.memberJobTypes());
        all.addAll(List.of(
                BackupTask.JOB,
                RestoreTask.JOB,
                VerifyTask.JOB,
                VerifyTask.JOB_OF_ALL,
                TestRestoreTask.JOB,
                CleanupTask.JOB,
                DroppedTableService.JOB,
                BackupScheduler.JOB));
        return all;
    }

    private void addTaskTypes(TaskOptions options, boolean clearAllowed) {
        JobHandler backup = task -> new BackupTask(
                        services,
                        new TaskJobControl(task, topology.backupTransfers()),
                        topology.tableWriter(),
                        waitingBackups,
                        storedBackups,
                        guard(clearAllowed),
                        scheduler.whyLate(task.task()))
                .run();
        JobHandler verify = task -> new VerifyTask(services, task, scheduler::scheduleRepair).run();
        queue.addType(BackupTask.JOB, options.withCleanupOnCancel(), backup);
        queue.addType(VerifyTask.JOB, options, verify);
        queue.addType(VerifyTask.JOB_OF_ALL, options, verify);
        queue.addType(
                TestRestoreTask.JOB,
                options,
                task -> new TestRestoreTask(services, task, topology.testRestore(), scheduler::scheduleRepair).run());
        queue.addType(CleanupTask.JOB, options, task -> new CleanupTask(services, task, storedBackups).run());
        queue.addType(DroppedTableService.JOB, options, droppedTables);
        queue.addType(BackupScheduler.JOB, options, scheduler);
    }

    /** Returns the guard against unencrypted backups. Recipients in the sidecar's settings override {@code clearAllowed}, even if unused. */
    private Optional<ClearTextGuard> guard(boolean clearAllowed) {
        Optional<String> refusal = policies.restrictions().active().clearRefusal();
        return clearAllowed && refusal.isEmpty()
                ? Optional.empty()
                : Optional.of(new ClearTextGuard(
                        new RestoredBackupFinder(search, queue, services.toolRestores(), ownership()),
                        services.repositories(),
                        refusal));
    }

    /**
     * Creates a builder from the required settings.
     *
     * @param nodeId names the node in manifests and lock files. It must not change after a restart. Each node needs its
     *     own id, because a node removes the lock files with its id unless one of its jobs still uses them
     * @param product the name of the host's product: {@code [a-z][a-z0-9_-]{0,47}}; backups of other products are not restored
     * @param version of the product
     * @param source the tables to back up
     * @param target where tables are restored
     * @param state a directory for the records of jobs and restores, used by this library only; created if it does not
     *     exist. Only one process may use it at a time. While it is not writable, no backup or restore starts, and the
     *     check {@code backup-state} fails
     * @throws IllegalArgumentException if the node id or the name of the product is malformed
     */
    public static BackupsBuilder builder(
            String nodeId, String product, String version, BackupSource source, RestoreTarget target, Path state) {
        return new BackupsBuilder(nodeId, new HostProduct(product, version), source, target, state);
    }

    @Override
    public void install(Registrar registrar) {
        sidecarWait.installed();
        BackupMetrics metrics = services.metrics();
        RestoreWarningStatus outlook = new RestoreWarningStatus(this::jobs);
        LibraryRegistrar library = new LibraryRegistrar(registrar);
        library.gate(services.restoreGate().gate())
                .gate(closedTables.gate())
                .check(ClosedTablesCheck.NAME, ClosedTablesCheck.OPTIONS, replacedTables.before(closedTables))
                .check(StateDirectoryCheck.NAME, StateDirectoryCheck.OPTIONS, this::checkState)
                .check(LocationCheck.NAME, LocationCheck.OPTIONS, locationCheck)
                .check(LatestBackupCheck.CHECK, LatestBackupCheck.OPTIONS, () -> outlook.addTo(latest.check()))
                .check(UpkeepCheck.NAME, UpkeepCheck.OPTIONS, upkeepCheck)
                .check(ReplacementCheck.NAME, ReplacementCheck.OPTIONS, replacementCheck)
                .check(BackupSettings.CHECK, BackupSettings.OPTIONS, unusedSettings)
                .routes(this::routes, queue.pauses())
                .prefixedMetrics(sidecar -> TaskMetrics.of(sidecar.metricsPrefix(), queue))
                .prefixedMetrics(sidecar -> metrics.metrics(
                        sidecar.metricsPrefix(),
                        services.backup().writer(),
                        latest::completedByOtherMember,
                        latest::metric,
                        scheduler.report()::metric))
                .statusLine(
                        "note",
                        ReplacementRoutes.statusLine(search::notice, upkeepCheck::areTablesLost, () -> adminApi))
                .statusLine(
                        "backup",
                        new LibraryRegistrar.Line(this::backupLine, scheduler.report()::headline, Optional.empty()))
                .statusLine(
                        "restore",
                        new LibraryRegistrar.Line(
                                () -> restoreLine(outlook), partialRestore::headline, Optional.empty()))
                .statusLine("jobs", () -> UnfinishedJobsText.describe(queue))
                .whenStarted(startedByHost ? sidecar -> {} : sidecar -> start())
                .whenDrained(this::close);
        keysCheck.ifPresent(check -> library.check(PrivateKeysCheck.NAME, PrivateKeysCheck.OPTIONS, check));
        waitGate.ifPresent(library::gate);
        if (!startedByHost) {
            // Probes are answered before the start hooks run. A host that starts the jobs may wait for readiness first.
            library.gate(jobsGate);
        }
    }

    private List<Route> routes(LibraryContext sidecar) {
        adminApi = new AdminApi(sidecar.adminPath(""));
        writtenDirectories.forEach(sidecar::watchVolume);
        Runnable addThread = () -> sidecar.lane().addSpareThread();
        services.repositories().checks().relieve(addThread, () -> sidecar.lane().removeSpareThread());
        // This cannot wait for a start hook, because requests and the host's own hooks may run earlier.
        compareSettings(sidecar.backupSettings());
        JobResponse jobs = new JobResponse(queue, sidecar, () -> started);
        RequestDefaults defaults = new RequestDefaults(usualLocations);
        List<Route> routes = new ArrayList<>(BackupRoutes.of(backups, defaults, jobs, sidecar));
        routes.addAll(topology.routes(jobs, sidecar));
        routes.addAll(JobRoutes.of(queue, sidecar.adminPrefix(), sidecar::isDraining));
        AllLocationsListing overview = new AllLocationsListing(
                services, storedBackups, this::locations, this::node, locationCheck::requestFailed);
        routes.addAll(CatalogRoutes.of(storedBackups, overview, latest, defaults, jobs, sidecar));
        routes.add(RetentionRoute.of(services, defaults, OperatorPolicy::apply, sidecar));
        routes.addAll(DroppedTableRoutes.of(droppedTables, jobs, sidecar));
        routes.addAll(ChangedFileRoutes.of(services, defaults, sidecar));
        routes.addAll(AcknowledgementRoutes.of(findingSources(), sidecar));
        routes.addAll(ReplacementRoutes.of(services.replacement(), search::notice, sidecar));
        routes.addAll(RestoreRoutes.of(restores, storedBackups, defaults, jobs, sidecar));
        RequestOutcomeListener outcomes =
                new RequestOutcomeListener(locationCheck::requestFailed, upkeepCheck::operatorHasActed);
        return topology.served(DryRunGuard.protect(outcomes.addTo(routes)));
    }

    private List<FindingSource> findingSources() {
        List<FindingSource> sources = new ArrayList<>();
        sources.add(upkeepCheck.retentionFindings());
        sources.add(replacedTables);
        sources.add(services.missing());
        return sources;
    }

    private void compareSettings(BackupSettings ofSidecar) {
        unusedSettings.compare(ofSidecar);
        services.missing().learn(ofSidecar);
        if (startCalled.get() && policies.restrictions().active().pause()) {
            scheduled = false;
            schedule(); // Cancels what was planned without the pause.
        }
        sidecarWait.end();
    }

    /** Returns the status line about backups. Failures come last, since they are whole sentences. */
    private String backupLine() {
        boolean restored = services.toolRestores().learnedAt().isPresent();
        String byJobs =
                services.metrics().lastBackup(services.backup().writer(), restored, latest.completedByOtherMember());
        String summary = services.missing().describeLastBackup(byJobs)
                + scheduler.report().outlook();
        return latest.describeFailures()
                .map(failures -> Sentences.join(summary, failures))
                .orElse(summary);
    }

    private String restoreLine(RestoreWarningStatus outlook) {
        return partialRestore
                .notice()
                .map(notice -> Sentences.join(notice.message(), outlook.line()))
                .orElseGet(outlook::line);
    }

    private AllLocationsListing.Node node() {
        Stream<Instant> byJobs = queue.tasks(RestoreTask.JOB)
                .filter(job -> job.state() == TaskState.COMPLETED)
                .map(Job::updatedAt);
        Optional<Instant> restoredAt = Stream.concat(byJobs, services.toolRestores().learnedAt().stream())
                .max(Comparator.naturalOrder());
        return new AllLocationsListing.Node(
                services.backup().writer(),
                scheduler.report().nextBackup(),
                policies.paused(),
                scheduler.report().meanings(),
                restoredAt,
                partialRestore.notice(),
                search.notice());
    }

    /** Returns all locations that this node knows. */
    private Set<Location> locations() {
        Set<Location> locations = new LinkedHashSet<>(backups.locations());
        locations.addAll(policies.locations());
        locations.addAll(roots);
        return locations;
    }

    /**
     * Starts to run jobs. Interrupted jobs continue first. The sidecar calls this method, unless the {@linkplain
     * BackupsBuilder#startedByHost() host} does. A second call does nothing.
     *
     * <p>If the sidecar has not started yet, backups, cleanups and scheduled jobs wait for it, because its settings may
     * forbid them. They wait at most an hour if this object is already installed in the sidecar's builder, and
     * otherwise at most 30 seconds. Restores and the tasks of the host do not wait.
     *
     * <p>On a node that has {@linkplain BackupsBuilder#startedEmpty started empty}, this method waits up to 2 seconds for the search for its backups.
     */
    public void start() {
        if (!startCalled.get()) {
            restoreWait.awaitSearch();
        }
        if (startCalled.compareAndSet(false, true)) {
            boolean isMigrated = migrate();
            topology.start();
            if (isMigrated) {
                startJobs();
            }
            awaitsMigration.set(!isMigrated);
            jobsGate.open();
            if (startedByHost && topology.maySearchAtStart()) {
                search.startIfDue(); // The next check is seconds away.
            }
        }
    }

    private boolean migrate() {
        return jobStores.migration().finish(services, schedules);
    }

    private void startJobs() {
        schedule();
        sidecarWait.begin();
        queue.start();
        started = true;
    }

    /**
     * Records the startup cleanups and the scheduled jobs. While the state directory is full, the node starts without them.
     * The check of that directory calls this again when it has space.
     */
    private void schedule() {
        services.missing().save(); // Before the planned runs are canceled, which show the schedule of an upgraded node.
        try {
            policies.locations().forEach(storedBackups::submitCleanupOnce);
            backups.locations().stream()
                    .filter(location -> roots.stream().anyMatch(root -> root.contains(location)))
                    .forEach(storedBackups::submitCleanupOnce);
            scheduler.updateSchedule();
            schedules.save();
            scheduled = true;
        } catch (TaskRefusedException | TaskStoreException e) {
            LOG.warn("No scheduled job can be recorded. The check {} tries it again", StateDirectoryCheck.NAME, e);
        }
    }

    /** Called by each check of the state directory. */
    private void maintain() {
        try {
            services.toolRestores().save();
        } catch (IOException e) {
            LOG.debug("What the node has learned of its data cannot be recorded yet", e);
        }
        // A host that starts the jobs may wait for readiness first. The wait for a restore needs the search.
        if (started || !startedByHost || waitGate.isPresent()) {
            search.startIfDue();
        }
        if (awaitsMigration.get() && migrate() && awaitsMigration.compareAndSet(true, false)) {
            startJobs();
        } else if (started && !scheduled) {
            schedule();
        } else if (started) {
            scheduler.maintain();
        }
        schedules.save();
        services.missing().save();
    }

    /**
     * Says that the host has dropped a table on purpose. Until then, a table that is missing from later backups counts as lost, and its last
     * copies stay. Afterwards the retention rules of the {@linkplain BackupsBuilder#policy policies} may delete them too. A later table of
     * the same name is not affected. If a job has left the table closed, the library stops trying to open it.
     *
     * <p>Call this method from any thread after the table was dropped. In a cluster, call it on one member. Does not
     * wait for the locations: it records a job for each, which continues after a restart. If that is not possible, the
     * log has a warning and the copies stay.
     *
     * <p>A restore of the table withdraws the declaration.
     */
    public void tableDropped(TableName table) {
        closedTables.tableDropped(table);
        services.filledTables().dropped(table);
        for (Location location : policies.locations()) {
            JobServices.followUp(location, at -> queue.enqueue(DroppedTableService.request(table, at)));
        }
    }

    /**
     * Enqueues a task of a {@linkplain BackupsBuilder#task type of the host}. After this returns, the task runs even if
     * the process crashes before the task has started. {@code GET /jobs/{id}} shows it.
     *
     * @throws IllegalArgumentException if the host has not added this type
     * @throws IllegalStateException if the task cannot be stored, too many tasks are waiting, or this object is closed
     */
    public TaskId enqueue(TaskRequest request) {
        if (!hostTaskTypes.contains(request.type())) {
            throw new IllegalArgumentException(
                    "task type: '" + request.type() + "' (expected: one of " + hostTaskTypes + ")");
        }
        return queue.enqueue(request).id();
    }

    /**
     * Stops running jobs, which continue at the next start, and closes all resources. Afterwards no open
     * action of {@code DirectoryTables} begins. The sidecar calls this method before the host's shutdown hooks. A second
     * call only waits for the first.
     */
    @Override
    public void close() {
        synchronized (closeLock) {
            closeParts();
        }
    }

    private void closeParts() {
        awaitsMigration.set(false);
        closedTables.close();
        replacedTables.close();
        topology.close();
        queue.close();
        waitingBackups.close();
        locationCheck.close(() -> upkeepCheck.close(() -> search.close(stores::close)));
        jobStores.close();
    }
}
