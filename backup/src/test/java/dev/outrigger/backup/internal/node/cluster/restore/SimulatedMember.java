package dev.outrigger.backup.internal.node.cluster.restore;

import static dev.outrigger.backup.TestRepository.repository;

import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.backup.internal.operation.restore.MissingTables;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.RestoreRequest;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.health.JobPauses;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/** A member of a {@link RestoreSimulation}, with a replica of every shard. It runs the real reconciler, and only imitates the jobs. */
final class SimulatedMember implements ShardPlacement, Reconciler.Node {

    enum Job {
        ACTIVE,
        CANCELED,
        COMPLETED
    }

    /** Unwinds the calls of a process that has died. */
    private static final class Died extends Error {

        private static final long serialVersionUID = 1L;
    }

    final SimulatedEngine engine;
    final Map<RestoreId, Job> jobs = new LinkedHashMap<>();
    private final Set<RestoreId> submitting = new HashSet<>();
    private final NodeAddress self;
    private final RestoreSimulation simulation;
    private Incarnation process;
    private boolean isReady;

    SimulatedMember(NodeAddress self, RestoreSimulation simulation, Path directory) {
        this.self = self;
        this.simulation = simulation;
        this.engine = new SimulatedEngine(directory);
        this.process = new Incarnation();
    }

    /** One process of the member. Each of its calls of the plan store and the engine lets the rest of the cluster act. */
    private final class Incarnation implements StepListener {

        private final Queue<Runnable> downloads = new ArrayDeque<>();
        private final List<Runnable> work = new ArrayList<>();
        private final RestoreContext context;
        private final Reconciler reconciler;
        private boolean isAlive = true;
        private boolean isReconciling;
        private boolean isDownloading;

        private Incarnation() {
            MemoryPlanStore plans = simulation.store.newClient();
            plans.setListener(this);
            context =
                    RestoreFixture.context(engine.target(this, table -> simulation.checkCommit(self, table)), plans, 1);
            reconciler = new Reconciler(
                    context, SimulatedMember.this, SimulatedMember.this, downloads::add, work::add, simulation.clock);
        }

        @Override
        public void before(String step) throws IOException {
            after(step);
        }

        @Override
        public void after(String step) throws IOException {
            if (isAlive) {
                simulation.interleave();
            }
            if (!isAlive) {
                throw new Died();
            }
            simulation.mayFail(self + ": " + step);
        }

        private void reconcile() {
            if (!isReconciling) {
                isReconciling = true;
                run(reconciler::reconcile);
                isReconciling = false;
            }
        }

        private void download() {
            if (!isDownloading && !downloads.isEmpty()) {
                isDownloading = true;
                run(downloads.remove());
                isDownloading = false;
            }
        }

        private void run(Runnable action) {
            try {
                if (isAlive) {
                    action.run();
                }
            } catch (Died expected) {
                // The next process continues.
            }
        }
    }

    boolean isAlive() {
        return process.isAlive;
    }

    boolean isReady() {
        return isAlive() && isReady;
    }

    void kill() {
        process.isAlive = false;
        isReady = false;
        submitting.clear();
    }

    void start() {
        if (!isAlive()) {
            process = new Incarnation();
        }
    }

    void reconcile() {
        process.reconcile();
    }

    void download() {
        process.download();
    }

    /** Runs one piece of the work that is no download. */
    void work(int choice) {
        if (!process.work.isEmpty()) {
            process.run(process.work.remove(choice % process.work.size()));
        }
    }

    void doAllWork() {
        process.run(process.context.leftovers()::retry);
        while (isAlive() && !(process.work.isEmpty() && process.downloads.isEmpty())) {
            download();
            work(0);
        }
    }

    /** Handles the request for a restore that replaces tables. */
    void submit(RestoreId restore, List<TableName> tables) throws Exception {
        RestoreRequest all = RestoreFixture.request(RestoreMode.OVERWRITE);
        RestoreRequest request = new RestoreRequest(all.backup(), all.location(), tables, all.mode(), Map.of());
        RestoreContext context = process.context;
        submitting.add(restore);
        try {
            RestorePlan plan = new RestorePlanner(context, repository(simulation.backups), (table, shard) -> true)
                    .plan(restore, request, DryRunDepth.FILES);
            new RestorePlanPublisher(context, this).publish(plan, () -> jobs.put(restore, Job.ACTIVE));
        } catch (Died e) {
            throw new IOException("no response", e);
        } finally {
            submitting.remove(restore);
        }
    }

    @Override
    public NodeAddress self() {
        return self;
    }

    @Override
    public Map<NodeAddress, URI> members() {
        Map<NodeAddress, URI> urls = new TreeMap<>();
        simulation.members.forEach(member -> urls.put(member.self, URI.create("http://" + member.self.value())));
        return urls;
    }

    @Override
    public List<TableName> tables() {
        return RestoreSimulation.TABLES;
    }

    @Override
    public Set<Integer> shards(TableName table) {
        return table.equals(RestoreFixture.ORDERS) ? Set.of(0, 1) : Set.of(0);
    }

    @Override
    public Optional<NodeAddress> leader(TableName table, int shard) {
        return Optional.empty();
    }

    @Override
    public Set<NodeAddress> replicas(TableName table, int shard) {
        return members().keySet();
    }

    @Override
    public BackupRepository open(String location) {
        return repository(simulation.backups.newClient());
    }

    @Override
    public void transferred(long bytes) {}

    @Override
    public long nanoTime() {
        return simulation.clock.getAsLong();
    }

    @Override
    public List<TableName> localTables() {
        return tables();
    }

    @Override
    public void setMissingTables(Map<RestoreId, MissingTables> missing) {
        isReady = missing.values().stream().allMatch(MissingTables::canServe);
    }

    @Override
    public JobPauses pauses() {
        return new JobPauses();
    }

    @Override
    public boolean isBeingSubmitted(RestoreId restore) {
        return submitting.contains(restore);
    }

    @Override
    public boolean hasActiveJob(RestoreId restore) {
        return jobs.get(restore) == Job.ACTIVE;
    }

    @Override
    public boolean isCanceled(RestoreId restore) {
        return jobs.get(restore) == Job.CANCELED;
    }

    @Override
    public void ensureJob(RestoreId restore) {
        jobs.putIfAbsent(restore, Job.ACTIVE);
    }

    @Override
    public void resumeJob(RestoreId restore) {}

    @Override
    public boolean isTestRestore(RestoreId restore) {
        return false;
    }

    @Override
    public void endProtection(RestorePlan plan) {}
}
