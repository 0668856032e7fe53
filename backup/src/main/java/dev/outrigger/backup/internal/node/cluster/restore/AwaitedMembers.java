package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.NodeAddress;
import dev.outrigger.internal.text.Excerpt;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * The members that a restore waits for. An obstacle is what keeps a member from doing its part: it is down, or has written a failure to the plan.
 *
 * @param reasons describes the obstacle of each member that has one and has work left
 * @param blockAll whether there is an obstacle, and no other member has work left
 */
record AwaitedMembers(NavigableMap<NodeAddress, String> reasons, boolean blockAll) {

    static final AwaitedMembers NONE = new AwaitedMembers(new TreeMap<>(), false);

    private static final String DOWN =
            "Its sidecar does not answer. Start that member and check that it can be reached, or remove it"
                    + " from the cluster.";

    private static final String NO_PLACEMENT = "Its host cannot tell which members keep the shards."
            + " Check that a majority of the members is running, and that this one belongs to the cluster.";

    private static final int MAX_THREADS = 16;

    /** The length of a job's error. Cutting that error could pair one member's cause with another member's remedy. */
    private static final int MAX_CHARS = 1_000;

    private static final int ROOM_FOR_SENTENCE = 50;

    private static final int MAX_NAMES_CHARS = 120;

    /**
     * Finds the obstacles of a plan.
     *
     * @param answers called for several members at once
     * @throws IOException if the thread is interrupted
     */
    static AwaitedMembers find(RestorePlan plan, ShardPlacement placement, Predicate<NodeAddress> answers)
            throws IOException {
        Optional<List<NodeAddress>> busy = withWorkLeft(plan, placement);
        if (busy.isEmpty()) {
            return new AwaitedMembers(new TreeMap<>(Map.of(placement.self(), NO_PLACEMENT)), true);
        }
        List<NodeAddress> members = busy.get();
        List<Callable<Optional<String>>> questions = new ArrayList<>();
        members.forEach(
                member -> questions.add(() -> answers.test(member) ? plan.obstacle(member) : Optional.of(DOWN)));
        List<Optional<String>> found = new ParallelCalls("lookup", MAX_THREADS).runIo(questions);
        NavigableMap<NodeAddress, String> reasons = new TreeMap<>();
        for (int i = 0; i < members.size(); i++) {
            NodeAddress member = members.get(i);
            found.get(i).ifPresent(reason -> reasons.put(member, reason));
        }
        return new AwaitedMembers(reasons, !reasons.isEmpty() && reasons.size() == members.size());
    }

    /** Returns the members that have to stage a shard or put a table in place; empty if the placement is unknown now. */
    private static Optional<List<NodeAddress>> withWorkLeft(RestorePlan plan, ShardPlacement placement) {
        Set<NodeAddress> members = new TreeSet<>();
        for (PlannedTable table : plan.tables()) {
            members.addAll(table.pendingSwaps());
            if (!table.state().isSettled()) {
                Optional<ReplicaPlacement> replicas = ReplicaPlacement.of(placement, table);
                if (replicas.isEmpty()) {
                    return Optional.empty();
                }
                members.addAll(replicas.get().missing(table));
            }
        }
        return LiveMembers.of(placement)
                .map(live -> live.participants(plan))
                .map(current -> members.stream().filter(current::contains).toList());
    }

    static String names(Collection<NodeAddress> members) {
        List<String> all = members.stream().map(NodeAddress::value).toList();
        int shown = all.size();
        while (shown > 1 && String.join(", ", all.subList(0, shown)).length() > MAX_NAMES_CHARS) {
            shown--;
        }
        return Excerpt.of(String.join(", ", all.subList(0, shown)), MAX_NAMES_CHARS)
                + (shown < all.size() ? " and " + (all.size() - shown) + " more" : "");
    }

    boolean isEmpty() {
        return reasons.isEmpty();
    }

    /**
     * Describes the obstacles in sentences. The first reason keeps its cause and its remedy. A further one is shown whole or not at all.
     *
     * @param beginning the words before the names of the members
     */
    String describe(String beginning) {
        return describe(beginning, MAX_CHARS - ROOM_FOR_SENTENCE);
    }

    /** Describes the obstacles, and ends with sentences that say what to do. */
    String describe(String beginning, String advice) {
        return describe(beginning, MAX_CHARS - advice.length() - 1) + " " + advice;
    }

    private String describe(String beginning, int maxChars) {
        Map<String, List<NodeAddress>> byReason = new LinkedHashMap<>();
        reasons.forEach((member, reason) ->
                byReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(member));
        String text = "";
        List<NodeAddress> others = new ArrayList<>(reasons.keySet());
        for (Map.Entry<String, List<NodeAddress>> group : byReason.entrySet()) {
            List<NodeAddress> rest = new ArrayList<>(others);
            rest.removeAll(group.getValue());
            String members = text.isEmpty()
                    ? beginning + " " + names(group.getValue())
                    : text + " Another failure holds up " + names(group.getValue());
            int room = maxChars - members.length() - alsoHeldUp(rest).length() - ". .".length();
            if (!text.isEmpty() && group.getKey().length() > room) {
                break;
            }
            text = Sentences.join(members, Excerpt.of(group.getKey(), Math.max(room, ROOM_FOR_SENTENCE)));
            others = rest;
        }
        return text + alsoHeldUp(others);
    }

    private static String alsoHeldUp(List<NodeAddress> members) {
        return members.isEmpty() ? "" : " See also the logs of " + names(members) + ".";
    }
}
