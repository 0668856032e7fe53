package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.MemberStatus;
import java.util.Optional;

/**
 * The health of one member, as another one sees it. Immutable.
 *
 * @param status what the host says about the member
 * @param answers whether its sidecar answers; true if its address is not known
 * @param health what the member says about itself; {@code UNKNOWN} if it does not tell
 * @param message the reason, for operators
 * @param shards the shards that its problem affects: all shards of a member that is away, otherwise those that are impaired;
 *     empty if they are not known
 * @param fault why it does not answer or does not tell its health, if that is known
 */
public record MemberHealth(
        String address,
        MemberStatus status,
        boolean answers,
        OverallStatus health,
        String message,
        Optional<ShardIdSet> shards,
        Optional<PeerFault> fault) {

    /** Returns the health of a member that is not away and has reported its health. */
    static MemberHealth of(String address, MemberStatus status, MemberSummary summary) {
        Optional<ShardIdSet> impaired = summary.shards().map(ShardSummary::impaired);
        return new MemberHealth(address, status, true, summary.health(), summary.message(), impaired, Optional.empty());
    }

    /** Tells whether the host says that a member is away, which has priority over an answer of its sidecar. */
    static boolean isAway(MemberStatus status) {
        return status == MemberStatus.UNREACHABLE || status.isGone();
    }

    /** Tells whether the member does not serve its shards, as far as this node knows. */
    public boolean isAway() {
        return !answers || isAway(status);
    }

    /** Returns "does not answer", with the cause if it is known. The caller puts the member's name before it. */
    public String silence() {
        return fault.map(PeerFault::asSilence).orElse("does not answer");
    }

    /** Describes the problem of the member as {@link #describe} does, and says why it does not answer. */
    public String explain() {
        return !answers && !status.isGone() ? address + " " + silence() : describe();
    }

    /** Describes the problem of the member. */
    String describe() {
        if (!answers && !status.isGone()) {
            return address + " does not answer";
        }
        return address + (isAway(status) ? " is " + status.label() : ": " + message);
    }
}
