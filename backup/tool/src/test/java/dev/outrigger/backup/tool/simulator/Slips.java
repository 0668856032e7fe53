package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.simulator.Choices;
import dev.outrigger.backup.tool.simulator.Finding.Reason;
import dev.outrigger.backup.tool.simulator.Node.Presence;
import dev.outrigger.http.Method;
import dev.outrigger.json.JsonObject;
import java.util.List;

/** Mistakes with data and settings on a node that is otherwise well. They may fail only the check that asks for an acknowledgement. */
final class Slips {

    private Slips() {}

    /** Lets a client delete the rows of a large table. So many backups follow that the plain rule keeps no earlier copy. */
    static void emptyTable(Actions actions, Node node) throws Exception {
        World world = actions.world;
        if (node.volume.read().get(world.largeTable).bulk() < Table.LARGE) {
            actions.resize(node, actions.choices.oneIn(3) ? Table.HUGE : Table.LARGE);
        }
        actions.backUpTimes(node, 1);
        actions.resize(node, 0);
        actions.backUpTimes(node, 3);
    }

    /** Lets clients delete or add rows. */
    static void resizeTable(Actions actions, Node node) throws Exception {
        actions.resize(node, actions.choices.pick(List.of(0L, Table.SMALL, Table.MEDIUM, Table.LARGE, Table.HUGE)));
        actions.backUpSeveralTimes(node);
    }

    /** Restarts with other {@code keep} values or another time zone, in the settings or in the host's code. */
    static void changeRule(Actions actions, Node node) throws Exception {
        node.volume.given = actions.choices.pick(actions.world.keep.otherThan(node.given));
        actions.world.hadSlip = true;
        actions.restart(node);
        actions.rules.check();
        if (actions.choices.oneIn(2)) {
            actions.backUpSeveralTimes(actions.world.lastStarted());
        }
    }

    /** Restores an older backup although nothing was lost, and makes a backup of the result. */
    static void restoreWrongBackup(Actions actions, Node node) throws Exception {
        List<Backup> backups =
                actions.world.ofWriter().stream().filter(Backup::isVisible).toList();
        if (!backups.isEmpty() && !node.hasUnfinishedJobs()) {
            Backup backup = actions.choices.pick(backups);
            checkDryRun(node, backup);
            Node restored = Scenarios.restore(actions, node, backup);
            actions.rules.check();
            actions.backUpSeveralTimes(restored);
        }
    }

    private static void checkDryRun(Node node, Backup backup) {
        String request = Actions.request(backup.site, backup.id, ",\"restore_mode\":\"overwrite\"");
        for (JsonObject table :
                node.running.ask(Method.POST, "/restore?dry_run=true", request).objects("tables")) {
            Rules.require(
                    table.optionalString("set_aside").isPresent() == node.volume.tables.contains(table.string("name")),
                    "a dry run does not say where a replaced table would be",
                    table);
        }
    }

    /** Runs for a while without the schedule or the signing key. In the end, the node has it again. */
    static void forgetSetting(Actions actions, Node node) throws Exception {
        World world = actions.world;
        Choices choices = actions.choices;
        Reason reason = world.isSigned && !choices.oneIn(4) ? Reason.MISSING_SIGNING_KEY : Reason.MISSING_SCHEDULE;
        boolean needsSchedule = reason == Reason.MISSING_SCHEDULE && node.keep.days() > 0;
        if (node.hasUnfinishedJobs() || world.nodes.size() > 1 || needsSchedule) {
            return;
        }
        node.volume.unacknowledged.add(reason);
        Node current = restart(actions, node, reason, Presence.FORGOTTEN);
        for (int events = 1 + choices.next(3); events > 0; events--) {
            switch (choices.next(5)) {
                case 0 -> current = restart(actions, current, reason, Presence.FORGOTTEN);
                case 1 -> actions.beginNight();
                case 2 -> actions.requestBackup(current, Actions.WITH_RULE);
                case 3 -> Acknowledgement.sendAny(actions, current);
                default -> {
                    if (world.allowsSettings() || reason == Reason.MISSING_SIGNING_KEY) {
                        current.volume.unacknowledged.remove(reason);
                        current = restart(actions, current, reason, Presence.NONE);
                    }
                }
            }
            actions.rules.check();
        }
        current.volume.unacknowledged.remove(reason);
        restart(actions, current, reason, Presence.GIVEN);
    }

    private static Node restart(Actions actions, Node node, Reason reason, Presence presence) throws Exception {
        World world = actions.world;
        if (reason == Reason.MISSING_SCHEDULE) {
            world.schedule = presence;
        } else {
            world.signingKey = presence;
        }
        world.log("schedule " + world.schedule + (world.isSigned ? ", signing key " + world.signingKey : ""));
        actions.restart(node);
        actions.rules.check();
        return world.lastStarted();
    }
}
