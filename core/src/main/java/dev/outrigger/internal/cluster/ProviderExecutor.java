package dev.outrigger.internal.cluster;

import dev.outrigger.http.Problem;
import dev.outrigger.http.ProblemException;
import dev.outrigger.internal.health.HostCalls;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.ops.EventLoopScheduler;
import dev.outrigger.ops.LaneExecutor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Calls one provider of the host for requests: on the ops lane, one call at a time. A request gets its result or 503
 * within 3 seconds.
 *
 * <p>If a call exceeds this timeout, the waiting requests get 503, the lane gets a spare thread, and the provider is
 * not called again until the call returns. So a provider blocks at most one thread.
 */
final class ProviderExecutor {

    private static final Log LOG = Log.of("outrigger.cluster");
    private static final int RETRY_SECONDS = 3;

    private final String provider;
    private final ProviderCallTracker callTracker;
    private final LaneExecutor lane;
    private final EventLoopScheduler loop;

    /** Guarded by this. */
    private final Deque<Call<?>> waiting = new ArrayDeque<>();

    /** Guarded by this. */
    private @Nullable Call<?> running;

    /** Whether the running call has exceeded its timeout. Guarded by this. */
    private boolean overdue;

    /**
     * @param provider the name of the provider in error messages, such as {@code cluster}
     * @param callTracker tracks the calls of the provider in the background
     */
    ProviderExecutor(String provider, ProviderCallTracker callTracker, LaneExecutor lane, EventLoopScheduler loop) {
        this.provider = provider;
        this.callTracker = callTracker;
        this.lane = lane;
        this.loop = loop;
    }

    private record Call<T>(Callable<T> callable, CompletableFuture<T> result) {}

    /**
     * Calls the provider.
     *
     * @return completes with the result, or with a {@link ProblemException}: that of the call, or 503
     */
    <T> CompletionStage<T> submit(Callable<T> callable) {
        Call<T> call = new Call<>(callable, new CompletableFuture<>());
        if (enqueue(call)) {
            loop.schedule(() -> call.result().completeExceptionally(notResponding()), ProviderCallTracker.TIMEOUT);
        } else {
            call.result().completeExceptionally(notResponding());
        }
        return call.result();
    }

    private synchronized boolean enqueue(Call<?> call) {
        if (overdue || callTracker.hasOverdueCall()) {
            return false;
        }
        waiting.add(call);
        return running != null || startNext();
    }

    /** Starts the next call that a request still waits for. Called while holding the lock. */
    private boolean startNext() {
        waiting.removeIf(call -> call.result().isDone());
        Call<?> next = waiting.poll();
        running = next;
        if (next == null) {
            return true;
        }
        try {
            loop.schedule(() -> markOverdue(next), ProviderCallTracker.TIMEOUT);
            lane.execute(() -> run(next));
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            running = null;
            next.result().completeExceptionally(notResponding());
            return false;
        }
    }

    /** Runs on the lane. */
    private <T> void run(Call<T> call) {
        try {
            T result = call.callable().call();
            finish(call);
            call.result().complete(result);
        } catch (ProblemException problem) {
            finish(call);
            call.result().completeExceptionally(problem);
        } catch (HostCalls.PausedException paused) {
            finish(call);
            call.result().completeExceptionally(busy(paused.getMessage() + " Try again."));
        } catch (Throwable failure) {
            // Any exception of the host fails this request only.
            finish(call);
            logFailure(failure);
            call.result()
                    .completeExceptionally(
                            busy(
                                    "The host's " + provider
                                            + " provider has failed. Try again. If it keeps failing, the outrigger.cluster log has its error."));
        }
    }

    private void logFailure(Throwable failure) {
        String format = "The host's {} provider failed, so a request is answered with 503.";
        if (callTracker.isExcused()) {
            LOG.debug(format, provider, failure);
        } else {
            LOG.warn(format, provider, failure);
        }
    }

    private synchronized void finish(Call<?> call) {
        if (!call.equals(running)) {
            return;
        }
        if (overdue) {
            overdue = false;
            lane.removeSpareThread();
            LOG.info("The {} provider responds again", provider);
        }
        startNext();
    }

    /** Runs on the event loop. */
    private synchronized void markOverdue(Call<?> call) {
        if (call.equals(running)) {
            overdue = true;
            lane.addSpareThread();
            waiting.forEach(other -> other.result().completeExceptionally(notResponding()));
            waiting.clear();
            logOverdue();
        }
    }

    private void logOverdue() {
        if (callTracker.isExcused()) {
            LOG.info("The {} provider does not respond while the node starts", provider);
        } else {
            LOG.warn(
                    "The {} provider does not respond, so requests of this kind fail until it does. Take a thread dump with"
                            + " jstack to see what it waits for. If this lasts, restart the node.",
                    provider);
        }
    }

    private ProblemException notResponding() {
        return busy(
                "The host's " + provider + " provider does not answer, or the node is too busy to ask it. Try again."
                        + " If this lasts, take a thread dump with jstack and restart the node.");
    }

    private static ProblemException busy(String error) {
        return Problem.busy(error, RETRY_SECONDS).asException();
    }
}
