package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import java.util.List;
import java.util.Set;

/** A backup goes only if the present rule agrees, and the widest values and all time zones since the last acknowledgement. */
record StricterRuleRules(World world) {

    /** Notes that a node may have recorded its rule at any location. */
    void noteRunning(Node node) {
        world.sites.forEach(site -> site.history().mayBeRecorded.add(node.keep));
    }

    /** Notes that a node has applied its rule. */
    void noteApplied(Node node, Site site) {
        if (!node.keep.keepsAll()) {
            site.history().recorded.add(node.keep);
        }
    }

    /** @param wasListed whether the node had asked for it */
    void acknowledged(Node node, Site site, boolean wasListed) {
        site.history().recorded.clear();
        if (wasListed) {
            site.history().mayBeRecorded.clear();
            noteApplied(node, site);
        }
    }

    /** @param real the later backups that may displace it */
    void checkDeleted(Backup backup, List<Backup> real) {
        for (Keep earlier : backup.site.history(backup.onVolume).recorded) {
            require(
                    !earlier.demands(backup, real),
                    "a stricter rule has deleted a backup without an acknowledgement",
                    backup + " is kept by " + earlier);
        }
    }

    /** See {@link Keep#allows}. */
    boolean allows(Backup backup, List<Backup> newer, boolean isOldest) {
        Set<Keep> rules = backup.site.history().mayBeRecorded;
        return rules.stream()
                .flatMap(values -> rules.stream().map(other -> values.in(other.zone())))
                .anyMatch(rule -> rule.allows(backup, newer, isOldest));
    }

    boolean mayBeFound(Node node, Site site) {
        return world.mayShowOldFindings()
                ? world.hadSlip
                : site.history().mayBeRecorded.stream().anyMatch(other -> !node.keep.covers(other));
    }
}
