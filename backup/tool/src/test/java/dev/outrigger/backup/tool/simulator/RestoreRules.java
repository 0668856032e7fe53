package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A backup stays for 7 days after the first restore that followed it. Later restores extend nothing. */
record RestoreRules(World world) {

    static final Duration WEEK = Duration.ofDays(7);

    /** A restore that has replaced a table, by a node or by the tool. The history sees it only when the nodes have come to rest. */
    static final class Restore {

        final String id;

        /** It had replaced no table yet. */
        final Instant earliest;

        /** It had ended. */
        Instant latest;

        Restore(String id, Instant earliest) {
            this.id = id;
            this.earliest = earliest;
            this.latest = earliest;
        }
    }

    void note(Node node) throws IOException {
        for (Table table : node.volume.read().values()) {
            if (table.isRestored() && world.restores.stream().noneMatch(known -> known.id.equals(table.side()))) {
                Restore restore = new Restore(table.side(), world.observedAt);
                world.restores.add(restore);
                node.volume.pastRestores.add(restore);
                node.volume.unfinishedRestores.add(restore);
            }
        }
        node.volume.unfinishedRestores.forEach(restore -> restore.latest = world.clock.instant());
        if (node.volume.restores.isEmpty()) {
            node.volume.unfinishedRestores.clear();
        }
    }

    /** A node need not know what was restored on another disk. */
    void checkDeleted(Node node, Backup backup, List<Backup> before) {
        Optional<Restore> first = world.restores.stream()
                .filter(restore -> !restore.latest.isBefore(backup.time))
                .findFirst();
        require(
                node.volume.pastRestores.stream()
                                .noneMatch(restore -> backup.time.isBefore(restore.earliest)
                                        && !mayFollowDeletion(restore, node, backup, before))
                        || !world.clock
                                .instant()
                                .isBefore(first.orElseThrow().earliest.plus(WEEK)),
                "retention has deleted a backup within 7 days of the first restore after it",
                backup + " of " + backup.time + " at " + world.clock.instant());
    }

    /** A restore waits for a running backup, whose cleanup may then delete before any table is replaced. The history sees both at once. */
    private boolean mayFollowDeletion(Restore restore, Node node, Backup deleted, List<Backup> before) {
        return node.wasBackingUp
                && restore.earliest.equals(world.observedAt)
                && RetentionRules.newer(deleted, world.ofWriter().stream())
                        .filter(newer -> !before.contains(newer))
                        .anyMatch(newer -> newer.tables.values().stream()
                                .noneMatch(table ->
                                        table.isRestored() && table.side().equals(restore.id)));
    }

    boolean allows(Node node, Backup backup) {
        for (Restore restore : world.restores) {
            if (!restore.latest.isBefore(backup.time) && !world.clock.instant().isAfter(restore.latest.plus(WEEK))) {
                return true;
            }
            if (node.volume.pastRestores.contains(restore) && backup.time.isBefore(restore.earliest)) {
                return false;
            }
        }
        return false;
    }
}
