package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import java.util.List;

/** Checks what retention deletes and what it keeps. */
record RetentionRules(World world) {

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
            long newer = world.backups.stream()
                    .filter(other -> !other.equals(backup)
                            && other.isBeside(backup)
                            && other.sequence >= backup.sequence
                            && volume.mayOwn.contains(other))
                    .filter(other -> !volume.dismissed.contains(other)
                            || volume.dismissed.contains(backup)
                            || !volume.owned.contains(backup))
                    .count();
            require(
                    newer >= (world.keepsDaily ? 1 : world.keep),
                    "backups of other data have displaced a backup",
                    backup);
        }
    }

    void checkNothingIsHoarded(Site site) {
        List<Backup> whole = world.ofWriter().stream()
                .filter(backup -> backup.site.equals(site) && backup.hasRule && backup.tables.size() > 1)
                .toList();
        // The store dates a new backup by the real clock. The calendar may also keep the oldest backup.
        int allowed = world.keep + (world.keepsDaily ? 2 : 0);
        require(whole.size() <= allowed, "retention keeps too much without an accident", whole);
    }
}
