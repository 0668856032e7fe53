package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Takes the snapshots of tables that have the same write lock, or of one table. The lock is held throughout, so they show the same moment even if
 * some tables are closed in turn. Used by one thread, once.
 */
final class SnapshotGroup implements Closeable {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String NO_LOCK = "The application has set no writeLock()."
            + " With one the table stays open, unless its files are locked or open for writing.";

    private final DirectorySettings settings;
    private final List<LiveTable> tables;
    private final boolean copiesAll;
    private final Map<LiveTable, ChangedLinkedFiles> staleFiles = new HashMap<>();

    /** The snapshot directories that have not been handed to the caller. {@link #close} deletes them. */
    private final Map<LiveTable, SnapshotLinkDirectory> begun = new LinkedHashMap<>();

    /** @param tables not empty */
    SnapshotGroup(DirectorySettings settings, List<LiveTable> tables) {
        this.settings = settings;
        this.tables = tables;
        this.copiesAll = tables.stream().anyMatch(table -> !table.staleFiles.isEmpty());
    }

    /** Links the files while the host writes. {@link #take} then finds most links, and takes a sixth of the time. */
    void begin(Path temporary) throws IOException {
        for (LiveTable table : tables) {
            table.removal.removeWaitingOf(table);
            // The table forgets its changed files even if this snapshot fails, since their copies may not fit.
            staleFiles.put(table, table.staleFiles.take());
            SnapshotLinkDirectory links = new SnapshotLinkDirectory(Files.createTempDirectory(temporary, ""));
            begun.put(table, links);
            table.measureClock(links.directory);
            try {
                linkEarly(table, links);
            } catch (IOException | RuntimeException e) {
                LOG.debug(
                        "The files of table {} are linked under the lock, where this fails only that table",
                        table.name,
                        e);
            }
        }
    }

    private void linkEarly(LiveTable table, SnapshotLinkDirectory links) throws IOException {
        boolean hasOwnLinks = table.openSnapshots.get() > 0;
        table.hasAliases = hasOwnLinks && table.hasAliases;
        new TableFileVisitor(table.directory, settings) {
            @Override
            void visit(String name, Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.fileKey() == null || !attributes.isRegularFile() || attributes.size() == 0) {
                    return;
                }
                if (!hasOwnLinks && !table.hasAliases && hasSecondName(file)) {
                    table.hasAliases = true;
                }
                if (copiesAll ? settings.isImmutable(name) : !settings.changedInPlace.test(name)) {
                    links.linkEarly(file);
                }
            }

            @Override
            void failed(String name, IOException failure) {
                // The file may have been deleted meanwhile. Any other failure occurs again under the lock.
            }
        }.walk();
    }

    private static boolean hasSecondName(Path file) {
        try {
            return (int) Files.getAttribute(file, "unix:nlink", NOFOLLOW_LINKS) > 1;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /**
     * Returns the snapshots, without those of tables that no longer exist. A table that fails gets a {@link FailedSnapshot}.
     */
    Map<TableName, TableSnapshot> take() throws Exception {
        Map<TableName, TableSnapshot> snapshots = tables.get(0).locked(tables.size(), section -> {
            OpenFiles open = OpenFiles.read(settings.process, LiveTable.scopeOf(tables));
            tables.get(0).guard.fitBatchTo(open);
            Path temporary = begun.values().iterator().next().directory;
            FileCopier copier = tables.get(0).newCopier(temporary);
            return take(section, SnapshotContext.begin(open, temporary, copiesAll, copier));
        });
        LiveTable.shareMappings(tables);
        for (LiveTable table : tables) {
            if (snapshots.get(table.name) instanceof DirectorySnapshot taken) {
                table.removal.expect(taken.links());
                begun.remove(table);
                table.openSnapshots.incrementAndGet();
            }
        }
        return snapshots;
    }

    private Map<TableName, TableSnapshot> take(LockedSection section, SnapshotContext moment) throws Exception {
        Map<TableName, TableSnapshot> snapshots = new HashMap<>();
        for (Map.Entry<LiveTable, SnapshotLinkDirectory> entry : begun.entrySet()) {
            LiveTable table = entry.getKey();
            try {
                if (Files.exists(table.directory, NOFOLLOW_LINKS)) { // The opener might create it again.
                    snapshots.put(table.name, take(section, table, entry.getValue(), moment));
                }
            } catch (Exception | Error e) {
                if (tables.size() == 1
                        || e instanceof LockedSection.Restart
                        || e instanceof JobStoppedException
                        || e instanceof OutOfMemoryError
                        || e instanceof InterruptedException
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                snapshots.put(table.name, new FailedSnapshot(e));
            }
        }
        tables.get(0).guard.releaseFor(tables); // While the host still waits for its lock.
        return snapshots;
    }

    private DirectorySnapshot take(
            LockedSection section, LiveTable table, SnapshotLinkDirectory links, SnapshotContext moment)
            throws Exception {
        requireDirectory(table);
        String reason = NO_LOCK;
        if (table.reopening.reasonOf(table.name).isPresent()) {
            // Files that the host cannot open must not become a good backup, which would displace older ones.
            reason = "An earlier job had left it closed.";
        } else if (settings.writeLock.isPresent()) {
            try {
                return take(table, links, moment, false);
            } catch (TableInUseException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        return table.closed(section, reason, () -> {
            table.guard.releaseWhileClosed(table, moment.open());
            return take(table, links, moment, true);
        });
    }

    static void requireDirectory(LiveTable table) throws TableException {
        if (!Files.isDirectory(table.directory, NOFOLLOW_LINKS)) {
            throw new TableException("Table " + TableException.quoted(table.name.value())
                    + " is a symbolic link or a file, and backups take only directories."
                    + " Stop the node, and put the directory itself there."
                    + " If it is no table, the application's developer can leave it out with tables().");
        }
    }

    private DirectorySnapshot take(
            LiveTable table, SnapshotLinkDirectory links, SnapshotContext moment, boolean isClosed) throws Exception {
        List<String> warnings = new ArrayList<>();
        if (isClosed) { // Only a warning, since files as after a crash are better than no backup.
            table.unclosed
                    .examine(table.name, moment.open())
                    .ifPresent(found ->
                            warnings.add(Sentences.join("This backup may lack the latest writes", found.describe())));
        }
        ChangedLinkedFiles stale = requireNonNull(staleFiles.get(table));
        SnapshotFileCollector visitor = new SnapshotFileCollector(settings, table, links, moment, stale, isClosed);
        List<ShardFile> files = visitor.take();
        if (!visitor.excludedNames.isEmpty()) {
            warnings.add(visitor.describeExcluded(table.name));
        }
        TableDescription description =
                visitor.collected.modes.describe(table.name, visitor.emptyDirectories, warnings::add);
        return new DirectorySnapshot(
                table,
                links.directory,
                description,
                files,
                visitor.collected.linkedFiles,
                settings.fingerprintOf(table.directory),
                warnings);
    }

    /** Removes the links and copies that belong to no snapshot. */
    @Override
    public void close() throws IOException {
        begun.forEach((table, links) -> table.leftovers.delete(links.directory));
        if (!begun.isEmpty()) {
            tables.get(0).guard.release();
        }
    }
}
