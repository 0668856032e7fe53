package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.CallPause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether this node may stop or leave now, as the {@link RestartDecision} has found. Immutable.
 *
 * @param shards the risks of the shards
 * @param membersNotReady the other members that this node must wait for, whatever its shards allow
 * @param closedEngine why the engine is closed, so that the risks of its shards are not known
 */
record RestartVerdict(RestartSafety shards, List<String> membersNotReady, Optional<CallPause> closedEngine) {

    boolean isSafe() {
        return reasons().isEmpty();
    }

    /** Returns what speaks against a restart. */
    List<BuiltInProblem> reasons() {
        return with(shards.reasons());
    }

    /**
     * Returns what speaks against leaving for good.
     *
     * @param handsOver whether the host passes its shards to other members when it leaves
     */
    List<BuiltInProblem> reasonsNotToLeave(boolean handsOver) {
        return with(shards.reasonsNotToLeave(handsOver));
    }

    /** Returns what a reason means. A closed engine is named with its job. */
    String meaningOf(BuiltInProblem reason) {
        return closedEngine
                .filter(pause -> reason == BuiltInProblem.ENGINE_CLOSED)
                .map(pause -> "Nobody knows what is at risk if this node stops, since " + pause.cause() + ".")
                .orElse(reason.meaning());
    }

    private List<BuiltInProblem> with(List<BuiltInProblem> ofShards) {
        List<BuiltInProblem> reasons = new ArrayList<>(ofShards);
        if (closedEngine.isPresent()) {
            reasons.add(BuiltInProblem.ENGINE_CLOSED);
        }
        if (!membersNotReady.isEmpty()) {
            reasons.add(BuiltInProblem.MEMBERS_NOT_READY);
        }
        return reasons;
    }
}
