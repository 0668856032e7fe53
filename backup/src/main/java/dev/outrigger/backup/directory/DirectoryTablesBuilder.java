package dev.outrigger.backup.directory;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.spi.TableName;
import dev.outrigger.file.internal.DurableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import java.util.function.Predicate;

/** Configures {@link DirectoryTables}. Used by one thread. */
public final class DirectoryTablesBuilder {

    final Path root;
    final DirectoryTables.TableAction closer;
    final DirectoryTables.TableAction opener;
    Optional<Function<? super TableName, ? extends Lock>> writeLock = Optional.empty();
    Predicate<String> changedInPlace = file -> false;
    Predicate<String> appendOnly = file -> false;
    Optional<Predicate<String>> tables = Optional.empty();
    Path process = Path.of("/proc/self"); // Tests stand in for other systems with another one.
    Predicate<String> excluded = file -> false;
    Optional<DirectoryTables.Fingerprint> fingerprint = Optional.empty();
    TableExchange.StepListener listener = TableExchange.StepListener.NONE;

    DirectoryTablesBuilder(Path root, DirectoryTables.TableAction closer, DirectoryTables.TableAction opener) {
        this.root = requireNonNull(root, "root").toAbsolutePath();
        this.closer = requireNonNull(closer, "closer");
        this.opener = requireNonNull(opener, "opener");
    }

    /**
     * Sets the lock that the host holds while it writes to a table, also in the background. A snapshot then closes the table
     * only if the host has a file locked or open for writing. A snapshot holds the lock while it takes the files, and a restore while it
     * replaces the table. Both may close and open the table meanwhile, so it must be reentrant. Everything that the host has acknowledged
     * must be in the files when the lock is free, not in buffers of the process.
     *
     * <p>Default: none. Then each snapshot closes the table, takes the files and opens it again.
     *
     * @param lockOf returns the lock of a table, which may not exist yet; one lock for all tables is fine
     */
    public DirectoryTablesBuilder writeLock(Function<? super TableName, ? extends Lock> lockOf) {
        this.writeLock = Optional.of(requireNonNull(lockOf, "lockOf"));
        return this;
    }

    /**
     * Names the files that the host overwrites or locks. A snapshot always copies them. On Linux this is only needed for files that the host
     * does not keep open; other systems do not tell what is open. Default: none.
     *
     * @param isChanged receives the path of a file within its table, with {@code /} as the separator
     */
    public DirectoryTablesBuilder changedInPlace(Predicate<String> isChanged) {
        this.changedInPlace = requireNonNull(isChanged, "isChanged");
        return this;
    }

    /**
     * Names the files whose bytes never change once they are written: the host only appends to them, renames or deletes them. A snapshot links
     * them also if they are open for writing or new, unless they are locked or {@link #changedInPlace} names them too. Default: none; then
     * this holds for files that are open for appending.
     *
     * @param isAppendOnly receives the path of a file within its table, with {@code /} as the separator
     */
    public DirectoryTablesBuilder appendOnly(Predicate<String> isAppendOnly) {
        this.appendOnly = requireNonNull(isAppendOnly, "isAppendOnly");
        return this;
    }

    /**
     * Says which directories are tables. The others are neither backed up nor replaced. Default: all whose names do not begin with a dot.
     *
     * <p>{@code lost+found} and the directories that hold the state or a backup root are never tables. If the test is true for one of
     * them, {@link #open} or {@code BackupsBuilder.open} throws an {@code IllegalArgumentException}.
     *
     * @param isTable receives the name of a directory in the root, which may not exist
     */
    public DirectoryTablesBuilder tables(Predicate<String> isTable) {
        this.tables = Optional.of(requireNonNull(isTable, "isTable"));
        return this;
    }

    /**
     * Names files and directories that are not part of a backup, such as lock files. They are never opened, and do not close their
     * table. Default: none.
     *
     * @param isExcluded receives the path of a file or directory within its table, with {@code /} as the separator
     */
    public DirectoryTablesBuilder excluded(Predicate<String> isExcluded) {
        this.excluded = requireNonNull(isExcluded, "isExcluded");
        return this;
    }

    /**
     * Lets {@linkplain dev.outrigger.backup.spi.BackupPolicy#proveEvery rehearsals} open restored tables and compare them with what was backed
     * up. Default: none; then a backup is proven by reading it.
     */
    public DirectoryTablesBuilder fingerprint(DirectoryTables.Fingerprint newFingerprint) {
        this.fingerprint = Optional.of(requireNonNull(newFingerprint, "newFingerprint"));
        return this;
    }

    Optional<String> fingerprintOf(Path table) throws Exception {
        return fingerprint.isPresent() ? Optional.of(fingerprint.get().of(table)) : Optional.empty();
    }

    /** Sets a listener for the steps of a restore, which tests use to stop at each one. */
    DirectoryTablesBuilder stepListener(TableExchange.StepListener steps) {
        this.listener = steps;
        return this;
    }

    /**
     * Creates the root if it does not exist, puts back each table whose restore was interrupted between two renames, and removes what
     * snapshots have left. <b>Called before the host opens its tables</b>, by the only process that uses them.
     *
     * @throws IOException if the root cannot be read or written, another process on this machine uses it, or a table has two
     *     versions, because it was created again before this call
     */
    public DirectoryTables open() throws IOException {
        DurableFile.createDirectories(root);
        DirectoryTables opened = new DirectoryTables(this, new DataDirectory(this));
        opened.recover();
        return opened;
    }
}
