package dev.outrigger.backup.internal.repository;

import dev.outrigger.backup.internal.context.Interrupts;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.disk.CaughtFailures;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.internal.runtime.DaemonThreadPool;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.LongSupplier;

/**
 * Runs checks at a store for a caller that must not hang with it. No call of a store can be interrupted safely, so the checks get a thread of
 * their own. Once the caller has given up, that thread sends no further request, and its result is dropped. So the caller records a job, and
 * the checks never do. Safe for use by many threads.
 */
public final class TimedStoreCalls {

    /** How long a store may be silent. Checks that get answers may take any time. */
    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** If the store is silent for this long, the thread pool of requests gets an extra thread in place of the waiting one. */
    private static final Duration SPARE_AFTER = Duration.ofSeconds(1);

    /** Limits the abandoned checks for each location, because a call to a dead network disk blocks its thread for ever. */
    private static final int MAX_ABANDONED = 16;

    private static final Duration POLL = Duration.ofMillis(100);

    private final LongSupplier nanoTime;

    /** The checks that were given up, and whose threads have not returned. */
    private final Map<StoreWaitTracker, Location> abandoned = new ConcurrentHashMap<>();

    private volatile Optional<Lane> lane = Optional.empty();

    private record Lane(Runnable addThread, Runnable removeThread) {}

    /** Opens a location and asks it. */
    @FunctionalInterface
    public interface Check<T, E extends Exception> {

        T run() throws IOException, E;
    }

    public TimedStoreCalls(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    LongSupplier nanoTime() {
        return nanoTime;
    }

    /** Sets how to grow and shrink the thread pool of requests, whose few threads must stay free for other locations. */
    public void relieve(Runnable addThread, Runnable removeThread) {
        lane = Optional.of(new Lane(addThread, removeThread));
    }

    /**
     * Returns the result of a check, or throws its failure.
     *
     * @param undo runs on the thread of a check that was given up, when it has returned
     * @throws StoreException if the store was silent for the timeout
     */
    public <T, E extends Exception> T run(Location location, Duration timeout, Check<T, E> check, Runnable undo)
            throws IOException, E {
        return run(location, timeout, false, check, undo);
    }

    /** As {@link #run} with {@link #TIMEOUT}, but a store that throttles is not silent. Its client limits how long that may last. */
    public <T, E extends Exception> T runPatiently(Location location, Check<T, E> check, Runnable undo)
            throws IOException, E {
        return run(location, TIMEOUT, true, check, undo);
    }

    private <T, E extends Exception> T run(
            Location location, Duration timeout, boolean isPatient, Check<T, E> check, Runnable undo)
            throws IOException, E {
        if (Collections.frequency(abandoned.values(), location) >= MAX_ABANDONED) {
            throw silence(location, "several earlier requests");
        }
        StoreWaitTracker storeWaits = new StoreWaitTracker(nanoTime);
        FutureTask<T> result = new FutureTask<>(() -> storeWaits.<T, Exception>run(check::run));
        DaemonThreadPool thread = DaemonThreadPool.of("store-check", 1);
        thread.execute(() -> {
            try {
                result.run();
                if (result.isCancelled()) {
                    undo.run();
                }
            } finally {
                abandoned.remove(storeWaits);
            }
        });
        try {
            if (!StoreWaitTracker.current().call(() -> await(thread, storeWaits, timeout, isPatient))
                    && giveUp(location, storeWaits, result)) {
                throw storeWaits.wasThrottledWithin(timeout)
                        ? new StoreException(
                                StoreException.Kind.WAIT,
                                Diagnosis.ofThrottling("The store at " + location + " keeps refusing"),
                                null)
                        : silence(location, "for " + timeout.toSeconds() + " seconds");
            }
            return result.get();
        } catch (InterruptedException e) {
            giveUp(location, storeWaits, result);
            throw Interrupts.toIoException(e);
        } catch (ExecutionException e) {
            throw TimedStoreCalls.<E>failureOf(e);
        }
    }

    /** Returns false if the store is silent for too long. */
    private boolean await(DaemonThreadPool thread, StoreWaitTracker storeWaits, Duration timeout, boolean isPatient)
            throws InterruptedException {
        Optional<Lane> relieved = Optional.empty();
        try {
            while (!thread.close(POLL)) {
                if (storeWaits.isSilentFor(timeout) && !(isPatient && storeWaits.wasThrottledWithin(timeout))) {
                    return false;
                }
                if (relieved.isEmpty() && storeWaits.isSilentFor(SPARE_AFTER)) {
                    relieved = lane;
                    relieved.map(Lane::addThread).ifPresent(Runnable::run);
                }
            }
            return true;
        } finally {
            relieved.map(Lane::removeThread).ifPresent(Runnable::run);
        }
    }

    /** Returns false if the check has just ended. */
    private boolean giveUp(Location location, StoreWaitTracker storeWaits, Future<?> result) {
        abandoned.put(storeWaits, location);
        boolean isGivenUp = result.cancel(false);
        storeWaits.end();
        if (!isGivenUp) {
            abandoned.remove(storeWaits);
        }
        return isGivenUp;
    }

    private static StoreException silence(Location location, String what) {
        return new StoreException(
                StoreException.Kind.WAIT,
                "The store at " + location + " has not answered " + what,
                "Check the store and the connection to it, and then repeat the request.");
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // A check can throw only what its caller declares.
    private static <E extends Exception> E failureOf(ExecutionException e) {
        return (E) CaughtFailures.rethrow(e.getCause());
    }
}
