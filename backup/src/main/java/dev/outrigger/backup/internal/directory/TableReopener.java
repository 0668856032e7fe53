package dev.outrigger.backup.internal.directory;

import dev.outrigger.backup.directory.DirectoryTables;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.host.ClosedTables;
import dev.outrigger.backup.internal.host.HostPauseRecorder;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.backup.spi.TableExistsException;
import dev.outrigger.backup.spi.TableName;
import dev.outrigger.internal.health.JobPauses;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.text.Sentences;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Reopens tables that a job has closed and the host has failed to open. Has threads only while there are such tables.
 *
 * <p>The time for which a table stays closed is recorded as one pause, of the job that closed it first. An attempt to open it is not a new pause,
 * because attempts can go on for days, and each would renew the grace period of the liveness checks.
 *
 * <p>A job {@linkplain #suspend suspends} the attempts for a table before it calls the host for it. The host is never called under the lock of this
 * object. Safe for use by many threads.
 */
final class TableReopener implements ClosedTables {

    private static final Log LOG = Log.of("outrigger.backup");

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    static final Duration MAX_PAUSE = Duration.ofSeconds(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** Shorter than {@link #STOP_TIMEOUT}, since the host may hold its lock while it closes the library. */
    static final Duration LOCK_TIMEOUT = Duration.ofSeconds(1);

    /** Several, so that one table that hangs does not keep the others closed. */
    private static final int MAX_THREADS = 4;

    private final DirectorySettings settings;
    private final DataDirectory data;

    // Guarded by this.
    private final Map<TableName, Closed> closed = new TreeMap<>();
    private final List<TableName> suspended = new ArrayList<>();
    private final Set<TableName> opening = new HashSet<>();
    private DaemonThreadPool threads = DaemonThreadPool.of("reopen", MAX_THREADS);
    private int workers;
    private Optional<Runnable> listener = Optional.empty();
    private boolean isClaimed;
    private boolean isStopped;

    TableReopener(DirectorySettings settings, DataDirectory data) {
        this.settings = settings;
        this.data = data;
    }

    /** A closed table. Each failure of a job creates a new instance, so an attempt can tell that it is outdated. Guarded by the outer object. */
    private static final class Closed {

        final TableName table;
        final String reason;
        final DirectoryTables.TableAction preparation;
        final JobPauses.Pause untilOpen;
        long pauseNanos = FIRST_PAUSE.toNanos();
        long dueNanos = System.nanoTime() + pauseNanos;
        boolean hasThread;
        long tries;

        Closed(TableName table, String reason, DirectoryTables.TableAction preparation, JobPauses.Pause untilOpen) {
            this.table = table;
            this.reason = reason;
            this.preparation = preparation;
            this.untilOpen = untilOpen;
        }
    }

    /** Starts trying to reopen a table that a snapshot has closed. A table that was already closed keeps its reason. */
    void afterSnapshot(TableName table, Throwable failure) {
        if (reasonOf(table).isEmpty()) {
            add(table, "backup", name -> {}, failure);
        }
    }

    /**
     * Starts trying to reopen the old table of a failed restore.
     *
     * @param putBack puts that table in place, unless it is there
     */
    void afterRestore(TableName table, DirectoryTables.TableAction putBack, Throwable failure) {
        add(table, "restore", putBack, failure);
    }

    private void add(TableName table, String job, DirectoryTables.TableAction preparation, Throwable failure) {
        String reason = "A " + job + " has closed table " + table + ", and it could not be opened again";
        if (failure instanceof JobStoppedException) {
            LOG.warn("Table {} stays closed, since the backups have stopped during a {}", table, job);
        } else {
            LOG.error("{}. The node keeps trying.", reason, failure);
        }
        synchronized (this) {
            Closed before = closed.get(table);
            JobPauses.Pause untilOpen =
                    before == null ? HostPauseRecorder.current().begin() : before.untilOpen;
            closed.put(table, new Closed(table, reason, preparation, untilOpen));
            startThreads();
        }
        changed();
    }

    /** Ends the pause of an entry that was removed. Returns whether there was one. */
    private static boolean endPause(@Nullable Closed removed) {
        if (removed != null) {
            removed.untilOpen.end();
        }
        return removed != null;
    }

    /** Returns the error for a job, if the table is closed. */
    synchronized Optional<String> reasonOf(TableName table) {
        return Optional.ofNullable(closed.get(table))
                .map(found -> found.reason
                        + ". The node keeps trying. Repair the cause, which the node's log has as an error.");
    }

    /** Adds to the failure of a job that the table is still closed, if it is. An interrupt or a stop is returned unchanged. */
    Exception explain(TableName table, Exception failure) {
        Optional<String> reason = reasonOf(table);
        if (reason.isEmpty()
                || failure instanceof InterruptedException
                || failure instanceof JobStoppedException
                || failure instanceof TableExistsException) {
            return failure;
        }
        String own = failure instanceof TableException ? String.valueOf(failure.getMessage()) : "";
        return new TableException(Sentences.join(own, reason.get()), failure);
    }

    /**
     * Wraps an error of the host in an exception that says that the table is closed. Throws the error itself if the
     * table is open.
     */
    Exception explain(TableName table, Error failure) {
        Optional<String> reason = reasonOf(table);
        if (reason.isEmpty()) {
            throw failure;
        }
        return new TableException(reason.get(), failure);
    }

    /** Blocks new attempts to open a table until {@link #resume}, and waits for a running attempt. */
    synchronized void suspend(TableName table) throws InterruptedException {
        suspended.add(table);
        try {
            if (opening.contains(table)) {
                LOG.info("A job waits until the call of the application that opens table {} returns", table);
            }
            while (opening.contains(table)) {
                wait();
            }
        } catch (InterruptedException e) {
            resume(table);
            throw e;
        }
    }

    /** Suspends the attempts for a caller that cannot wait. Fails if an attempt is running. */
    synchronized void suspendNow(TableName table) throws TableException {
        if (opening.contains(table)) {
            throw new TableException(reasonOf(table)
                    .orElse("The application is still opening table " + table
                            + ". Request the backup again when it is open."));
        }
        suspended.add(table);
    }

    /** Puts the old table back if a restore has failed to, so that a snapshot neither reads nor opens the rejected one. */
    void prepare(TableName table) throws Exception {
        Closed found;
        synchronized (this) {
            found = closed.get(table);
        }
        if (found != null) {
            found.preparation.run(table);
        }
    }

    synchronized void resume(TableName table) {
        suspended.remove(table);
        notifyAll();
    }

    @Override
    public void remove(TableName table) {
        synchronized (this) {
            if (!endPause(closed.remove(table))) {
                return;
            }
            notifyAll();
        }
        data.actions.forget(table);
        changed();
    }

    @Override
    public synchronized List<String> reasons() {
        return closed.values().stream().map(found -> found.reason).toList();
    }

    @Override
    public boolean hasOtherTable() {
        try {
            data.actions.noticeNewTables();
            return data.hasTable(data.actions::isOpen);
        } catch (IOException | RuntimeException e) {
            LOG.debug("The tables cannot be listed, so none counts as open", e);
            return false;
        }
    }

    @Override
    public synchronized void claim() {
        isClaimed = true;
    }

    @Override
    public synchronized boolean isClaimed() {
        return isClaimed;
    }

    @Override
    public synchronized boolean isUnused() {
        return listener.isEmpty() && closed.isEmpty();
    }

    @Override
    public synchronized void watch(Runnable newListener) {
        listener = Optional.of(newListener);
        isStopped = false;
        startThreads();
    }

    @Override
    public void unwatch(Runnable oldListener) {
        synchronized (this) {
            if (!listener.equals(Optional.of(oldListener))) {
                return;
            }
            listener = Optional.empty();
        }
        stop();
    }

    /** Ends the attempts. A running attempt is not interrupted, since that would close the file channels of the host. */
    void stop() {
        DaemonThreadPool running;
        synchronized (this) {
            isStopped = true;
            running = threads;
            threads = DaemonThreadPool.of("reopen", MAX_THREADS); // Another node may watch these tables later.

            notifyAll();
        }
        try {
            running.close(STOP_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void changed() {
        Optional<Runnable> current;
        synchronized (this) {
            current = listener;
        }
        current.ifPresent(Runnable::run);
    }

    private synchronized void startThreads() {

        // Running attempts count too, since a thread may still hang while opening a table that was dropped.
        while (!isStopped && workers < Math.min(MAX_THREADS, closed.size() + opening.size())) {
            threads.execute(this::work);
            workers++;
        }
        notifyAll();
    }

    private void work() {
        for (Optional<Closed> next = awaitDue(); next.isPresent(); next = awaitDue()) {
            Closed due = next.get();
            try {
                due.preparation.run(due.table);
                openUnderLock(due);
            } catch (Exception | Error e) {
                if (Long.bitCount(due.tries) == 1) { // Ever more rarely, since this may go on for days.
                    LOG.warn("Table {} is still closed after try {}", due.table, due.tries, e);
                }
            } finally {
                postpone(due);
            }
        }
    }

    /** Returns the next table to try; empty if this thread must end. */
    private synchronized Optional<Closed> awaitDue() {
        Thread.interrupted(); // The host may have set the flag, and could then use no file channel.
        while (!isStopped && !closed.isEmpty()) {
            long now = System.nanoTime();
            Optional<Closed> next = closed.values().stream()
                    .filter(found -> !found.hasThread && !suspended.contains(found.table))
                    .min(Comparator.comparingLong(found -> found.dueNanos - now));
            long nanos = next.map(found -> found.dueNanos - now).orElse(MAX_PAUSE.toNanos());
            if (next.isPresent() && nanos <= 0) {
                next.get().hasThread = true;
                next.get().tries++;
                return next;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, nanos);
            } catch (InterruptedException e) {
                // Only stop() ends the attempts.
            }
        }
        workers--;
        return Optional.empty();
    }

    private void openUnderLock(Closed due) throws Exception {
        Optional<Lock> lock = settings.writeLock.map(locks -> locks.apply(due.table));
        if (lock.isPresent() && !lock.get().tryLock(LOCK_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new TableException("Another thread of the application holds the writeLock of the table.");
        }
        try {
            if (begin(due)) {
                open(due.table);
            }
        } finally {
            lock.ifPresent(Lock::unlock);
        }
    }

    private synchronized boolean begin(Closed due) {
        return !isStopped
                && due.equals(closed.get(due.table))
                && !suspended.contains(due.table)
                && opening.add(due.table);
    }

    private void open(TableName table) throws Exception {
        boolean isSettled = false;
        try {
            if (data.isDeleted(table)) { // The opener might create it again.
                LOG.warn("Table {} is not opened again, since its directory is gone", table);
                data.actions.forget(table);
            } else {
                data.actions.open(table);
                LOG.info("Table {} is open again", table);
            }
            isSettled = true;
        } finally {
            end(table, isSettled);
        }
        changed();
    }

    private synchronized void end(TableName table, boolean isSettled) {
        opening.remove(table);
        if (isSettled) {
            endPause(closed.remove(table));
        }
        notifyAll();
    }

    private synchronized void postpone(Closed tried) {
        tried.hasThread = false;
        tried.pauseNanos = Math.min(2 * tried.pauseNanos, MAX_PAUSE.toNanos());
        tried.dueNanos = System.nanoTime() + tried.pauseNanos;
        notifyAll();
    }
}
