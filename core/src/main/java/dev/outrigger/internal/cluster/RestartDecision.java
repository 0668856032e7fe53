package dev.outrigger.internal.cluster;

import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.CallPause;
import dev.outrigger.internal.health.HostCalls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Decides whether this node may stop now, from the risks of its shards, the state of its engine and the other members.
 *
 * <p>{@code /cluster/restart-safety} and {@code /cluster/leave} pass the risks that they have just read. The metric and the summary for other
 * members, from which each status has its verdicts, pass those that were last read in the background. Never blocks. Safe for use by any thread.
 */
public final class RestartDecision {

    private final HostCalls calls;
    private final Supplier<Optional<ClusterHealth>> health;

    /** @param health returns the health of the cluster, if there is one and it is known; must not block */
    public RestartDecision(HostCalls calls, Supplier<Optional<ClusterHealth>> health) {
        this.calls = calls;
        this.health = health;
    }

    /**
     * Tells whether this node may stop; empty if its risks are not known, or if nobody knows whether its movable shards could move.
     *
     * @param shards the recent risks of the shards
     */
    public Optional<Boolean> isSafe(Optional<RestartSafety> shards) {
        return whileClosed()
                .or(() -> shards.map(this::decide))
                .filter(verdict -> hasReadyPeer().isPresent()
                        || !verdict.reasons().equals(List.of(BuiltInProblem.NO_READY_MEMBER)))
                .map(RestartVerdict::isSafe);
    }

    /** Returns the verdict for a request. Does not read the risks of the shards if the engine is closed. */
    CompletionStage<RestartVerdict> ask(Supplier<CompletionStage<RestartSafety>> shards) {
        Optional<RestartVerdict> closed = whileClosed();
        return closed.isPresent()
                ? CompletableFuture.completedFuture(closed.get())
                : shards.get().thenApply(risks -> whileClosed().orElseGet(() -> decide(risks)));
    }

    /** Returns the verdict if the engine is closed. The last risks say nothing then, since the other replicas may have failed meanwhile. */
    Optional<RestartVerdict> whileClosed() {
        Optional<CallPause> closed = calls.closedEngine();
        return closed.map(pause -> new RestartVerdict(RestartSafety.UNREAD, membersNotReady(), closed));
    }

    private RestartVerdict decide(RestartSafety shards) {
        return new RestartVerdict(
                hasReadyPeer().orElse(false) ? shards.withReadyMember() : shards, membersNotReady(), Optional.empty());
    }

    private Optional<Boolean> hasReadyPeer() {
        return health.get().flatMap(ClusterHealth::hasReadyPeer);
    }

    private List<String> membersNotReady() {
        return health.get()
                .flatMap(ClusterHealth::ownRow)
                .map(MemberRow::membersNotReady)
                .orElse(List.of());
    }
}
