package dev.outrigger.backup.internal.context;

import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/**
 * Processes several shards at once, on daemon threads that end with the call.
 *
 * <p>After a failure, no further shard is started. Shards that were started run to their end, because an interrupt would close the host's
 * files.
 */
public final class ParallelCalls {

    /** The reason of a job that has met an {@link OutOfMemoryError}. */
    public static final Diagnosis NO_MEMORY = new Diagnosis(
            "This node has no memory or no thread left for the data of backups.",
            "Give the process more memory (-Xmx), or raise its limit of threads.");

    private final String name;
    private final int count;

    /** Takes the place of the threads, whatever their count, so that a simulator decides how the calls interleave. */
    @FunctionalInterface
    public interface Scheduler {

        /** Returns when all calls have ended. */
        void runAll(List<? extends FutureTask<?>> calls);

        /** Starts work that may run concurrently with the caller. The work must not throw. */
        default void start(Runnable work) {
            work.run();
        }

        /** Lets started work run until a condition holds. Called before a thread would block for that. */
        default void runUntil(BooleanSupplier condition) {}
    }

    /**
     * Creates no thread yet.
     *
     * @param name of the work; the threads are called {@code outrigger-<name>-N}
     * @param count how many threads at most; 0 if the caller runs the work itself, which nobody may interrupt then
     */
    public ParallelCalls(String name, int count) {
        this.name = name;
        this.count = count;
    }

    /**
     * Runs all calls for which only the store can fail.
     *
     * @return the results, in the order of the calls
     * @throws IOException if the store failed, or a thread was interrupted
     */
    public <T> List<T> runIo(List<? extends Callable<T>> work) throws IOException {
        try {
            return run(work);
        } catch (IOException | RuntimeException e) {
            throw e;
        } catch (InterruptedException e) {
            throw Interrupts.toIoException(e);
        } catch (Exception e) {
            throw new IllegalStateException("unexpected failure", e);
        }
    }

    /**
     * Runs all calls.
     *
     * @return the results, in the order of the calls
     * @throws Exception the first failure, with the other failures suppressed; an {@link InterruptedIOException} if the caller was
     *     interrupted
     */
    public <T> List<T> run(List<? extends Callable<T>> work) throws Exception {
        if (work.isEmpty()) {
            return List.of();
        }
        Optional<Scheduler> scheduler = StoreWaitTracker.current().scheduler();
        if (scheduler.isPresent()) {
            return work.size() == 1 ? runHere(work) : runScheduled(work, scheduler.get());
        }
        return count == 0 ? runHere(work) : runOnThreads(work);
    }

    private static <T> List<T> runScheduled(List<? extends Callable<T>> work, Scheduler scheduler) throws Exception {
        Failures failures = new Failures();
        List<FutureTask<T>> tasks = new ArrayList<>();
        for (Callable<T> call : work) {
            tasks.add(task(call, failures));
        }
        scheduler.runAll(tasks);
        return results(tasks, failures);
    }

    private static <T> List<T> runHere(List<? extends Callable<T>> work) throws Exception {
        List<T> results = new ArrayList<>();
        for (Callable<T> call : work) {
            results.add(call.call());
        }
        return results;
    }

    private <T> List<T> runOnThreads(List<? extends Callable<T>> work) throws Exception {
        DaemonThreadPool threads = DaemonThreadPool.of(name, count);
        Failures failures = new Failures();
        List<Future<T>> started = new ArrayList<>();
        try {
            for (Callable<T> call : work) {
                FutureTask<T> task = task(call, failures);
                threads.execute(task);
                started.add(task);
            }
        } catch (RuntimeException | Error e) {
            failures.add(e); // No thread could be created. The existing threads still have to end.
        }
        threads.join(() -> failures.add(new InterruptedIOException("interrupted")));
        return results(started, failures);
    }

    private static <T> FutureTask<T> task(Callable<T> call, Failures failures) {
        StoreWaitTracker storeWaits = StoreWaitTracker.current();
        return new FutureTask<>(() -> failures.callUnlessFailed(() -> storeWaits.run(call::call)));
    }

    private static <T> List<T> results(List<? extends Future<T>> ended, Failures failures) throws Exception {
        failures.throwFirst();
        List<T> results = new ArrayList<>();
        for (Future<T> call : ended) {
            results.add(result(call));
        }
        return results;
    }

    private static <T> T result(Future<T> call) throws InterruptedException {
        try {
            return call.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a failure that was not recorded", e);
        }
    }

    /** The failures, in the order in which they happened. */
    private static final class Failures {

        private final List<Throwable> failures = new ArrayList<>(); // guarded by this

        <T> T callUnlessFailed(Callable<T> call) throws Exception {
            if (hasFailed()) {
                throw new InterruptedIOException("another shard has failed");
            }
            try {
                return call.call();
            } catch (Exception | Error e) {
                add(e);
                throw e;
            }
        }

        private synchronized boolean hasFailed() {
            return !failures.isEmpty();
        }

        synchronized void add(Throwable failure) {
            failures.add(failure);
        }

        @SuppressWarnings("ReferenceEquality") // compares identity on purpose
        synchronized void throwFirst() throws Exception {
            if (failures.isEmpty()) {
                return;
            }
            Throwable first = failures.get(0);
            // Several threads may throw the same exception, and an exception cannot suppress itself.
            failures.stream().filter(other -> other != first).forEach(first::addSuppressed);
            // The next attempt may have memory, and continues with what is complete.
            if (first instanceof OutOfMemoryError) {
                throw new StoreException(Kind.WAIT, NO_MEMORY, first);
            }
            throw CaughtFailures.rethrow(first);
        }
    }
}
