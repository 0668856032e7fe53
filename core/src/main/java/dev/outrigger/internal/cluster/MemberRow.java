package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.MemberStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A row in the list of a cluster's members. Unlike {@link MemberHealth}, it also exists for a member without a problem. Immutable.
 *
 * @param status what the host says about the member
 * @param answers whether its sidecar answers; true if its address is not known
 * @param summary what it says about itself; empty if it does not answer or does not tell
 * @param membersNotReady the members that this one must wait for before it goes down, whatever its shards allow
 */
public record MemberRow(
        String address,
        MemberStatus status,
        boolean answers,
        Optional<MemberSummary> summary,
        List<String> membersNotReady) {

    /** The highest {@link #readinessRank}. */
    static final int READY = 2;

    public MemberRow {
        membersNotReady = List.copyOf(membersNotReady);
    }

    /** Creates a member that waits for no other one. */
    public MemberRow(String address, MemberStatus status, boolean answers, Optional<MemberSummary> summary) {
        this(address, status, answers, summary, List.of());
    }

    MemberRow withSummary(MemberSummary newSummary) {
        return new MemberRow(address, status, answers, Optional.of(newSummary), membersNotReady);
    }

    MemberRow waitingFor(Collection<String> members) {
        return new MemberRow(address, status, answers, summary, List.copyOf(members));
    }

    /** Tells whether the member does not serve its shards, whatever it says about itself. */
    public boolean isAway() {
        return !answers || MemberHealth.isAway(status);
    }

    public Optional<MemberDetails> details() {
        return summary.flatMap(MemberSummary::details);
    }

    /** Returns the numbers of the member's shards if they are named. */
    public Optional<MemberDetails.NamedCounts> namedShards() {
        return details().flatMap(MemberDetails::named);
    }

    /** Returns the problems that the member reports about itself. */
    public List<MemberProblem> problems() {
        return details().map(MemberDetails::problems).orElse(List.of());
    }

    /** Returns 2 if the member is ready, 1 if it only takes traffic, and 0 otherwise; empty if it does not say. */
    Optional<Integer> readinessRank() {
        return details().map(details -> details.ready() ? READY : details.takesTraffic() ? 1 : 0);
    }

    /** Tells whether the member may go down now; empty if it does not say what its shards allow. */
    public Optional<Boolean> isRestartSafe() {
        return details()
                .flatMap(MemberDetails::shardsAllowRestart)
                .map(allowed -> allowed && membersNotReady.isEmpty());
    }
}
