package dev.outrigger.backup.internal.directory;

import static java.util.Objects.requireNonNull;

import dev.outrigger.backup.internal.context.CurrentJobStopSignal;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.backup.internal.host.TableException;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One checkpoint of a table. The host is called on a thread of its own, while the backup's thread watches the time and the free space.
 *
 * <p>The backup may abandon that thread, but never interrupts it: an interrupt closes the file channels of the engine, and releases their
 * locks. A cleaner then keeps the copy small until the thread ends. Safe for use by many threads.
 */
final class RunningCheckpoint {

    static final long POLL_MILLIS = 10;

    private static final Log LOG = Log.of("outrigger.backup");

    /** Shorter than the time for which a node that closes waits for its jobs. */
    private static final Duration CLOSING_WAIT = Duration.ofSeconds(8);

    /** The longest interval at which the cleaner polls. An abandoned action that writes nothing may hang for weeks. */
    private static final long IDLE_POLL_MILLIS = 100;

    /** A fast disk can write this much between two polls. If the reserve of free space is smaller, it is checked every millisecond. */
    private static final long BYTES_PER_POLL = 64 << 20;

    /** How often the copy is measured within one timeout. The number is low, because each measurement visits all files. */
    private static final int MEASUREMENTS = 10;

    private final DirectorySettings settings;
    private final LiveTable table;
    private final Path temporary;
    private final CheckpointSpace space;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    /** Set once, normally by the worker thread. If the backup's thread sets it first, the checkpoint is abandoned. */
    private final AtomicReference<@Nullable Callable<DirectorySnapshot>> outcome = new AtomicReference<>();

    private volatile Step step = Step.ACTION;
    private volatile boolean hangs;
    private volatile boolean isStopped;
    private volatile boolean isEnded;

    private enum Step {
        ACTION,
        FILES,
        FINGERPRINT
    }

    RunningCheckpoint(DirectorySettings settings, LiveTable table, Path temporary, CheckpointSpace space) {
        this.settings = settings;
        this.table = table;
        this.temporary = temporary;
        this.space = space;
    }

    /** Called once, by the thread of the backup. */
    DirectorySnapshot take() throws Exception {
        ChangedLinkedFiles stale = table.staleFiles.take();
        LiveTableFiles live = new LiveTableFiles(table.directory, settings);
        live.read();
        FileCopier copier = table.newCopier(temporary);
        space.begin(copier, live.bytes());
        CheckpointDirectory directory = CheckpointDirectory.create(temporary, settings.process, table.leftovers);
        CheckpointSnapshotBuilder files =
                new CheckpointSnapshotBuilder(settings, table, directory, live, copier, stale);
        long begin = settings.nanoTime.getAsLong();
        Thread worker;
        try {
            table.measureClock(directory.root);
            worker = start(new Thread(
                    () -> work(directory, () -> write(directory, live, files)), "outrigger-checkpoint"));
        } catch (IOException | OutOfMemoryError e) { // The system may have no thread left.
            directory.delete();
            throw e;
        }
        try {
            watch(worker, directory, begin, copier.reserveBytes() < BYTES_PER_POLL ? 1 : POLL_MILLIS);
        } catch (Exception | Error e) {
            if (outcome.compareAndSet(null, failure(e))) {
                abandon(worker, directory, e);
                throw e;
            }
            if (e instanceof InterruptedException) { // The worker was faster, and the caller must close its snapshot.
                Thread.currentThread().interrupt();
            }
        }
        return requireNonNull(outcome.get()).call();
    }

    private void abandon(Thread worker, CheckpointDirectory directory, Throwable cause) {
        directory.abandon();
        directory.shrink(); // At once, since the next table needs the space.
        if (!isStopped) {
            start(new Thread(() -> clean(worker, directory), "outrigger-checkpoint-cleaner"));
        }
        // The host closes its engine next. A native engine may crash if the checkpoint action still runs then.
        if (cause instanceof JobStoppedException stopped && stopped.reason() == JobStoppedException.Reason.CLOSING) {
            Waits.join(List.of(worker), CLOSING_WAIT);
        }
    }

    private Thread start(Thread thread) {
        thread.setDaemon(true);
        thread.start();
        threads.add(thread);
        return thread;
    }

    private void work(CheckpointDirectory directory, Callable<DirectorySnapshot> writing) {
        try {
            DirectorySnapshot snapshot = writing.call();
            table.openSnapshots.incrementAndGet();
            if (outcome.compareAndSet(null, () -> snapshot)) {
                return;
            }
            table.openSnapshots.decrementAndGet();
        } catch (Exception | Error e) {
            if (!outcome.compareAndSet(null, failure(e))) {
                LOG.info("The abandoned checkpoint of table {} has ended", table.name);
                LOG.debug("The abandoned checkpoint of table {} has failed", table.name, e);
            }
        }
        try {
            table.guard.release();
        } catch (IOException e) {
            LOG.debug("The files of table {} are closed later", table.name, e);
        }
        directory.delete();
    }

    private static Callable<DirectorySnapshot> failure(Throwable failure) {
        return () -> {
            throw CaughtFailures.rethrow(failure);
        };
    }

    private DirectorySnapshot write(CheckpointDirectory directory, LiveTableFiles live, CheckpointSnapshotBuilder files)
            throws IOException {
        try {
            callHost("checkpoint action", () -> {
                settings.checkpoint.orElseThrow().write(table.name, directory.copy);
                return true;
            });
        } finally {
            space.requireReserve(directory); // A full volume is the better reason for a failure.
        }
        space.measure(directory);
        live.read();
        enter(Step.FILES);
        files.prepare();
        enter(Step.FINGERPRINT);
        Optional<String> fingerprint = callHost("fingerprint", () -> settings.fingerprintOf(directory.copy));
        enter(Step.FILES);
        return files.list(fingerprint);
    }

    /** Whatever the host throws is a failure of this table, even if it looks like an interrupt of the backup. */
    private static <T> T callHost(String what, Callable<T> call) throws TableException {
        try {
            return call.call();
        } catch (Exception | Error e) {
            throw new TableException(TableException.explain("The application's " + what + " has failed", e), e);
        } finally {
            Thread.interrupted(); // The host may have set the flag, and no file could be copied then.
        }
    }

    private void enter(Step next) throws TableException {
        step = next;
        if (outcome.get() != null) {
            throw new TableException("The backup has abandoned the checkpoint.");
        }
    }

    private void watch(Thread worker, CheckpointDirectory directory, long begin, long pollMillis)
            throws InterruptedException, TableException {
        long timeout = settings.checkpointTimeout.toNanos();
        long progressed = begin;
        long measured = begin;
        long largest = 0;
        Step seen = Step.ACTION;
        for (worker.join(pollMillis); worker.isAlive(); worker.join(pollMillis)) {
            CurrentJobStopSignal.throwIfStopped();
            if (isStopped) {
                throw new TableException(
                        "The application has closed its DirectoryTables during the checkpoint, as it does when it"
                                + " shuts down. Request the backup again when the node is back.");
            }
            space.requireReserve(directory);
            long now = settings.nanoTime.getAsLong();
            if (now - measured >= timeout / MEASUREMENTS) {
                measured = now;
                long size = directory.measure().size();
                Step current = step;
                if (size > largest || current != seen) {
                    largest = Math.max(largest, size);
                    seen = current;
                    progressed = now;
                } else if (now - progressed >= timeout) {
                    hangs = true;
                    throw timedOut(current);
                }
            }
        }
    }

    private TableException timedOut(Step current) {
        String what = switch (current) {
            case ACTION -> "The application's checkpoint action has neither returned nor added to its copy";
            case FILES -> "The files of the checkpoint could not be read";
            case FINGERPRINT -> "The fingerprint of the checkpoint has not returned";
        };
        return new TableException(
                what + " within " + settings.checkpointTimeout.toSeconds()
                        + " s. If it hangs, restart the node. If it needs more time, the application's developer can raise checkpointTimeout().");
    }

    private void clean(Thread worker, CheckpointDirectory directory) {
        try {
            long remaining = 0;
            long pollMillis = 1;
            for (worker.join(pollMillis); worker.isAlive() && !isStopped; worker.join(pollMillis)) {
                long bytes = directory.measure().ownBytes();
                // Shrink only after growth. Otherwise unremovable bytes would cause a scan of open files at each poll.
                boolean grows = bytes > remaining;
                remaining = grows ? directory.shrink() : bytes;
                pollMillis = grows ? 1 : Math.min(2 * pollMillis, IDLE_POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Says that the backup no longer waits for this checkpoint. */
    void end() {
        isEnded = true;
    }

    /** Makes the backup and the cleaner give up. Returns the threads that may still run. */
    List<Thread> stop() {
        isStopped = true;
        return List.copyOf(threads);
    }

    boolean isOver() {
        return isEnded && threads.stream().noneMatch(Thread::isAlive);
    }

    /** Tells whether the timeout has run out. */
    boolean hangs() {
        return hangs;
    }

    /** Tells whether the checkpoint action may still read the live table. Meaningless once this checkpoint {@linkplain #isOver is over}. */
    boolean usesTable() {
        return step == Step.ACTION;
    }
}
