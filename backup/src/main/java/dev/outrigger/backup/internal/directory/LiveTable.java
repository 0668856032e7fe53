package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.disk.Leftovers;
import dev.outrigger.backup.internal.disk.OpenFiles.Use;
import dev.outrigger.backup.internal.host.ReplacedTables;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.runtime.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;

/** A table that the host may have open. Pauses its writes, and keeps state from one snapshot to the next. Safe for use by many threads. */
final class LiveTable {

    private static final Log LOG = Log.of("outrigger.backup");

    final TableName name;
    final Leftovers leftovers;
    final Path directory;
    final LockSafeFileCloser guard;
    final SnapshotRemoval removal;
    final TableReopener reopening;
    final UnclosedFileCheck unclosed;

    final ChangedLinkedFiles staleFiles = new ChangedLinkedFiles();

    /** The number of snapshots that are not removed yet. Their hard links also raise the link counts of the live files. */
    final AtomicInteger openSnapshots = new AtomicInteger();

    /** Whether a file of the table has another hard link, through which the host may have it open. */
    volatile boolean hasAliases;

    private final Path realDirectory;
    private final DirectorySettings settings;
    private final TableActions actions;
    private final ReplacedTables replaced;
    private final AtomicBoolean isClosingExplained = new AtomicBoolean();
    private volatile Duration clockOffset = Duration.ZERO;
    private volatile MappedFiles mapped;

    LiveTable(TableName name, Path directory, DataDirectory data, LockSafeFileCloser guard, SnapshotRemoval removal) {
        this.name = name;
        this.directory = directory;
        this.realDirectory = data.realDirectory(name);
        this.mapped = new MappedFiles(data.settings.process, realDirectory);
        this.guard = guard;
        this.removal = removal;
        this.reopening = data.reopening;
        this.unclosed = data.unclosed;
        this.settings = data.settings;
        this.actions = data.actions;
        this.replaced = data.replaced;
        this.leftovers = data.leftovers;
    }

    /** @param temporary a directory on the file system of the table */
    FileCopier newCopier(Path temporary) {
        return new FileCopier(settings.volume.apply(temporary), replaced);
    }

    /** Returns the directory to scan for the open files of some tables. Each open file below it costs time, and one on a hung mount blocks. */
    static Path scopeOf(List<LiveTable> tables) {
        Path first = tables.get(0).realDirectory;
        if (tables.stream().anyMatch(table -> table.hasAliases)) {
            return Objects.requireNonNullElse(first.getRoot(), first);
        }
        return tables.stream().allMatch(table -> table.realDirectory.equals(first)) ? first : first.resolveSibling("");
    }

    /**
     * Compares the clock of the file system with this machine's. That of a file server can differ.
     *
     * @param created a directory on the file system of the table, which has just been created
     */
    void measureClock(Path created) throws IOException {
        Instant ofFileSystem = Files.getLastModifiedTime(created).toInstant();
        clockOffset = Duration.between(Instant.now(), ofFileSystem);
    }

    /** Returns how far the clock of the file system was ahead of this machine's at the last snapshot. */
    Duration clockOffset() {
        return clockOffset;
    }

    /** Tells whether the host has declared a file append-only. */
    boolean isAppendOnly(LiveFile file) {
        return settings.appendOnly.test(file.name());
    }

    /** Tells whether the host no longer writes to a file: it has closed it, or keeps an append-only file open and has not written to it recently. */
    boolean isIdle(LiveFile file, Use use) {
        Instant recent = Instant.now().plus(clockOffset).minusNanos(SnapshotContext.RECENT_NANOS);
        return use.equals(Use.NONE)
                || (isAppendOnly(file)
                        && !use.maps()
                        && Instant.EPOCH.plusNanos(file.modified()).isBefore(recent));
    }

    /** Tells whether the host has mapped a file for writing. */
    boolean isMapped(LiveFile file) throws IOException {
        return mapped.contains(file);
    }

    /** Lets tables whose snapshots have just been taken together share their scans of mappings, of which a host may have some for each table. */
    static void shareMappings(List<LiveTable> tables) {
        LiveTable first = tables.get(0);
        MappedFiles shared = new MappedFiles(
                first.settings.process,
                tables.size() == 1 ? first.realDirectory : first.realDirectory.resolveSibling(""));
        tables.forEach(table -> table.mapped = shared);
    }

    /**
     * Does work under the host's write lock, if there is one.
     *
     * @param tables how many tables the work may close
     */
    <T> T locked(int tables, LockedSection.Work<T> work) throws Exception {
        Optional<Lock> lock = settings.writeLock.map(locks -> locks.apply(name));
        return new LockedSection(lock, actions, tables > 1).run(work);
    }

    /**
     * Runs an action while the host has closed the table. The caller has suspended attempts to reopen it.
     *
     * @param reason why the table cannot stay open, and which setting avoids that
     */
    <T> T closed(LockedSection section, String reason, Callable<T> action) throws Exception {
        section.beforeClose(name);
        try {
            reopening.prepare(name);
            return closeAndRun(section, reason, action);
        } catch (Exception e) {
            throw reopening.explain(name, e);
        } catch (LinkageError | AssertionError e) {
            throw reopening.explain(name, e);
        }
    }

    private <T> T closeAndRun(LockedSection section, String reason, Callable<T> action) throws Exception {
        long begin = System.nanoTime();
        try {
            actions.close(name, this::reopenAfterFailedClose);
        } finally {
            section.afterClose();
        }
        try {
            return action.call();
        } finally {
            reopen();
            if (!isClosingExplained.getAndSet(true)) {
                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
                LOG.info("Table {} was closed for {} ms to take its snapshot. {}", name, millis, reason);
            }
        }
    }

    private void reopenAfterFailedClose() {
        try {
            reopen();
        } catch (Exception | Error e) {
            LOG.debug("Table {} stays closed for now. The job reports the failure of the close action", name, e);
        }
    }

    private void reopen() throws Exception {
        try {
            openOrRepeat();
        } catch (Exception | Error e) {
            reopening.afterSnapshot(name, e);
            throw e;
        }
        reopening.remove(name);
    }

    /** Opens the table. Retries once immediately after a failure, which may still save the snapshot. */
    private void openOrRepeat() throws Exception {
        boolean interrupted = Thread.interrupted(); // Otherwise the host could use no file channel.
        try {
            actions.open(name);
        } catch (JobStoppedException e) {
            throw e;
        } catch (Exception | OutOfMemoryError e) {
            LOG.warn("The application could not open table {} after a snapshot. The node tries again.", name, e);
            interrupted |= Thread.interrupted();
            actions.open(name);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
