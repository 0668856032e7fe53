package dev.outrigger.netty.internal.server;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.runtime.Waits;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A thread that calls Netty in place of a thread of the host, and then ends. Any thread may wait for its result.
 *
 * <p>Netty leaves a thread-local variable on most threads that call it. On a thread of an application server, that keeps the class loader of the
 * application in memory. The sidecar cannot remove the variable, since the host may use Netty on that thread too. So a thread of the host only
 * hands tasks to the event loop. Whatever creates, binds or closes something of Netty runs here.
 */
public final class OneShotNettyThread<T> {

    private final Supplier<T> task;
    private final Thread thread = new Thread(this::work, "outrigger-netty");
    private volatile @Nullable T result;
    private volatile @Nullable Throwable failure;

    private OneShotNettyThread(Supplier<T> task) {
        this.task = task;
    }

    /** Runs a task and waits for it, as {@link #join()} does. */
    public static <T> T call(Supplier<T> task) {
        return start(task).join();
    }

    /** Runs a task that closes something, and waits for it. If no thread can be created, the caller runs it: an open port is worse than a leak. */
    static void close(Runnable task) {
        OneShotNettyThread<?> closing;
        try {
            closing = start(() -> {
                task.run();
                return true;
            });
        } catch (OutOfMemoryError e) {
            task.run();
            return;
        }
        closing.join();
    }

    /** Starts a task, and returns at once. */
    static <T> OneShotNettyThread<T> start(Supplier<T> task) {
        OneShotNettyThread<T> started = new OneShotNettyThread<>(task);
        started.thread.setDaemon(true);
        started.thread.start();
        return started;
    }

    /** Waits until the thread has ended, also after an interrupt. Returns the result of the task, or throws what it has thrown. */
    T join() {
        Waits.uninterruptiblyWhile(thread::isAlive, thread::join);
        Throwable thrown = failure;
        if (thrown instanceof Error error) {
            throw error;
        } else if (thrown != null) {
            throw thrown instanceof RuntimeException unchecked ? unchecked : new CompletionException(thrown);
        }
        return requireNonNull(result, "result");
    }

    private void work() {
        try {
            result = task.get();
        } catch (Throwable e) { // Netty also throws checked exceptions that it does not declare.
            failure = e;
        }
    }
}
