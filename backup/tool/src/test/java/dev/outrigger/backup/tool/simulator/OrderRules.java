package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import dev.outrigger.backup.internal.job.queue.Job;
import dev.outrigger.backup.internal.job.queue.TaskState;
import dev.outrigger.task.TaskId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the order of backups and restores. */
record OrderRules(World world) {

    void noteSides(Node node) throws IOException {
        Map<String, String> sides = sides(node.volume.read());
        node.volume.moments.add(sides);
        sides.forEach((table, side) -> world.sides.putIfAbsent(table + " " + side, world.observedAt));
    }

    void checkContent(Node node, Backup backup) {
        Map<String, String> sides = sides(backup.tables);
        require(
                node.volume.moments.stream()
                        .anyMatch(moment -> moment.entrySet().containsAll(sides.entrySet())),
                "a backup has data from both sides of a restore",
                backup.tables);
        node.volume.promised.getOrDefault(backup.id, Map.of()).forEach((name, table) -> {
            Table saved = backup.tables.getOrDefault(name, table);
            require(
                    saved.side().equals(table.side()) && saved.rows().startsWith(table.rows()),
                    "a backup lacks what was acknowledged before its request",
                    table + " became " + saved);
        });
    }

    void checkDate(Backup backup) {
        backup.tables.forEach((name, table) -> require(
                !table.isRestored() || !backup.time.isBefore(world.sides.get(name + " " + table.side())),
                "a backup is dated before the restore whose data it has",
                backup + " of " + backup.time));
        require(
                world.requests.getOrDefault(backup.id, backup.time).equals(backup.time),
                "a backup that has waited for no restore is not dated by its request",
                backup + " of " + backup.time);
    }

    /**
     * Checks what a node has done in the minute after a scheduled time, while its restore has made no progress.
     *
     * @param before the sides of its tables before the restore
     */
    void checkBesideStuckRestore(Node node, Map<String, String> before, List<Backup> made) throws IOException {
        Set<Site> saved = made.stream()
                .filter(backup -> backup.process() == node.process && backup.tables.size() > 1)
                .map(backup -> backup.site)
                .collect(Collectors.toSet());
        if (!node.restoreStall.isActive()) {
            return; // After a restart, it had nothing left to download.
        }
        if (!sides(node.volume.read()).equals(before)) {
            require(saved.isEmpty(), "a backup has passed a restore that has replaced a table", node);
        } else if (!node.running.waitsForRestore() && !node.stall.isActive()) {
            require(
                    saved.containsAll(world.sites),
                    node.hasRequestedBackup()
                            ? "a stuck restore holds up a requested backup, and with it the schedule"
                            : "a stuck restore holds up a scheduled backup",
                    node);
        }
    }

    static Map<String, String> sides(Map<String, Table> tables) {
        return tables.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, table -> table.getValue().side()));
    }

    /** Checks that a restore has changed nothing, unless it has ended a stall, so that the requested backups could run first. */
    void checkRestoreWaits(Node node, Map<String, Table> before, List<TaskId> awaited) throws IOException {
        // The jobs tell, since retention may already have deleted their backups.
        require(
                node.volume.read().equals(before)
                        || node.running.jobs().stream()
                                .filter(job -> awaited.contains(job.id()))
                                .allMatch(job -> job.state() == TaskState.COMPLETED),
                "a restore has overtaken a requested backup",
                node);
    }

    /** Checks that the restores which have waited for canceled backups have completed, unless their own backup is gone. */
    void checkReleased(Node node, Map<String, Backup> restoresByJob) {
        for (Job job : node.running.jobs()) {
            Backup source = restoresByJob.get(job.id().value());
            require(
                    source == null || !source.isVisible() || job.state() == TaskState.COMPLETED,
                    "a cancellation has not released a restore",
                    job.lastError());
        }
    }

    /** Checks that no restore has replaced a table for which the backup that it has waited for has failed. */
    void checkUnsavedTables(Node node, Map<String, Table> before, List<Backup> made) throws IOException {
        Map<String, Table> after = node.volume.read();
        for (Backup backup : made) {
            if (backup.isPartial && backup.process() == node.process && node.volume.promised.containsKey(backup.id)) {
                before.forEach((name, table) -> require(
                        backup.tables.containsKey(name) || table.equals(after.get(name)),
                        "a restore has replaced a table that its backup has not saved",
                        name));
            }
        }
    }
}
