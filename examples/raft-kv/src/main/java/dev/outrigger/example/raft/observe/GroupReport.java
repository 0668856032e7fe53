package dev.outrigger.example.raft.observe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.engine.DivisionView;
import dev.outrigger.example.raft.engine.ReplicaView;
import dev.outrigger.shard.ReplicaState;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The states of the replicas of one group. Only the leader of the group knows them all. Immutable.
 *
 * @param leader the leader that made the report
 * @param term the term of the leader
 * @param replicas the states by member
 */
record GroupReport(String leader, long term, SortedMap<String, ReplicaState> replicas) {

    GroupReport {
        requireNonNull(leader, "leader");
        replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
    }

    /**
     * Creates the report of a leader.
     *
     * @param view the group, as its leader sees it
     * @param settledIndex the index that was committed a moment ago. A replica that has it counts as in sync, also under constant writes
     */
    static GroupReport of(String self, DivisionView view, long settledIndex) {
        SortedMap<String, ReplicaState> replicas = new TreeMap<>();
        for (ReplicaView replica : view.replicas()) {
            boolean here = replica.node().equals(self);
            replicas.put(replica.node(), here ? localState(view, settledIndex) : remoteState(replica, settledIndex));
        }
        return new GroupReport(self, view.term(), replicas);
    }

    /** Returns the state of this node's replica. */
    static ReplicaState localState(DivisionView view, long settledIndex) {
        return switch (view.state()) {
            case SERVING ->
                view.leader().isPresent() && view.appliedIndex() >= settledIndex
                        ? ReplicaState.IN_SYNC
                        : ReplicaState.BEHIND;
            case OPENING, REPAIRING -> ReplicaState.BEHIND;
            case FAILED, CLOSED -> ReplicaState.OFFLINE;
        };
    }

    private static ReplicaState remoteState(ReplicaView replica, long settledIndex) {
        if (!replica.reachable()) {
            return ReplicaState.OFFLINE;
        }
        return replica.matchIndex().orElse(-1) >= settledIndex ? ReplicaState.IN_SYNC : ReplicaState.BEHIND;
    }

    /** Returns the state of a member's replica; an unknown replica counts as offline. */
    ReplicaState of(String node) {
        return replicas.getOrDefault(node, ReplicaState.OFFLINE);
    }

    /** Returns the stored form: {@code leader term member=state …}. */
    byte[] encode() {
        StringBuilder text = new StringBuilder(leader + " " + term);
        replicas.forEach((node, state) ->
                text.append(' ').append(node).append('=').append(state.name().toLowerCase(Locale.ROOT)));
        return text.toString().getBytes(US_ASCII);
    }

    /** Parses a report. Returns an empty optional if a node of another version wrote another format. */
    static Optional<GroupReport> decode(byte[] value) {
        String[] words = new String(value, US_ASCII).split(" ", -1);
        try {
            SortedMap<String, ReplicaState> replicas = new TreeMap<>();
            for (int i = 2; i < words.length; i++) {
                int equals = words[i].lastIndexOf('=');
                String state = words[i].substring(equals + 1).toUpperCase(Locale.ROOT);
                replicas.put(words[i].substring(0, equals), ReplicaState.valueOf(state));
            }
            return Optional.of(new GroupReport(words[0], Long.parseLong(words[1]), replicas));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }
}
