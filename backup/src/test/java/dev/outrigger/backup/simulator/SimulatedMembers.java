package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.BackupContext;
import dev.outrigger.backup.internal.context.JobControl;
import dev.outrigger.backup.internal.context.SnapshotSpaceLimit;
import dev.outrigger.backup.internal.node.cluster.AlreadyWrittenShards;
import dev.outrigger.backup.internal.node.cluster.AssignedShardBackup;
import dev.outrigger.backup.internal.node.cluster.MemberClient;
import dev.outrigger.backup.internal.node.cluster.ShardBackupRequest;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult;
import dev.outrigger.backup.internal.node.cluster.ShardBackupResult.WrittenShard;
import dev.outrigger.backup.internal.operation.create.BackupRequest;
import dev.outrigger.backup.internal.operation.create.MemberEncryption;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.testing.Running;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The members of a cluster, as the coordinator of one attempt at a backup asks them. Each request is a process of a member. Nobody stops it:
 * it continues after the coordinator has given it up, or has died. Used by one thread at a time.
 */
final class SimulatedMembers implements MemberClient {

    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = PAUSE.multipliedBy(12);

    private final Simulation simulation;
    private final SimulatedWriter cluster;
    private final SimulatedNode coordinator;
    private final EmbeddingChecks embedding;
    private final Map<String, Request> requests = new HashMap<>();
    private Instant now = Instant.EPOCH;

    /** The work of a member. */
    private static final class Request {

        private final SimulatedProcess process;
        private Optional<ShardBackupResult> result = Optional.empty();

        private Request(SimulatedProcess process) {
            this.process = process;
        }
    }

    SimulatedMembers(Simulation simulation, SimulatedNode coordinator, EmbeddingChecks embedding) {
        this.simulation = simulation;
        this.cluster = coordinator.writer;
        this.coordinator = coordinator;
        this.embedding = embedding;
    }

    @Override
    public List<TableName> tables() {
        return cluster.tables().tables();
    }

    @Override
    public Set<Integer> shards(TableName table) {
        return cluster.tables().shards(table);
    }

    @Override
    public Optional<NodeAddress> leader(TableName table, int shard) {
        return Optional.of(new NodeAddress(leader(shard).id));
    }

    /** Returns the leader. It changes when a member joins or leaves, and by an election. */
    private SimulatedNode leader(int shard) {
        return cluster.tables().leader(shard, simulation.members(cluster));
    }

    @Override
    public String submit(NodeAddress member, ShardBackupRequest request) throws IOException {
        return simulation.call("ask " + member.value(), () -> {
            SimulatedNode node = requireMember(member);
            requireAwake(requests.computeIfAbsent(request.id(), id -> start(node, request)));
            return request.id();
        });
    }

    private SimulatedNode requireMember(NodeAddress member) throws ConnectException {
        return simulation.members(cluster).stream()
                .filter(node -> node.id.equals(member.value()))
                .findFirst()
                .orElseThrow(() -> new ConnectException(member + " does not exist"));
    }

    /** A paused process does not respond. */
    private static void requireAwake(Request request) throws ConnectException {
        if (request.process.isPaused() && !request.process.isEnded()) {
            throw new ConnectException(request.process + " does not respond");
        }
    }

    private Request start(SimulatedNode node, ShardBackupRequest request) {
        Boot boot =
                node.boot().forWriting(() -> !requests.get(request.id()).process.isEnded());
        BackupContext context = node.newProcess(boot, new LedShards(node, boot));
        return new Request(simulation.start(
                node,
                "write shards " + request.shards() + " of " + request.table() + " in " + request.backup(),
                Deleter.OF_OTHERS,
                repository -> {
                    SimulatedProcess process = simulation.active();
                    process.writesIn(boot);
                    embedding.begin(process, new EmbeddingChecks.Readings());
                    List<WrittenShard> written = node.writtenShards(request);
                    AssignedShardBackup backup = new AssignedShardBackup(
                            context,
                            request,
                            boot.retrying(repository, JobControl.NONE),
                            control(process),
                            AlreadyWrittenShards.of(written),
                            node.lastLock);
                    try {
                        requests.get(request.id()).result = Optional.of(backup.run(SnapshotSpaceLimit.unlimited()));
                    } finally {
                        written.addAll(0, backup.written());
                        embedding.addOfMember(
                                process,
                                request.table(),
                                backup.written().stream()
                                        .map(WrittenShard::entry)
                                        .toList());
                    }
                }));
    }

    private JobControl control(SimulatedProcess process) {
        return new JobControl() {
            @Override
            public void shardDone() {
                embedding.shardDone(process);
            }
        };
    }

    /** The tables with the shards that one member leads when it takes a snapshot. */
    private final class LedShards implements BackupSource {

        private final SimulatedNode node;
        private final Boot boot;

        private LedShards(SimulatedNode node, Boot boot) {
            this.node = node;
            this.boot = boot;
        }

        @Override
        public List<TableName> tables() {
            return cluster.tables().tables();
        }

        @Override
        public Optional<TableSnapshot> snapshot(TableName table) {
            return cluster.tables()
                    .snapshot(boot, table, shard -> leader(shard).id.equals(node.id));
        }
    }

    @Override
    public Progress poll(NodeAddress member, ShardBackupRequest request, String job) throws IOException {
        return simulation.call("poll " + member.value(), () -> {
            requireMember(member);
            Request known = requests.get(job);
            requireAwake(known);
            if (!known.process.isEnded()) {
                return new Running();
            }
            return known.result.<Progress>map(Done::new).orElseGet(() -> new Failed(known.process.state()));
        });
    }

    @Override
    public List<MemberEncryption> encryption(BackupRequest request) {
        return simulation.members(cluster).stream()
                .filter(node -> node != coordinator)
                .flatMap(node -> ask(node).stream())
                .toList();
    }

    private Optional<MemberEncryption> ask(SimulatedNode node) {
        try {
            boolean hasRecipients =
                    simulation.call("ask " + node, () -> !node.keys.recipients().isEmpty());
            return Optional.of(new MemberEncryption(new NodeAddress(node.id), hasRecipients, Optional.empty()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Does nothing, as if the request was lost. */
    @Override
    public void cancel(NodeAddress member, String job) {}

    @Override
    public Duration memberTimeout() {
        return TIMEOUT;
    }

    @Override
    public Duration leaderDeadline() {
        return TIMEOUT;
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public void pause() {
        now = now.plus(PAUSE);
        simulation.await(requests.values().stream()
                .map(request -> request.process)
                .filter(process -> !process.isEnded())
                .toList());
    }
}
