package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.simulator.Choices;
import dev.outrigger.http.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A restore that makes no progress while scheduled times pass. It is one step of the history, because a write to a table that is already
 * restored would hide whether the restore was right.
 */
final class StuckRestore {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int TICKS_PER_MINUTE = 4;

    private final World world;
    private final Choices choices;
    private final Actions actions;
    private final Rules rules;
    private final OrderRules order;

    private Node node;

    static void play(Actions actions, Node node) throws Exception {
        if (!node.hasUnfinishedJobs()) {
            new StuckRestore(actions, node).run();
        }
    }

    private StuckRestore(Actions actions, Node node) {
        this.world = actions.world;
        this.choices = actions.choices;
        this.actions = actions;
        this.rules = actions.rules;
        this.order = new OrderRules(world);
        this.node = node;
    }

    private void run() throws Exception {
        Map<String, String> before = OrderRules.sides(node.volume.read());
        int transfers = choices.oneIn(2) ? 1 + choices.next(4) : 0;
        world.log("let the next restore stall after " + transfers + " transfers");
        node.restoreStall.after(transfers);
        actions.restore(node);
        rules.check();
        for (int events = 1 + choices.next(3); events > 0 && node.restoreStall.isActive(); events--) {
            switch (choices.next(5)) {
                case 0, 1 -> night(before);
                case 2 -> actions.backUp(node);
                case 3 -> restart(before);
                default -> hang();
            }
            rules.check();
        }
        if (node.restoreStall.isActive()) {
            end(before);
        }
    }

    private void night(Map<String, String> before) throws Exception {
        actions.beginNight();
        passAMinute(before);
    }

    private void passAMinute(Map<String, String> before) throws Exception {
        int known = world.backups.size();
        rules.observe();
        for (int tick = 0; tick < TICKS_PER_MINUTE; tick++) {
            world.clock.advance(MINUTE.dividedBy(TICKS_PER_MINUTE));
            rules.observe();
        }
        order.checkBesideStuckRestore(node, before, world.backups.subList(known, world.backups.size()));
    }

    private void restart(Map<String, String> before) throws Exception {
        world.log("restart " + node + ", whose restore stalls again");
        Volume volume = actions.end(node);
        boolean missesTheNight = choices.oneIn(2);
        if (missesTheNight) {
            actions.beginNight();
        }
        world.areRestoresStuck = true;
        node = world.start(World.WRITER, volume);
        world.areRestoresStuck = false;
        if (missesTheNight) {
            passAMinute(before);
        }
    }

    private void hang() {
        world.log("let the restore hang");
        node.restoreStall.hang();
    }

    /** The restore must end even if a scheduled backup has passed it, and hangs. */
    private void end(Map<String, String> before) throws Exception {
        if (choices.oneIn(2)) {
            boolean stalls = choices.oneIn(2) && node.unfinishedBackups().isEmpty();
            if (stalls) {
                world.log("let the next backup hang");
                node.stall.after(0);
            }
            night(before);
            node.stall.disarm();
            if (node.stall.isActive()) {
                node.stall.hang();
            }
            rules.check();
        }
        if (choices.oneIn(4)) {
            world.log("cancel the restore");
            List.copyOf(node.volume.restores.keySet())
                    .forEach(job -> node.running.send(Method.POST, "/jobs/" + job + "/cancel", "{}"));
        } else {
            world.log("release the restore");
        }
        node.restoreStall.release();
        rules.observe();
        Rules.require(node.volume.restores.isEmpty(), "a restore waits for a backup that has passed it", node);
        node.stall.release();
    }
}
