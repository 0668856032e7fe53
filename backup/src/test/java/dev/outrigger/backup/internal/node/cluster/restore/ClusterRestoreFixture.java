package dev.outrigger.backup.internal.node.cluster.restore;

import static dev.outrigger.backup.TestRepository.repository;
import static org.assertj.core.api.Assertions.assertThat;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.MemoryPlanStore;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.TestTables;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.context.RestoreContext;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.operation.restore.DryRunDepth;
import dev.outrigger.backup.internal.operation.restore.MissingTables;
import dev.outrigger.backup.internal.operation.restore.RestoreFixture;
import dev.outrigger.backup.internal.operation.restore.RestoreMode;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.RestorePlanner;
import dev.outrigger.backup.internal.operation.restore.RestorePlans;
import dev.outrigger.backup.internal.operation.restore.RestoreRequest;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.internal.repository.BackupRepository;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.testing.ManualClock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * Three members of a cluster in one thread. They reconcile in turn, and do their work at once. Each is a process with its own directory,
 * and can die and start again.
 *
 * <pre>
 *   orders, shard 0   n1 n2 n3
 *   orders, shard 1   n1 n2
 *   users,  shard 0      n2 n3
 * </pre>
 */
public final class ClusterRestoreFixture {

    static final NodeAddress N1 = new NodeAddress("n1");
    static final NodeAddress N2 = new NodeAddress("n2");
    static final NodeAddress N3 = new NodeAddress("n3");
    static final TableName ORDERS = RestoreFixture.ORDERS;
    static final TableName USERS = RestoreFixture.USERS;
    static final RestoreId RESTORE = RestoreFixture.RESTORE;

    final MemoryStore sharedStore;
    final MemoryPlanStore plans = new MemoryPlanStore();
    final ManualClock clock = new ManualClock();
    public final Map<NodeAddress, Member> members = new LinkedHashMap<>();

    /** The members that have replicas of each shard. A member that was removed from it has left the cluster. */
    final Map<TableName, Map<Integer, Set<NodeAddress>>> replicas = new TreeMap<>();

    final Set<NodeAddress> activeAddresses = new HashSet<>(Set.of(N1, N2, N3));

    public ClusterRestoreFixture(MemoryStore place, Path directory) throws IOException {
        this.sharedStore = place;
        replicas.put(ORDERS, new TreeMap<>(Map.of(0, Set.of(N1, N2, N3), 1, Set.of(N1, N2))));
        replicas.put(USERS, new TreeMap<>(Map.of(0, Set.of(N2, N3))));
        for (NodeAddress address : List.of(N1, N2, N3)) {
            members.put(address, new Member(address, directory.resolve(address.value())));
        }
    }

    /** Declares a member dead. */
    void down(NodeAddress address) {
        activeAddresses.remove(address);
        replicas.values()
                .forEach(table -> table.replaceAll((shard, on) -> {
                    Set<NodeAddress> others = new HashSet<>(on);
                    others.remove(address);
                    return others;
                }));
    }

    /** One member. Its directory survives its processes. */
    public final class Member implements ShardPlacement, Reconciler.Node {

        private final NodeAddress self;
        final TestTables tables;
        final Map<TableName, Map<String, String>> before;
        final Map<RestoreId, MissingTables> missingTables = new TreeMap<>(Comparator.comparing(RestoreId::value));
        private Optional<Reconciler> reconciler = Optional.empty();
        private FaultInjector faults = FaultInjector.none();
        private Executor executor = Runnable::run;
        private Leftovers leftovers = new Leftovers();
        boolean followsRestore;
        boolean hasCanceledJob;

        /** Members that this member does not know yet. */
        final Set<NodeAddress> unknownMembers = new HashSet<>();

        /** Runs after the member has listed the plans, and before it handles them. */
        Runnable afterListing = () -> {};

        /** Runs before the member reads an archive. */
        Runnable beforeDownload = () -> {};

        /** Called before each operation of the member on the store. */
        MemoryStore.Hook storeFaults = new MemoryStore.Hook() {};

        private Member(NodeAddress self, Path directory) throws IOException {
            this.self = self;
            this.tables = new TestTables(directory);
            tables.put("orders", Map.of("0/log", "old", "1/log", "old"));
            this.before = tables.contents();
            start(FaultInjector.none());
        }

        /** Ends the process, and starts another. */
        public void start(FaultInjector newFaults) {
            faults = newFaults;
            tables.setListener(newFaults);
            MemoryPlanStore view = plans.newClient();
            view.setListener(new StepListener() {
                @Override
                public void before(String step) throws IOException {
                    newFaults.before(step);
                }

                @Override
                public void after(String step) throws IOException {
                    newFaults.after(step);
                    if (step.equals("list plans")) {
                        afterListing.run();
                    }
                }
            });
            RestoreContext context = context(view);
            leftovers = context.leftovers();
            reconciler = Optional.of(new Reconciler(context, this, this, executor, executor, clock));
        }

        /** Ends the process, and starts another whose other work runs on the given executor. */
        public void start(FaultInjector newFaults, Executor others) {
            executor = others;
            start(newFaults);
        }

        private RestoreContext context(MemoryPlanStore context) {
            return RestoreFixture.context(tables, context, 1);
        }

        public void submit(RestoreMode mode) throws Exception {
            submit(mode, List.of());
        }

        void submit(RestoreMode mode, List<TableName> only) throws Exception {
            RestoreRequest all = RestoreFixture.request(mode);
            RestoreContext site = context(plans);
            RestorePlan plan = new RestorePlanner(site, repository(sharedStore), (table, shard) -> true)
                    .plan(
                            RESTORE,
                            new RestoreRequest(all.backup(), all.location(), only, mode, Map.of()),
                            DryRunDepth.METADATA);
            new RestorePlanPublisher(site, this).publish(plan, () -> "job");
            followsRestore = true;
        }

        boolean isAlive() {
            return reconciler.isPresent();
        }

        /** Kills the process. */
        void kill() {
            reconciler = Optional.empty();
            missingTables.clear();
        }

        /** Reconciles once, unless the process is dead. The process may die meanwhile. */
        void reconcile() {
            try {
                reconciler.ifPresent(running -> {
                    leftovers.retry();
                    running.reconcile();
                });
            } catch (FaultInjector.SimulatedCrash e) {
                kill();
            }
        }

        /** Returns the files of a table, without those that only a restore writes. */
        Map<String, String> contents(TableName table) throws IOException {
            tables.setListener(StepListener.NONE);
            try {
                Map<String, String> contents =
                        new TreeMap<>(tables.contents(table).orElse(Map.of()));
                contents.keySet().removeIf(file -> file.startsWith("about/shard-"));
                return contents;
            } finally {
                tables.setListener(faults);
            }
        }

        /** Returns the expected files of a restored table: the member's own replicas. */
        Map<String, String> expectedContents(TableName table, Map<TableName, Map<String, String>> backup) {
            Map<String, String> wanted = new TreeMap<>(backup.get(table));
            wanted.keySet()
                    .removeIf(path -> path.startsWith("shards/")
                            && !replicas.get(table)
                                    .get(Integer.parseInt(path.split("/", -1)[1]))
                                    .contains(self));
            return wanted;
        }

        boolean hasReplica(TableName table) {
            return replicas.get(table).values().stream().anyMatch(on -> on.contains(self));
        }

        boolean isNew(TableName table) throws IOException {
            return !contents(table).equals(before.getOrDefault(table, Map.of()));
        }

        @Override
        public NodeAddress self() {
            return self;
        }

        @Override
        public Map<NodeAddress, URI> members() {
            Map<NodeAddress, URI> urls = new TreeMap<>();
            activeAddresses.stream()
                    .filter(member -> !unknownMembers.contains(member))
                    .forEach(member -> urls.put(member, URI.create("http://" + member.value())));
            return urls;
        }

        @Override
        public List<TableName> tables() {
            return List.copyOf(replicas.keySet());
        }

        @Override
        public Set<Integer> shards(TableName table) {
            return replicas.getOrDefault(table, Map.of()).keySet();
        }

        @Override
        public Optional<NodeAddress> leader(TableName table, int shard) {
            return Optional.empty();
        }

        @Override
        public Set<NodeAddress> replicas(TableName table, int shard) {
            return replicas.get(table).get(shard);
        }

        @Override
        public BackupRepository open(String location) throws IOException, RejectedRequestException {
            MemoryStore store = sharedStore.newClient();
            store.setHook(new MemoryStore.Hook() {
                @Override
                public void before(MemoryStore.Operation operation, String name) throws IOException {
                    faults.before(operation, name);
                    storeFaults.before(operation, name);
                    if (operation == MemoryStore.Operation.READ && name.startsWith("shard-")) {
                        beforeDownload.run();
                    }
                }

                @Override
                public void after(MemoryStore.Operation operation, String name) throws IOException {
                    faults.after(operation, name);
                }
            });
            return repository(store);
        }

        @Override
        public void transferred(long bytes) {}

        @Override
        public long nanoTime() {
            return clock.getAsLong();
        }

        @Override
        public List<TableName> localTables() throws IOException {
            return tables.tables();
        }

        @Override
        public void setMissingTables(Map<RestoreId, MissingTables> now) {
            missingTables.clear();
            missingTables.putAll(now);
        }

        @Override
        public JobPauses pauses() {
            return new JobPauses();
        }

        @Override
        public boolean isBeingSubmitted(RestoreId restore) {
            return false;
        }

        @Override
        public boolean hasActiveJob(RestoreId restore) {
            return followsRestore;
        }

        @Override
        public boolean isCanceled(RestoreId restore) {
            return hasCanceledJob;
        }

        @Override
        public boolean isTestRestore(RestoreId restore) {
            return false;
        }

        @Override
        public void endProtection(RestorePlan plan) {}

        @Override
        public void ensureJob(RestoreId restore) {}

        @Override
        public void resumeJob(RestoreId restore) {}
    }

    /** Every member reconciles once, time passes, and a running coordinator reads the outcome if there is one. */
    void round() throws IOException {
        for (Member member : members.values()) {
            member.reconcile();
        }
        clock.advance(Duration.ofSeconds(90));
        for (Member member : members.values()) {
            if (member.isAlive() && member.followsRestore) {
                Optional<RestorePlan> plan = plan();
                member.followsRestore = plan.isPresent() && !plan.get().isDone(activeAddresses::contains);
            }
        }
    }

    Optional<RestorePlan> plan() throws IOException {
        return new RestorePlans(plans).read(RESTORE);
    }

    /** Runs rounds until the plan is removed. Returns their number. */
    public int rounds(int maxRounds, Map<TableName, Map<String, String>> backup) throws IOException {
        for (int round = 1; round <= maxRounds; round++) {
            round();
            assertConsistentTables("round " + round, backup);
            if (plan().isEmpty()) {
                return round;
            }
        }
        return maxRounds;
    }

    /**
     * Checks that each member has each table either as before or as in the backup, and that no member has a new table that is not live for
     * all.
     */
    void assertConsistentTables(String when, Map<TableName, Map<String, String>> backup) throws IOException {
        Optional<RestorePlan> plan = plan();
        for (Member member : activeMembers()) {
            for (TableName table : List.of(ORDERS, USERS)) {
                assertThat(member.contents(table))
                        .as("%s: %s of %s", when, table, member.self)
                        .isIn(member.before.getOrDefault(table, Map.of()), member.expectedContents(table, backup));
                if (plan.isPresent() && member.isNew(table)) {
                    assertThat(plan.get().table(table).orElseThrow().state())
                            .as("%s: %s, new on %s", when, table, member.self)
                            .isEqualTo(TableState.LIVE);
                }
            }
        }
    }

    /** Checks that everything is restored on all remaining members, and that no other files are left. */
    public void assertRestored(String when, Map<TableName, Map<String, String>> backup) throws IOException {
        for (Member member : activeMembers()) {
            for (TableName table : List.of(ORDERS, USERS)) {
                assertThat(member.contents(table))
                        .as("%s: %s of %s", when, table, member.self)
                        .isEqualTo(
                                member.hasReplica(table)
                                        ? member.expectedContents(table, backup)
                                        : member.before.getOrDefault(table, Map.of()));
            }
        }
        assertNoLeftovers(when);
    }

    /** Checks that a table is unchanged on all members. */
    void assertOld(String when, TableName table) throws IOException {
        for (Member member : members.values()) {
            assertThat(member.contents(table))
                    .as("%s: %s of %s", when, table, member.self)
                    .isEqualTo(member.before.getOrDefault(table, Map.of()));
        }
    }

    /** Checks that each table is old on all its replicas or new on all, and that no other files are left. */
    void assertAllOldOrAllNew(String when) throws IOException {
        assertNoLeftovers(when);
        for (TableName table : List.of(ORDERS, USERS)) {
            Set<Boolean> isNew = new HashSet<>();
            for (Member member : members.values()) {
                if (member.hasReplica(table)) {
                    isNew.add(member.isNew(table));
                }
            }
            assertThat(isNew).as("%s: %s", when, table).hasSize(1);
        }
    }

    void assertNoLeftovers(String when) throws IOException {
        assertThat(plan()).as(when).isEmpty();
        for (Member member : activeMembers()) {
            member.tables.setListener(StepListener.NONE);
            assertThat(member.tables.leftovers())
                    .as("%s: of %s", when, member.self)
                    .isEmpty();
            assertThat(member.missingTables.values())
                    .as("%s: of %s", when, member.self)
                    .allMatch(MissingTables.NONE::equals);
        }
    }

    private List<Member> activeMembers() {
        List<Member> there = new ArrayList<>(members.values());
        there.removeIf(member -> !activeAddresses.contains(member.self));
        return there;
    }
}
