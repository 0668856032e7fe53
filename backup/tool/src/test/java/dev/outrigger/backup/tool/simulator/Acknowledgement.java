package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import dev.outrigger.backup.simulator.Choices;
import dev.outrigger.backup.tool.simulator.Finding.Reason;
import dev.outrigger.http.Method;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** An operator's request that accepts named reasons. It must end what it names, and nothing else. */
record Acknowledgement(Set<Reason> reasons, Optional<Site> location, Optional<String> table) {

    /** Mostly accepts one of the findings. Otherwise it names another reason, location or table, or is a dry run. */
    static void sendAny(Actions actions, Node node) throws Exception {
        World world = actions.world;
        Choices choices = actions.choices;
        Set<Reason> reasons = EnumSet.noneOf(Reason.class);
        if (!node.findings.isEmpty() && !choices.oneIn(5)) {
            reasons.add(choices.pick(node.findings).reason());
        }
        if (reasons.isEmpty() || choices.oneIn(4)) {
            reasons.add(choices.pick(List.of(Reason.values())));
        }
        boolean hasTables = Set.of(Reason.SHRUNK_TABLE, Reason.REPLACED_TABLE).containsAll(reasons);
        boolean hasLocations = Set.of(Reason.SHRUNK_TABLE, Reason.STRICTER_RULE, Reason.MISSING_BACKUP)
                .containsAll(reasons);
        new Acknowledgement(
                        reasons,
                        hasLocations && choices.oneIn(3) ? Optional.of(choices.pick(world.sites)) : Optional.empty(),
                        hasTables && choices.oneIn(3) ? Optional.of(choices.pick(List.of("a", "b"))) : Optional.empty())
                .send(actions, node, choices.oneIn(6));
    }

    static void send(Actions actions, Node node, Reason reason) throws Exception {
        new Acknowledgement(Set.of(reason), Optional.empty(), Optional.empty()).send(actions, node, false);
    }

    private void send(Actions actions, Node node, boolean isDryRun) throws Exception {
        World world = actions.world;
        world.log("acknowledge " + this + " on " + node + (isDryRun ? " in a dry run" : ""));
        List<Finding> accepted = Finding.in(
                node.running.ask(Method.POST, "/acknowledgements" + (isDryRun ? "?dry_run=true" : ""), body()),
                "acknowledged");
        require(accepted.stream().allMatch(this::covers), "a request has accepted what it does not name", accepted);
        if (isDryRun) {
            return;
        }
        for (Site site : location.map(List::of).orElse(world.sites)) {
            for (Reason reason : reasons) {
                note(world, node, reason, site, accepted.stream().anyMatch(each -> each.is(reason, site)));
            }
        }
        actions.rules.observe();
        for (Site site : world.sites) {
            if (accepted.stream()
                    .anyMatch(each -> each.is(Reason.STRICTER_RULE, site) || each.is(Reason.SHRUNK_TABLE, site))) {
                actions.rules.checkNothingIsHoarded(node, site);
            }
        }
    }

    private boolean covers(Finding finding) {
        return reasons.contains(finding.reason())
                && location.map(site -> finding.is(finding.reason(), site)).orElse(true)
                && (table.isEmpty() || table.equals(finding.table()));
    }

    private void note(World world, Node node, Reason reason, Site site, boolean wasListed) {
        switch (reason) {
            case STRICTER_RULE -> new StricterRuleRules(world).acknowledged(node, site, wasListed);
            case SHRUNK_TABLE -> {
                if (table.orElse(world.largeTable).equals(world.largeTable)) {
                    new ShrinkRules(world).acknowledged(node, site, wasListed);
                }
            }
            case REPLACED_TABLE -> node.volume.setAside.acknowledged(table);
            case MISSING_BACKUP -> node.volume.lastBackups(site).acknowledged();
            case MISSING_SCHEDULE, MISSING_SIGNING_KEY -> node.volume.unacknowledged.remove(reason);
        }
    }

    private String body() {
        return reasons.stream()
                        .map(reason -> '"' + reason.label + '"')
                        .collect(Collectors.joining(",", "{\"reasons\":[", "]"))
                + location.map(site -> ",\"location\":\"" + site.url() + "\"").orElse("")
                + table.map(name -> ",\"table_names\":[\"" + name + "\"]").orElse("")
                + "}";
    }

    @Override
    public String toString() {
        return reasons
                + location.map(site -> " at " + site).orElse("")
                + table.map(name -> " of table " + name).orElse("");
    }
}
