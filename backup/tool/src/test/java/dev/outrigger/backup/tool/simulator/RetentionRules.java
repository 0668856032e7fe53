package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import dev.outrigger.backup.internal.format.names.HoldName;
import dev.outrigger.backup.tool.simulator.KeepSettings.Given;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks what retention deletes and what it keeps. */
record RetentionRules(World world) {

    /** For so long, a node that has adopted backups by a restore may be a copy. */
    private static final Duration WEEK = Duration.ofDays(7);

    /** The history sees an adoption only when the nodes have come to rest. */
    private static final Duration MARGIN = Duration.ofHours(1);

    /** Notes whether a node may have replaced the original's settings at the location. */
    void noteSettings(Node node) {
        Volume volume = node.volume;
        boolean isUndecided = volume.needsRestore
                && volume.beforeLoss.stream().anyMatch(backup -> backup.isVisible() && backup.onVolume);
        world.mayHaveRecordedLower |= node.given == Given.LOWER && !isUndecided && !hasJustAdopted(volume);
    }

    private boolean hasJustAdopted(Volume volume) {
        return world.clock.instant().isBefore(volume.adoptedAt.plus(WEEK).minus(MARGIN));
    }

    /** Checks that no check complains of a lower value that nobody may have recorded. */
    void checkRecord(Node node) {
        boolean hasForgotten =
                node.given == Given.NOTHING && !world.keep.ofHost().equals(world.keep.original());
        // A bare mount point has none of the adopted backups, so a copy records its value there.
        boolean isBare = world.sites.stream().anyMatch(site -> !site.isMounted);
        require(
                world.mayHaveRecordedLower
                        || (isBare && world.hadCopy)
                        || hasForgotten
                        || node.failing.values().stream().noneMatch(message -> message.contains("backup-keep-")),
                "the setting of a copy fails a check",
                node + ": " + node.failing);
    }

    /** @param before the backups that existed before the step */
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
            List<Backup> newer = newer(backup, Stream.concat(before.stream(), world.ofWriter().stream()))
                    .filter(volume.mayOwn::contains)
                    .filter(other -> !volume.dismissed.contains(other)
                            || volume.dismissed.contains(backup)
                            || !volume.owned.contains(backup))
                    .toList();
            checkDisplacement(node, backup, newer);
        }
    }

    /** Two copies of a node can give their backups the same number. */
    private static Stream<Backup> newer(Backup backup, Stream<Backup> among) {
        return among.distinct()
                .filter(other -> !other.equals(backup) && other.isBeside(backup) && other.sequence >= backup.sequence);
    }

    private void checkDisplacement(Node node, Backup backup, List<Backup> newer) {
        Keep own = world.keep.values(node.given);
        List<Backup> real =
                newer.stream().filter(other -> !other.followsLossOf(backup)).toList();
        require(!own.demands(backup, newer), "retention has deleted a backup that its rule keeps", backup);
        require(!own.demands(backup, real), "a backup that may be empty has displaced a real one", backup);
        require(
                backup.tables.keySet().stream()
                        .allMatch(table -> table.equals(Actions.DROPPABLE)
                                || real.stream().anyMatch(other -> other.tables.containsKey(table))),
                "retention has deleted the last real copy of a table",
                backup);
        // A bare mount point lacks the record.
        if (!world.mayHaveRecordedLower
                && backup.onVolume
                && world.keep.original().demands(backup, real)) {
            require(node.given != Given.NOTHING, "a forgotten setting has deleted a backup", backup);
            require(
                    !hasJustAdopted(node.volume) || !node.volume.adopted.contains(backup),
                    "a copy has deleted a backup that the original's settings keep",
                    backup);
        }
    }

    /** Describes a backup that no setting keeps. Called when the node has just applied its rule at the location. */
    Optional<String> findHoarded(Node node, Site site) throws IOException {
        Volume volume = node.volume;
        if (world.nodes.size() > 1
                || node.showsNotice()
                || node.hasUnfinishedJobs()
                || !volume.owned.containsAll(world.ofWriter())
                || (world.mayHaveRecordedLower && node.given != Given.LOWER)) {
            return Optional.empty();
        }
        List<Backup> ofRule = world.ofWriter().stream()
                .filter(backup -> backup.isVisible() && backup.site.equals(site) && backup.hasRule)
                .toList();
        Instant protectedUntil = volume.mayHaveAdoptedAt.plus(WEEK).plus(MARGIN);
        boolean isLower = node.given == Given.LOWER && world.clock.instant().isAfter(protectedUntil);
        // The hold of a copy is on data that this node has not restored, so it may last until a dismissal.
        long held = world.hadCopy
                ? site.holds().stream().mapToLong(HoldName::sequence).max().orElse(0)
                : 0;
        for (Backup backup : ofRule) {
            if (backup.sequence <= held) {
                continue;
            }
            List<Backup> newer = newer(backup, ofRule.stream())
                    .filter(other -> other.withoutNotice && !other.isPartial && volume.made.contains(other))
                    .filter(other -> other.tables.keySet().containsAll(neededTables(volume, backup)))
                    .toList();
            boolean isOldest = backup.equals(ofRule.get(0));
            if (!world.keep.values(node.given).allows(backup, newer, isOldest)
                    && (isLower || !world.keep.original().allows(backup, newer, isOldest))) {
                return Optional.of(backup + " beside " + newer);
            }
        }
        return Optional.empty();
    }

    private Set<String> neededTables(Volume volume, Backup backup) {
        Set<String> tables = new HashSet<>(backup.tables.keySet());
        if (!world.hadAccident) {
            tables.retainAll(volume.tables); // An accident can undo the declaration that a table was dropped.
        }
        return tables;
    }
}
