package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.MemberStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives the health of a cluster from that of its members. Used once, by one thread. */
final class ClusterAssessment {

    private final List<MemberHealth> problems = new ArrayList<>();

    /** Members whose only problem is impaired shards. They count as healthy if those shards only lack the replicas of a member that is away. */
    private final List<MemberHealth> impaired = new ArrayList<>();

    private final List<MemberRow> rows = new ArrayList<>();

    /** The addresses of the peers that are away: they do not answer, or the host reports them as unreachable or gone. */
    private final Set<String> away = new HashSet<>();

    /** Those of them that have no sidecar that answers, so that they count as serving no shard. */
    private final Set<String> silent = new HashSet<>();

    private final Map<Integer, String> names = new TreeMap<>();
    private int members;
    private ShardIdSet available = ShardIdSet.NONE;
    private ShardIdSet lost = ShardIdSet.NONE;

    /** The shards that members claim to serve although the host reports those members as away. */
    private ShardIdSet claimed = ShardIdSet.NONE;

    /** The highest shard total that a member has reported, or -1. If it is 0, shards cannot show how an absent member affects the others. */
    private int totalShards = -1;

    /** Whether each member whose sidecar answers has reported its shards. */
    private boolean complete = true;

    /** Adds another member, with what is known about it if its sidecar has an address. */
    void addPeer(String address, MemberStatus status, Optional<PeerHealth> peer) {
        if (peer.isPresent()) {
            addPeer(address, status, peer.get());
            return;
        }
        members++;
        rows.add(new MemberRow(address, status, true, Optional.empty()));
        boolean isAway = MemberHealth.isAway(status);
        complete &= isAway;
        if (isAway) { // Otherwise the member counts as healthy, since nobody can ask it.
            away.add(address);
            silent.add(address);
            problems.add(new MemberHealth(
                    address, status, true, OverallStatus.UNKNOWN, status.label(), Optional.empty(), Optional.empty()));
        }
    }

    private void addPeer(String address, MemberStatus status, PeerHealth peer) {
        Optional<MemberSummary> current = peer.current();
        boolean isAway = !peer.answers() || MemberHealth.isAway(status);
        if (!isAway && current.isPresent()) {
            addAnswer(address, status, current.get());
            return;
        }
        if (isAway) {
            away.add(address);
        }
        members++;
        rows.add(new MemberRow(address, status, peer.answers(), current));
        if (peer.answers()) { // a member that is away may serve clients that can reach it
            Optional<ShardSummary> told = current.flatMap(MemberSummary::shards);
            complete &= told.isPresent();
            claimed = claimed.plus(told.map(ShardSummary::available).orElse(ShardIdSet.NONE));
        } else {
            silent.add(address);
        }
        Optional<ShardSummary> shards = peer.summary().filter(last -> isAway).flatMap(MemberSummary::shards);
        shards.ifPresent(known -> {
            lost = lost.plus(known.open());
            names.putAll(known.names());
        });
        String message = current.map(MemberSummary::message)
                .or(() -> peer.refusal().map(PeerFault::cause))
                .orElse("");
        problems.add(new MemberHealth(
                address,
                status,
                peer.answers(),
                current.map(MemberSummary::health).orElse(OverallStatus.UNKNOWN),
                peer.answers() ? message : "does not answer",
                shards.map(ShardSummary::open),
                peer.refusal()));
    }

    /** Adds a member that is not away and has reported its health. */
    void addAnswer(String address, MemberStatus status, MemberSummary summary) {
        members++;
        rows.add(new MemberRow(address, status, true, Optional.of(summary)));
        Optional<ShardSummary> shards = summary.shards();
        complete &= shards.isPresent();
        totalShards = Math.max(totalShards, shards.map(ShardSummary::total).orElse(-1));
        available = available.plus(shards.map(ShardSummary::available).orElse(ShardIdSet.NONE));
        if (summary.health() == OverallStatus.HEALTHY) {
            return;
        }
        shards.ifPresent(known -> names.putAll(known.names()));
        (summary.isOnlyImpaired() ? impaired : problems).add(MemberHealth.of(address, status, summary));
    }

    /**
     * Returns the shards that no answering member serves, or empty if that cannot be known. Returns empty for a single node too: it may use only some
     * of the ids, and it reports unavailable shards itself.
     *
     * @param expectsOthers whether this node is no single node, even if the host lists no other member
     */
    Optional<ShardIdSet> missing(Optional<Integer> total, boolean expectsOthers) {
        if ((members == 1 && !expectsOthers) || !complete || total.isEmpty() || total.get() > ShardIdSet.MAX_ID) {
            return Optional.empty();
        }
        ShardIdSet all = ShardIdSet.below(total.get());
        ShardIdSet served = available.plus(claimed);
        // The host may use other ids.
        return served.minus(all).isEmpty() ? Optional.of(all.minus(served)) : Optional.empty();
    }

    /** Returns the named shards that serve requests or recover on a member that answers. Empty in the same cases as {@link #missing}. */
    Optional<ShardNameSet> presentNames(boolean expectsOthers) {
        if (members == 1 && !expectsOthers) {
            return Optional.empty();
        }
        List<ShardNameSet> told = new ArrayList<>();
        for (MemberRow row : rows) {
            Optional<ShardNameSet> present = row.namedShards().flatMap(MemberDetails.NamedCounts::present);
            boolean hasNoShards = row.summary()
                    .flatMap(MemberSummary::shards)
                    .filter(shards -> shards.open().isEmpty())
                    .isPresent();
            if (present.isEmpty() && !hasNoShards && !silent.contains(row.address())) {
                return Optional.empty();
            }
            present.filter(any -> row.answers()).ifPresent(told::add);
        }
        return Optional.of(ShardNameSet.union(told));
    }

    /** Returns the addresses of the members that are away, without this node. */
    Set<String> away() {
        return away;
    }

    /**
     * Returns the health of the cluster.
     *
     * @param newlyAway the members that went away so recently that the others may not know yet whether their shards still allow a restart
     */
    ClusterHealth result(String self, ShardIdSet missing, Set<String> newlyAway) {
        impaired.stream()
                .filter(member ->
                        member.shards().map(ids -> !ids.minus(lost).isEmpty()).orElse(away.isEmpty()))
                .forEach(problems::add);
        return new ClusterHealth(
                members,
                self,
                problems,
                missing,
                lost.and(available),
                names,
                restartOneByOne(blocking(self, newlyAway)));
    }

    /**
     * Returns the absent members that block all restarts. Named shards cannot show what such a member has held, so it blocks them until the host
     * declares it dead or removes it.
     */
    private Set<String> blocking(String self, Set<String> newlyAway) {
        Set<String> blocking = new TreeSet<>(newlyAway);
        if (rows.stream()
                .anyMatch(row -> row.address().equals(self) && row.namedShards().isPresent())) {
            rows.stream()
                    .filter(row -> away.contains(row.address()) && !row.status().isGone())
                    .forEach(row -> blocking.add(row.address()));
        }
        return blocking;
    }

    /**
     * Returns the rows, each with the less ready members that it must wait for before it goes down. Its shards may allow a restart, but a member
     * without its disk is not a usable replica. Equally ready members, such as those that all lack the same database, do not wait for each other,
     * since a restart may repair them.
     */
    private List<MemberRow> restartOneByOne(Set<String> blocking) {
        List<Set<String>> worse = new ArrayList<>();
        for (int rank = 0; rank <= MemberRow.READY; rank++) {
            worse.add(membersBelow(rank, blocking));
        }
        return rows.stream()
                .map(row -> row.waitingFor(worse.get(row.readinessRank().orElse(0))))
                .toList();
    }

    /**
     * Returns the members that are below a readiness rank or block all restarts. In a cluster without shards, members that are away count too, since
     * nothing else tells whether the cluster can lose another member.
     */
    private Set<String> membersBelow(int rank, Set<String> blocking) {
        Set<String> below = new TreeSet<>(blocking);
        for (MemberRow row : rows) {
            boolean counts = totalShards != 0 || !away.contains(row.address());
            if (!row.status().isGone() && row.readinessRank().orElse(counts ? MemberRow.READY : 0) < rank) {
                below.add(row.address());
            }
        }
        return below;
    }
}
