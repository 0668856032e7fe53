package dev.outrigger.example.raft.observe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.example.raft.engine.DivisionState;
import dev.outrigger.example.raft.engine.DivisionView;
import dev.outrigger.health.HealthCheck;
import dev.outrigger.health.HealthResult;
import java.util.List;
import java.util.function.Supplier;

/** Checks that each of this node's replicas applies the committed entries of its group. Does not check for a leader. */
final class ReplicasCheck implements HealthCheck {

    private final Supplier<List<DivisionView>> divisions;

    ReplicasCheck(Supplier<List<DivisionView>> divisions) {
        this.divisions = requireNonNull(divisions, "divisions");
    }

    @Override
    public HealthResult check() {
        List<DivisionView> now = divisions.get();
        List<String> failed = groupsIn(DivisionState.FAILED, now);
        List<String> healing = groupsIn(DivisionState.REPAIRING, now);
        return evaluate(failed, healing)
                .withDetail("replicas", now.size())
                .withDetail("failed", String.join(",", failed))
                .withDetail("healing", String.join(",", healing));
    }

    private static HealthResult evaluate(List<String> failed, List<String> healing) {
        if (!failed.isEmpty()) {
            return HealthResult.unhealthy("These replicas have failed: " + String.join(", ", failed) + ".")
                    .withAction(
                            "Check that the disk has space and works, then restart the node. The log names the error.");
        }
        return healing.isEmpty()
                ? HealthResult.healthy()
                : HealthResult.degraded("These replicas are being fetched from another node: "
                                + String.join(", ", healing) + ".")
                        .withAction(
                                "Wait. If this lasts, check that the disk has space and that the other members are running.");
    }

    private static List<String> groupsIn(DivisionState state, List<DivisionView> divisions) {
        return divisions.stream()
                .filter(view -> view.state() == state)
                .map(view -> view.group().toString())
                .toList();
    }
}
