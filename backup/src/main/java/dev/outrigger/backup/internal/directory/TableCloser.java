package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.RestoreMarkerFile;
import dev.outrigger.backup.internal.host.SetAsideDirectory;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Calls the close action before a restore renames the directory of a table. The disk does not tell whether an engine runs: it may run
 * before it has a file, and after somebody has moved or deleted its directory. So the action is always called, and the disk only decides
 * whether its failure counts.
 *
 * <p>Safe for use by many threads. The caller of an action holds the host's lock.
 */
final class TableCloser {

    private static final Log LOG = Log.of("outrigger.backup");

    private final DirectorySettings settings;
    private final DataDirectory data;

    TableCloser(DirectorySettings settings, DataDirectory data) {
        this.settings = settings;
        this.data = data;
    }

    /** Notes the directories that the host is about to open. Does not ask the host which are tables, since it has not started yet. */
    void noteDirectories() throws IOException {
        if (settings.isOneTable) {
            return;
        }
        MountPoints mounts = MountPoints.read(settings.process);
        for (RestoreMarkerFile entry : data.markerFiles()) {
            if (mayHaveData(data.realDirectory(entry.table()), mounts)) {
                note(entry.table());
            }
        }
    }

    /** Does not read a directory with a mount point, since that may hold backups and hang. */
    private static boolean mayHaveData(Path directory, MountPoints mounts) {
        try {
            return mounts.find(directory).isPresent() || !RunFiles.areAllOf(directory);
        } catch (IOException e) {
            return true; // The system does not tell its mount points.
        }
    }

    /** Notes that a table exists. */
    void note(TableName table) {
        data.actions.note(table.value());
    }

    /**
     * Tells whether a table lacks its directory, or has only {@link RunFiles} in it. That is never so for the only table, which the host opens
     * even on an empty disk.
     */
    boolean isMissing(TableName table) throws IOException {
        return !settings.isOneTable && RunFiles.isMissingOrOnlyThem(data.directory(table));
    }

    /**
     * Closes the table that a restore replaces. The action may fail only for a table that the host cannot know.
     *
     * @param reopen as for {@link TableActions#close}
     */
    void close(TableName table, Runnable reopen) throws Exception {
        // Before the action, which may close some files and then fail.
        boolean wasMissing = isMissing(table);
        boolean isNew = wasMissing && !data.actions.mayBeOpen(table);
        try {
            data.actions.close(table, reopen);
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                throw e;
            }
            if (!isMissing(table)) {
                if (wasMissing) {
                    setAsideAfterFailure(table, e);
                }
                throw e;
            }
            if (!isNew) {
                note(table); // The next attempt may find no open file.
                throw new TableException(
                        "The application's close action has failed for table " + TableException.quoted(table.value())
                                + ", whose directory is gone, so the engine may still use its old files."
                                + " Fix the error in the log, or restart the node. Then restore again.",
                        e);
            }
            LOG.debug("The close action has failed for table {}, which is new to this process", table, e);
        }
    }

    /**
     * Moves a directory away that has appeared while a missing table was closed. An action that connects to a database to shut it down
     * creates an empty one, which must not stop the restore. But an engine may also have flushed its first writes, so nothing is deleted.
     */
    void setAsideNewDirectory(TableName table) throws IOException {
        if (isMissing(table)) {
            return;
        }
        Path place = setAside(table);
        RunFiles.move(place.resolve(table.value()), data.directory(table));
        LOG.warn(
                "The close action has created the directory of table {}, which was missing. The restore has moved it to {}."
                        + " Delete it unless it has writes that you need",
                table,
                place);
    }

    /** Moves a directory away that the host has created while the old table was moved aside, so that the old table can return. */
    void setAsideIntruder(TableName table) throws IOException {
        LOG.warn(
                "The application has created table {} anew while a restore had it closed. The restore has moved the new"
                        + " directory to {}. Delete it unless it has writes that you need",
                table,
                setAside(table));
    }

    private Path setAside(TableName table) throws IOException {
        Path place = SetAsideDirectory.in(data.own).resolve(UUID.randomUUID().toString());
        SetAsideDirectory.move(data.directory(table), place.resolve(table.value()));
        return place;
    }

    /** Leaves a directory whose files are open, since the next attempt could not tell that the engine still uses them. */
    private void setAsideAfterFailure(TableName table, Exception failure) {
        note(table); // The engine knows the table now, so a further failure counts too.
        try {
            if (!data.actions.hasOpenFile(table)) {
                setAsideNewDirectory(table);
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Closes a restored table that must go. An open action can fail after it has started the engine, which would go on with those files. */
    void closeRejected(TableName table) {
        HostCalls.Pause pause = HostPauseRecorder.current().pauseCalls(HostCalls.Scope.TABLE);
        try {
            endCalls(pause.calls());
            data.actions.close(table, () -> {}); // The old table is opened when it is back.
            data.unclosed.requireNone(table);
        } catch (Exception | Error e) { // The old table must return in any case.
            LOG.error(
                    "The application could not close table {} after a failed restore, and may still use the"
                            + " files of that restore. Restart the node.",
                    table,
                    e);
        } finally {
            pause.end();
        }
    }

    /** Only warns if this thread holds the host's lock, which cannot be given back while the wrong files are in place. */
    private void endCalls(HostCalls calls) {
        try {
            if (settings.writeLock.isEmpty()) {
                calls.awaitRunning(System.nanoTime());
            } else if (calls.areRunningUnblocked()) {
                calls.giveUpWaiting();
            }
        } catch (InterruptedException e) { // The flag stays cleared, or the old table could not be put back.
            calls.giveUpWaiting();
        }
    }

    /** Says why a failed restore does not open a missing table, unless the table is new. The open action might create an empty one. */
    void leaveClosed(TableName table) {
        if (data.actions.hasSeen(table)) {
            LOG.warn(
                    "Table {} stays closed after a failed restore, since its directory is gone."
                            + " Restore it again, or put the directory back and restart the node",
                    table);
        }
    }
}
