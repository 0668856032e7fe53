package dev.outrigger.backup.internal.node.cluster;

import static dev.outrigger.backup.TestRepository.repository;

import dev.outrigger.backup.FaultInjector;
import dev.outrigger.backup.RecordingControl;
import dev.outrigger.backup.StepListener;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.MemberEncryption;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Members that write shards on the coordinator's thread when it polls them. Each member is a process that can die. The clock advances when
 * the coordinator waits. Each request is also a step of the coordinator's process.
 */
final class FakeMemberClient implements MemberClient {

    static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(60);
    static final Duration LEADER_DEADLINE = Duration.ofSeconds(30);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final ClusterBackupFixture fixture;
    private final Map<NodeAddress, FaultInjector> faults = new HashMap<>();
    private final Map<NodeAddress, LastReadLock> lastLocks = new HashMap<>();
    private final Set<NodeAddress> dead = new HashSet<>();
    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private final List<String> canceledMembers = new ArrayList<>();
    private StepListener coordinator = StepListener.NONE;
    private StepListener network = StepListener.NONE;
    private Runnable onDeath = () -> {};
    private Runnable onPause = () -> {};
    private Runnable onStep = () -> {};
    private final Map<NodeAddress, Consumer<ShardBackupRequest>> firstRequestHandlers = new HashMap<>();
    private Instant now = Instant.parse("2026-11-21T12:00:00Z");

    FakeMemberClient(ClusterBackupFixture fixture) {
        this.fixture = fixture;
    }

    private static final class Job {

        private final ShardBackupRequest request;
        private final NodeAddress member;
        private Progress progress = new Running();
        private boolean started;
        private List<WrittenShard> written = List.of();

        private Job(ShardBackupRequest request, NodeAddress member) {
            this.request = request;
            this.member = member;
        }
    }

    void coordinator(StepListener steps) {
        coordinator = steps;
    }

    /** Notifies a listener of each request, in addition to the coordinator's own listener. */
    void network(StepListener steps) {
        network = steps;
    }

    /** Sets the faults of a member's process. */
    void setFaults(NodeAddress member, FaultInjector injector) {
        faults.put(member, injector);
    }

    void kill(NodeAddress member) {
        dead.add(member);
        onDeath.run();
    }

    void revive(NodeAddress member) {
        dead.remove(member);
    }

    /** Sets what happens when a member has died, such as an election. */
    void onDeath(Runnable action) {
        onDeath = action;
    }

    void onPause(Runnable action) {
        onPause = action;
    }

    /** Sets what happens before each step of the coordinator and after each wait. */
    void onStep(Runnable action) {
        onStep = action;
    }

    void runStepHook() {
        onStep.run();
    }

    /** Handles the first request to a member differently. The member does not respond any more afterwards. */
    void handleFirstRequest(NodeAddress member, Consumer<ShardBackupRequest> other) {
        firstRequestHandlers.put(member, other);
    }

    List<String> canceledMembers() {
        return canceledMembers;
    }

    int jobCount() {
        return jobs.size();
    }

    /** Runs all pending requests, as members do without being polled. */
    void runAll() {
        jobs.values().forEach(this::run);
    }

    @Override
    public List<TableName> tables() {
        return List.copyOf(ClusterBackupFixture.SHARDS.keySet());
    }

    @Override
    public Set<Integer> shards(TableName table) {
        return ClusterBackupFixture.SHARDS.getOrDefault(table, Set.of());
    }

    @Override
    public Optional<NodeAddress> leader(TableName table, int shard) {
        return Optional.ofNullable(fixture.leaders.get(shard));
    }

    @Override
    public String submit(NodeAddress member, ShardBackupRequest order) throws IOException {
        return request("ask " + member.value(), () -> {
            requireAlive(member);
            jobs.computeIfAbsent(order.id(), id -> new Job(order, member));
            Consumer<ShardBackupRequest> other = firstRequestHandlers.remove(member);
            if (other != null) {
                dead.add(member);
                other.accept(order);
            }
            return order.id();
        });
    }

    @Override
    public Progress poll(NodeAddress member, ShardBackupRequest order, String job) throws IOException {
        return request("look " + member.value(), () -> {
            requireAlive(member);
            run(jobs.get(job));
            requireAlive(member);
            return jobs.get(job).progress;
        });
    }

    private <T> T request(String step, StepListener.IoSupplier<T> request) throws IOException {
        onStep.run();
        return coordinator.call(step, () -> network.call(step, request));
    }

    private void requireAlive(NodeAddress member) throws ConnectException {
        if (dead.contains(member)) {
            throw new ConnectException("nobody listens");
        }
    }

    private void run(Job job) {
        if (job.started || dead.contains(job.member)) {
            return;
        }
        job.started = true;
        MemoryStore store = fixture.sharedStore.newClient();
        FaultInjector injector = faults.getOrDefault(job.member, FaultInjector.none());
        store.setHook(injector);
        try {
            AssignedShardBackup backup = new AssignedShardBackup(
                    fixture.context(job.member),
                    job.request,
                    repository(store),
                    new RecordingControl(),
                    earlier(job),
                    lastLocks.computeIfAbsent(job.member, any -> new LastReadLock()));
            try {
                job.progress = new Done(backup.run(SnapshotSpaceLimit.unlimited()));
            } finally {
                job.written = backup.written();
            }
        } catch (FaultInjector.SimulatedCrash e) {
            kill(job.member);
        } catch (Exception e) {
            job.progress = new Failed(String.valueOf(e.getMessage()));
        }
    }

    private AlreadyWrittenShards earlier(Job next) {
        return AlreadyWrittenShards.of(jobs.values().stream()
                .filter(job -> job.member.equals(next.member))
                .filter(job -> job.request.isSameBackup(next.request))
                .filter(job -> job.request.table().equals(next.request.table()))
                .flatMap(job -> job.written.stream())
                .toList());
    }

    @Override
    public List<MemberEncryption> encryption(BackupRequest request) {
        return List.of();
    }

    @Override
    public boolean prepareCut(NodeAddress member) {
        return !dead.contains(member);
    }

    @Override
    public void cancel(NodeAddress member, String job) {
        canceledMembers.add(member.value());
        jobs.get(job).started = true;
    }

    @Override
    public Duration memberTimeout() {
        return MEMBER_TIMEOUT;
    }

    @Override
    public Duration leaderDeadline() {
        return LEADER_DEADLINE;
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public void pause() {
        now = now.plus(PAUSE);
        onStep.run();
        onPause.run();
    }

    /** Returns the exception of a job that a test cancels during a wait. */
    static JobStoppedException canceled() {
        return new JobStoppedException(JobStoppedException.Reason.CANCELED);
    }
}
