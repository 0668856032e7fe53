package dev.outrigger.backup.directory;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.directory.DirectorySettings;
import dev.outrigger.backup.internal.directory.TableDirectories;
import dev.outrigger.backup.spi.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Configures and opens {@link DirectoryTables}. {@link DirectoryTables#oneTable} and {@link DirectoryTables#builder}
 * create one.
 *
 * <p>No setting is required. With the defaults, a snapshot closes its table, links or copies the files, and opens the
 * table again. {@link #writeLock}, {@link #appendOnly} and {@link #excluded} shorten the time for which the host's
 * writes wait. With {@link #checkpoint}, the engine takes the snapshot itself and keeps running. With
 * {@link #immutable}, an incremental backup skips the files that it has read before.
 *
 * <p>Each method replaces the value of an earlier call, and nothing is opened before {@link #open()}. A builder is not
 * thread-safe.
 */
public final class DirectoryTablesBuilder {

    private static final Duration MAX_CHECKPOINT_TIMEOUT = Duration.ofDays(365);

    final DirectorySettings settings;

    DirectoryTablesBuilder(
            Path root, boolean isOneTable, DirectoryTables.TableAction closer, DirectoryTables.TableAction opener) {
        this.settings = new DirectorySettings(root, isOneTable, closer, opener);
    }

    /**
     * Lets the engine write each snapshot itself while it runs, as RocksDB does with a checkpoint and SQLite with its
     * backup API. A backup then neither closes the table nor takes the {@link #writeLock}. Restores still do both.
     *
     * <p>Default: the library links or copies the files of the live table.
     *
     * <p>{@link #excluded} and the {@link #fingerprint} apply to the copy. The backup records the modes of the live
     * files. The copy is removed when its table is backed up or has failed, or else after the next start.
     *
     * <p>Two things are given up. Tables are not captured at the same moment, even if they share a lock. And no backup
     * calls the close action, so a wrong one shows only at a restore.
     *
     * <p>The backup of a table fails if the action throws, writes no data or exceeds the {@link #checkpointTimeout}, or
     * if the free space falls to the reserve of the volume. The other tables are still backed up. While the action
     * runs, a restore of the table waits up to 30 seconds for it, and then fails without changing the table.
     *
     * @param action writes a consistent copy of a table
     */
    public DirectoryTablesBuilder checkpoint(DirectoryTables.Checkpoint action) {
        settings.checkpoint = Optional.of(requireNonNull(action, "action"));
        return this;
    }

    /**
     * Sets how long a backup waits for a {@link #checkpoint} whose copy does not grow. The backup of that table then
     * fails, and the other tables follow. The fingerprint of the copy gets the same time.
     *
     * <p>Default: 10 minutes. Raise it if the engine works longer than that without adding to the copy, or if the
     * fingerprint does.
     *
     * @throws IllegalArgumentException if the timeout is not positive, or longer than 365 days
     */
    public DirectoryTablesBuilder checkpointTimeout(Duration timeout) {
        requireNonNull(timeout, "timeout");
        if (timeout.isNegative() || timeout.isZero() || timeout.compareTo(MAX_CHECKPOINT_TIMEOUT) > 0) {
            throw new IllegalArgumentException(
                    "checkpointTimeout: " + timeout + " (expected: > 0, and at most 365 days)");
        }
        settings.checkpointTimeout = timeout;
        return this;
    }

    /**
     * Sets the lock that the host holds while it writes to a table, including writes in the background, so that a
     * snapshot can leave the table open. A snapshot then closes the table only if the host has a file locked or open
     * for writing, or if a file disappears or changes while the snapshot takes it.
     *
     * <p>Default: there is no lock, and each snapshot closes the table, takes its files and opens it again.
     *
     * <p>A snapshot holds the lock while it takes the files, and a restore holds it while it replaces the table. Both
     * may close and open the table meanwhile, so the lock must be reentrant. Whenever the lock is free, everything that
     * the host has acknowledged must be in the files, not in buffers of the process.
     *
     * @param lockOf returns the lock of a table, even if it does not exist yet. It may return the same lock for all
     *     tables
     */
    public DirectoryTablesBuilder writeLock(Function<? super TableName, ? extends Lock> lockOf) {
        settings.writeLock = Optional.of(requireNonNull(lockOf, "lockOf"));
        return this;
    }

    /**
     * Names the files that the host overwrites or locks. A snapshot always copies them, because a link would show later
     * changes.
     *
     * <p>Default: no file is named.
     *
     * <p>On Linux the library sees which files are open, so this is only needed for files that the host does not keep
     * open. On other systems the host must name all such files.
     *
     * @param isChanged receives the path of a file within its table, with {@code /} as the separator
     */
    public DirectoryTablesBuilder changedInPlace(Predicate<String> isChanged) {
        settings.changedInPlace = requireNonNull(isChanged, "isChanged");
        return this;
    }

    /**
     * Names the files whose bytes never change once they are written: the host only appends to them, renames them or
     * deletes them. A snapshot links such a file instead of copying it, even if it is new or open for writing, so
     * writes wait less. This does not apply to a file that is locked, or that {@link #changedInPlace} names too.
     *
     * <p>Default: only files that are open for appending count as append-only.
     *
     * <p>A backup notices if such a file is truncated or gets a new header, but not if bytes change in its middle.
     *
     * @param isAppendOnly receives the path of a file within its table, with {@code /} as the separator
     */
    public DirectoryTablesBuilder appendOnly(Predicate<String> isAppendOnly) {
        settings.appendOnly = requireNonNull(isAppendOnly, "isAppendOnly");
        return this;
    }

    /**
     * Names the files that never change once the host has written and closed them, such as the table files of RocksDB.
     * The host may rename, replace or delete them. An incremental backup skips such a file if this node has read it
     * before, and it still has the same inode, length, modification time and first and last 4 KiB, and the same device
     * or path. This also applies to the hard links in a {@link #checkpoint}.
     *
     * <p>Default: no file is named, and each backup reads all files.
     *
     * <p>A file is read again if it is less than 2 seconds old, or open or mapped for writing, or was so at its last
     * reading. Files below 1 MiB and files that the snapshot copies are always read, and so are all files on other
     * systems than Linux. Each backup also reads a share of the others, so that a wrong declaration shows within 30
     * backups or 7 days of the schedule, whichever is longer. Until then, backups have the old content.
     *
     * <p>After a restart, the node knows a shard's files only if it has made the shard's newest backup, and with the
     * present signing key. Otherwise the next backup stores what the disk has, even if it is corrupt. A verification
     * cannot find that, because it reads only the backup.
     *
     * <p>None of this applies to a file that {@link #changedInPlace} names too. Name the segments of a log both here
     * and with {@link #appendOnly}. Such a file may grow, and is skipped once it has stopped growing, even if the host
     * keeps it open for writing.
     *
     * @param isImmutable receives the path of a file within its table, with {@code /} as the separator
     */
    public DirectoryTablesBuilder immutable(Predicate<String> isImmutable) {
        settings.immutable = requireNonNull(isImmutable, "isImmutable");
        return this;
    }

    /**
     * Says which directories in the root are tables. Use this if the root has other directories too, such as one for
     * logs. Those are neither backed up nor replaced by a restore.
     *
     * <p>Default: every directory whose name does not begin with a dot is a table.
     *
     * <p>{@code lost+found} and the directories that hold the state of backups or a root of backups are never tables.
     * If the predicate is true for a directory with the state or a root, {@code BackupsBuilder.open()} throws an
     * {@link IllegalArgumentException}. Without a predicate, other data in such a directory makes backups partial.
     *
     * @param isTable receives the name of a directory in the root, even if it does not exist
     * @throws IllegalStateException if this builder is from {@link DirectoryTables#oneTable}
     */
    public DirectoryTablesBuilder tables(Predicate<String> isTable) {
        if (settings.isOneTable) {
            throw new IllegalStateException("A builder from oneTable() has only one table, so tables() cannot be set."
                    + " Use excluded() to leave out a part of the table.");
        }
        settings.tables = Optional.of(requireNonNull(isTable, "isTable"));
        return this;
    }

    /**
     * Names the files and directories within a table that a backup leaves out, such as lock files and caches. A
     * snapshot never opens them, and does not close the table because of them. A restore sets them aside with the
     * table that it replaces, even if they are still open for writing. The restored table lacks them.
     *
     * <p>If the engine's lock file stays open after the close action, the engine is still running. Fix that action
     * instead of excluding the file, or writes after a restore are lost.
     *
     * <p>Default: nothing is left out.
     *
     * @param isExcluded receives the path of a file or directory within its table, with {@code /} as the separator
     */
    public DirectoryTablesBuilder excluded(Predicate<String> isExcluded) {
        settings.excluded = requireNonNull(isExcluded, "isExcluded");
        return this;
    }

    /**
     * Lets {@linkplain dev.outrigger.backup.spi.BackupPolicy#proveEvery(java.time.Duration) test restores} open a
     * restored table and compare it with the table that was backed up. This shows that the host can use a backup, and
     * not only that its files are intact.
     *
     * <p>Default: there is no fingerprint, and a test restore only reads the backup.
     *
     * @param newFingerprint returns a short text about the content of a table, such as the number of its records
     */
    public DirectoryTablesBuilder fingerprint(DirectoryTables.Fingerprint newFingerprint) {
        settings.fingerprint = Optional.of(requireNonNull(newFingerprint, "newFingerprint"));
        return this;
    }

    /**
     * Prepares the root for backups and restores. This method creates the root if it does not exist, puts back each
     * table whose restore was interrupted between two renames, and removes what snapshots have left. With
     * {@link DirectoryTables#oneTable} it creates only the parent, and leaves the directory itself to the engine.
     *
     * <p><b>Call it before the host opens its tables</b>, in the only process that uses them.
     *
     * <p>A process may call this method again, but only one {@code Backups} at a time may use the directory. The
     * directory stays locked until the process ends or closes its last {@code DirectoryTables}. If the file system has
     * no locks, a warning is logged instead.
     *
     * @return the source and the target for {@code Backups.builder}
     * @throws IOException if the root cannot be read or written, if another process on this machine uses it, or if a
     *     table has two versions because the host has created it again before this call
     */
    public DirectoryTables open() throws IOException {
        return new DirectoryTables(TableDirectories.open(settings));
    }
}
