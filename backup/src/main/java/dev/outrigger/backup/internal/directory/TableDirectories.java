package dev.outrigger.backup.internal.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.directory.StagingDirectory;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.host.CompositeTableLayout;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.StagedTableAttributes;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayout;
import dev.outrigger.backup.internal.host.UnfinishedRestore;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.internal.file.DurableFile;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogQueue;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/** The source and target behind {@link DirectoryTables}, which documents what it does. Safe for use by many threads. */
public final class TableDirectories implements BackupSource, RestoreTarget, Closeable {

    private static final Log LOG = Log.of("outrigger.backup");

    private final DirectorySettings settings;
    private final DataDirectory data;
    private final Map<TableName, LiveTable> liveTables = new ConcurrentHashMap<>();
    private final LockSafeFileCloser guard;
    private final SnapshotRemoval removal;
    private final TableCloser closer;
    private final CheckpointSnapshots checkpoints;
    private final StagingDirectory staging;
    private final Path temporary;

    /** The restored tables that are still in place, although the host could not open them. Changed under the lock of this. */
    private final Set<Staging> failedExchanges = ConcurrentHashMap.newKeySet();

    /** Why staged files must not be put in place again: an engine that ran during their swap may have written to them. */
    private final Map<Staging, String> spoiled = new ConcurrentHashMap<>();

    /** Set by {@link #recover}, before other threads see this object. */
    private Optional<DataDirectoryLock> lock = Optional.empty();

    /** Whether this process has looked for the temporary files of the last one. Guarded by {@link #staging}. */
    private boolean isClean;

    /** Opens the data directory, and completes or reverts what the last process has begun in it. */
    public static TableDirectories open(DirectorySettings settings) throws IOException {
        TableDirectories opened = new TableDirectories(
                settings,
                settings.isOneTable ? SingleTableDirectory.open(settings) : MultiTableDirectory.open(settings));
        opened.recover();
        return opened;
    }

    private TableDirectories(DirectorySettings settings, DataDirectory data) {
        this.settings = settings;
        this.data = data;
        this.guard = LockSafeFileCloser.of(settings.process, data.realOwn);
        this.removal = new SnapshotRemoval(guard);
        this.closer = new TableCloser(settings, data);
        this.checkpoints = new CheckpointSnapshots(settings, this::isRejected);
        this.staging = data.staging;
        this.temporary = data.temporary();
    }

    public TableLayout layout() {
        return data;
    }

    private void recover() throws IOException {
        lock = DataDirectoryLock.take(data.realOwn, settings.root);
        try {
            if (lock.isPresent()) { // The operator may have given up a restore by the tool.
                data.leftovers.delete(UnfinishedRestore.staging(data.own));
            }
            for (Staging staged : staging.list()) {
                exchange(staged.restore(), staged.table()).recover();
            }
            closer.noteDirectories();
            data.startupScan.take();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
        CompositeTableLayout.OF_PROCESS.add(data);
    }

    @Override
    public void close() throws IOException {
        data.reopening.stop();
        checkpoints.stop();
        CompositeTableLayout.OF_PROCESS.remove(data);
        if (lock.isPresent()) {
            lock.get().close();
        }
        removal.removeWaiting();
        guard.release();
        LogQueue.flush();
    }

    private TableDirectorySwap exchange(RestoreId restore, TableName table) throws IOException {
        return new TableDirectorySwap(restore, data.directory(table), staging.table(restore, table), settings.listener);
    }

    private LiveTable live(TableName table) throws IOException {
        Path directory = data.directory(table);
        return liveTables.computeIfAbsent(table, name -> new LiveTable(name, directory, data, guard, removal));
    }

    @Override
    public synchronized List<TableName> tables() throws IOException {
        List<TableName> tables = data.tables();
        tables.forEach(closer::note);
        return tables;
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) throws Exception {
        data.requireSupportedSystem();
        if (!hasData(table)) {
            return Optional.empty();
        }
        if (settings.checkpoint.isPresent()) {
            createTemporary();
            return checkpoints.take(live(table), temporary);
        }
        return Optional.ofNullable(take(List.of(live(table))).get(table));
    }

    private synchronized boolean hasData(TableName table) throws IOException {
        return noted(table, data.hasData(table));
    }

    private boolean noted(TableName table, boolean exists) {
        if (exists) {
            closer.note(table);
        }
        return exists;
    }

    @Override
    public Map<TableName, TableSnapshot> snapshots(List<TableName> tables) throws Exception {
        if (settings.checkpoint.isPresent() || !data.isSupportedSystem()) {
            return Map.of();
        }
        Map<Lock, List<LiveTable>> groups = new LinkedHashMap<>();
        for (TableName table : tables) {
            if (settings.writeLock.isPresent() && exists(table)) {
                groups.computeIfAbsent(settings.writeLock.get().apply(table), lock -> new ArrayList<>())
                        .add(live(table));
            }
        }
        Map<TableName, TableSnapshot> snapshots = new HashMap<>();
        try {
            for (List<LiveTable> group : groups.values()) {
                if (group.size() > 1) {
                    snapshots.putAll(take(group));
                }
            }
            return snapshots;
        } catch (Exception | Error e) {
            for (TableSnapshot taken : snapshots.values()) {
                taken.close();
            }
            throw e;
        }
    }

    private Map<TableName, TableSnapshot> take(List<LiveTable> tables) throws Exception {
        createTemporary();
        List<TableName> suspended = new ArrayList<>();
        try (SnapshotGroup group = new SnapshotGroup(settings, tables)) {
            group.begin(temporary);
            // An attempt to reopen a table holds the host's lock. Wait for it outside the synchronized block, or the
            // jobs of all tables would be blocked.
            for (LiveTable table : tables) {
                if (tables.size() == 1) {
                    data.reopening.suspendNow(table.name);
                } else { // The other tables need that lock too, and must not fail for a brief attempt.
                    data.reopening.suspend(table.name);
                }
                suspended.add(table.name);
            }
            synchronized (this) {
                return group.take();
            }
        } finally {
            suspended.forEach(data.reopening::resume);
        }
    }

    private void createTemporary() throws IOException {
        removeLeftovers();
        DurableFile.createDirectories(temporary);
    }

    /**
     * Removes the temporary files of the last process. Not done by {@link #recover}: where the file system has no locks, a second process of
     * the node calls that, and ends only when it finds the state directory in use.
     */
    private void removeLeftovers() {
        synchronized (staging) {
            if (isClean) {
                return;
            }
            try {
                data.leftovers.sweep(data.own);
                if (Files.isDirectory(temporary) && RenamePermissionCheck.mayChange(temporary)) {
                    // The directory stays, since a full disk has no room for a new one.
                    data.leftovers.sweep(temporary).forEach(data.leftovers::delete);
                } else {
                    data.leftovers.delete(temporary);
                }
            } catch (IOException e) {
                LOG.warn("The leftovers in {} cannot be listed. The node tries again at its next start", data.own, e);
            }
            isClean = true;
        }
    }

    @Override
    public synchronized boolean exists(TableName table) throws IOException {
        return noted(table, data.exists(table));
    }

    @Override
    public long usableBytes() throws IOException {
        File volume = settings.volume.apply(data.volume());
        // A File reports each failure as a size of zero, and a FileStore says why.
        return volume.getTotalSpace() > 0
                ? volume.getUsableSpace()
                : Files.getFileStore(data.volume()).getUsableSpace();
    }

    @Override
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        data.requireSupportedSystem();
        Path replaced = data.directory(table);
        // Needed to remove the staged files. When they have filled the disk, no directory can be created.
        createTemporary();
        return staging.stage(restore, table, shard, replaced);
    }

    @Override
    public void commit(StagedTable staged) throws Exception {
        TableName table = staged.table();
        if (staged.shards().size() != 1 || staged.shards().get(0).description().id() != 0) {
            throw new TableException("Table " + table + " was backed up by another kind of application: it has "
                    + staged.shards().size() + " shards, and this node takes only a single one with the id 0."
                    + " Restore it on a node of that kind, or get its files with extract of the backup tool.");
        }
        checkpoints.suspend(table);
        try {
            completeAndPutInPlace(staged);
        } finally {
            checkpoints.resume(table);
        }
    }

    private void completeAndPutInPlace(StagedTable staged) throws Exception {
        TableName table = staged.table();
        data.reopening.suspend(table); // Not synchronized, so that an attempt that hangs blocks no other table.
        try {
            // This visits every file, so do it before taking the host's lock. The staged directory is missing if an
            // earlier call has moved it into place.
            boolean isStaged = Files.isDirectory(staged.shards().get(0).directory());
            if (isStaged) {
                StagedTableAttributes.complete(staged, data.directory(table));
            }
            putInPlace(staged);
            if (isStaged) { // Otherwise the old files may be those of an earlier process.
                RunFiles.move(exchange(staged.restore(), table).replaced(), data.directory(table));
            }
        } catch (Exception e) {
            throw data.reopening.explain(table, e);
        } catch (LinkageError | AssertionError e) {
            throw data.reopening.explain(table, e);
        } finally {
            data.reopening.resume(table);
        }
    }

    private synchronized void putInPlace(StagedTable staged) throws Exception {
        TableName table = staged.table();
        TableDirectorySwap exchange = exchange(staged.restore(), table);
        live(table).locked(1, section -> {
            putBack(table);
            revert(new Staging(staged.restore(), table));
            if (!exchange.isDone()) {
                replace(section, staged, exchange);
            }
            return true;
        });
    }

    private void replace(LockedSection section, StagedTable staged, TableDirectorySwap exchange) throws Exception {
        TableName table = staged.table();
        Optional<String> obstacle = data.whyNotRestorable(table)
                .or(() -> Optional.ofNullable(spoiled.get(new Staging(staged.restore(), table))));
        if (obstacle.isPresent()) { // The plan of the restore can be older than the obstacle.
            throw new TableException(obstacle.get());
        }
        requireReplaceable(staged);
        boolean reopens = !closer.isMissing(table);
        section.beforeClose(table);
        try {
            closer.close(table, () -> undo(staged, reopens));
        } finally {
            section.afterClose();
        }
        try {
            TableActions.requireRunningNode();
            data.unclosed.requireNone(table);
            if (!reopens) {
                data.actions.expect(table);
                closer.setAsideNewDirectory(table);
            }
            requireReplaceable(staged); // The engine may have written its first file when it was closed.
            swap(staged, exchange, reopens || staged.replaces());
            data.actions.open(table);
        } catch (JobStoppedException e) {
            // The swap is complete or has not begun, and the next start goes on from there.
            data.reopening.afterRestore(table, name -> {}, e);
            throw e;
        } catch (Exception | Error e) { // Perhaps there is no memory to open the table.
            failedExchanges.add(new Staging(staged.restore(), table));
            undo(staged, reopens);
            throw e;
        }
        closer.note(table);
        data.reopening.remove(table);
    }

    /** Swaps the directories, and fails if the host has opened the table meanwhile. */
    private void swap(StagedTable staged, TableDirectorySwap exchange, boolean movesOld)
            throws IOException, TableExistsException {
        TableName table = staged.table();
        try {
            exchange.run(movesOld);
        } catch (IOException e) {
            if (!movesOld && !exchange.isInPlace()) {
                requireReplaceable(staged); // A client has created the table since the last check.
            }
            throw exchange.hasIntruder()
                    ? new TableException(UnclosedFileCheck.reopened(table, "has created its directory anew"), e)
                    : e;
        }
        Optional<String> reopened = data.unclosed.findReopened(table, exchange.replaced());
        if (reopened.isPresent()) {
            spoiled.put(new Staging(staged.restore(), table), reopened.get());
            throw new TableException(reopened.get());
        }
    }

    private void requireReplaceable(StagedTable staged) throws IOException, TableExistsException {
        if (!staged.replaces() && exists(staged.table())) {
            throw new TableExistsException(staged.table());
        }
    }

    /** Puts the replaced table back and opens it, if there is one. */
    private void undo(StagedTable staged, boolean reopens) {
        TableName table = staged.table();
        boolean interrupted = Thread.interrupted(); // Otherwise no file could be written here.
        try {
            revert(new Staging(staged.restore(), table));
            if (reopens) {
                data.actions.open(table);
                data.reopening.remove(table);
            } else {
                closer.leaveClosed(table);
            }
        } catch (Exception | Error e) {
            if (reopens) {
                data.reopening.afterRestore(table, this::putBack, e);
            } else {
                LOG.error(
                        "A restore of table {} has failed, and its files could not be removed. Repair the cause, and restore the table again.",
                        table,
                        e);
            }
        } finally {
            if (!reopens) {
                data.actions.forget(table);
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean isRejected(TableName table) {
        return failedExchanges.stream().anyMatch(failed -> failed.table().equals(table));
    }

    /** Reverts the failed directory swaps of a table, whichever restore has left them. */
    private void putBack(TableName table) throws IOException {
        for (Staging failed : failedExchanges) {
            if (failed.table().equals(table)) {
                synchronized (this) {
                    revert(failed);
                }
            }
        }
    }

    /** Puts the old table back if a directory swap has failed or is not complete. */
    private void revert(Staging staged) throws IOException {
        TableDirectorySwap exchange = exchange(staged.restore(), staged.table());
        if (failedExchanges.contains(staged)) {
            JobPauses.Pause pause = HostPauseRecorder.current().begin();
            try {
                closeAndUndo(staged.table(), exchange);
            } finally {
                pause.end();
            }
            failedExchanges.remove(staged);
            if (closer.isMissing(staged.table())) { // No open action will end the pause that the close has begun.
                data.actions.forget(staged.table());
            }
        } else {
            exchange.recover();
        }
    }

    /** Closes the restored table and puts the old one back. Closes it again at each attempt, since a host may open a table by itself. */
    private void closeAndUndo(TableName table, TableDirectorySwap exchange) throws IOException {
        Optional<Lock> writeLock = settings.writeLock.map(locks -> locks.apply(table));
        try {
            // The wait is limited, since the caller blocks all tables, and an action that hangs may hold the lock.
            if (writeLock.isPresent()
                    && !writeLock.get().tryLock(TableReopener.LOCK_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("Another thread of the application holds the writeLock of table " + table
                        + ", so the old table cannot be put back yet.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the writeLock of table " + table);
        }
        try {
            if (exchange.isDone() || exchange.hasIntruder()) {
                closer.closeRejected(table);
            }
            if (exchange.hasIntruder()) {
                closer.setAsideIntruder(table);
            }
            exchange.undo();
        } finally {
            writeLock.ifPresent(Lock::unlock);
        }
    }

    @Override
    public synchronized boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        return !failedExchanges.contains(new Staging(restore, table))
                && exchange(restore, table).isInPlace();
    }

    @Override
    public void drop(RestoreId restore, TableName table) throws IOException {
        Path place = staging.table(restore, table);
        if (Files.notExists(place, NOFOLLOW_LINKS)) {
            return;
        }
        createTemporary();
        Path removed = temporary.resolve(UUID.randomUUID().toString());
        boolean hasReplaced;
        synchronized (this) {
            revert(new Staging(restore, table));
            hasReplaced = data.replaced.add(restore, table);
            // First moved away as a whole, because a part of a replaced table must never be put back.
            Files.move(place, removed, StandardCopyOption.ATOMIC_MOVE);
        }
        spoiled.remove(new Staging(restore, table));
        data.leftovers.delete(removed);
        guard.release();
        if (hasReplaced) {
            data.replaced.trim(table);
        }
    }

    @Override
    public Optional<Map<Integer, String>> rehearse(StagedTable staged) throws Exception {
        StagedTableAttributes.complete(staged, data.directory(staged.table()));
        return settings.fingerprintOf(staged.shards().get(0).directory()).map(found -> Map.of(0, found));
    }

    @Override
    public void abort(RestoreId restore, TableName table) throws IOException {
        drop(restore, table);
    }

    @Override
    public Set<Staging> staged() throws IOException {
        removeLeftovers();
        return staging.list();
    }
}
