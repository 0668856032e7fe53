package dev.outrigger.backup.internal.operation.replacement;

import dev.outrigger.backup.internal.host.FilesAtStart;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.log.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Notices that the data directory was emptied while the state directory has survived. Safe for use by many threads. */
public final class EmptiedDataDetector {

    private static final Log LOG = Log.of("outrigger.backup");

    private final LineageTracker tracker;
    private final List<FilesAtStart> directories;
    private final List<Path> reserved;

    /**
     * @param directories none if the host keeps its tables in its own way
     * @param reserved the state directory, and the directories with backups
     */
    public EmptiedDataDetector(LineageTracker tracker, List<FilesAtStart> directories, List<Path> reserved) {
        this.tracker = tracker;
        this.directories = directories;
        this.reserved =
                reserved.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    }

    /** Tells whether no table had a file at the start, although some should. */
    public boolean wereEmptied() {
        return !tracker.state().filled().isEmpty()
                && !directories.isEmpty()
                && directories.stream()
                        .allMatch(directory ->
                                directory.found(reserved).filter(Set::isEmpty).isPresent());
    }

    /** Treats the data as new if the tables {@link #wereEmptied}. Called once, before the node takes requests. */
    public void noteStart(Instant now) {
        if (wereEmptied()) {
            LOG.warn(
                    "The data directory was empty at the start, although its tables had files. This node looks for backups that it needs");
            tracker.emptied(now);
        }
        look(List.of());
        try {
            tracker.save();
            for (FilesAtStart directory : directories) {
                directory.forget();
            }
        } catch (IOException e) {
            LOG.debug("The next start looks again at what this one has found in the data directory", e);
        }
    }

    /**
     * Notes which tables have files.
     *
     * @param copied the tables that were just backed up or restored. Only these may count as empty from now on
     */
    public void look(List<TableName> copied) {
        try {
            Set<TableName> filled = new HashSet<>();
            for (FilesAtStart directory : directories) {
                filled.addAll(directory.filled(reserved));
            }
            tracker.tablesSeen(filled, copied);
        } catch (IOException e) {
            LOG.debug("The data directory cannot be listed now", e);
        }
    }

    /** Notes that a table is gone on purpose. */
    public void dropped(TableName table) {
        tracker.tableDropped(table);
    }
}
