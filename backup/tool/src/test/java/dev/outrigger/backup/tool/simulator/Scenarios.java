package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.tool.simulator.Finding.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Sequences of {@link Actions} that are common in life, and that chance would seldom put together. */
final class Scenarios {

    private Scenarios() {}

    /** Loses the disk, and restores a real backup only after the empty node has made backups. */
    static void recoverLate(Actions actions, Node lost) throws Exception {
        World world = actions.world;
        List<Backup> real = world.ofWriter().stream()
                .filter(backup -> backup.isVisible() && backup.withoutNotice)
                .toList();
        world.log("lose the disk of " + lost);
        world.stop(lost);
        Volume volume = world.newVolume();
        volume.given = lost.given;
        Node empty = world.start(World.WRITER, volume);
        actions.rules.check();
        for (int backups = 1 + actions.choices.next(3); backups > 0; backups--) {
            actions.write(empty);
            actions.night(empty);
            if (empty.running.waitsForRestore()) {
                actions.requestBackup(empty, Actions.WITH_RULE);
                actions.rules.check();
            }
        }
        List<Backup> left = real.stream().filter(Backup::isVisible).toList();
        if (!left.isEmpty()) {
            Node restored = restore(actions, empty, actions.choices.pick(left));
            actions.rules.check();
            actions.requestBackup(
                    restored,
                    actions.choices.oneIn(4) ? ",\"table_names\":[\"a\"]" + Actions.WITH_RULE : Actions.WITH_RULE);
        }
    }

    static Node restore(Actions actions, Node node, Backup backup) throws Exception {
        if (actions.choices.oneIn(2)) {
            actions.world.log("stop " + node + " for the tool");
            Volume volume = actions.end(node);
            actions.runTool(volume, Optional.of(backup));
            return actions.world.start(World.WRITER, volume);
        }
        actions.restore(node, backup, "");
        return node;
    }

    /** Starts a copy, with the same settings as in a drill or with others. If the original then ends, the copy was its replacement. */
    static void startCopy(Actions actions, Node original) throws Exception {
        World world = actions.world;
        if (world.nodes.size() > 1) {
            return;
        }
        world.log("start a staging system");
        Volume volume = world.newVolume();
        volume.given = original.given;
        if (actions.choices.oneIn(2)) {
            volume.given = actions.choices.pick(world.keep.otherThan(original.given));
            world.hadSlip = true;
        }
        boolean byRoute = actions.choices.oneIn(2);
        if (!byRoute) {
            actions.runTool(volume, Optional.empty());
        }
        Node copy = world.start(World.WRITER, volume);
        actions.rules.check();
        Optional<Backup> newest =
                world.ofWriter().stream().filter(Backup::isVisible).reduce((older, newer) -> newer);
        if (byRoute && newest.isPresent()) {
            actions.restore(copy, newest.get(), "");
            actions.rules.check();
        }
        if (actions.choices.oneIn(2)) {
            for (int backups = 0; backups < 3; backups++) { // Before the next one of the original.
                actions.requestBackup(copy, Actions.WITH_RULE);
                actions.rules.check();
            }
        }
        if (actions.choices.oneIn(2)) {
            world.log("remove " + original);
            world.stop(original);
            if (!actions.choices.oneIn(4)) {
                passDays(actions, copy);
            }
        }
    }

    /** Lets the location vanish while the node is down or running, and lets the node go on. */
    static void loseLocation(Actions actions, Node node) throws Exception {
        actions.toggleMount(node);
        Node current = node;
        if (actions.choices.oneIn(2)) {
            actions.restart(node);
            current = actions.world.lastStarted();
        }
        actions.rules.check();
        if (!actions.choices.oneIn(4)) {
            actions.backUpSeveralTimes(current);
        }
        if (actions.choices.oneIn(2)) {
            actions.toggleMount(current);
        }
    }

    /** Acknowledges each finding, and waits out the last restore. Only what the plain rule keeps may stay then. */
    static void settle(Actions actions, Node node) throws Exception {
        for (Reason reason :
                node.findings.stream().map(Finding::reason).distinct().toList()) {
            Acknowledgement.send(actions, node, reason);
        }
        passDays(actions, node, 7);
    }

    /** Lets so many days pass that a restore is still recent, or no longer. That is quicker than as many nights. */
    static void passDays(Actions actions, Node node) throws Exception {
        passDays(actions, node, actions.choices.pick(List.of(7, 6, 4)));
    }

    private static void passDays(Actions actions, Node node, int days) throws Exception {
        World world = actions.world;
        if (world.nodes.size() == 1 && !node.hasUnfinishedJobs()) {
            Duration down = Duration.ofDays(days).plusHours(2);
            world.log("leave " + node + " down for " + down.toDays() + " days");
            Volume volume = actions.end(node);
            world.clock.advance(down);
            world.start(World.WRITER, volume);
        }
    }
}
