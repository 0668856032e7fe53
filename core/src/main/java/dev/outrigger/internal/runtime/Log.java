package dev.outrigger.internal.runtime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * A log of this library, on slf4j 1.7 and 2. It hands each event to the {@link LogQueue}, and so never waits for the log of the host, nor
 * throws what that throws: a probe gets its answer, and a thread does its work, also when nothing can be logged.
 *
 * <p>Arguments become texts on the calling thread, except exceptions. They cannot add a line, since their control characters are replaced.
 *
 * <p>An {@linkplain ExpectedFailure expected failure} is logged in one line, and its stack at DEBUG. Any other exception has its stack.
 * Safe for use by any thread.
 */
public final class Log {

    /** How long a level counts as off after the log of the host has said so. */
    static final long OFF_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Until the host's log level is known, debug events are queued only if fewer events than this are waiting. */
    private static final int MAX_SIZE_FOR_GUESSES = 64;

    private static final Map<String, Log> BY_NAME = new ConcurrentHashMap<>();

    private final String name;

    /** Whether each level was enabled in the host's log at the last event. */
    private final Map<Level, Answer> levels = new ConcurrentHashMap<>();

    private record Answer(boolean enabled, long nanos) {}

    private Log(String name) {
        this.name = name;
    }

    /** Returns the log with a name, such as {@code outrigger.http}. There must be few names. */
    public static Log of(String name) {
        return BY_NAME.computeIfAbsent(name, Log::new);
    }

    /** Makes a change of levels take effect at once. */
    public static void forgetLevels() {
        BY_NAME.values().forEach(log -> log.levels.clear());
    }

    /** Logs a message. The last argument may be an exception. */
    public void error(String format, @Nullable Object... arguments) {
        log(Level.ERROR, format, arguments);
    }

    /** Logs a message. The last argument may be an exception. */
    public void warn(String format, @Nullable Object... arguments) {
        log(Level.WARN, format, arguments);
    }

    /** Logs a message. The last argument may be an exception. */
    public void info(String format, @Nullable Object... arguments) {
        log(Level.INFO, format, arguments);
    }

    /** Logs a message. The last argument may be an exception. */
    public void debug(String format, @Nullable Object... arguments) {
        if (isEnabled(Level.DEBUG)) {
            log(Level.DEBUG, format, arguments);
        }
    }

    /**
     * Returns whether a frequent event is worth creating. If so, the caller must log it. Uses the level that the host's log had at the last event,
     * and does not call that log. If the level was off, returns true once in 5 s, so that the log thread checks the level again.
     */
    public boolean isEnabled(Level level) {
        Answer last = levels.get(level);
        if (last == null) {
            return level != Level.DEBUG || LogQueue.OF_PROCESS.size() < MAX_SIZE_FOR_GUESSES;
        }
        if (last.enabled) {
            return true;
        }
        long now = System.nanoTime();
        return now - last.nanos > OFF_NANOS && levels.replace(level, last, new Answer(false, now));
    }

    private void log(Level level, String format, @Nullable Object... arguments) {
        try {
            @Nullable Object[] safe = new Object[arguments.length];
            for (int i = 0; i < safe.length; i++) {
                safe[i] = arguments[i] instanceof Throwable
                        ? arguments[i]
                        : LogText.onOneLine(String.valueOf(arguments[i]));
            }
            submit(level, thread -> thread.write(name, level, format, safe));
        } catch (RuntimeException | Error e) { // An argument cannot be shown, or there is no memory.
            LogQueue.OF_PROCESS.countFailure();
        }
    }

    void log(Level level, String message, LogEntry entry) {
        try {
            submit(level, thread -> thread.write(name, level, LogText.onOneLine(message), entry));
        } catch (RuntimeException | Error e) {
            LogQueue.OF_PROCESS.countFailure();
        }
    }

    private void submit(Level level, Consumer<LogThread> event) {
        if (!(Thread.currentThread() instanceof LogThread thread)) {
            LogQueue.OF_PROCESS.offer(() -> submit(level, event));
            return;
        }
        boolean enabled = thread.isEnabled(name, level);
        levels.put(level, new Answer(enabled, System.nanoTime()));
        if (enabled) {
            event.accept(thread);
        }
    }
}
