package dev.outrigger.internal.health;

import dev.outrigger.internal.runtime.Permitted;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One call into the host. It runs on a thread of its own, and the monitor watches its duration.
 *
 * @param <T> the type of the result
 */
final class TimedCall<T> implements Runnable {

    private static final int MAX_STACK_DEPTH = 64;

    /** How many calls are shown of each exception, so that there is room for its causes. */
    private static final int MAX_DEPTH_OF_EXCEPTION = 15;

    private static final long RETRY_DELAY = TimeUnit.MILLISECONDS.toNanos(100);

    private final Callable<T> call;
    private final PauseAwareClock clock;
    private final Runnable onEnd;
    private final long startElapsedNanos;
    private final long startActiveNanos;

    /** The thread that runs the call. Guarded by this, so that no interrupt reaches its next task. */
    private @Nullable Thread thread;

    private volatile @Nullable Result<T> result;

    private volatile boolean started;

    /** Written before the result, as is the next field. */
    private volatile boolean paused;

    private volatile boolean outOfMemory;

    /** Used by the monitor thread only. */
    private boolean submitted;

    TimedCall(Callable<T> call, PauseAwareClock clock, Runnable onEnd) {
        this.call = call;
        this.clock = clock;
        this.onEnd = onEnd;
        this.startElapsedNanos = clock.elapsedNanos();
        this.startActiveNanos = clock.activeNanos();
    }

    /**
     * The end of a call: a value, or the message of the exception that it threw, and its stack.
     *
     * @param redactedFailure what stands for the failure if that is the {@linkplain ExceptionText text of an exception}
     */
    record Result<T>(
            Optional<T> value,
            String failure,
            Optional<String> redactedFailure,
            List<String> stack,
            Instant endedAt,
            long elapsedNanos,
            long activeNanos) {}

    @Override
    public void run() {
        started = true;
        attachThread();
        Result<T> ended = invoke();
        detachThread();
        result = ended;
        onEnd.run();
    }

    /** Runs the call on an executor. If that refuses it, the call ends with this failure. */
    void submitTo(Executor executor) {
        try {
            executor.execute(this);
        } catch (RuntimeException | Error refused) {
            String failure = refused instanceof OutOfMemoryError
                    ? "No thread could be started for the call, because the process lacks memory or has too many threads."
                    : "No thread could be started for the call, because its executor is full or shut down.";
            result = newResult(Optional.empty(), failure, Optional.empty(), List.of());
            onEnd.run();
        }
        submitted = true;
    }

    /** Returns whether the call runs this very action when it ends. */
    boolean endsWith(Runnable action) {
        return onEnd.equals(action);
    }

    /** Returns whether the call runs or has ended. If not, the monitor had no memory to submit it. */
    boolean isSubmitted() {
        return submitted;
    }

    /** Returns whether a thread of the executor has begun with the call. */
    boolean isStarted() {
        return started;
    }

    /** Returns whether the call has ended without being made, since a pause had begun. Its result then means nothing. */
    boolean wasPaused() {
        return paused;
    }

    /** Returns whether the call has ended with an {@link OutOfMemoryError}. */
    boolean wasOutOfMemory() {
        return outOfMemory;
    }

    @Nullable
    Result<T> result() {
        return result;
    }

    long startElapsedNanos() {
        return startElapsedNanos;
    }

    long startActiveNanos() {
        return startActiveNanos;
    }

    /** Returns the current stack of the call, innermost frame first; empty once it has ended. */
    synchronized List<String> stack() {
        if (thread == null) {
            return List.of();
        }
        return Arrays.stream(Permitted.stackOf(thread))
                .limit(MAX_STACK_DEPTH)
                .map(StackTraceElement::toString)
                .toList();
    }

    synchronized boolean runsOn(Thread other) {
        return other.equals(thread);
    }

    synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }

    private synchronized void attachThread() {
        thread = Thread.currentThread();
    }

    private synchronized void detachThread() {
        thread = null;
        // Clears an interrupt that was meant for this call, since the thread is reused.
        Thread.interrupted();
    }

    // Any exception of the host, even an Error, fails only its own check.
    private Result<T> invoke() {
        try {
            Optional<T> value = Optional.ofNullable(call.call());
            return newResult(value, "The check returned null instead of a result.", Optional.empty(), List.of());
        } catch (Throwable thrown) {
            return failed(thrown);
        }
    }

    /** Without memory, tries again until there is some, because the monitor waits for the result. */
    private Result<T> failed(Throwable thrown) {
        while (true) {
            try {
                // Even these tests need memory, if they are the first to load a class.
                paused = thrown instanceof HostCalls.PausedException;
                outOfMemory = thrown instanceof OutOfMemoryError;
                String failure = describe(thrown);
                String redacted = thrown instanceof ExceptionText.UnusableReportException
                        ? failure
                        : ExceptionText.redacted(thrown);
                return newResult(Optional.empty(), failure, Optional.of(redacted), stackOf(thrown));
            } catch (OutOfMemoryError e) {
                LockSupport.parkNanos(RETRY_DELAY);
            }
        }
    }

    private Result<T> newResult(Optional<T> value, String failure, Optional<String> redacted, List<String> stack) {
        return new Result<>(
                value, failure, redacted, stack, clock.instant(), clock.elapsedNanos(), clock.activeNanos());
    }

    /**
     * Returns the message of an exception, whose {@code getMessage()} may itself throw. A single word, such as the path of a file, follows the
     * name of the exception, which says what is wrong with it.
     */
    private static String describe(Throwable thrown) {
        String name = thrown.getClass().getSimpleName();
        try {
            String message = thrown.getMessage();
            if (message == null) {
                return name;
            }
            return DetailSanitizer.truncate(message.indexOf(' ') < 0 ? name + ": " + message : message);
        } catch (Throwable secondFailure) {
            return name;
        }
    }

    /** Returns an exception and its causes, each with its innermost calls. */
    private static List<String> stackOf(Throwable thrown) {
        List<String> lines = new ArrayList<>();
        try {
            for (Throwable next = thrown; next != null && lines.size() < MAX_STACK_DEPTH; next = next.getCause()) {
                lines.add(DetailSanitizer.truncate((lines.isEmpty() ? "" : "Caused by: ") + next));
                Arrays.stream(next.getStackTrace())
                        .limit(MAX_DEPTH_OF_EXCEPTION)
                        .map(StackTraceElement::toString)
                        .forEach(lines::add);
            }
        } catch (RuntimeException | Error secondFailure) {
            // The lines so far must do.
        }
        return Collections.unmodifiableList(lines);
    }
}
