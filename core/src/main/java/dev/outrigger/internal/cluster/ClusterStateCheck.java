package dev.outrigger.internal.cluster;

import dev.outrigger.cluster.ClusterProvider;
import dev.outrigger.cluster.ClusterState;
import dev.outrigger.cluster.Member;
import dev.outrigger.cluster.MemberStatus;
import dev.outrigger.cluster.UniqueAddress;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.CheckScope;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.health.BuiltInProblem;
import dev.outrigger.internal.health.FlawWarnings;
import dev.outrigger.internal.health.ReportFlaw;
import dev.outrigger.internal.health.ReportFlaws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The readiness check {@code cluster-up}: reads the state of the cluster once a second. Fails while this node is not
 * up, and while the provider does not respond. Keeps the last state for other readers.
 *
 * <p>Called by one thread at a time, read by any.
 */
public final class ClusterStateCheck implements HealthCheck {

    public static final String NAME = "cluster-up";

    public static final CheckOptions OPTIONS = CheckOptions.readiness()
            .scope(CheckScope.CLUSTER)
            .interval(Duration.ofSeconds(1))
            .timeout(ProviderCallTracker.TIMEOUT);

    private final ClusterProvider provider;
    private final ProviderCallTracker calls;
    private final FlawWarnings warnings;
    private final Supplier<Optional<Duration>> ageIfOld;
    private final Consumer<ClusterState> listener;

    /** Written by the check's thread only. */
    private volatile @Nullable ClusterState latest;

    /** Whether the last call of the provider has thrown an exception. Written by the check's thread only. */
    private volatile boolean failed;

    /** Whether the host has ever listed this node as a member. Used by the check's thread only. */
    private boolean wasListed;

    /** Written by the check's thread only. */
    private final AtomicLong changes = new AtomicLong();

    /**
     * @param calls tracks the calls of this check
     * @param warnings shows the flaws of the members
     * @param ageIfOld tells the age of the provider's answer if that is old
     * @param listener receives each state
     */
    public ClusterStateCheck(
            ClusterProvider provider,
            ProviderCallTracker calls,
            FlawWarnings warnings,
            Supplier<Optional<Duration>> ageIfOld,
            Consumer<ClusterState> listener) {
        this.provider = provider;
        this.calls = calls;
        this.warnings = warnings;
        this.ageIfOld = ageIfOld;
        this.listener = listener;
    }

    @Override
    public HealthResult check() throws Exception {
        ReportFlaws flaws = new ReportFlaws();
        ClusterState state;
        try {
            state = calls.call(() -> MemberRepair.read(provider, flaws));
            failed = false;
        } catch (Exception | Error e) {
            failed = true;
            throw e;
        }
        warnings.update(ReportFlaw.Source.MEMBERS, flaws);
        wasListed |= state.others().size() < state.members().size();
        update(wasListed ? state : withSelfJoining(state));
        HealthResult result = (wasListed ? resultOf(state.selfStatus()) : notJoined())
                .withDetail("address", state.self().address().value())
                .withDetail("members", state.members().size());
        return ageIfOld.get()
                .map(age -> result.withDetail("members_age_seconds", age.toSeconds()))
                .orElse(result);
    }

    /** A node that was never a member would otherwise be shown as removed. */
    private static ClusterState withSelfJoining(ClusterState state) {
        List<Member> members = new ArrayList<>(state.members());
        members.add(Member.of(state.self().address().value(), state.self().uid(), MemberStatus.JOINING));
        return new ClusterState(state.self(), state.leader(), members);
    }

    private static HealthResult notJoined() {
        return HealthResult.unhealthy("This node has not joined its cluster yet.")
                .withAction("Wait while it joins. If this lasts, make sure that the members which it is told to join"
                        + " are running, and that it can reach them. If /cluster/members lists this node already, the host gives it"
                        + " another address or uid there than it gives as its own.");
    }

    private static HealthResult resultOf(MemberStatus status) {
        if (status == MemberStatus.UP) {
            return HealthResult.healthy();
        }
        // Neither waiting nor a restart helps a node that is cut off.
        String action = status == MemberStatus.UNREACHABLE
                ? "Start any members that are down. " + BuiltInProblem.UNREACHABLE.action()
                : BuiltInProblem.CLUSTER_UP.action();
        return HealthResult.unhealthy("The cluster reports this member as " + status.label() + ".")
                .withAction(action);
    }

    /**
     * Returns the last state of the cluster; empty before the first. Until the host lists this node, it is a member that is joining. One volatile
     * read.
     */
    public Optional<ClusterState> latest() {
        return Optional.ofNullable(latest);
    }

    /** Tells whether the host answers. If not, the last state may be old. */
    public boolean hasAnswer() {
        return !failed && !calls.hasOverdueCall();
    }

    /** Tells whether the host has said last that this node is a full member. */
    public boolean isSelfUp() {
        ClusterState state = latest;
        return state != null && state.selfStatus() == MemberStatus.UP;
    }

    /** Returns how many members were added, removed or changed their status between two checks. */
    public long changes() {
        return changes.get();
    }

    private void update(ClusterState state) {
        ClusterState before = latest;
        if (before != null) {
            changes.addAndGet(changesBetween(before, state));
        }
        latest = state;
        listener.accept(state);
    }

    private static int changesBetween(ClusterState before, ClusterState after) {
        Map<UniqueAddress, MemberStatus> previous = new HashMap<>();
        before.members().forEach(member -> previous.put(member.uniqueAddress(), member.status()));
        int changed = 0;
        for (Member member : after.members()) {
            changed += member.status() == previous.remove(member.uniqueAddress()) ? 0 : 1;
        }
        return changed + previous.size();
    }
}
