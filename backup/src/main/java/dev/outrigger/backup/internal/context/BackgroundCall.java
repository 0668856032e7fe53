package dev.outrigger.backup.internal.context;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.Waits;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Asks a location or the host on another thread, and keeps the latest answer. Only one call runs at a time, so a store that hangs costs one
 * thread, however often it is asked. The owner decides when the next call is due. Safe for use by many threads.
 *
 * <p>A late answer still counts here. {@code TimedStoreCalls} and {@code TimedKeyReader} differ in that: their callers need a fresh answer or a
 * failure, so they drop a late one.
 */
public final class BackgroundCall<T> {

    private static final Log LOG = Log.of("outrigger.backup");
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final Executor executor;
    private volatile T latest;

    // Written only with the lock of this.
    private volatile Future<?> call = CompletableFuture.completedFuture(null);
    private volatile Optional<Thread> ownThread = Optional.empty();
    private volatile boolean closed;

    /** Runs each call on a new thread. The answer is {@code initial} until the first call has ended. */
    public BackgroundCall(String threadName, T initial) {
        this.latest = initial;
        this.executor = task -> {
            Thread thread = new Thread(task, threadName);
            thread.setDaemon(true);
            thread.start();
            ownThread = Optional.of(thread);
        };
    }

    /** Runs the calls in a pool, whose threads this class neither interrupts nor joins. */
    public BackgroundCall(Executor pool, T initial) {
        this.latest = initial;
        this.executor = pool;
    }

    /** Starts a call and returns true, unless one is running or this is closed. */
    public synchronized boolean tryStart(Supplier<T> question) {
        if (closed || isRunning()) {
            return false;
        }
        FutureTask<T> next = new FutureTask<>(() -> {
            try {
                latest = question.get();
                return latest;
            } catch (RuntimeException | Error e) {
                LOG.warn("A background call has failed unexpectedly", e); // Most owners never await the call.
                throw e;
            }
        });
        executor.execute(next);
        call = next;
        return true;
    }

    public boolean isRunning() {
        return !call.isDone();
    }

    /** Returns the latest answer. Does not block. */
    public T latest() {
        return latest;
    }

    /** Waits for a running call until a time of {@link System#nanoTime}, and returns the latest answer. Fails if the call has thrown. */
    public T await(long deadline) throws InterruptedIOException {
        try {
            call.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            // The call goes on, and the answer before it still counts.
        } catch (InterruptedException e) {
            throw Interrupts.toIoException(e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("unexpected failure", e);
        }
        return latest;
    }

    /** Starts no more calls, and lets a running one go on. */
    public synchronized void close() {
        closed = true;
    }

    public boolean isClosed() {
        return closed;
    }

    /** Starts no more calls, and interrupts a running one. Not for calls of the host, since an interrupt closes its files. */
    public void cancel() {
        close();
        ownThread.ifPresent(Thread::interrupt);
    }

    /** Waits until the threads of the calls have ended. The timeout is for all of them together. */
    public static void join(List<? extends BackgroundCall<?>> calls, Duration timeout) {
        List<Thread> threads = new ArrayList<>();
        for (BackgroundCall<?> each : calls) {
            each.ownThread.ifPresent(threads::add);
        }
        Waits.join(threads, timeout);
    }

    /** Waits a short time for closed calls. Closes the stores first, since only that ends a request that hangs. */
    public static void joinClosed(List<? extends BackgroundCall<?>> calls, Runnable closeStores) {
        closeStores.run();
        join(calls, CLOSE_TIMEOUT);
    }
}
