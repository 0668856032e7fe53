package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges the whole cluster once a second, from what the host says about the members and what they say about themselves. Never
 * calls the host.
 *
 * <p>Called by one thread at a time, read by any.
 */
public final class ClusterHealthCheck implements HealthCheck {

    /** The options of the background check. */
    public static final CheckOptions OPTIONS =
            CheckOptions.readiness().interval(Duration.ofSeconds(1)).timeout(Duration.ofSeconds(1));

    /** How long a shard must be missing before it is reported. A shard that moves briefly seems to be open on no member. */
    public static final long MISSING_NANOS = Duration.ofSeconds(4).toNanos();

    /** How long a member counts as newly away. By then, all others have polled their hosts and reported whether their shards allow a restart. */
    public static final long NEWLY_AWAY_NANOS = Duration.ofSeconds(12).toNanos();

    private final Supplier<Optional<ClusterState>> state;
    private final Supplier<Optional<MemberSummary>> self;
    private final ConnectivityChecks connectivity;
    private final BooleanSupplier expectsOthers;
    private final LongSupplier nanoTime;

    private volatile @Nullable ClusterHealth latest;
    private volatile Optional<Integer> missingCount = Optional.empty();

    /** The shards that have been missing since {@link #suspectedSince}. Used by the check's thread only. */
    private ShardIdSet suspected = ShardIdSet.NONE;

    /** Used by the check's thread only. */
    private long suspectedSince;

    /** The named shards that were present at any time since {@link #suspectedSince}. Used by the check's thread only. */
    private ShardNameSet seen = ShardNameSet.NONE;

    /** The time at which each absent member went away. Used by the check's thread only. */
    private final Map<String, Long> awaySince = new HashMap<>();

    /** The shards that have been missing for long enough. Used by the check's thread only. */
    private ShardIdSet missing = ShardIdSet.NONE;

    /**
     * @param state the last known state of the cluster
     * @param self what this node tells the others
     * @param connectivity asks the peers
     * @param expectsOthers whether this node is no single node, even if the host lists no other member
     */
    public ClusterHealthCheck(
            Supplier<Optional<ClusterState>> state,
            Supplier<Optional<MemberSummary>> self,
            ConnectivityChecks connectivity,
            BooleanSupplier expectsOthers,
            LongSupplier nanoTime) {
        this.state = state;
        this.self = self;
        this.connectivity = connectivity;
        this.expectsOthers = expectsOthers;
        this.nanoTime = nanoTime;
    }

    /** Returns the health of the cluster; empty before the first check. One volatile read. */
    public Optional<ClusterHealth> latest() {
        return Optional.ofNullable(latest);
    }

    /** Returns how many shards no member has. It is 0 only if each shard was found, and empty if that cannot be known, or not yet. */
    public Optional<Integer> missingCount() {
        return missingCount;
    }

    @Override
    public HealthResult check() {
        Optional<ClusterState> currentState = state.get();
        Optional<MemberSummary> ownSummary = self.get();
        if (currentState.isPresent() && ownSummary.isPresent()) {
            latest = judge(currentState.get(), ownSummary.get());
        }
        return HealthResult.healthy();
    }

    private ClusterHealth judge(ClusterState current, MemberSummary ownSummary) {
        String address = current.self().address().value();
        ClusterAssessment assessment = new ClusterAssessment();
        assessment.addAnswer(address, current.selfStatus(), ownSummary);
        Map<String, PeerHealth> peers = connectivity.peers();
        for (Member member : current.others()) {
            String other = member.address().value();
            if (member.status() != MemberStatus.REMOVED && !other.equals(address)) {
                assessment.addPeer(other, member.status(), Optional.ofNullable(peers.get(other)));
            }
        }
        Optional<ShardIdSet> unseen = ownSummary
                .details()
                .flatMap(MemberDetails::named)
                .flatMap(MemberDetails.NamedCounts::total)
                .map(total -> findNamed(assessment, total))
                .orElseGet(() -> findNumbered(assessment, ownSummary));
        missingCount = unseen.filter(now -> now.isEmpty() || !missing.isEmpty()).map(now -> missing.count());
        return assessment.result(address, missing, newlyAway(assessment.away()));
    }

    private Optional<ShardIdSet> findNumbered(ClusterAssessment assessment, MemberSummary ownSummary) {
        Optional<ShardIdSet> unseen =
                assessment.missing(ownSummary.shards().map(ShardSummary::total), expectsOthers.getAsBoolean());
        updateMissing(unseen.orElse(ShardIdSet.NONE));
        return unseen;
    }

    /**
     * Returns as many ids as named shards are unseen. Nobody knows their names, so a shard ceases to be suspected by adding to {@link #seen}.
     * The number alone would not do: in a rebalance, one shard after the other is briefly on no member.
     */
    private Optional<ShardIdSet> findNamed(ClusterAssessment assessment, int total) {
        Optional<ShardNameSet> present =
                assessment.presentNames(expectsOthers.getAsBoolean()).filter(names -> names.count() <= total);
        ShardNameSet now = present.orElse(ShardNameSet.NONE);
        if (!suspected.isEmpty()) {
            seen = ShardNameSet.union(List.of(seen, now));
            suspected = suspected.and(ShardIdSet.below(Math.max(0, total - seen.count())));
        }
        Optional<ShardIdSet> unseen = present.map(names -> ShardIdSet.below(total - names.count()));
        if (updateMissing(unseen.orElse(ShardIdSet.NONE))) {
            seen = now;
        }
        return unseen;
    }

    private Set<String> newlyAway(Set<String> away) {
        long now = nanoTime.getAsLong();
        awaySince.keySet().retainAll(away);
        away.forEach(member -> awaySince.putIfAbsent(member, now));
        Set<String> newlyAway = new TreeSet<>();
        awaySince.forEach((member, since) -> {
            if (now - since < NEWLY_AWAY_NANOS) {
                newlyAway.add(member);
            }
        });
        return newlyAway;
    }

    /** Returns whether {@link #suspectedSince} has moved to the present. */
    private boolean updateMissing(ShardIdSet now) {
        long time = nanoTime.getAsLong();
        suspected = suspected.and(now);
        missing = missing.and(now);
        if (!suspected.isEmpty()) {
            if (time - suspectedSince < MISSING_NANOS) {
                return false;
            }
            missing = suspected;
        }
        suspected = now;
        suspectedSince = time;
        return true;
    }
}
