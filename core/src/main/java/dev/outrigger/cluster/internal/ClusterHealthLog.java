package dev.outrigger.cluster.internal;

import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import dev.outrigger.log.Log;
import dev.outrigger.log.LogEntry;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Logs what is wrong elsewhere in the cluster, when that changes. It is a background check of its own.
 *
 * <p>Called by one thread at a time.
 */
public final class ClusterHealthLog implements HealthCheck {

    private static final Log LOG = Log.of("outrigger.health");

    private final String member;
    private final Supplier<Optional<ClusterHealth>> health;

    /** What was wrong at the last call. */
    private String last = "";

    private String logged = "";

    /**
     * @param member the name of this node
     * @param health the health of the cluster; empty while nothing should be logged
     */
    public ClusterHealthLog(String member, Supplier<Optional<ClusterHealth>> health) {
        this.member = member;
        this.health = health;
    }

    @Override
    public HealthResult check() {
        health.get().map(ClusterHealth::explanation).ifPresent(this::compare);
        return HealthResult.healthy();
    }

    private void compare(String problem) {
        // During an election the problem changes several times. What is logged has lasted for a second.
        if (problem.equals(last) && !problem.equals(logged)) {
            logged = problem;
            write(problem);
        }
        last = problem;
    }

    private void write(String problem) {
        LogEntry entry = problem.isEmpty() ? LogEntry.info(LOG) : LogEntry.warn(LOG);
        entry.with("member", member)
                .with("subject", "cluster")
                .with("reason", problem)
                .besidePairs(problem.isEmpty() ? "The other members are healthy." : "The cluster has a problem.")
                .log(member + ": "
                        + (problem.isEmpty() ? "the other members are healthy" : "in the cluster: " + problem));
    }
}
