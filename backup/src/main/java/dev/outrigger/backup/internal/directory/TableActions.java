package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.disk.OpenFiles;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the host's close and open actions, and pauses the sidecar's {@linkplain HostCalls calls of the host} for them.
 *
 * <p>Each close action is a pause. For the last open table the pause goes on until a table is open again, because the host then has no
 * engine that it could ask. A host with other open tables has to cope with a closed one anyway.
 *
 * <p>No open action begins once the node has stopped waiting for its jobs, since the host may have stopped its engine for good. Safe for use by many
 * threads. The host is never called under the lock of this object.
 */
final class TableActions {

    private static final Log LOG = Log.of("outrigger.backup");

    private final DirectorySettings settings;
    private final DataDirectory data;

    /** The names of the directories that this process has found or restored. */
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    /** Present from the close of the last open table. No further job renews it. Guarded by this. */
    private Optional<Outage> outage = Optional.empty();

    /** The tables that had no directory, and that a restore is putting in place. Their directories appear before they are open. */
    private final Set<TableName> arriving = ConcurrentHashMap.newKeySet();

    TableActions(DirectorySettings settings, DataDirectory data) {
        this.settings = settings;
        this.data = data;
    }

    /** The pause for the table that was closed last. */
    private record Outage(TableName table, HostCalls.Pause pause) {}

    /** Notes that a directory of this name exists. */
    void note(String name) {
        seen.add(name);
    }

    boolean hasSeen(TableName table) {
        return seen.contains(table.value());
    }

    /**
     * Tells whether the engine may have a table open. It may go on after somebody has moved or deleted the directory, and an engine with one
     * table runs before it has a file.
     */
    boolean mayBeOpen(TableName table) throws IOException {
        return settings.isOneTable || hasSeen(table) || data.exists(table) || hasOpenFile(table);
    }

    /** Tells whether the host has a file of a table open or mapped. */
    boolean hasOpenFile(TableName table) throws IOException {
        return OpenFiles.isAnyOpen(settings.process, data.realDirectory(table), RunFiles::isName);
    }

    /**
     * Closes a table. An action may stop the engine and then throw, as Derby does. So after an exception the table counts as open only if it
     * has open files.
     *
     * @param reopen runs before that exception is thrown on, if the table counts as closed. Must not throw
     */
    void close(TableName table, Runnable reopen) throws Exception {
        if (!mayBeOpen(table)) {
            settings.closer.run(table);
            return;
        }
        HostPauseRecorder job = HostPauseRecorder.current();
        HostCalls.Pause whileClosing = job.pauseCalls(HostCalls.Scope.TABLE);
        boolean hasBegunOutage = false;
        try {
            hasBegunOutage = isLastOpen(table) && pauseUntilOpen(table, job);
            run(settings.closer, table);
        } catch (Exception | Error e) {
            if (data.unclosed.isShutDown(table)) {
                LOG.warn(
                        "The close action of table {} has failed, but has left no file open. The table counts as closed",
                        table);
                reopen.run();
            } else if (hasBegunOutage) {
                resumeCalls();
            }
            throw e;
        } finally {
            whileClosing.end();
        }
    }

    /**
     * Opens a table.
     *
     * @throws JobStoppedException if the node has stopped, in which case the action has not run
     */
    void open(TableName table) throws Exception {
        requireRunningNode();
        run(settings.opener, table);
        arriving.remove(table);
        resumeCalls();
    }

    /** Runs an action. While the engine is closed no check can notice that it hangs, so the pause watches its time. */
    private void run(DirectoryTables.TableAction action, TableName table) throws Exception {
        Optional<Runnable> end = outage().map(found -> found.pause.beginAction());
        try {
            action.run(table);
        } finally {
            end.ifPresent(Runnable::run);
        }
    }

    /** Records that a restore is about to create the directory of a table. It counts as closed until {@link #open} or {@link #forget}. */
    void expect(TableName table) {
        arriving.add(table);
    }

    /** Tells whether the host can serve a table that has a directory, unless a running job has closed it. */
    boolean isOpen(TableName table) {
        return !arriving.contains(table) && data.reopening.reasonOf(table).isEmpty();
    }

    /** Records that a closed table will not be opened, since it is gone. An empty node is not paused. */
    synchronized void forget(TableName table) {
        arriving.remove(table);
        if (closedLast().equals(Optional.of(table))) {
            resumeCalls();
        }
    }

    /** Lets calls begin again if the host has created a table since its last one was closed. Reads the disk. */
    void noticeNewTables() {
        closedLast().filter(table -> !isLastOpen(table)).ifPresent(this::forget);
    }

    /** Throws {@link JobStoppedException} if this thread works for a job that its node has stopped waiting for. */
    static void requireRunningNode() {
        if (HostPauseRecorder.current().hasNodeStopped()) {
            throw new JobStoppedException(JobStoppedException.Reason.CLOSING);
        }
    }

    /** Returns false if the calls were paused for a closed engine before. */
    private synchronized boolean pauseUntilOpen(TableName table, HostPauseRecorder job) {
        if (outage.isPresent()) {
            return false;
        }
        outage = Optional.of(new Outage(table, job.pauseCalls(HostCalls.Scope.ENGINE)));
        return true;
    }

    private synchronized Optional<Outage> outage() {
        return outage;
    }

    private Optional<TableName> closedLast() {
        return outage().map(Outage::table);
    }

    private synchronized void resumeCalls() {
        outage.ifPresent(found -> found.pause.end());
        outage = Optional.empty();
    }

    private boolean isLastOpen(TableName table) {
        try {
            return !data.hasTable(other -> !other.equals(table) && isOpen(other));
        } catch (IOException | RuntimeException e) {
            LOG.debug("The tables cannot be listed, so no other one counts as open", e);
            return true;
        }
    }
}
