package dev.outrigger.backup.directory;

import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Finds the files that the host's close action leaves open for writing. Some engines keep running when their last
 * connection is closed. After a restore, such an engine would serve its old data and write to deleted files.
 *
 * <p>Memory mappings do not count, because Java keeps them until a garbage collection, even after a proper shutdown.
 * Safe for use by many threads.
 */
final class UnclosedFiles {

    private static final String REMEDY = "Make the close action shut the engine down, or select the file with"
            + " excluded() if it holds no data. Until then, backups may lack the latest writes, and you can only"
            + " restore by hand";

    private final DirectoryTablesBuilder settings;
    private final DataDirectory data;

    /** What the last close action of each table has left open. */
    private final Map<TableName, RestoreObstacle> obstacles = new ConcurrentSkipListMap<>();

    UnclosedFiles(DirectoryTablesBuilder settings, DataDirectory data) {
        this.settings = settings;
        this.data = data;
    }

    /**
     * Records what the close action has left open for a snapshot. The snapshot goes on, since a backup that is as good
     * as the files after a crash is better than none.
     */
    void recordAfterClosing(TableName table, OpenFiles beforeClosing) throws IOException {
        FileNames files = find(table, beforeClosing);
        if (files.isEmpty()) {
            obstacles.remove(table);
        } else {
            String cause = "the host's close action leaves " + files + " open for writing";
            obstacles.put(table, RestoreObstacle.of(table, cause, REMEDY));
        }
    }

    /** Fails if the close action has left a file open. */
    void requireNone(TableName table) throws IOException {
        recordAfterClosing(table, readDescriptors(table));
        Optional<RestoreObstacle> obstacle = obstacleOf(table);
        if (obstacle.isPresent()) {
            throw new TableException(obstacle.get().describe());
        }
    }

    /** Tells whether the host has a file of the table open for writing. */
    boolean hasAny(TableName table) throws IOException {
        return !find(table, readDescriptors(table)).isEmpty();
    }

    Optional<RestoreObstacle> obstacleOf(TableName table) {
        return Optional.ofNullable(obstacles.get(table));
    }

    /** Returns the obstacles of the tables that still exist. */
    List<RestoreObstacle> obstacles() throws IOException {
        List<RestoreObstacle> found = new ArrayList<>();
        for (Map.Entry<TableName, RestoreObstacle> entry : obstacles.entrySet()) {
            if (data.exists(entry.getKey())) {
                found.add(entry.getValue());
            }
        }
        return found;
    }

    private OpenFiles readDescriptors(TableName table) throws IOException {
        return OpenFiles.readDescriptors(settings.process, data.realDirectory(table));
    }

    private FileNames find(TableName table, OpenFiles open) throws IOException {
        FileNames names = new FileNames();
        for (String file : open.stillWritten(data.realDirectory(table))) {
            if (!isLeftOut(file)) {
                names.add(file);
            }
        }
        return names;
    }

    /** Tells whether backups leave out a file or one of its directories. */
    private boolean isLeftOut(String file) {
        for (int end = file.length(); end > 0; end = file.lastIndexOf('/', end - 1)) {
            String name = file.substring(0, end);
            if ((settings.isOneTable && SingleDirectory.FOREIGN.contains(name)) || settings.excluded.test(name)) {
                return true;
            }
        }
        return false;
    }
}
