package dev.outrigger.backup.tool.simulator;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Works out from the history alone what a restore or a dismissal must adopt, and what it may adopt. */
record Adoptions(World world) {

    void dismissed(Volume volume) {
        List<Backup> adopted = visible();
        adopted.stream().filter(backup -> !volume.mayOwn.contains(backup)).forEach(volume.dismissed::add);
        allow(volume, adopted);
        require(volume, adopted);
        world.backups.stream()
                .filter(backup -> !isLaterOfACopy(volume, backup))
                .forEach(backup -> backup.rivals.clear());
    }

    /** A dismissal does not vouch for such a backup. */
    private boolean isLaterOfACopy(Volume volume, Backup backup) {
        List<Backup> own = visible().stream()
                .filter(other -> other.isBeside(backup) && !volume.dismissed.contains(other))
                .toList();
        return backup.hasStamp
                && volume.dismissed.contains(backup)
                && own.stream().anyMatch(volume.made::contains)
                && own.stream().allMatch(other -> other.sequence < backup.sequence);
    }

    void restored(Volume volume, Backup backup, Set<String> tables) {
        tables.forEach(table -> volume.sources.put(table, backup));
        volume.tables.addAll(tables);
        volume.backupsAtRestore = world.backups.size();
        boolean isWhole = tables.containsAll(neededBeside(backup, any -> true));
        if (!backup.writer.equals(World.WRITER)) {
            volume.needsRestore &= !volume.sources.keySet().containsAll(backup.tables.keySet());
            if (isWhole) {
                volume.waitsForUntil = Instant.MIN;
            }
            return;
        }
        boolean isForeign = !volume.mayOwn.contains(backup);
        reconsider(volume);
        if (isForeign
                && backup.withoutNotice
                && backup.hasStamp
                && visible().stream().allMatch(other -> tables.containsAll(other.tables.keySet()))) {
            require(volume, visible());
        }
    }

    /** A restore can also become complete later, as when a table is dropped or the last backup with a table is deleted. */
    void reconsider(Volume volume) {
        for (Backup source : Set.copyOf(volume.sources.values())) {
            if (!source.writer.equals(World.WRITER) || volume.owned.contains(source)) {
                continue;
            }
            Set<String> needed = neededBeside(
                    source, other -> other.equals(source) || (other.withoutNotice && !volume.mayOwn.contains(other)));
            needed.remove(Actions.DROPPABLE);
            if (volume.sources.keySet().containsAll(needed)) {
                volume.needsRestore = false;
                if (needed.stream().map(volume.sources::get).allMatch(each -> mayAdopt(volume, each))
                        && mayAdopt(volume, source)) {
                    List<Backup> existed = world.backups.subList(0, volume.backupsAtRestore);
                    allow(volume, existed);
                    existed.forEach(volume.dismissed::remove);
                }
            }
        }
    }

    private static boolean mayAdopt(Volume volume, Backup source) {
        return source.writer.equals(World.WRITER)
                && !volume.owned.contains(source)
                && source.rivals.stream()
                        .noneMatch(rival -> rival.time.isBefore(source.time) && (source.hasStamp || rival.exists));
    }

    private Set<String> neededBeside(Backup backup, Predicate<Backup> counts) {
        return world.backups.stream()
                .filter(other -> other.equals(backup)
                        || (other.isVisible() && other.writer.equals(backup.writer) && counts.test(other)))
                .flatMap(other -> other.tables.keySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private List<Backup> visible() {
        return world.ofWriter().stream().filter(Backup::isVisible).toList();
    }

    /** What the same process has backed up is the same data, also on a volume that is not mounted. */
    private void allow(Volume volume, List<Backup> adopted) {
        world.backups.stream()
                .filter(backup -> adopted.stream()
                        .anyMatch(other -> other.equals(backup)
                                || (other.hasStamp ? other.process() == backup.process() : !backup.hasStamp)))
                .forEach(volume.mayOwn::add);
        volume.needsRestore = false;
    }

    private static void require(Volume volume, List<Backup> adopted) {
        volume.owned.addAll(adopted);
        volume.madeSinceAdoption.clear();
        volume.waitsForUntil = Instant.MIN;
        volume.sources.clear();
    }
}
