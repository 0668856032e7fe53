package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.format.manifest.ManifestTable;
import dev.outrigger.backup.internal.host.FilesAtStart;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Notices that the tables were empty at the start, even if the state directory has survived. Safe for use by many threads. */
public final class EmptiedDataDetector {

    private static final Log LOG = Log.of("outrigger.backup");

    private final LineageTracker tracker;
    private final List<FilesAtStart> directories;
    private final List<Path> reserved;
    private final Set<TableName> mayDrain;
    private final Optional<Boolean> isEmptyByHost;
    private final boolean areAllTables;

    /** Whether the directories still have their record of this start. */
    private volatile boolean isStarting = true;

    /**
     * @param directories none if the host keeps its tables in its own way
     * @param reserved the state directory, and the directories with backups
     * @param areAllTables false if the host has a source of its own, which may have data outside of the directories
     * @param mayDrain the tables that are empty by design at times
     * @param isEmptyByHost whether the host reports that it has started empty; absent for a member of a cluster
     */
    public EmptiedDataDetector(
            LineageTracker tracker,
            List<FilesAtStart> directories,
            List<Path> reserved,
            boolean areAllTables,
            Set<TableName> mayDrain,
            Optional<Boolean> isEmptyByHost) {
        this.mayDrain = Set.copyOf(mayDrain);
        this.areAllTables = areAllTables;
        this.isEmptyByHost = isEmptyByHost;
        this.tracker = tracker;
        this.directories = directories;
        this.reserved =
                reserved.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    }

    /**
     * Treats the data as new if no table had a file at the start, although some should. Called once, before the node takes requests.
     *
     * @param unfinished the ids of the node's own restores and backup jobs that would continue
     */
    public void noteStart(Set<String> unfinished, Instant now) {
        boolean hadNoFiles = !directories.isEmpty()
                && directories.stream()
                        .allMatch(directory ->
                                directory.found(reserved).filter(Set::isEmpty).isPresent());
        boolean isReported = isEmptyByHost.orElse(false);
        if ((hadNoFiles || isReported) && !mayDrain.containsAll(tracker.state().filled())) {
            LOG.warn(
                    "The data directory was empty at the start, although its tables had files. This node looks for backups that it needs");
            tracker.emptied(now, unfinished);
        }
        if (isReported || (hadNoFiles && areAllTables)) {
            tracker.note(NewData.Fact.STARTED_EMPTY, true);
        }
    }

    /**
     * Lets the next start judge the tables afresh. Not called while the node waits for a restore: the directories then remember that they were
     * empty, even if the state directory is new at each start.
     */
    public void endStart() {
        if (isStarting) {
            look(List.of());
        }
    }

    /**
     * Notes which tables have files.
     *
     * @param copied the tables that were just backed up or restored. Only these may count as empty from now on
     */
    public void look(List<TableName> copied) {
        look(copied, copied);
    }

    /** Notes which tables have files, after a backup. */
    public void backedUp(List<ManifestTable> tables) {
        List<ManifestTable> completed =
                tables.stream().filter(table -> table.error().isEmpty()).toList();
        look(
                completed.stream().map(ManifestTable::name).toList(),
                completed.stream()
                        .filter(table -> table.shards().stream().anyMatch(shard -> shard.entries() > 0))
                        .map(ManifestTable::name)
                        .toList());
    }

    private void look(List<TableName> copied, List<TableName> withFiles) {
        try {
            if (isStarting) {
                tracker.save();
                for (FilesAtStart directory : directories) {
                    directory.forget();
                }
                isStarting = false;
            }
            Set<TableName> filled = new HashSet<>();
            for (FilesAtStart directory : directories) {
                filled.addAll(directory.filled(reserved));
            }
            if (directories.isEmpty() && isEmptyByHost.isPresent()) {
                // Only its backups and restores show which tables of a host with its own source have files.
                filled.addAll(tracker.state().filled());
                copied.forEach(filled::remove);
                filled.addAll(withFiles);
            }
            tracker.tablesSeen(filled, copied);
        } catch (IOException e) {
            LOG.debug("It cannot be recorded now which tables have files", e);
        }
    }

    /** Notes that a table is gone on purpose. */
    public void dropped(TableName table) {
        tracker.tableDropped(table);
    }
}
