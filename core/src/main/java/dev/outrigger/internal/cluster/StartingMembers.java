package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.internal.health.StartGrace;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Gives each member the {@link StartGrace}, as far as another node can see it. A member starts when this node first sees it, and when its
 * sidecar answers again. The start ends when the member is up without a problem, is gone, or ceases to answer. It also ends at the time
 * limit, and if a certificate or a token is rejected.
 *
 * <p>Called by one thread at a time.
 */
final class StartingMembers {

    private final LongSupplier nanoTime;

    /** By address. */
    private Map<String, Seen> members = Map.of();

    StartingMembers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * @param tells whether the member has told its health
     * @param since when its last start began
     */
    private record Seen(boolean tells, boolean starting, long since) {}

    /** Takes the next state of the cluster, and returns the addresses of the members that are starting, sorted. */
    Set<String> update(ClusterHealth health) {
        long now = nanoTime.getAsLong();
        Map<String, Seen> next = new HashMap<>();
        Set<String> starting = new TreeSet<>();
        for (MemberRow row : health.rows()) {
            Seen seen = next(row, health.problemOf(row.address()), now);
            next.put(row.address(), seen);
            if (seen.starting()) {
                starting.add(row.address());
            }
        }
        members = next;
        return starting;
    }

    private Seen next(MemberRow row, Optional<MemberHealth> problem, long now) {
        boolean tells = row.summary().isPresent();
        Seen last = members.get(row.address());
        if (last == null || (tells && !last.tells() && !last.starting())) {
            last = new Seen(tells, true, now);
        }
        boolean ended = (row.status() == MemberStatus.UP && problem.isEmpty())
                || problem.flatMap(MemberHealth::fault)
                        .filter(PeerFault::isRejection)
                        .isPresent()
                || row.status().isGone()
                || (last.tells() && !tells)
                || now - last.since() >= StartGrace.LIMIT.toNanos();
        return new Seen(tells, last.starting() && !ended, last.since());
    }
}
