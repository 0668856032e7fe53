package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import dev.outrigger.example.raft.store.LogPosition;
import dev.outrigger.example.raft.store.RegisterState;
import dev.outrigger.example.raft.store.ReplicaDirectory;
import dev.outrigger.example.raft.store.ReplicaStore;
import dev.outrigger.example.raft.store.StoreResources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.StateMachine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of the cluster: its replicas of all groups, the access to their leaders, and the membership.
 *
 * <p>Safe for use by many threads. Methods that call other nodes block for at most the {@linkplain RaftEngineSettings.Builder#callTimeout
 * call timeout} and then throw a {@link StoreException}, so they must not run on an event loop. Methods that never block say so, and return
 * what this node knows.
 */
public final class RaftEngine implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftEngine.class);
    private static final Duration HANDSHAKE_INTERVAL = Duration.ofMillis(100);

    /** The timeout of one attempt to repair a replica. Afterwards the replica first tries to apply the entry again. */
    private static final Duration REPAIR_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The position of the empty snapshot with which all founders begin, so that no leader writes an entry 0. Ratis 3.3.0 commits that entry
     * on a heartbeat without comparing its term, and a follower that has one of a former leader never catches up.
     */
    private static final LogPosition FOUNDED = new LogPosition(1, 0);

    private final RaftEngineSettings settings;
    private final RaftProperties properties;
    private final LocalDivisions divisions;
    private final PeerConnections peers;
    private final DivisionViews views;
    private final ClusterKeys keys;
    private final Metadata metadata;
    private final StoredGroups stored;
    private final Handshake handshake;
    private final MembershipWorker membershipWorker;
    private final Membership membership;
    private final ChangeNotifier changeNotifier;
    private final List<LocalShard> localShards;
    private final CheckpointRepair replicaRepair;
    private Optional<StoreResources> resources = Optional.empty(); // guarded by this
    private Optional<Admission> admission = Optional.empty(); // guarded by this
    private boolean closed; // guarded by this

    /** Creates an engine. {@link #start} starts it. */
    public RaftEngine(RaftEngineSettings settings) {
        this.settings = requireNonNull(settings, "settings");
        this.properties = RaftTuning.of(settings);
        this.stored = new StoredGroups(settings.directory().resolve("raft"), settings.clusterName());
        this.handshake = new Handshake(settings.clusterName(), settings.self().id());
        List<GroupName> groups = RaftIds.groups(settings.shards());
        this.divisions = new LocalDivisions(
                settings.clusterName(), RaftIds.peerId(settings.self().id()), groups);
        this.peers = new PeerConnections(
                new GrpcFactory(new Parameters()).newRaftClientRpc(ClientId.randomId(), properties));
        peers.add(initialPeers());
        Router router = new Router(divisions, peers, settings.callTimeout());
        GroupAdmin configurations = new GroupAdmin(router, divisions, settings.electionTimeout());
        Router brief = router.withTimeout(REPAIR_TIMEOUT);
        this.replicaRepair =
                new CheckpointRepair(brief, new GroupAdmin(brief, divisions, settings.electionTimeout()), divisions);
        this.views = new DivisionViews(divisions, settings.electionTimeout());
        this.keys = new ClusterKeys(router, settings.shards());
        this.metadata = new Metadata(router, divisions);
        MemberRegistry book = new MemberRegistry(metadata);
        this.changeNotifier = new ChangeNotifier(views, book);
        this.membershipWorker = new MembershipWorker(
                settings.self(), settings.joining(), divisions, configurations, book, this::openEmptyReplicas);
        this.membership = new Membership(settings.self().id(), groups.size(), book, membershipWorker);
        this.localShards = groups.stream()
                .filter(group -> group.shard().isPresent())
                .map(group -> new LocalShard(group.shard().getAsInt(), replicaDirectory(group), router, divisions))
                .toList();
    }

    /**
     * Binds the Raft port, so that other nodes can ask for the cluster of this one. A thread that starts several nodes calls this for all of
     * them before {@link #start}. Does nothing the second time.
     *
     * @throws IOException if the port cannot be bound, or the data cannot be read; the caller closes the engine then
     */
    public synchronized void listen() throws IOException {
        requireNotClosed();
        if (admission.isPresent()) {
            return;
        }
        stored.requireOnly(divisions.groups());
        NodeIdentity identity =
                NodeIdentity.open(settings.directory(), settings.joining(), stored.contains(GroupName.METADATA));
        resources = Optional.of(StoreResources.open(settings.directory().resolve("native")));
        Admission created = new Admission(settings.self(), identity, otherMembers(), storedUids(identity));
        admission = Optional.of(created);
        // A new server opens all groups in its directory, so it learns the real one afterwards.
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(stored.directory().resolve("none").toFile()));
        RaftServer server = RaftServer.newBuilder()
                .setServerId(divisions.self())
                .setStateMachineRegistry(this::createStateMachine)
                .setProperties(properties)
                .setParameters(serverParameters(created))
                .build();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(stored.directory().toFile()));
        divisions.setServer(server);
        server.start();
    }

    private Parameters serverParameters(Admission own) {
        SnapshotGate gate = new SnapshotGate(() -> divisions.phase() == LocalDivisions.Phase.STARTING);
        Parameters parameters = new Parameters();
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (server, types) ->
                        server.addService(handshake.service(own::claim, peers)).intercept(gate));
        return parameters;
    }

    /**
     * Opens this node's replicas, or starts to join the cluster. Before that it waits without a time limit: a new cluster for all its
     * founders, any other node for one more member. Elections and joining continue in the background.
     *
     * @throws IOException as {@link #listen} does, or if the data is of another cluster, or the node must join instead; the caller closes
     *     the engine then
     * @throws StoreException with {@link Reason#CLOSED} if the engine is closed or the thread is interrupted meanwhile
     */
    public void start() throws IOException {
        listen();
        while (!tryOpen(askOthers())) {
            Deadline.after(HANDSHAKE_INTERVAL).sleep(HANDSHAKE_INTERVAL);
            if (Thread.currentThread().isInterrupted()) {
                throw new StoreException(Reason.CLOSED, "the start was interrupted");
            }
        }
    }

    /** Returns the keys of the cluster. */
    public ClusterKeys keys() {
        return keys;
    }

    /** Returns the current state of this node's replicas: metadata first, then shards by id. Never blocks. */
    public List<DivisionView> divisions() {
        return views.all();
    }

    /** Returns the membership of the cluster. */
    public Membership membership() {
        return membership;
    }

    /** Returns the shared metadata. */
    public Metadata metadata() {
        return metadata;
    }

    /**
     * Returns this node's replica of a shard, for backups and restores.
     *
     * @throws IllegalArgumentException if there is no such shard
     */
    public LocalShard shard(int id) {
        if (id < 0 || id >= localShards.size()) {
            throw new IllegalArgumentException("shard: " + id + " (expected: 0 to " + (localShards.size() - 1) + ")");
        }
        return localShards.get(id);
    }

    /**
     * Registers an action that runs within 250 ms after a role, a leader, a member or the state of a replica has changed. It runs on a
     * thread of the engine, must return soon and must throw nothing. Several actions may be registered.
     */
    public void onChange(Runnable action) {
        changeNotifier.add(action);
    }

    /** Closes all replicas without leaving the cluster, and waits until the threads have ended. Does nothing if the engine is closed. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        divisions.stop();
        membershipWorker.close();
        changeNotifier.close();
        divisions.close();
        peers.close();
        resources.ifPresent(StoreResources::close);
    }

    private void requireNotClosed() {
        if (closed) {
            throw new StoreException(Reason.CLOSED, "the node is closed");
        }
    }

    /** Returns the names of the other members. Those in the data count, since members come and go while the settings stay. */
    private List<String> otherMembers() throws IOException {
        List<RaftPeer> members = stored.members(GroupName.METADATA);
        peers.add(members);
        for (RaftPeer member : members) {
            if (members.size() > 1 && isSelf(member) && !settings.self().isAt(member.getAddress())) {
                LOG.warn(settings.self().movedFrom(member.getAddress())); // only a warning: its data must open
            }
        }
        return (members.isEmpty() ? initialPeers() : members)
                .stream()
                        .filter(peer -> !isSelf(peer))
                        .map(peer -> peer.getId().toString())
                        .toList();
    }

    private List<Long> storedUids(NodeIdentity identity) throws IOException {
        if (identity.cluster().isPresent() || !identity.hadData()) {
            return List.of();
        }
        try (ReplicaStore store = ReplicaStore.open(resources.orElseThrow(), replicaDirectory(GroupName.METADATA))) {
            return MemberRegistry.listStored(new RegisterState(store)).stream()
                    .map(MemberView::uid)
                    .toList();
        }
    }

    private List<Handshake.Answer> askOthers() {
        return peers.all().stream()
                .filter(peer -> !isSelf(peer))
                .flatMap(peer -> handshake.ask(peer).stream())
                .toList();
    }

    private synchronized boolean tryOpen(List<Handshake.Answer> answers) throws IOException {
        requireNotClosed();
        if (!admission.orElseThrow().admits(answers)) {
            return false;
        }
        NodeIdentity identity = admission.orElseThrow().identity();
        for (GroupName group : divisions.groups()) {
            openReplica(group, identity);
        }
        if (identity.isFounding()) {
            identity.markFounded();
        }
        divisions.markOpen();
        membershipWorker.start(identity);
        changeNotifier.add(() -> peers.add(divisions.members(GroupName.METADATA))); // for the handshake
        changeNotifier.start();
        return true;
    }

    private void openReplica(GroupName group, NodeIdentity identity) throws IOException {
        if (stored.contains(group) || identity.isFounding()) {
            // Raft does not store the founders of a group before its first election.
            boolean needsFounders =
                    identity.isFounder() && stored.members(group).isEmpty();
            divisions.open(group, needsFounders ? initialPeers() : List.of());
        } else if (identity.isFounder()) {
            LOG.error(
                    "The replica of {} is gone. Stop the node, delete its directory, and start it with --join", group);
        }
    }

    private void openEmptyReplicas() throws IOException {
        for (GroupName group : divisions.groups()) {
            divisions.open(group, List.of());
        }
    }

    private boolean isSelf(RaftPeer peer) {
        return peer.getId().equals(divisions.self());
    }

    private StateMachine createStateMachine(RaftGroupId id) {
        GroupName group = divisions
                .groupName(id)
                .orElseThrow(() -> new IllegalStateException("group: " + id + " (expected: one of this cluster)"));
        LogPosition start = admission.orElseThrow().identity().isFounding() ? FOUNDED : LogPosition.NONE;
        ReplicaStateMachine machine = new ReplicaStateMachine(
                group,
                replicaDirectory(group),
                start,
                resources.orElseThrow(),
                replicaRepair,
                changeNotifier::checkSoon);
        divisions.add(machine);
        return machine;
    }

    private ReplicaDirectory replicaDirectory(GroupName group) {
        Path directory = settings.directory();
        return new ReplicaDirectory(
                group.shard().isPresent()
                        ? directory
                                .resolve("shards")
                                .resolve(String.valueOf(group.shard().getAsInt()))
                        : directory.resolve("metadata"));
    }

    private List<RaftPeer> initialPeers() {
        List<MemberAddress> all = new ArrayList<>(settings.members());
        if (all.stream().noneMatch(member -> member.id().equals(settings.self().id()))) {
            all.add(settings.self());
        }
        return all.stream().map(RaftIds::peer).toList();
    }
}
