package dev.outrigger.backup.internal.node.cluster.restore;

import dev.outrigger.backup.internal.operation.restore.PlannedTable;
import dev.outrigger.backup.internal.operation.restore.RestorePlan;
import dev.outrigger.backup.internal.operation.restore.SwitchAdvice;
import dev.outrigger.backup.internal.operation.restore.TableState;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.ShardPlacement;
import dev.outrigger.cluster.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Names the members that do not have the table that their cluster has decided on, their errors, and the way out. */
final class MembersBehindText {

    private MembersBehindText() {}

    /**
     * Describes the first table that needs an operator. A switch that goes well needs none, and neither does one that a later restore
     * is about to supersede.
     *
     * @param isStalled tells whether a restore makes no progress
     */
    static Optional<String> of(List<RestorePlan> plans, ShardPlacement placement, Predicate<RestoreId> isStalled) {
        for (RestorePlan plan : plans.stream().filter(RestorePlan::isInForce).toList()) {
            Predicate<NodeAddress> isMember = LiveMembers.participantsOrAll(placement, plan);
            boolean isLate = plan.isCanceled() || isStalled.test(plan.restore());
            for (PlannedTable table : plan.tables()) {
                boolean isStuck = table.membersBehind().stream()
                        .filter(isMember)
                        .anyMatch(member -> isLate || plan.obstacle(member).isPresent());
                if (isStuck && plan.successors(table.target(), plans).findAny().isEmpty()) {
                    return of(plan, table, isMember, plan.obstacles());
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Describes one table; empty if no member is behind.
     *
     * @param obstacles why members cannot do their part
     */
    static Optional<String> of(
            RestorePlan plan, PlannedTable table, Predicate<NodeAddress> isMember, Map<NodeAddress, String> obstacles) {
        List<NodeAddress> behind =
                table.membersBehind().stream().filter(isMember).toList();
        if (behind.isEmpty()) {
            return Optional.empty();
        }
        String advice = SwitchAdvice.of(plan, table);
        if (table.state() == TableState.WITHDRAWN) {
            return Optional.of("Table " + table.target() + " was replaced on " + AwaitedMembers.names(behind)
                    + " after its restore had been canceled. " + advice);
        }
        String missing =
                "The restored table " + table.target() + " is not yet in place on " + AwaitedMembers.names(behind);
        // Members without an error may only be waiting for those that have one.
        NavigableMap<NodeAddress, String> reasons = new TreeMap<>(obstacles);
        reasons.keySet().retainAll(behind);
        if (reasons.isEmpty()) {
            return Optional.of(missing + ". No error is known, so a member is down or still busy. " + advice);
        }
        return Optional.of(new AwaitedMembers(reasons, true).describe(missing + ". It is held up by", advice));
    }
}
