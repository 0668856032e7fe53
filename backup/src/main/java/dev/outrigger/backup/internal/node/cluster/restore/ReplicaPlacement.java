package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.runtime.Log;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The members that have, or will have, replicas of a table's shards.
 *
 * @param members by the id of the shard
 */
record ReplicaPlacement(Map<Integer, Set<NodeAddress>> members) {

    private static final Log LOG = Log.of("outrigger.backup");

    ReplicaPlacement {
        members = Map.copyOf(members);
    }

    /** Asks the host where the replicas are. Returns empty if the placement is unknown now. */
    static Optional<ReplicaPlacement> of(ShardPlacement placement, PlannedTable table) {
        Map<Integer, Set<NodeAddress>> members = new TreeMap<>();
        try {
            for (int shard : table.shards()) {
                members.put(shard, Set.copyOf(placement.replicas(table.target(), shard)));
            }
            return Optional.of(new ReplicaPlacement(members));
        } catch (Exception e) {
            LOG.debug("The placement of table {} is unknown now", table.target(), e);
            return Optional.empty();
        }
    }

    /** Returns the shards that a member has a replica of. */
    Set<Integer> shardsOf(NodeAddress member) {
        return members.entrySet().stream()
                .filter(shard -> shard.getValue().contains(member))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Tells whether the plan lists every replica of every shard as staged. */
    boolean areStaged(PlannedTable table) {
        return members.entrySet().stream()
                .allMatch(shard -> !shard.getValue().isEmpty()
                        && shard.getValue().stream()
                                .allMatch(member ->
                                        table.progress(member).staged().contains(shard.getKey())));
    }

    /** Returns the members that have not copied all their shards yet, sorted. */
    Set<NodeAddress> missing(PlannedTable table) {
        Set<NodeAddress> missing = new TreeSet<>();
        members.forEach((shard, all) -> all.stream()
                .filter(member -> !table.progress(member).staged().contains(shard))
                .forEach(missing::add));
        return missing;
    }

    /** Describes for people which members have not copied all their shards yet: {@code , not yet on n1, n3}. Empty if all have. */
    String describeMissing(PlannedTable table) {
        Set<NodeAddress> missing = missing(table);
        return missing.isEmpty() ? "" : ", not yet on " + AwaitedMembers.names(missing);
    }

    /** Returns the table in its next state. A staged table goes back to staging if replicas are missing. */
    PlannedTable advance(PlannedTable table) {
        return switch (table.state()) {
            case STAGING -> areStaged(table) ? table.withState(TableState.STAGED) : table;
            case STAGED -> table.withState(areStaged(table) ? TableState.LIVE : TableState.STAGING);
            case LIVE, FAILED, SKIPPED, WITHDRAWN, SUPERSEDED -> table;
        };
    }

    int count() {
        return members.values().stream().mapToInt(Set::size).sum();
    }
}
