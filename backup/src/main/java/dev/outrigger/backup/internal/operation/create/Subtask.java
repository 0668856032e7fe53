package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.internal.runtime.Waits;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/** A part of a job that another thread may run. Nobody interrupts it, since that would close the host's files. Safe for use by many threads. */
final class Subtask<T> {

    private final FutureTask<T> task;

    Subtask(Callable<T> work) {
        this.task = new FutureTask<>(work);
    }

    /** Runs the work on this thread, unless it has begun. */
    void run() {
        task.run();
    }

    /** Hands the work to another thread. */
    void start(Executor threads) {
        StoreWaitTracker storeWaits = StoreWaitTracker.current();
        Executor executor = storeWaits
                .scheduler()
                .<Executor>map(scheduler -> scheduler::start)
                .orElse(threads);
        try {
            executor.execute(() -> storeWaits.run(() -> {
                task.run();
                return true;
            }));
        } catch (OutOfMemoryError e) {
            task.run(); // The pool could start no thread, but may have queued the work, which must not begin later.
        }
    }

    /** Waits for the end even if interrupted, since the caller releases what the work uses. */
    void await() {
        StoreWaitTracker.current().scheduler().ifPresent(scheduler -> scheduler.runUntil(task::isDone));
        Waits.uninterruptiblyWhile(() -> !task.isDone(), () -> {
            try {
                task.get();
            } catch (ExecutionException e) {
                // Whoever needs the result gets the failure.
            }
        });
    }

    /** Waits for the result. Throws what the work has thrown. */
    T join() throws Exception {
        await();
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw CaughtFailures.rethrow(e.getCause());
        }
    }
}
