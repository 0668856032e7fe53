package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.host.RestoreObstacle;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
 *
 * <p>It sees open files only on Linux, and only in this process. It also misses an engine that opens its files for each
 * write.
 *
 * <p>A backup that closes the table notices open files too, and the check {@code backup-tables} reports them. Such a
 * backup lacks the writes that the engine had not flushed. Unlike a restore, a backup can miss a file that the close
 * action itself opens or reopens.
 */
final class UnclosedFileCheck {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final String REMEDY =
            "The application's developer must make the close action shut the engine down. Until then, stop the node and"
                    + " restore with the backup tool. Use excluded() only for a file that the engine does not use";

    private final DirectorySettings settings;
    private final DataDirectory data;

    /** What the last close action of each table has left open. */
    private final Map<TableName, RestoreObstacle> obstacles = new ConcurrentSkipListMap<>();

    UnclosedFileCheck(DirectorySettings settings, DataDirectory data) {
        this.settings = settings;
        this.data = data;
    }

    /**
     * Returns and records what the close action, which has just returned, has left open.
     *
     * @param open the files that were open before or after that action
     */
    Optional<RestoreObstacle> examine(TableName table, OpenFiles open) throws IOException {
        FileNamesText files = find(data.realDirectory(table), open);
        if (files.isEmpty()) {
            obstacles.remove(table);
            return Optional.empty();
        }
        RestoreObstacle obstacle = RestoreObstacle.of(
                table, "the application's close action has left " + files + " open for writing", REMEDY);
        obstacles.put(table, obstacle);
        return Optional.of(obstacle);
    }

    /**
     * Tells whether a close action that has thrown has stopped the engine all the same: no file of the table is open, not even for reading.
     * Returns false if the system does not tell, since a second instance of a running engine could destroy the data.
     */
    boolean isShutDown(TableName table) {
        boolean interrupted = Thread.interrupted(); // Otherwise no file could be read.
        try {
            LockSafeFileCloser.of(settings.process, data.realOwn).release(); // The library's own streams do not count.
            OpenFiles open = readDescriptors(table);
            return open.isKnown()
                    && open.names(data.realDirectory(table)).stream().allMatch(this::isLeftOut);
        } catch (IOException | RuntimeException e) {
            LOG.warn("The open files of table {} cannot be listed, so it counts as open", table, e);
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Fails if the close action has left a file open. */
    void requireNone(TableName table) throws IOException {
        Optional<RestoreObstacle> obstacle = examine(table, readDescriptors(table));
        if (obstacle.isPresent()) {
            throw new TableException(obstacle.get().describe());
        }
    }

    /**
     * Returns the error for an engine that was opened again before its directory was renamed. It would go on serving the old data.
     *
     * @param replaced where the old table is now
     */
    Optional<String> findReopened(TableName table, Path replaced) throws IOException {
        if (Files.notExists(replaced, NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        Path real = replaced.toRealPath();
        FileNamesText files = find(real, OpenFiles.readDescriptors(settings.process, real));
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(reopened(table, "has " + files + " of the old table open again"));
    }

    /** Returns the error for an engine that was used while it was closed. */
    static String reopened(TableName table, String evidence) {
        return "The application has used table " + table + " while the restore had it closed: it " + evidence
                + ". The old table stays. The application's developer must make all users of the engine wait"
                + " until the open action has run. Until then, restore again, or stop the node and restore with the backup tool.";
    }

    /** Returns the recorded obstacles, and forgets those of dropped tables. */
    List<RestoreObstacle> obstacles() throws IOException {
        List<RestoreObstacle> found = new ArrayList<>();
        for (Map.Entry<TableName, RestoreObstacle> entry : List.copyOf(obstacles.entrySet())) {
            if (data.exists(entry.getKey())) {
                found.add(entry.getValue());
            } else {
                obstacles.remove(entry.getKey(), entry.getValue());
            }
        }
        return found;
    }

    private OpenFiles readDescriptors(TableName table) throws IOException {
        return OpenFiles.readDescriptors(settings.process, data.realDirectory(table));
    }

    private FileNamesText find(Path directory, OpenFiles open) throws IOException {
        FileNamesText names = new FileNamesText();
        for (String file : open.stillWritten(directory)) {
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
            if (settings.isForeign(name) || settings.excluded.test(name)) {
                return true;
            }
        }
        return false;
    }
}
