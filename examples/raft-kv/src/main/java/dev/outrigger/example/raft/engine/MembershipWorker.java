package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.kv.store.StoreException;
import dev.outrigger.example.kv.store.StoreException.Reason;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the membership of this node on a background thread: registers the node and joins one group after another. If the node leads the
 * metadata group, it also removes members that were declared down from all groups. Repeats each step until it succeeds.
 */
final class MembershipWorker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MembershipWorker.class);
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final long NO_UID = 0;

    private final MemberAddress self;
    private final boolean joining;
    private final LocalDivisions divisions;
    private final GroupAdmin groupAdmin;
    private final MemberRegistry memberRegistry;
    private final ReplicaOpener replicaOpener;
    private final PeriodicTask periodicTask = new PeriodicTask("membership", this::runSteps);
    private volatile Optional<NodeIdentity> identity = Optional.empty();
    private volatile boolean removed;
    private boolean removalChecked; // guarded by this
    private boolean hasLeft; // guarded by this
    private Optional<String> lastProblem = Optional.empty(); // used by the background thread only

    /**
     * @param joining whether a node that was removed joins again as a new one
     */
    MembershipWorker(
            MemberAddress self,
            boolean joining,
            LocalDivisions divisions,
            GroupAdmin configurations,
            MemberRegistry book,
            ReplicaOpener replicas) {
        this.self = requireNonNull(self, "self");
        this.joining = joining;
        this.divisions = requireNonNull(divisions, "divisions");
        this.groupAdmin = requireNonNull(configurations, "configurations");
        this.memberRegistry = requireNonNull(book, "book");
        this.replicaOpener = requireNonNull(replicas, "replicas");
    }

    /** Opens those of this node's replicas that are not open. They have no members until the node is added to the groups. */
    @FunctionalInterface
    interface ReplicaOpener {

        void open() throws IOException;
    }

    /** Starts the thread. If the identity is not new, first checks whether the other members have removed this node. */
    void start(NodeIdentity opened) {
        identity = Optional.of(opened);
        periodicTask.start(INTERVAL);
    }

    long uid() {
        return identity.map(NodeIdentity::uid).orElse(NO_UID);
    }

    /** Implements {@link Membership#isRemoved}. */
    boolean isRemoved() {
        return removed;
    }

    /** Triggers the next run soon. */
    void runSoon() {
        periodicTask.runSoon();
    }

    /** Implements {@link Membership#leave}. */
    synchronized void leave() {
        if (hasLeft) {
            return;
        }
        if (divisions.members(GroupName.METADATA).size() == 1) {
            throw new StoreException(Reason.REFUSED, "the last member cannot leave");
        }
        try {
            memberRegistry.update(self.id(), member -> with(member, MemberState.LEAVING, member.groups()));
            for (GroupName group : divisions.groups()) {
                if (group.shard().isPresent()) {
                    leave(group);
                    memberRegistry.update(self.id(), member -> with(member, MemberState.LEAVING, joinedGroups()));
                }
            }
            if (divisions.anyDivision(GroupName.METADATA).isPresent()) {
                memberRegistry.remove(self.id());
            }
            leave(GroupName.METADATA);
            identity.orElseThrow().markLeft();
            hasLeft = true;
        } catch (IOException e) {
            throw new StoreException(Reason.FAILED, "this node's replicas cannot be removed", e);
        }
    }

    /** Implements {@link Membership#transferLeadership}. */
    void transferLeadership() {
        divisions.groups().forEach(this::transferLeadership);
    }

    private void transferLeadership(GroupName group) {
        try {
            groupAdmin.transferLeadership(group);
        } catch (StoreException e) {
            LOG.info("{}: no member took over the leadership: {}", group, e.getMessage());
        }
    }

    /** Stops the thread and waits until it has ended. */
    @Override
    public void close() {
        periodicTask.close();
    }

    private void leave(GroupName group) throws IOException {
        if (divisions.anyDivision(group).isEmpty()) {
            return; // done already
        }
        transferLeadership(group);
        groupAdmin.remove(group, divisions.self());
        divisions.remove(group);
    }

    private void runSteps() {
        try {
            tryStep();
            lastProblem = Optional.empty();
        } catch (StoreException e) {
            logProblem(String.valueOf(e.reason()), e); // tried again at the next run
        } catch (IOException | RuntimeException e) {
            logProblem(e.toString(), e);
        }
    }

    private void logProblem(String kind, Exception cause) {
        if (!lastProblem.filter(kind::equals).isPresent() && divisions.phase() == LocalDivisions.Phase.OPEN) {
            lastProblem = Optional.of(kind);
            if (cause instanceof StoreException || cause instanceof IOException) {
                LOG.info(
                        "The list of members cannot be updated now ({}). The node tries again by itself.",
                        cause.getMessage());
            } else {
                LOG.warn("The list of members cannot be updated. The node tries again by itself.", cause);
            }
        }
    }

    private synchronized void tryStep() throws IOException {
        if (hasLeft || divisions.phase() != LocalDivisions.Phase.OPEN) {
            return;
        }
        rejoinIfRemoved();
        if (checkRemoved()) {
            return;
        }
        registerIfMissing();
        joinGroups();
        removeDownMembers();
        recordClusterIfMissing();
    }

    /** If the other members have removed this node, deletes its old data and joins as a new node. */
    private void rejoinIfRemoved() throws IOException {
        if (removalChecked || !joining || identity.orElseThrow().isNew()) {
            return;
        }
        if (isUnknownToPeers()) {
            LOG.info("The other members have removed this node. It joins as a new one");
            for (GroupName group : divisions.groups()) {
                divisions.remove(group);
            }
            identity.orElseThrow().reset();
        }
        removalChecked = true;
    }

    /** Returns whether the other members have removed this node, which has to be started again to join. Asks them if its replicas are closed. */
    private boolean checkRemoved() {
        if (!removed && divisions.isClosed(GroupName.METADATA) && isUnknownToPeers()) {
            removed = true;
            LOG.error("The other members have removed this node. Stop it, and start it with --join");
        }
        return removed;
    }

    private boolean isUnknownToPeers() {
        return memberRegistry
                .findOnPeers(self.id())
                .filter(member -> member.state() != MemberState.DOWN
                        && member.uid() == identity.orElseThrow().uid())
                .isEmpty();
    }

    private void registerIfMissing() {
        Optional<MemberView> here = localView();
        NodeIdentity known = identity.orElseThrow();
        if (here.filter(member -> member.uid() == known.uid()).isPresent()) {
            updateAddress(here.get());
            return;
        }
        if (known.isFounder()) {
            if (here.isEmpty() && divisions.leader(GroupName.METADATA).isPresent()) {
                memberRegistry.create(new MemberView(
                        self, known.uid(), MemberState.UP, divisions.groups().size()));
            }
            return;
        }
        if (followsUnregisteredMember()) {
            memberRegistry.create(new MemberView(
                    self, NO_UID, MemberState.DOWN, divisions.groups().size()));
        } else if (!memberRegistry.create(joiningMember(known))) {
            memberRegistry.update(self.id(), member -> member.uid() == known.uid() ? member : replace(member, known));
        }
    }

    /** Returns whether a former node with this name is a voter without an entry: a founder votes before it has registered. */
    private boolean followsUnregisteredMember() {
        return divisions.anyDivision(GroupName.METADATA).isEmpty()
                && memberRegistry.find(self.id()).isEmpty()
                && groupAdmin.isMemberOnPeers(GroupName.METADATA);
    }

    /** Lets the others first remove the former member with this name from all groups: as a voter, it would miss its votes and its data. */
    private MemberView replace(MemberView former, NodeIdentity known) {
        if (former.state() != MemberState.DOWN) {
            return with(former, MemberState.DOWN, divisions.groups().size());
        }
        return former.groups() > 0 ? former : joiningMember(known);
    }

    private void updateAddress(MemberView here) {
        if (!here.address().equals(self)) {
            memberRegistry.update(
                    self.id(), member -> new MemberView(self, member.uid(), member.state(), member.groups()));
        }
    }

    private MemberView joiningMember(NodeIdentity known) {
        return new MemberView(self, known.uid(), MemberState.JOINING, 0);
    }

    private void joinGroups() throws IOException {
        if (identity.orElseThrow().isFounder()
                || localView().filter(MembershipWorker::hasJoined).isPresent()) {
            return;
        }
        Optional<MemberView> now = memberRegistry.find(self.id());
        if (now.filter(member -> member.state() == MemberState.JOINING).isEmpty()) {
            return;
        }
        replicaOpener.open(); // not before the former member is removed, or this node would take its place as a voter
        for (GroupName group : divisions.groups()) {
            if (!divisions.isMember(group)) {
                groupAdmin.add(group, RaftIds.peer(self));
                memberRegistry.update(self.id(), member -> with(member, MemberState.JOINING, joinedGroups()));
            }
        }
        if (joinedGroups() == divisions.groups().size()) {
            memberRegistry.update(self.id(), member -> with(member, MemberState.UP, joinedGroups()));
        }
    }

    private void removeDownMembers() {
        if (!divisions.isLeader(GroupName.METADATA)) {
            return;
        }
        List<MemberView> dead = memberRegistry.listLocal().stream()
                .filter(member -> member.state() == MemberState.DOWN && member.groups() > 0)
                .toList();
        for (MemberView member : dead) {
            removeMember(member.address().id());
        }
    }

    private void removeMember(String id) {
        RaftPeerId peer = RaftIds.peerId(id);
        int left = divisions.groups().size();
        for (GroupName group : divisions.groups()) {
            groupAdmin.remove(group, peer);
            int now = --left;
            memberRegistry.update(
                    id,
                    member -> member.state() == MemberState.DOWN
                            ? with(member, MemberState.DOWN, Math.min(now, member.groups()))
                            : member);
        }
    }

    /** Gives an id to a cluster that was founded without one. */
    private void recordClusterIfMissing() throws IOException {
        NodeIdentity known = identity.orElseThrow();
        if (known.cluster().isEmpty() && localView().isPresent()) {
            Stream<Long> uids = memberRegistry.list().stream().map(MemberView::uid);
            known.recordCluster(new ClusterId(Stream.concat(uids, Stream.of(known.uid()))
                    .filter(uid -> uid != NO_UID)
                    .toList()));
        }
    }

    private Optional<MemberView> localView() {
        return memberRegistry.listLocal().stream()
                .filter(member -> member.address().id().equals(self.id()))
                .findFirst();
    }

    private int joinedGroups() {
        return (int) divisions.groups().stream().filter(divisions::isMember).count();
    }

    private static boolean hasJoined(MemberView member) {
        return switch (member.state()) {
            case UP, LEAVING, DOWN -> true;
            case JOINING -> false;
        };
    }

    private static MemberView with(MemberView member, MemberState state, int groups) {
        return new MemberView(member.address(), member.uid(), state, groups);
    }
}
