package dev.outrigger.backup.tool.simulator;

import dev.outrigger.backup.tool.simulator.Finding.Reason;
import dev.outrigger.backup.tool.simulator.KeepSettings.Given;
import dev.outrigger.backup.tool.simulator.RestoreRules.Restore;
import dev.outrigger.internal.file.FileTree;
import dev.outrigger.testing.TestFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The disk of a node, with its tables and its state directory, and what the history knows about the data on it. */
final class Volume {

    final Path directory;

    /** The tables that the host creates if they are missing. */
    final Set<String> tables = new TreeSet<>(List.of("a", "b", "c"));

    /** The backups that the data has made, or has certainly adopted. */
    final Set<Backup> owned = new HashSet<>();

    /** These, and the backups that the rules allow it to adopt. */
    final Set<Backup> mayOwn = new HashSet<>();

    /** The attempts that have run on this data. Their stamps are stored first, so a snapshot has them before the backups exist. */
    final Set<Backup.Attempt> begun = new HashSet<>();

    final Set<Backup> made = new HashSet<>();
    final Set<Backup> dismissed = new HashSet<>();
    final Set<Backup> madeSinceAdoption = new HashSet<>();

    /** The node may wait for backups that were requested until this time, at which its data became new. */
    Instant waitsForUntil = Instant.MIN;

    /** The backup from which each table was restored since the data was new. */
    final Map<String, Backup> sources = new HashMap<>();

    /** The unfinished restores, by job. */
    final Map<String, Backup> restores = new HashMap<>();

    /** What the tables had when each backup was requested, by its id. */
    final Map<String, Map<String, Table>> promised = new HashMap<>();

    /** The sides that the tables have had together. */
    final Set<Map<String, String>> moments = new HashSet<>();

    /** Whether the data is new, and nothing has happened that may end a wait. */
    boolean needsRestore = true;

    /** How many backups the history had seen at the last restore. */
    int backupsAtRestore;

    /** The backups of other data that existed when the data became new, or went back to a snapshot. */
    final Set<Backup> beforeLoss = new HashSet<>();

    /** The restores that have replaced a table on it, and that its node must know of. */
    final Set<Restore> pastRestores = new HashSet<>();

    /** Those of them that may still replace further tables. */
    final Set<Restore> unfinishedRestores = new HashSet<>();

    /** The settings that have gone, and that nobody has acknowledged or set to {@code none}. */
    final Set<Reason> unacknowledged = EnumSet.noneOf(Reason.class);

    final SetAsideCopies setAside = new SetAsideCopies();

    private final Map<Site, LastBackups> lastBackups = new HashMap<>();

    /** The settings of the next start. */
    Given given = Given.ORIGINAL;

    final NavigableSet<Instant> starts = new TreeSet<>();

    /** When its node was last seen waiting for a restore, which pauses the schedule. */
    Instant pausedAt = Instant.EPOCH;

    Volume(Path directory) {
        this.directory = directory;
    }

    Path data() {
        return directory.resolve("data");
    }

    Path state() {
        return directory.resolve("state");
    }

    LastBackups lastBackups(Site site) {
        return lastBackups.computeIfAbsent(site, any -> new LastBackups());
    }

    Map<String, Table> read() throws IOException {
        Map<String, Table> content = new TreeMap<>();
        for (String table : tables) {
            content.put(table, Table.read(data().resolve(table)));
        }
        return content;
    }

    /** Notes that the data or the state directory is gone. */
    void becomeNew(Instant now, List<Backup> existing) {
        Stream.of(owned, mayOwn, begun, made, dismissed, madeSinceAdoption, pastRestores, unfinishedRestores)
                .forEach(Set::clear);
        noteLoss(existing);
        lastBackups.values().forEach(LastBackups::doubt);
        Stream.of(sources, restores, promised).forEach(Map::clear);
        setAside.noteLoss(this);
        waitsForUntil = now;
        needsRestore = true;
    }

    void noteLoss(List<Backup> existing) {
        beforeLoss.clear();
        existing.stream().filter(backup -> !mayOwn.contains(backup)).forEach(beforeLoss::add);
    }

    /** Takes a snapshot, which is what a crash at this moment would leave. */
    Volume copyTo(Path target) throws IOException {
        try {
            TestFiles.copy(directory, target);
        } catch (NoSuchFileException | UncheckedIOException e) { // A stalled job has just recorded its progress.
            FileTree.delete(target);
            return copyTo(target);
        }
        Volume copy = new Volume(target);
        copy.tables.retainAll(tables);
        copy.owned.addAll(owned);
        copy.mayOwn.addAll(mayOwn);
        copy.begun.addAll(begun);
        copy.made.addAll(made);
        copy.dismissed.addAll(dismissed);
        copy.madeSinceAdoption.addAll(madeSinceAdoption);
        copy.waitsForUntil = waitsForUntil;
        copy.sources.putAll(sources);
        copy.restores.putAll(restores);
        copy.promised.putAll(promised);
        copy.moments.addAll(moments);
        copy.needsRestore = needsRestore;
        copy.backupsAtRestore = backupsAtRestore;
        copy.beforeLoss.addAll(beforeLoss);
        copy.pastRestores.addAll(pastRestores);
        copy.unfinishedRestores.addAll(unfinishedRestores);
        copy.unacknowledged.addAll(unacknowledged);
        lastBackups.forEach((site, last) -> copy.lastBackups.put(site, last.copy()));
        setAside.copyTo(copy.setAside);
        copy.given = given;
        copy.starts.addAll(starts);
        copy.pausedAt = pausedAt;
        return copy;
    }
}
