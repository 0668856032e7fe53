package dev.outrigger.internal.runtime;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The events that wait for the thread {@code outrigger-log}, so that a log that blocks delays nothing else. A process has one log, so all
 * parts of the library share one queue.
 *
 * <p>While 4,096 events wait, access events are dropped and counted; other events have room for 1,024 more. Audit events are never dropped.
 * The thread starts with an event. It ends when the queue is empty, unless there is a {@link Lease}. Safe for use by any thread, and takes
 * no lock.
 */
public final class LogQueue {

    static final int CAPACITY = 4_096;

    /** Extra capacity that access events cannot use, so that a flood of requests does not displace a warning. */
    static final int RESERVE = 1_024;

    static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    static final LogQueue OF_PROCESS = new LogQueue();

    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final Queue<Admission> admissions = new ConcurrentLinkedQueue<>();
    private final AtomicLong added = new AtomicLong();
    private final AtomicLong finished = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicInteger leases = new AtomicInteger();

    /** Whether a thread is responsible for the queue. */
    private final AtomicBoolean served = new AtomicBoolean();

    /** The current or most recent log thread. */
    private volatile @Nullable Thread thread;

    /** An audit event beyond the capacity. {@code accepted} completes when {@code finished} events are done, so that there is room for it. */
    private record Admission(long finished, CompletableFuture<@Nullable Void> accepted) {}

    private LogQueue() {}

    /** Keeps the thread until the lease is closed. So a sidecar can still log when the process cannot start another thread. */
    public static Lease lease() {
        Lease lease = new Lease();
        OF_PROCESS.leases.incrementAndGet();
        return lease;
    }

    /** Queues a task that logs a request. Drops it if the queue is full. */
    public static void addAccess(Runnable event) {
        OF_PROCESS.offer(event, CAPACITY);
    }

    /**
     * Queues a task that logs an audit event, however full the queue is.
     *
     * @return completes when the event is within the capacity: at once, or later on the log thread. The caller should wait for that
     */
    public static CompletableFuture<@Nullable Void> addAudit(Runnable event) {
        return OF_PROCESS.put(event);
    }

    /** Returns how many events of this library the process has dropped because the queue was full. */
    public static long dropped() {
        return OF_PROCESS.dropped.get();
    }

    /** Returns how many events of this library the process has lost because the log of the host threw an exception or an error. */
    public static long failures() {
        return OF_PROCESS.failures.get();
    }

    /** Waits at most 2 s, as {@link #flush(Duration)} does. For the end of a {@code close()}. */
    public static void flush() {
        flush(FLUSH_TIMEOUT);
    }

    /**
     * Waits until the events so far are written, and without a lease until the thread has ended. A log that hangs is not interrupted, since
     * that could close its file. An interrupt of the caller has no effect, and is kept.
     *
     * @return false if the time has passed first
     */
    public static boolean flush(Duration timeout) {
        return !(Thread.currentThread() instanceof LogThread) && OF_PROCESS.awaitWritten(timeout);
    }

    /** Adds an event of {@link Log}, unless the queue and its reserve are full. */
    void offer(Runnable event) {
        offer(event, CAPACITY + RESERVE);
    }

    /** Returns the number of events that wait, and the one that is being written. */
    long size() {
        return added.get() - finished.get();
    }

    /** Counts an event that could not be logged. Only the metrics can report such a failure. */
    void countFailure() {
        failures.incrementAndGet();
    }

    private void offer(Runnable event, int limit) {
        if (size() > limit) {
            dropped.incrementAndGet();
        } else {
            add(event);
        }
    }

    private CompletableFuture<@Nullable Void> put(Runnable event) {
        CompletableFuture<@Nullable Void> accepted = new CompletableFuture<>();
        if (size() > CAPACITY) {
            // Added before the event, so that the log thread sees the admission at the latest after that event.
            admissions.add(new Admission(added.get() - CAPACITY, accepted));
        } else {
            accepted.complete(null);
        }
        add(event);
        return accepted;
    }

    private void add(Runnable event) {
        added.incrementAndGet();
        try {
            events.add(event);
        } catch (OutOfMemoryError e) {
            finished.incrementAndGet();
            throw e;
        }
        wake();
    }

    private void wake() {
        if (!served.compareAndSet(false, true)) {
            LockSupport.unpark(thread);
            return;
        }
        try {
            Thread next = new LogThread(this::serve);
            thread = next;
            next.start();
        } catch (OutOfMemoryError e) {
            served.set(false); // No thread can be started. The next event tries again.
        }
    }

    private void serve() {
        do {
            thread = Thread.currentThread();
            writeAll();
            while (leases.get() > 0) {
                Thread.interrupted(); // Clears the flag: while it is set, parking returns immediately.
                LockSupport.park(this);
                writeAll();
            }
            served.set(false);
            // Producers add an event before they read the flag: this thread sees the event, or they see the flag.
        } while (!events.isEmpty() && served.compareAndSet(false, true));
    }

    private void writeAll() {
        for (Runnable event = events.poll(); event != null; event = events.poll()) {
            try {
                event.run();
            } catch (Throwable e) { // Whatever the log of the host throws costs one event.
                countFailure();
            }
            admit(finished.incrementAndGet());
        }
    }

    private void admit(long finishedNow) {
        Admission next = admissions.peek();
        while (next != null && next.finished <= finishedNow) {
            admissions.remove();
            try {
                next.accepted.complete(null);
            } catch (OutOfMemoryError e) {
                countFailure();
            }
            next = admissions.peek();
        }
    }

    private boolean awaitWritten(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        long target = added.get();
        if (!events.isEmpty()) {
            wake();
        }
        boolean interrupted = false;
        while (!isFlushed(target) && System.nanoTime() - deadline < 0) {
            interrupted |= Thread.interrupted();
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return finished.get() >= target;
    }

    private boolean isFlushed(long target) {
        Thread last = thread;
        return finished.get() >= target && (leases.get() > 0 || last == null || !last.isAlive());
    }

    /** Keeps the log thread, which sleeps while there are no events. */
    public static final class Lease implements AutoCloseable {

        private final AtomicBoolean closed = new AtomicBoolean();

        private Lease() {}

        /** Ends the lease, and {@linkplain LogQueue#flush() flushes} the queue. */
        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                OF_PROCESS.leases.decrementAndGet();
                LockSupport.unpark(OF_PROCESS.thread);
                flush();
            }
        }
    }
}
