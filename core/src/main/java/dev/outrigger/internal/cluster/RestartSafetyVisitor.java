package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.NamedShardListener;
import dev.outrigger.internal.health.ReportFlaw;
import dev.outrigger.internal.health.ReportFlaws;
import dev.outrigger.internal.health.ShardFacts;
import dev.outrigger.internal.health.ShardNameCheck;
import dev.outrigger.shard.ReplicaLocation;
import dev.outrigger.shard.ReplicaRole;
import dev.outrigger.shard.ReplicaState;
import dev.outrigger.shard.ReplicaVisitor;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Determines the risks of all shards without allocating memory per replica. For one visit by one thread. */
final class RestartSafetyVisitor implements ReplicaVisitor, NamedShardListener {

    private final Ids quorumLoss = new Ids();
    private final Ids offline = new Ids();
    private final Ids belowMinInSync = new Ids();
    private final Ids singleReplica = new Ids();
    private final Ids noReadyMember = new Ids();
    private final Map<Integer, String> names = new TreeMap<>();
    private final ReportFlaws flaws;
    private final Ids ids = new Ids();
    private boolean disordered;
    private long localReplicas;
    private long localInSync;
    private int onlyCopies;
    private boolean hasRemoteReplica;
    private boolean incomplete;
    private boolean hasShard;
    private boolean named;
    private boolean nextIsMovable;

    /** The id of the current shard; -1 before the first. */
    private int id = -1;

    private String name = ShardNameCheck.NONE;
    private boolean movable;
    private int minInSync;
    private int replicas;
    private int voters;
    private int remoteRunningVoters;
    private int remoteInSync;
    private boolean existsLocally;
    private boolean runsLocally;
    private boolean votesLocally;
    private boolean isInSyncLocally;

    RestartSafetyVisitor(ReportFlaws flaws) {
        this.flaws = flaws;
    }

    /** Collects ids without an object for each. */
    private static final class Ids {

        private final IntStream.Builder added = IntStream.builder();
        private int count;

        void add(int id) {
            added.add(id);
            count++;
        }

        /** Called once. */
        SortedIds sorted() {
            return new SortedIds(added.build().toArray());
        }
    }

    @Override
    public void beginNamedShards() {
        named = true;
    }

    @Override
    public void nextShard(ShardFacts facts) {
        nextIsMovable = facts.movable();
    }

    @Override
    public boolean shard(int newId, @Nullable String newName, int newMinInSync) {
        finishShard();
        int lastId = id;
        startShard(newId, ShardNameCheck.validOrNone(newName), newMinInSync);
        if (newId <= lastId || newId < 0) {
            flaws.add(ReportFlaw.REPLICA_ORDER, describe());
            disordered = true;
        }
        if (newMinInSync < 0) {
            markIncomplete(describe() + ", whose minInSync is negative");
        }
        return true;
    }

    @Override
    public void replica(@Nullable ReplicaLocation location, @Nullable ReplicaRole role, @Nullable ReplicaState state) {
        hasRemoteReplica |= location == ReplicaLocation.REMOTE;
        if (!hasShard) {
            markIncomplete("a replica that comes before its shard");
        } else if (location == null || role == null || state == null) {
            markIncomplete(describe() + ", which has a replica with null as its location, role or state");
        } else {
            count(location, role == ReplicaRole.VOTER, state);
        }
    }

    /**
     * Returns the result of the visit.
     *
     * @param wasReady whether the node had ever been ready before the visit. If not, it may have replicas that it does not report yet
     */
    RestartSafety result(boolean wasReady) {
        finishShard();
        if (disordered && ids.sorted().size() < ids.count) {
            markIncomplete("an id that is repeated, so that each entry may have only some of the replicas");
        }
        return new RestartSafety(
                quorumLoss.sorted(),
                offline.sorted(),
                belowMinInSync.sorted(),
                singleReplica.sorted(),
                noReadyMember.sorted(),
                onlyCopies,
                names,
                recoveredPercent(wasReady && !incomplete),
                hasRemoteReplica || noReadyMember.count > 0,
                incomplete);
    }

    /** Tells whether the report may have forgotten this node. That of named shards cannot, since it is made from their list. */
    boolean mayLackLocalReplicas() {
        return localReplicas == 0 && !named;
    }

    /** Records that the report may lack replicas. */
    void markIncomplete(String item) {
        incomplete = true;
        flaws.add(ReportFlaw.REPLICA_LOST, item);
    }

    private String describe() {
        return "shard " + ShardNameCheck.describe(id, name);
    }

    private void startShard(int newId, String newName, int newMinInSync) {
        hasShard = true;
        ids.add(newId);
        id = newId;
        name = newName;
        movable = nextIsMovable;
        minInSync = newMinInSync;
        replicas = 0;
        voters = 0;
        remoteRunningVoters = 0;
        remoteInSync = 0;
        existsLocally = false;
        runsLocally = false;
        votesLocally = false;
        isInSyncLocally = false;
    }

    private void count(ReplicaLocation location, boolean votes, ReplicaState state) {
        boolean runs = state != ReplicaState.OFFLINE;
        boolean inSync = state == ReplicaState.IN_SYNC;
        replicas++;
        voters += votes ? 1 : 0;
        switch (location) {
            case LOCAL -> {
                localReplicas++;
                localInSync += inSync ? 1 : 0;
                existsLocally = true;
                runsLocally |= runs;
                votesLocally |= votes && runs;
                isInSyncLocally |= inSync;
            }
            case REMOTE -> {
                remoteRunningVoters += votes && runs ? 1 : 0;
                remoteInSync += inSync ? 1 : 0;
            }
        }
    }

    /** Determines the risks of the current shard. */
    private void finishShard() {
        if (!hasShard) {
            return;
        }
        addIf(movable, noReadyMember);
        // A stopped replica is no risk for a restart, but its data may be all there is.
        if (existsLocally && !movable && remoteInSync == 0 && (replicas == 1 || !runsLocally)) {
            onlyCopies++;
        }
        if (replicas == 0) {
            markIncomplete(describe() + ", which has no replica");
        } else if (replicas == 1) {
            addIf(runsLocally && !movable, singleReplica);
        } else {
            addIf(votesLocally && remoteRunningVoters < voters / 2 + 1, quorumLoss);
            addIf(runsLocally && remoteInSync == 0, offline);
            addIf(isInSyncLocally && remoteInSync < minInSync, belowMinInSync);
        }
    }

    private void addIf(boolean atRisk, Ids list) {
        if (atRisk) {
            list.add(id);
            if (!name.isEmpty() && list.count <= RestartSafety.MAX_NAMES_PER_RISK) {
                names.put(id, name);
            }
        }
    }

    /**
     * Returns the percentage, rounded down, so that only a node with all replicas in sync reports 100.
     *
     * @param allKnown whether the visit had all replicas of this node
     */
    private double recoveredPercent(boolean allKnown) {
        if (localReplicas == 0) {
            return allKnown ? 100 : 0;
        }
        return Math.min(Math.floorDiv(localInSync * 1_000, localReplicas), allKnown ? 1_000 : 999) / 10.0;
    }
}
