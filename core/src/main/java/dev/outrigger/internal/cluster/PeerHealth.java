package dev.outrigger.internal.cluster;

import java.util.Optional;

/**
 * What this node knows about the health of a peer. Immutable.
 *
 * @param answers whether its sidecar answers, or has not been asked yet
 * @param summary the last summary, which may be older than the last answer
 * @param refusal why there was no answer, or the last one was no summary; empty if it was one
 */
record PeerHealth(boolean answers, Optional<MemberSummary> summary, Optional<PeerFault> refusal) {

    PeerHealth refusing(PeerFault reason) {
        return new PeerHealth(answers, summary, Optional.of(reason));
    }

    PeerHealth silent(PeerFault reason) {
        return new PeerHealth(false, summary, Optional.of(reason));
    }

    /** Returns the summary if the peer answers with it now. */
    Optional<MemberSummary> current() {
        return summary.filter(last -> answers && refusal.isEmpty());
    }
}
