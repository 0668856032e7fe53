package dev.outrigger.backup.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.host.CompositeTableLayout;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.StagedTableAttributes;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.internal.host.TableLayoutOwner;
import dev.outrigger.backup.internal.host.UnfinishedRestore;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import dev.outrigger.file.internal.DurableFile;
import dev.outrigger.health.internal.JobPauses;
import dev.outrigger.log.Log;
import dev.outrigger.log.LogQueue;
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

/**
 * Backs up and restores data that a host keeps in directories: {@linkplain #oneTable one directory} whose parts belong together, or
 * {@linkplain #builder independent tables} in a directory each.
 *
 * <pre>{@code
 * DirectoryTables tables = DirectoryTables.oneTable(data, table -> engine.stop(), table -> engine.start()).open();
 * engine.start();
 * Backups backups = Backups.builder("node-1", "my-store", "1.0", tables, tables, state).root("file:///var/backups").open();
 * }</pre>
 *
 * <ul>
 *   <li>A snapshot links the files whose bytes cannot change, and copies the others. If the host has a file locked or open for writing, the
 *       table is closed meanwhile. If a linked file changes all the same, the backup takes another snapshot. That one copies all files
 *       except those that are {@linkplain DirectoryTablesBuilder#immutable immutable} and unchanged.
 *   <li>With a {@linkplain DirectoryTablesBuilder#checkpoint checkpoint}, the engine writes the snapshot instead, and keeps running.
 *   <li>A restored table replaces the old one with two renames while the host has closed it. If the process ends in between, the next
 *       {@linkplain DirectoryTablesBuilder#open() start} puts the old table back, and the restore continues. If the host cannot open the
 *       restored table, the old one is put back too. On Linux, a restore fails and changes nothing if the close action leaves a file open
 *       for writing, unless that file is {@linkplain DirectoryTablesBuilder#excluded excluded}.
 *   <li>The replaced table is set aside in {@code set-aside} within the directory of the library, with all that no backup has. The oldest
 *       and the newest such copy of a table stay for 7 days. They go earlier if a job needs the room, if less than a tenth of the volume is
 *       free, or if an operator acknowledges them.
 *   <li>The sidecar calls no check, provider or metrics source of the host during a close action, nor while the last
 *       open table is closed. See {@code OpsSidecarBuilder.pauseHostCalls}. The host must keep its other callers out.
 *   <li>A directory with several tables also contains {@code .outrigger}, and a restored table the file
 *       {@code .outrigger-restore}. Names that begin with a dot are not tables. Neither are {@code lost+found} and the
 *       directories that hold the state or a backup root.
 *   <li>Symbolic links within the data directory are never followed. The backup of a table fails if the table is a
 *       symbolic link or contains one. A backup has the modes of files and directories, but no owners or times. A
 *       restore gives the owner the recorded permissions. The group gets only those that it has both in the backup and
 *       in the replaced table, limited by the umask. Other users get none.
 * </ul>
 *
 * <p>Pass this object itself to {@code Backups.builder} if you can. If you wrap it in your own source and target, jobs
 * contain no warnings about what backups leave out. A table that cannot be replaced is then noticed only after its download, and
 * the old table stays. A restore fails for a table whose directory now holds the state directory or a root, instead of
 * skipping it.
 *
 * <p>With a wrapper, a node also watches every open {@code DirectoryTables} of the process that no other node uses yet.
 * So if one process runs several nodes, open the tables and the {@code Backups} of one node before those of the next,
 * and close both when the node stops. A wrapper must call this object on the thread that calls the wrapper, so that the
 * node knows which job pauses the host.
 *
 * <p>On Windows the host can open this class and run, but each backup and each restore fails with that reason.
 *
 * <p>This class is for single nodes, and each table has one shard. Safe for use by many threads. The host must not call
 * it while it holds a {@linkplain DirectoryTablesBuilder#writeLock lock}.
 */
@SuppressWarnings("exports") // The superclass has no member that a host can see.
public final class DirectoryTables extends TableLayoutOwner implements BackupSource, RestoreTarget, Closeable {

    private static final Log LOG = Log.of("outrigger.backup");

    private final DirectoryTablesBuilder settings;
    private final DataDirectory data;
    private final Map<TableName, LiveTable> liveTables = new ConcurrentHashMap<>();
    private final LockSafeFileCloser guard;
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

    DirectoryTables(DirectoryTablesBuilder settings, DataDirectory data) {
        super(data);
        this.settings = settings;
        this.data = data;
        this.guard = LockSafeFileCloser.of(settings.process, data.realOwn);
        this.closer = new TableCloser(settings, data);
        this.checkpoints = new CheckpointSnapshots(settings, this::isRejected);
        this.staging = data.staging;
        this.temporary = data.temporary();
    }

    /**
     * Opens or closes a table of the host.
     *
     * <p>If a table fails to open, the library keeps trying. Each attempt holds the table's write lock. A restore of
     * the table waits for a running attempt. A backup of the table fails during an attempt, unless it includes several
     * tables that share the lock. The attempts end when the table opens, when its directory is deleted, at
     * {@code Backups.tableDropped}, and when {@code Backups} or {@code DirectoryTables} is closed.
     *
     * <p>The pauses between the attempts grow to 10 seconds. An attempt can run at the same time as an action for
     * another table. To prevent that, give all tables the same {@linkplain DirectoryTablesBuilder#writeLock write
     * lock}.
     */
    @FunctionalInterface
    public interface TableAction {

        /** Runs the action on a thread of the sidecar. */
        void run(TableName table) throws Exception;
    }

    /**
     * Lets the engine write a consistent copy of a table while it runs.
     *
     * <p>Called on a thread of its own, without the write lock. It is never called twice at once for a table, nor while
     * a restore replaces that table. It is never interrupted, since that would close the file channels of the engine.
     * If the backup gives up, the directory is taken away, and the action is left to end.
     *
     * <p>So the action may still run when the host closes its engine: a node that closes waits only for the action of a
     * running backup, and for at most 8 seconds. A native engine such as RocksDB can then crash the process. Let the
     * action hold a lock that the host also takes to close the engine, and let it throw if the engine is closed.
     */
    @FunctionalInterface
    public interface Checkpoint {

        /**
         * Writes the files that a restore puts in place of the table. They must have all writes that were acknowledged
         * before this call. They may be hard links to live files whose existing bytes never change.
         *
         * <p>Leave the reading of locked files to the engine: to close such a file would release the lock.
         *
         * @param directory does not exist yet, and is on the file system of the table. Its parent exists, is removed
         *     with it, and may be used for temporary files
         * @throws Exception if the copy cannot be written; the backup of this table then fails
         */
        void write(TableName table, Path directory) throws Exception;
    }

    /**
     * Summarizes the content of a table, so that a test restore can compare the restored copy with the original.
     *
     * <p>A fingerprint must not open a file that the host has locked, because closing the file would release the lock.
     */
    @FunctionalInterface
    public interface Fingerprint {

        /**
         * Returns a short text that differs if data is missing, such as the number of records and the last one. Called
         * on a thread of the sidecar, for each snapshot and each test restore. During a snapshot nobody writes to the
         * table, so writes wait for this method. With a {@link Checkpoint} it gets the copy instead, and no write waits.
         *
         * @param table the directory of a live or a restored table. A restored table lacks the excluded files. This
         *     method must not change any file of a live table, nor a hard link to one. What else it changes in a
         *     checkpoint becomes part of the backup
         * @throws Exception if the table cannot be read; the backup of the table or the test restore then fails
         */
        String of(Path table) throws Exception;
    }

    /**
     * Creates a builder for an engine whose files are all in one directory. That directory is backed up and restored as a whole, as the
     * table {@code data}. The state directory and the roots of backups must be outside it.
     *
     * <p>A restore renames the directory. So it must not be a mount point, and the process must be allowed to write to its parent. Otherwise
     * only backups work, and the log and the check {@code backup-tables} say from the start what to do. The library keeps its files in
     * {@code .NAME.outrigger} beside the directory, and touches nothing else in the parent.
     *
     * @param directory the directory of the engine, or a symbolic link to it. It need not exist
     * @param closer stops the engine, if it runs: when it returns, nobody uses the files until the opener is called. If it throws, the job
     *     fails. The opener is then called if no file of the directory is open, which only Linux tells. Otherwise the engine counts as running
     * @param opener starts the engine again. If it throws, the library calls it again with pauses until it returns
     */
    public static DirectoryTablesBuilder oneTable(Path directory, TableAction closer, TableAction opener) {
        return new DirectoryTablesBuilder(directory, true, closer, opener);
    }

    /**
     * Creates a builder for an engine that keeps each table in its own subdirectory of a root. The name of the
     * subdirectory is the name of the table. Tables are restored one by one, so directories that belong together must
     * be {@linkplain #oneTable one table}.
     *
     * @param root the directory with the tables, on one file system
     * @param closer closes a table, if it is open: when it returns, nobody uses the files until the opener is called. Reads and writes wait
     *     or fail meanwhile. If it throws, the job of the table fails. The opener is then called if no file of the table is open, which
     *     only Linux tells. Otherwise the table counts as open. Each restore calls it, even for a table that does not exist. Its exception
     *     is ignored only if the directory is missing, this process has never seen the table, and none of its files is open. It should
     *     not create a missing table: the restore moves such a directory to {@code .outrigger/set-aside}
     * @param opener opens a table again, or one that is new. If it throws, the table stays closed, and the library
     *     calls it again with pauses until it returns. It is never called at the same time as another action for the
     *     same table. After a failed restore, it is not called for a table that has no directory
     */
    public static DirectoryTablesBuilder builder(Path root, TableAction closer, TableAction opener) {
        return new DirectoryTablesBuilder(root, false, closer, opener);
    }

    /** Completes or reverts what the last process has begun. */
    void recover() throws IOException {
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

    /**
     * Stops trying to open closed tables, and unlocks the directory so that another process can use it. Waits up to 2
     * seconds for a running attempt to open a table, and as long for running checkpoints, whose backups
     * fail. It interrupts neither. A process that is about to end need not call this method.
     */
    @Override
    public void close() throws IOException {
        data.reopening.stop();
        checkpoints.stop();
        CompositeTableLayout.OF_PROCESS.remove(data);
        if (lock.isPresent()) {
            lock.get().close();
        }
        guard.release();
        LogQueue.flush();
    }

    private TableDirectorySwap exchange(RestoreId restore, TableName table) throws IOException {
        return new TableDirectorySwap(restore, data.directory(table), staging.table(restore, table), settings.listener);
    }

    private LiveTable live(TableName table) throws IOException {
        Path directory = data.directory(table);
        return liveTables.computeIfAbsent(table, name -> new LiveTable(name, directory, data, guard));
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

    /**
     * Takes snapshots at the same moment of all tables that share a write lock. Tables with different locks are handled
     * one after the other, because holding several locks could cause a deadlock. Returns no snapshot if the
     * engine writes {@linkplain DirectoryTablesBuilder#checkpoint checkpoints}, since those share no moment.
     */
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
            if (Files.isDirectory(staged.shards().get(0).directory())) {
                StagedTableAttributes.complete(staged, data.directory(table));
            }
            putInPlace(staged);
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
