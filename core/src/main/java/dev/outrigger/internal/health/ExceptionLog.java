package dev.outrigger.internal.health;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Logs the exceptions of one check or provider with their causes and stacks, since a restart erases what the probes show.
 *
 * <p>Each exception is logged once for each failure, which lasts until a call returns. Exceptions are the same if they and their causes have the
 * same types and places. Their messages do not count, since those often contain a time or an id.
 *
 * <p>During the {@link StartGrace}, an exception gets one line of information, and its warning is held back.
 *
 * <p>Safe for use by any thread.
 */
final class ExceptionLog {

    /** How many exceptions are logged in a period, so that code which fails at every other call does not fill the log. */
    static final int MAX_IN_PERIOD = 10;

    static final Duration PERIOD = Duration.ofMinutes(10);

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 20;

    private static final Log LOG = Log.of("outrigger.health");

    private final String subject;
    private final PauseAwareClock clock;
    private final StartGrace startGrace;

    /** The origins of the exceptions that got a warning since a call last returned. Guarded by this. */
    private final Set<List<String>> logged = new HashSet<>();

    /** Elapsed time. Guarded by this. */
    private long periodStart;

    /** Guarded by this. */
    private int loggedInPeriod;

    /** Whether an exception during the start has got its line. The calls that use it never overlap. */
    private boolean informed;

    private volatile boolean closed;

    /**
     * @param subject begins a sentence, such as {@code The shard provider}
     * @param startGrace holds back the warnings
     */
    ExceptionLog(String subject, PauseAwareClock clock, StartGrace startGrace) {
        this.subject = subject;
        this.clock = clock;
        this.startGrace = startGrace;
    }

    /** Returns a call that logs what the given one throws, even after its timeout, and throws it again. */
    <T> Callable<T> around(Callable<T> call) {
        return () -> {
            boolean starting = startGrace.isRunning();
            try {
                T result = call.call();
                endFailure();
                return result;
            } catch (Throwable thrown) {
                log(thrown, starting);
                throw thrown;
            }
        };
    }

    /** Ends the logging. Call it before a call is interrupted on purpose. */
    void close() {
        closed = true;
    }

    private void endFailure() {
        if (informed) {
            startGrace.withdraw(this);
        }
        synchronized (this) {
            logged.clear();
        }
    }

    private void log(Throwable thrown, boolean starting) {
        try {
            List<String> origin = originOf(thrown);
            if (!starting || !startGrace.hold(this, () -> warn(thrown, origin))) {
                warn(thrown, origin);
            } else if (!informed && !closed) {
                informed = true;
                LOG.info(
                        "{} threw an exception while the node starts: {}",
                        subject,
                        DetailSanitizer.truncate(thrown.toString()));
            }
        } catch (RuntimeException | Error e) {
            // The exception is faulty, or there is no memory. It matters more that the call fails with its own
            // exception.
        }
    }

    private synchronized void warn(Throwable thrown, List<String> origin) {
        long now = clock.elapsedNanos();
        if (loggedInPeriod == 0 || now - periodStart >= PERIOD.toNanos()) {
            periodStart = now;
            loggedInPeriod = 0;
        }
        if (!closed && loggedInPeriod < MAX_IN_PERIOD && logged.add(origin)) {
            loggedInPeriod++;
            LogEntry.warn(LOG)
                    .causeWithStack(thrown)
                    .log(subject + " threw an exception, which is logged once for each failure.");
        }
    }

    private static List<String> originOf(Throwable thrown) {
        List<String> origin = new ArrayList<>();
        for (Throwable next = thrown; next != null && origin.size() < MAX_CAUSES; next = next.getCause()) {
            StackTraceElement[] frames = next.getStackTrace();
            origin.add(next.getClass().getName() + (frames.length == 0 ? "" : " at " + frames[0]));
        }
        return origin;
    }
}
