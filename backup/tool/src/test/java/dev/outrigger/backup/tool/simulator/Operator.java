package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.simulator.Choices;
import java.util.List;

/** Chooses the {@link Actions} of a history at random. */
final class Operator {

    private static final int STEPS = 14;

    private static final List<Step> DAILY = List.of(
            Actions::night,
            Actions::night,
            Actions::night,
            Actions::backUp,
            Actions::restart,
            Actions::stayDown,
            Actions::restore,
            Actions::restore,
            Actions::dismiss,
            Actions::takeSnapshot,
            Actions::askTool,
            Actions::dropTable,
            Actions::runReplica,
            Scenarios::passDays,
            Actions::restoreWithTool);
    private static final List<Step> SLIPS = List.of(
            Slips::emptyTable,
            Slips::resizeTable,
            Slips::resizeTable,
            Slips::changeRule,
            Slips::changeRule,
            Slips::restoreWrongBackup,
            Slips::forgetSetting);

    /** After a restore, its 7 days hide whether another rule would keep a backup. So most histories begin with a slip. */
    private static final List<Step> FIRST_SLIPS = List.of(Slips::emptyTable, Slips::changeRule, Slips::forgetSetting);

    private static final List<Step> ACCIDENTS = List.of(
            Actions::lose,
            Actions::lose,
            Scenarios::recoverLate,
            Scenarios::recoverLate,
            Actions::revert,
            Actions::copy,
            Actions::copy,
            Actions::toggleMount,
            Actions::stall,
            Actions::stall,
            StuckRestore::play,
            StuckRestore::play,
            Scenarios::startCopy,
            Scenarios::startCopy,
            Scenarios::loseLocation,
            Scenarios::loseLocation);
    private static final List<Step> WHILE_STALLED = List.of(
            Actions::release,
            Actions::restore,
            Actions::fail,
            Actions::restore,
            Actions::restoreWithTool,
            Actions::fourNights,
            Actions::cancel);
    private static final List<Step> WHILE_RESTORE_WAITS = List.of(Actions::cancel, Actions::fail, Actions::cancel);
    private static final List<Step> WHILE_NOTICED = List.of(
            Actions::restore,
            Actions::restore,
            Actions::restoreWithTool,
            Actions::dismiss,
            Actions::backUp,
            Actions::night,
            Actions::lose,
            Actions::askTool);

    private static final List<Step> WHILE_FOUND =
            List.of(Acknowledgement::sendAny, Acknowledgement::sendAny, Scenarios::passDays, Scenarios::settle);

    private final World world;
    private final Choices choices;
    private final Rules rules;
    private final Actions actions;

    @FunctionalInterface
    private interface Step {
        void take(Actions actions, Node node) throws Exception;
    }

    Operator(World world, Choices choices) {
        this.world = world;
        this.choices = choices;
        this.rules = new Rules(world);
        this.actions = new Actions(world, choices);
    }

    void play() throws Exception {
        boolean hasAccidents = !choices.oneIn(4);
        boolean hasSlips = !choices.oneIn(5);
        begin(hasAccidents, hasSlips);
        for (int steps = 0; choices.beginStep(steps < STEPS); steps++) {
            Node node = choices.pick(world.nodes);
            actions.write(node);
            if (node.stall.isActive() && !node.volume.restores.isEmpty() && choices.oneIn(2)) {
                choices.pick(WHILE_RESTORE_WAITS).take(actions, node);
            } else if (node.stall.isActive() && !choices.oneIn(3)) {
                choices.pick(WHILE_STALLED).take(actions, node);
            } else if (node.showsNotice() && !choices.oneIn(3)) {
                choices.pick(WHILE_NOTICED).take(actions, node);
            } else if (hasAccidents && choices.oneIn(3)) {
                world.hadAccident = true;
                choices.pick(ACCIDENTS).take(actions, node);
            } else if (!node.findings.isEmpty() && choices.oneIn(3)) {
                choices.pick(WHILE_FOUND).take(actions, node);
            } else if (hasSlips && choices.oneIn(4)) {
                choices.pick(SLIPS).take(actions, node);
            } else {
                choices.pick(DAILY).take(actions, node);
            }
            rules.check();
        }
    }

    private void begin(boolean hasAccidents, boolean hasSlips) throws Exception {
        Node first = world.start(World.WRITER, world.newVolume());
        rules.check();
        if (choices.oneIn(3)) {
            actions.resize(first, choices.oneIn(3) ? Table.HUGE : Table.LARGE);
        }
        for (int nights = choices.next(4); nights > 0; nights--) {
            actions.write(first);
            actions.night(first);
            if (choices.oneIn(3)) {
                actions.requestBackup(first, Actions.WITH_RULE);
                rules.check();
            }
        }
        if (!world.isSigned && choices.oneIn(2)) { // A signed manifest cannot be changed.
            if (hasAccidents && choices.oneIn(2)) {
                world.hadAccident = true;
                world.log("lose the disk");
                world.stop(first);
                Node second = world.start(World.WRITER, world.newVolume());
                rules.check();
                actions.night(second);
            }
            actions.upgrade(world.nodes.get(0));
        }
        if (choices.oneIn(3)) {
            actions.runReplica(first);
        }
        actions.takeSnapshot(world.nodes.get(0));
        if (hasSlips) {
            choices.pick(FIRST_SLIPS).take(actions, world.nodes.get(0));
            rules.check();
        }
        if (hasAccidents && choices.oneIn(4)) { // After other accidents, a restore seldom adopts backups for certain.
            world.hadAccident = true;
            Scenarios.startCopy(actions, world.nodes.get(0));
            rules.check();
        }
    }
}
