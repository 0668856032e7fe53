package dev.outrigger.internal.cluster;

import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.event.Level;

/**
 * Logs what is wrong elsewhere in the cluster, when that changes. Members that start or recover get no warning. It is a background check of
 * its own.
 *
 * <p>Called by one thread at a time.
 */
public final class ClusterHealthLog implements HealthCheck {

    private static final Log LOG = Log.of("outrigger.health");
    private static final Line HEALTHY =
            new Line(Level.INFO, "The other members are healthy.", "the other members are healthy", "");

    private final String member;
    private final Supplier<Optional<ClusterHealth>> health;
    private final StartingMembers startingMembers;

    /** What the last call has found. */
    private Line last = HEALTHY;

    private Line logged = HEALTHY;

    /**
     * @param member the name of this node
     * @param health the health of the cluster; empty while nothing should be logged
     */
    public ClusterHealthLog(String member, Supplier<Optional<ClusterHealth>> health, LongSupplier nanoTime) {
        this.member = member;
        this.health = health;
        this.startingMembers = new StartingMembers(nanoTime);
    }

    private record Line(Level level, String brief, String message, String reason) {}

    @Override
    public HealthResult check() {
        health.get().map(this::describe).ifPresent(this::compare);
        return HealthResult.healthy();
    }

    private Line describe(ClusterHealth cluster) {
        Set<String> starting = startingMembers.update(cluster);
        String problem = unexpected(cluster, starting).explanation();
        if (!problem.isEmpty()) {
            return new Line(Level.WARN, "The cluster has a problem.", "in the cluster: " + problem, problem);
        }
        if (starting.stream().anyMatch(address -> !address.equals(cluster.self()))) {
            // Without their addresses, so that a large cluster does not get a line for each member.
            return new Line(
                    Level.INFO, "Other members may still be starting.", "other members may still be starting", "");
        }
        return cluster.message().isEmpty() ? HEALTHY : logged;
    }

    /** Returns the health without the problems that are normal for now. Shards may be missing until all members have started. */
    private static ClusterHealth unexpected(ClusterHealth cluster, Set<String> starting) {
        List<MemberHealth> problems = cluster.problems().stream()
                .filter(problem -> !starting.contains(problem.address()) && !isExpected(problem, cluster))
                .toList();
        return new ClusterHealth(
                cluster.members(),
                cluster.self(),
                problems,
                starting.isEmpty() ? cluster.missing() : ShardIdSet.NONE,
                problems.stream().anyMatch(MemberHealth::isAway) ? cluster.reduced() : ShardIdSet.NONE,
                cluster.names(),
                cluster.rows());
    }

    private static boolean isExpected(MemberHealth problem, ClusterHealth cluster) {
        return !problem.isAway()
                && cluster.rowOf(problem.address())
                        .flatMap(MemberRow::details)
                        .filter(MemberDetails::faultExpected)
                        .isPresent();
    }

    private void compare(Line line) {
        // During an election the problem changes several times. What is logged has lasted for a second.
        if (line.equals(last) && !line.equals(logged)) {
            logged = line;
            write(line);
        }
        last = line;
    }

    private void write(Line line) {
        LogEntry.at(LOG, line.level())
                .with("member", member)
                .with("subject", "cluster")
                .with("reason", line.reason())
                .besidePairs(line.brief())
                .log(member + ": " + line.message());
    }
}
