package dev.outrigger.backup.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.ShardFile;
import dev.outrigger.backup.spi.TableDescription;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.file.internal.FileTree;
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
import java.util.Optional;

/**
 * Takes the snapshots of tables that have the same write lock, or of one table. The lock is held throughout, so they are of one moment also if
 * some tables are closed in turn. Used by one thread, once.
 */
final class SnapshotGroup implements Closeable {

    private static final String NO_LOCK =
            "no writeLock is set. With one the table stays open, unless the host has its files locked or open for writing";

    private final DirectoryTablesBuilder settings;
    private final List<LiveTable> tables;
    private final boolean copiesAll;

    /** The directories that no caller has yet. */
    private final Map<LiveTable, Links> begun = new LinkedHashMap<>();

    /** @param tables not empty */
    SnapshotGroup(DirectoryTablesBuilder settings, List<LiveTable> tables) {
        this.settings = settings;
        this.tables = tables;
        this.copiesAll = tables.stream().anyMatch(table -> table.isStale.get());
    }

    /** Links the files while the host writes. {@link #take} then finds most links, and takes a sixth of the time. */
    void begin(Path temporary) throws IOException {
        for (LiveTable table : tables) {
            Links links = new Links(Files.createTempDirectory(temporary, ""));
            begun.put(table, links);
            if (!copiesAll) {
                linkEarly(table, links);
            }
        }
    }

    private void linkEarly(LiveTable table, Links links) throws IOException {
        new TableVisitor(table.directory, settings.excluded) {
            @Override
            void visit(String name, Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.fileKey() == null || !attributes.isRegularFile() || attributes.size() == 0) {
                    return;
                }
                if (hasSecondName(file)) {
                    table.guard.widenScope();
                }
                if (!settings.changedInPlace.test(name)) {
                    links.linkEarly(file);
                }
            }

            @Override
            void failed(String name, IOException failure) {
                // Deleted meanwhile. Anything else shows again under the lock.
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
        Map<TableName, TableSnapshot> snapshots = tables.get(0).locked(() -> {
            OpenFiles open = OpenFiles.read(settings.process, commonScope());
            return take(SnapshotMoment.begin(open, begun.values().iterator().next().directory, copiesAll));
        });
        begun.keySet().removeIf(table -> snapshots.get(table.name) instanceof DirectorySnapshot);
        tables.forEach(table -> table.isStale.set(false));
        return snapshots;
    }

    private Path commonScope() {
        Path common = tables.get(0).guard.scope();
        for (LiveTable table : tables) {
            while (!table.guard.scope().startsWith(common)) {
                common = common.resolveSibling("");
            }
        }
        return common;
    }

    private Map<TableName, TableSnapshot> take(SnapshotMoment moment) throws Exception {
        Map<TableName, TableSnapshot> snapshots = new HashMap<>();
        for (Map.Entry<LiveTable, Links> entry : begun.entrySet()) {
            LiveTable table = entry.getKey();
            try {
                if (Files.exists(table.directory, NOFOLLOW_LINKS)) { // The opener might create it again.
                    snapshots.put(table.name, take(table, entry.getValue(), moment));
                }
            } catch (Exception e) {
                if (tables.size() == 1
                        || e instanceof InterruptedException
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                snapshots.put(table.name, new FailedSnapshot(e));
            }
        }
        return snapshots;
    }

    private DirectorySnapshot take(LiveTable table, Links links, SnapshotMoment moment) throws Exception {
        if (!Files.isDirectory(table.directory, NOFOLLOW_LINKS)) {
            throw new TableException("table: " + TableException.quoted(table.name.value())
                    + " is a link or a file (expected: a directory, or a name that the setting tables leaves out)");
        }
        String reason = NO_LOCK;
        if (settings.writeLock.isPresent()) {
            try {
                return take(table, links, moment, Optional.empty());
            } catch (TableInUseException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        return table.closed(reason, () -> {
            OpenFiles stillOpen = table.guard.openFiles();
            table.guard.releaseWhileClosed(stillOpen);
            return take(table, links, moment, Optional.of(stillOpen));
        });
    }

    private DirectorySnapshot take(
            LiveTable table, Links links, SnapshotMoment moment, Optional<OpenFiles> afterClosing) throws Exception {
        SnapshotFiles visitor = new SnapshotFiles(settings, table, links, moment, afterClosing);
        List<ShardFile> files = visitor.take();
        table.guard.release();
        Names omitted = new Names();
        TableDescription description = EmptyDirectories.describe(visitor.emptyDirectories, omitted);
        List<String> warnings = new ArrayList<>();
        if (!visitor.excludedNames.isEmpty()) {
            warnings.add("table " + table.name + " is without what excluded names: " + visitor.excludedNames);
        }
        if (!omitted.isEmpty()) {
            warnings.add("table " + table.name + " has too many empty directories, and is without " + omitted);
        }
        return new DirectorySnapshot(
                table, links.directory, description, files, settings.fingerprintOf(table.directory), warnings);
    }

    /** Removes the links and copies that belong to no snapshot. */
    @Override
    public void close() throws IOException {
        for (Links links : begun.values()) {
            FileTree.delete(links.directory);
        }
    }
}
