package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import dev.outrigger.backup.tool.simulator.Finding.Reason;
import java.util.Set;

/** Checks that a node reports what it knows to be missing, and that it asks for no acknowledgement without a cause. */
record FindingRules(World world) {

    void check(Node node) {
        for (Finding finding : node.findings) {
            require(
                    world.sites.stream()
                            .anyMatch(site -> finding.is(finding.reason(), site) && hasCause(node, finding, site)),
                    "a node asks for an acknowledgement without a cause: " + finding.reason().label,
                    node + ": " + finding.message());
        }
        for (Site site : world.sites) {
            LastBackups last = node.volume.lastBackups(site);
            require(
                    !last.mustBeFound() || node.reports(Reason.MISSING_BACKUP, site),
                    "the last backup has gone, and no check fails",
                    node + ": " + last);
            for (Reason reason : node.volume.unacknowledged) {
                require(node.reports(reason, site), "a setting has gone, and no check fails: " + reason.label, node);
            }
        }
    }

    private boolean hasCause(Node node, Finding finding, Site site) {
        return switch (finding.reason()) {
            case STRICTER_RULE -> new StricterRuleRules(world).mayBeFound(node, site);
            case SHRUNK_TABLE ->
                finding.table().orElseThrow().equals(world.largeTable) && new ShrinkRules(world).mayBeFound(node, site);
            case REPLACED_TABLE -> !world.restores.isEmpty();
            case MISSING_BACKUP -> node.volume.lastBackups(site).mayBeFound();
            case MISSING_SCHEDULE, MISSING_SIGNING_KEY -> node.volume.unacknowledged.contains(finding.reason());
        };
    }

    /** Checks that only a finding fails a check, and that a stricter rule or a shrunk table does so only while it keeps a backup. */
    void checkCalm(Node node) {
        require(
                node.failing.isEmpty()
                        || (node.failing.keySet().equals(Set.of(Node.UPKEEP))
                                && node.findings.stream().anyMatch(finding -> mayFail(node, finding))),
                "a check fails without an accident",
                node.failing);
    }

    private boolean mayFail(Node node, Finding finding) {
        return switch (finding.reason()) {
            case STRICTER_RULE, SHRUNK_TABLE ->
                world.ofWriter().stream()
                        .filter(backup -> backup.hasRule && finding.is(finding.reason(), backup.site))
                        .anyMatch(backup -> !node.keep.demands(
                                backup,
                                RetentionRules.newer(backup, world.ofWriter().stream())
                                        .toList()));
            case REPLACED_TABLE -> false;
            case MISSING_BACKUP, MISSING_SCHEDULE, MISSING_SIGNING_KEY -> true;
        };
    }
}
