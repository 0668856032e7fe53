package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.simulator.Violation;
import dev.outrigger.backup.tool.simulator.Finding.Reason;
import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks what retention deletes and what it keeps. */
record RetentionRules(World world) {

    /** @param before the backups that existed before the step */
    void checkDeleted(Backup backup, List<Backup> before) {
        List<Node> deleters =
                world.nodes.stream().filter(node -> node.hasExpired(backup)).toList();
        world.log("  " + deleters + " has deleted " + backup);
        require(!deleters.isEmpty(), "a backup is gone, and no rule has deleted it", backup);
        for (Node node : deleters) {
            Volume volume = node.volume;
            require(volume.mayOwn.contains(backup), "retention has deleted a backup of other data", backup);
            boolean hadNotice = before.stream()
                    .anyMatch(other -> other.exists && other.isBeside(backup) && !volume.mayOwn.contains(other));
            require(
                    !hadNotice || (volume.madeSinceAdoption.contains(backup) && !backup.withoutNotice),
                    "retention has deleted a backup from before the notice",
                    backup);
            List<Backup> newer = newer(backup, Stream.concat(before.stream(), world.ofWriter().stream()))
                    .filter(volume.mayOwn::contains)
                    .filter(other -> !volume.dismissed.contains(other)
                            || volume.dismissed.contains(backup)
                            || !volume.owned.contains(backup))
                    .toList();
            checkDisplacement(node, backup, newer);
            new RestoreRules(world).checkDeleted(node, backup, before);
        }
    }

    /** Two copies of a node can give their backups the same number. */
    static Stream<Backup> newer(Backup backup, Stream<Backup> among) {
        return among.distinct()
                .filter(other -> !other.equals(backup) && other.isBeside(backup) && other.sequence >= backup.sequence);
    }

    private void checkDisplacement(Node node, Backup backup, List<Backup> newer) {
        Keep own = node.keep;
        List<Backup> real =
                newer.stream().filter(other -> !other.followsLossOf(backup)).toList();
        require(!own.demands(backup, newer), "retention has deleted a backup that its rule keeps", backup);
        require(!own.demands(backup, real), "a backup that may be empty has displaced a real one", backup);
        require(
                backup.tables.keySet().stream()
                        .allMatch(table -> table.equals(Actions.DROPPABLE)
                                || real.stream().anyMatch(other -> other.tables.containsKey(table))),
                "retention has deleted the last real copy of a table",
                backup);
        new StricterRuleRules(world).checkDeleted(backup, real);
        new ShrinkRules(world).checkDeleted(node, backup);
    }

    /**
     * Finds backups that nothing keeps, or that wait for an acknowledgement for which the node does not ask. Called when the node has just
     * applied its rule at the location.
     */
    Optional<Violation> findHoarded(Node node, Site site) throws IOException {
        if (world.nodes.size() > 1
                || node.showsNotice()
                || node.hasUnfinishedJobs()
                || !node.volume.owned.containsAll(world.ofWriter())) {
            return Optional.empty();
        }
        List<Backup> ofRule = world.ofRule(site);
        // The hold of a copy is on data that this node has not restored, so it may last until a dismissal.
        long held = world.hadCopy
                ? site.holds().stream().mapToLong(HoldName::sequence).max().orElse(0)
                : 0;
        List<Backup> verified = site.verified(ofRule);
        List<Backup> surplus = ofRule.stream()
                .filter(backup ->
                        !verified.contains(backup) || !Collections.disjoint(displacing(node, backup), verified))
                .filter(backup -> backup.sequence > held && !new RestoreRules(world).allows(node, backup))
                .filter(backup -> !node.keep.allows(backup, displacing(node, backup), backup.equals(ofRule.get(0))))
                .toList();
        List<Backup> unrecorded = surplus.stream()
                .filter(backup -> !new StricterRuleRules(world)
                        .allows(backup, displacing(node, backup), backup.equals(ofRule.get(0))))
                .toList();
        if (unrecorded.size() > ShrinkRules.KEPT_FOR_A_FALL * new ShrinkRules(world).possibleFalls(node, site)) {
            return Optional.of(new Violation(
                    world.hadAccident ? "a protection does not end" : "retention keeps too much without an accident",
                    unrecorded + " among " + ofRule));
        }
        boolean isNamed = surplus.isEmpty()
                || node.reports(Reason.SHRUNK_TABLE, site)
                || (unrecorded.isEmpty() && node.reports(Reason.STRICTER_RULE, site));
        return isNamed
                ? Optional.empty()
                : Optional.of(new Violation(
                        "a backup waits for an acknowledgement, and no check says so", surplus + " among " + ofRule));
    }

    /** Returns the later backups of the rule that certainly count, and that have all tables of a backup. */
    private List<Backup> displacing(Node node, Backup backup) {
        return newer(backup, world.ofRule(backup.site).stream())
                .filter(other -> other.withoutNotice && !other.isPartial && node.volume.made.contains(other))
                .filter(other -> other.tables.keySet().containsAll(neededTables(node.volume, backup)))
                .toList();
    }

    private Set<String> neededTables(Volume volume, Backup backup) {
        Set<String> tables = new HashSet<>(backup.tables.keySet());
        if (!world.hadAccident) {
            tables.retainAll(volume.tables); // An accident can undo the declaration that a table was dropped.
        }
        return tables;
    }
}
