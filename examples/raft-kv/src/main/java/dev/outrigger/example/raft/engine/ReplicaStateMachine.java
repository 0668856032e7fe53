package dev.outrigger.example.raft.engine;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.store.Directories;
import dev.outrigger.example.raft.store.LogPosition;
import dev.outrigger.example.raft.store.RegisterState;
import dev.outrigger.example.raft.store.ReplicaDirectory;
import dev.outrigger.example.raft.store.ReplicaStore;
import dev.outrigger.example.raft.store.ReplicatedState;
import dev.outrigger.example.raft.store.ShardState;
import dev.outrigger.example.raft.store.StagingMissingException;
import dev.outrigger.example.raft.store.StoreResources;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine of one replica, which Raft calls.
 *
 * <p>One thread applies the entries in order. If an entry cannot be applied, the replica must not skip it: it tries again, and tries to
 * {@linkplain ReplicaRepair repair} itself from another replica. It keeps its log and its vote, since a voter that forgets them could elect
 * a second leader.
 */
final class ReplicaStateMachine extends BaseStateMachine {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaStateMachine.class);
    private static final long RETRY_MILLIS = 500;

    private final GroupName group;
    private final ReplicaDirectory replicaDirectory;
    private final LogPosition start;
    private final StoreResources resources;
    private final ReplicaRepair replicaRepair;
    private final Runnable onChange;
    private final SnapshotStorage snapshots;
    private final Semaphore retrySignal = new Semaphore(0); // a permit ends the wait before the next attempt
    private volatile Optional<ReplicatedState> state = Optional.empty();
    private volatile Optional<OutgoingCheckpoints> outgoing = Optional.empty();
    private volatile boolean isRepairing;
    private volatile boolean stopped;

    /**
     * @param start the position of a replica that has applied nothing yet
     */
    ReplicaStateMachine(
            GroupName group,
            ReplicaDirectory home,
            LogPosition start,
            StoreResources resources,
            ReplicaRepair healing,
            Runnable changed) {
        this.group = requireNonNull(group, "group");
        this.replicaDirectory = requireNonNull(home, "home");
        this.start = requireNonNull(start, "start");
        this.resources = requireNonNull(resources, "resources");
        this.replicaRepair = requireNonNull(healing, "healing");
        this.onChange = requireNonNull(changed, "changed");
        this.snapshots = new SnapshotStorage(home);
    }

    GroupName group() {
        return group;
    }

    /** Returns the state of the replica; empty before it is open. */
    Optional<ReplicatedState> state() {
        return state;
    }

    /** Returns whether an entry currently cannot be applied. */
    boolean isRepairing() {
        return isRepairing;
    }

    /** Returns the directory of the replica. */
    ReplicaDirectory replicaDirectory() {
        return replicaDirectory;
    }

    /** Ends all waiting. From now on nothing is applied. */
    void stop() {
        stopped = true;
        retrySignal.release();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        getLifeCycle().startAndTransition(this::open, IOException.class);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto proto = requireNonNull(transaction.getLogEntry());
        LogPosition entry = new LogPosition(proto.getTerm(), proto.getIndex());
        byte[] command = proto.getStateMachineLogEntry().getLogData().toByteArray();
        Message reply = apply(entry, command);
        advanceApplied(entry);
        return CompletableFuture.completedFuture(reply);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        LogPosition entry = new LogPosition(term, index);
        if (isActive()) {
            // An earlier entry may be missing in the database, so this one must not be applied.
            state.ifPresent(opened -> opened.store().skip(entry));
        }
        advanceApplied(entry);
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        if (!isActive()) {
            // After the replica has stopped, Raft counts entries as applied that the database does not have.
            return CompletableFuture.failedFuture(new IOException(group + ": stopped"));
        }
        try {
            byte[] bytes = request.getContent().toByteArray();
            byte[] rest = Arrays.copyOfRange(bytes, 1, bytes.length);
            return CompletableFuture.completedFuture(Reply.done(answerQuery(bytes[0], rest)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return CompletableFuture.completedFuture(Reply.invalid());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<Message> queryStale(Message request, long minIndex) {
        return query(request);
    }

    /** Takes a snapshot. Called on the thread that applies entries, so nothing is applied meanwhile. */
    @Override
    public long takeSnapshot() throws IOException {
        ReplicatedState opened = requireState();
        long replayed = getLastAppliedTermIndex().getIndex();
        if (stopped || isPaused() || replayed < opened.store().applied().index()) {
            return RaftLog.INVALID_LOG_INDEX; // the database is ahead of the index that Raft knows
        }
        LogPosition at = snapshots.take(opened.store());
        if (opened instanceof ShardState shard) {
            shard.discardInstalled();
        }
        return at.index();
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
        retrySignal.release();
    }

    /** Continues from a snapshot that another member has sent. */
    @Override
    public void reinitialize() throws IOException {
        var snapshot = snapshots.newest().orElseThrow(() -> new IOException(group + ": no snapshot has arrived"));
        LogPosition at = SnapshotStorage.positionOf(snapshot);
        requireState().replaceWith(snapshot, at);
        setLastAppliedTermIndex(TermIndex.valueOf(at.term(), at.index()));
        isRepairing = false;
        getLifeCycle().transition(LifeCycle.State.STARTING);
        getLifeCycle().transition(LifeCycle.State.RUNNING);
        LOG.info("{}: continues from a snapshot at index {}", group, at.index());
        onChange.run();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        onChange.run();
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        onChange.run();
    }

    @Override
    public void close() {
        stop();
        state.ifPresent(opened -> opened.store().close());
        getLifeCycle().checkStateAndClose();
    }

    private void open() throws IOException {
        ReplicaStore store = ReplicaStore.open(resources, replicaDirectory);
        store.skip(start);
        if (snapshots.newest().isEmpty() && store.applied().index() >= 0) {
            // The group is new. Or the process ended during a replacement, and the log may lack the entries in between.
            snapshots.take(store);
        }
        LogPosition at = snapshots.newest().map(SnapshotStorage::positionOf).orElse(LogPosition.NONE);
        if (at.index() > store.applied().index()) {
            Directories.requireDatabase(snapshots.newest().orElseThrow());
            store.replaceWith(snapshots.newest().orElseThrow(), at, at, (rocks, batch) -> new byte[0]);
        }
        if (at.index() >= 0) {
            setLastAppliedTermIndex(TermIndex.valueOf(at.term(), at.index()));
        }
        outgoing = Optional.of(new OutgoingCheckpoints(store));
        state = Optional.of(group.shard().isPresent() ? new ShardState(store) : new RegisterState(store));
    }

    private ReplicatedState requireState() throws IOException {
        return state.orElseThrow(() -> new IOException(group + ": is not open yet"));
    }

    private byte[] answerQuery(byte kind, byte[] question) throws IOException {
        return switch (kind) {
            case QueryType.STATE -> requireState().query(question);
            case QueryType.SYNC -> new byte[0];
            case QueryType.CREATE_CHECKPOINT -> outgoing.orElseThrow().create();
            case QueryType.READ_CHUNK -> outgoing.orElseThrow().readChunk(question);
            default -> throw new IllegalArgumentException("question: " + kind + " (expected: 0 to 3)");
        };
    }

    /** Applies an entry. Repeats this until it succeeds or the replica is stopped; the reply is unknown then. */
    private Message apply(LogPosition entry, byte[] command) {
        ReplicatedState opened = state.orElseThrow();
        while (isActive()) {
            if (opened.store().applied().index() >= entry.index()) {
                return Reply.lost(); // after a restart Raft applies entries again that the database already has
            }
            try {
                Message reply = Reply.done(opened.apply(entry, command));
                markRepaired();
                return reply;
            } catch (IllegalArgumentException e) {
                LOG.warn("{}: entry {} is malformed and was skipped", group, entry.index(), e);
                return Reply.invalid();
            } catch (StagingMissingException | IOException e) {
                markFailed(entry, e);
                tryRepair(opened, entry);
            }
        }
        return Reply.lost();
    }

    private void tryRepair(ReplicatedState opened, LogPosition entry) {
        try {
            replicaRepair.repair(group, opened, entry);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stop();
        } catch (Exception e) {
            LOG.debug("{}: not repaired yet", group, e);
            pauseBeforeRetry();
            return;
        }
        if (opened.store().applied().index() >= entry.index()) {
            markRepaired();
        }
    }

    private void pauseBeforeRetry() {
        try {
            if (retrySignal.tryAcquire(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                retrySignal.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stopped = true;
        }
    }

    private void markFailed(LogPosition entry, Exception cause) {
        if (!isRepairing && isActive()) {
            LOG.error("{}: entry {} cannot be applied, the replica waits for a repair", group, entry.index(), cause);
            isRepairing = true;
            onChange.run();
        }
    }

    private void markRepaired() {
        if (isRepairing) {
            isRepairing = false;
            LOG.info("{}: the replica was repaired", group);
            onChange.run();
        }
    }

    private boolean isActive() {
        return !stopped && !isPaused();
    }

    private boolean isPaused() {
        return getLifeCycle().getCurrentState() != LifeCycle.State.RUNNING;
    }

    /** Records the index of Raft, which is behind the database after a restart. */
    private void advanceApplied(LogPosition entry) {
        if (entry.index() > getLastAppliedTermIndex().getIndex()) {
            setLastAppliedTermIndex(TermIndex.valueOf(entry.term(), entry.index()));
        }
    }
}
