package dev.outrigger.backup.directory;

import dev.outrigger.backup.internal.directory.TableDirectories;
import dev.outrigger.backup.internal.host.TableLayoutOwner;
import dev.outrigger.backup.spi.BackupSource;
import dev.outrigger.backup.spi.RestoreId;
import dev.outrigger.backup.spi.RestoreTarget;
import dev.outrigger.backup.spi.StagedTable;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.backup.spi.TableSnapshot;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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

    private final TableDirectories directories;

    DirectoryTables(TableDirectories directories) {
        super(directories.layout());
        this.directories = directories;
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
     * @param root the directory with the tables, on one file system. The directory of a table counts as missing if it holds only the files
     *     of {@code runFile}
     * @param closer closes a table, if it is open: when it returns, nobody uses the files until the opener is called. Reads and writes wait
     *     or fail meanwhile. If it throws, the job of the table fails. The opener is then called if no file of the table is open, which
     *     only Linux tells. Otherwise the table counts as open. Each restore calls it, even for a table that does not exist. Its exception
     *     is ignored only if the directory is missing, this process has never seen the table, and none of its files is open. It should
     *     not create a missing table: the restore moves such a directory to {@code .outrigger/set-aside}
     * @param opener opens a table again, or one that is new. If it throws, the table stays closed, and the library
     *     calls it again with pauses until it returns. It is never called at the same time as another action for the
     *     same table. After a failed restore, it is not called for a table whose directory is missing.
     */
    public static DirectoryTablesBuilder builder(Path root, TableAction closer, TableAction opener) {
        return new DirectoryTablesBuilder(root, false, closer, opener);
    }

    /**
     * Stops trying to open closed tables, and unlocks the directory so that another process can use it. Waits up to 2
     * seconds for a running attempt to open a table, and as long for running checkpoints, whose backups
     * fail. It interrupts neither. A process that is about to end need not call this method.
     */
    @Override
    public void close() throws IOException {
        directories.close();
    }

    @Override
    public List<TableName> tables() throws IOException {
        return directories.tables();
    }

    @Override
    public Optional<TableSnapshot> snapshot(TableName table) throws Exception {
        return directories.snapshot(table);
    }

    /**
     * Takes snapshots at the same moment of all tables that share a write lock. Tables with different locks are handled
     * one after the other, because holding several locks could cause a deadlock. Returns no snapshot if the
     * engine writes {@linkplain DirectoryTablesBuilder#checkpoint checkpoints}, since those share no moment.
     */
    @Override
    public Map<TableName, TableSnapshot> snapshots(List<TableName> tables) throws Exception {
        return directories.snapshots(tables);
    }

    @Override
    public boolean exists(TableName table) throws IOException {
        return directories.exists(table);
    }

    @Override
    public long usableBytes() throws IOException {
        return directories.usableBytes();
    }

    @Override
    public Path stage(RestoreId restore, TableName table, int shard) throws IOException {
        return directories.stage(restore, table, shard);
    }

    @Override
    public void commit(StagedTable staged) throws Exception {
        directories.commit(staged);
    }

    @Override
    public boolean isInPlace(RestoreId restore, TableName table) throws IOException {
        return directories.isInPlace(restore, table);
    }

    @Override
    public void drop(RestoreId restore, TableName table) throws IOException {
        directories.drop(restore, table);
    }

    @Override
    public Optional<Map<Integer, String>> rehearse(StagedTable staged) throws Exception {
        return directories.rehearse(staged);
    }

    @Override
    public void abort(RestoreId restore, TableName table) throws IOException {
        directories.abort(restore, table);
    }

    @Override
    public Set<Staging> staged() throws IOException {
        return directories.staged();
    }
}
