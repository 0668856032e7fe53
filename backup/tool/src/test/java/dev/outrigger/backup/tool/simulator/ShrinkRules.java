package dev.outrigger.backup.tool.simulator;

import static dev.outrigger.backup.tool.simulator.Rules.require;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * If a backup has a table at under a tenth of an earlier stored copy of at least 1 MiB, the last backup before that fall stays, and so does
 * the one with the largest copy. That ends with an acknowledgement, or when the table has regained half of that size.
 */
record ShrinkRules(World world) {

    /** The last backup before a fall, the largest copy, and the last small one as the evidence. */
    static final int KEPT_FOR_A_FALL = 3;

    private static final long MIN_BYTES = 1 << 20;

    /** @param largest the backups with the largest copy, which differ only by a few rows */
    record Fall(List<Backup> largest, Backup last, Backup first) {}

    /** @param before the backups that existed before the step */
    void noteMade(Node node, Backup backup, List<Backup> before) {
        if (!hasTable(backup) || world.mayShrink) {
            return;
        }
        LocationHistory history = backup.site.history();
        if (history.fall.filter(fall -> regains(backup, fall.largest().get(0))).isPresent()) {
            history.fall = Optional.empty();
            history.backupsAtEndOfFall = world.backups.indexOf(backup);
        }
        if (history.fall.isEmpty()) {
            history.fall = findFall(node, backup, before);
            history.fall.ifPresent(fall -> checkWarning(node, fall));
        }
    }

    private Optional<Fall> findFall(Node node, Backup backup, List<Backup> before) {
        List<Backup> earlier = world.backups.subList(0, world.backups.indexOf(backup)).stream()
                .skip(backup.site.history().backupsAtEndOfFall)
                .filter(other -> other.isBeside(backup) && hasTable(other) && other.sequence < backup.sequence)
                .filter(other -> other.exists || wasStoredUntil(backup, node, other, before))
                .sorted(Comparator.comparingLong(other -> other.sequence))
                .toList();
        long size = earlier.stream().mapToLong(this::size).max().orElse(0);
        List<Backup> largest =
                earlier.stream().filter(other -> size(other) == size).toList();
        return largest.isEmpty() || !isSmall(backup, largest.get(0))
                ? Optional.empty()
                : Optional.of(new Fall(largest, earlier.get(earlier.size() - 1), backup));
    }

    /** A cleanup of the same step may have deleted the other one before the backup was made. */
    private boolean wasStoredUntil(Backup backup, Node node, Backup other, List<Backup> before) {
        List<Backup> newer = RetentionRules.newer(
                        other, world.backups.subList(0, world.backups.indexOf(backup)).stream())
                .filter(each -> each.exists || before.contains(each))
                .toList();
        return before.contains(other) && world.nodes.size() == 1 && node.keep.demands(other, newer);
    }

    private void checkWarning(Node node, Fall fall) {
        world.log("  table " + world.largeTable + " has shrunk: " + fall);
        require(
                !node.volume.owned.containsAll(fall.largest())
                        || node.warningsOf(fall.first()).stream().anyMatch(text -> text.contains("shrunk")),
                "the result of a backup does not warn of a shrunk table",
                node.warningsOf(fall.first()));
    }

    /** @param wasListed whether the node had asked for it */
    void acknowledged(Node node, Site site, boolean wasListed) {
        LocationHistory history = site.history();
        history.fall = Optional.empty();
        history.backupsAtEndOfFall = world.backups.size();
        if (wasListed) {
            List<Backup> copies = copies(site).stream()
                    .filter(copy -> copy.exists && node.volume.owned.contains(copy))
                    .toList();
            copies.stream()
                    .filter(large -> copies.stream().anyMatch(later -> isSmallAfter(later, large)))
                    .forEach(history.accepted::add);
        }
    }

    void checkDeleted(Node node, Backup backup) {
        backup.site
                .history(backup.onVolume)
                .fall
                .filter(fall -> node.volume.owned.contains(fall.first()))
                .ifPresent(fall -> {
                    require(
                            !backup.equals(fall.last()),
                            "retention has deleted the last backup before a table has shrunk",
                            fall);
                    require(
                            !fall.largest().contains(backup)
                                    || fall.largest().stream().anyMatch(largest -> largest.exists),
                            "retention has deleted the largest copy of a table that has shrunk",
                            fall);
                });
    }

    /** Counts the stored backups with which a fall begins that may not have ended. */
    long possibleFalls(Node node, Site site) {
        List<Backup> all = copies(site);
        List<Backup> stored = all.stream().filter(copy -> copy.exists).toList();
        return stored.stream()
                .filter(small -> stored.stream()
                        .filter(large -> !site.history().accepted.contains(large) && isSmallAfter(small, large))
                        .filter(large -> !isSmallAfter(previous(small, stored), large))
                        .anyMatch(large -> all.stream()
                                .noneMatch(later -> later.sequence > small.sequence
                                        && regains(later, large)
                                        && later.withoutNotice
                                        && node.volume.made.contains(later))))
                .count();
    }

    private static Backup previous(Backup backup, List<Backup> copies) {
        return copies.get(Math.max(0, copies.indexOf(backup) - 1));
    }

    boolean mayBeFound(Node node, Site site) {
        return world.mayShowOldFindings()
                ? !world.mayShrink
                        && world.backups.stream().anyMatch(backup -> hasTable(backup) && size(backup) >= MIN_BYTES)
                : possibleFalls(node, site) > 0;
    }

    /** Returns the backups with the large table that the location has or had, the oldest first. */
    private List<Backup> copies(Site site) {
        return world.backups.stream()
                .filter(backup -> backup.site.equals(site) && backup.onVolume == site.isMounted)
                .filter(backup -> hasTable(backup) && !world.mayShrink)
                .sorted(Comparator.comparingLong(backup -> backup.sequence))
                .toList();
    }

    private boolean hasTable(Backup backup) {
        return backup.writer.equals(World.WRITER) && backup.tables.containsKey(world.largeTable);
    }

    private boolean isSmallAfter(Backup backup, Backup large) {
        return backup.sequence >= large.sequence && isSmall(backup, large);
    }

    private boolean isSmall(Backup backup, Backup large) {
        return size(large) >= MIN_BYTES && 10 * size(backup) < size(large);
    }

    private boolean regains(Backup backup, Backup large) {
        return 2 * size(backup) >= size(large);
    }

    private long size(Backup backup) {
        return backup.tables.get(world.largeTable).bulk();
    }
}
