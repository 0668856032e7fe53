package dev.outrigger.internal.runtime;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * One log event with key-value pairs. slf4j 2 gets them as such; slf4j 1.7, which has no key-value pairs, gets them behind the message:
 * {@code health changed subject="disk" to="degraded"}.
 *
 * <p>For one thread, and for one event.
 */
public final class LogEntry {

    private final Log log;
    private final Level level;
    private final List<String> keys = new ArrayList<>();
    private final List<@Nullable Object> values = new ArrayList<>();
    private @Nullable Throwable cause;
    private boolean needsStack;
    private @Nullable String briefMessage;

    private LogEntry(Log log, Level level) {
        this.log = log;
        this.level = level;
    }

    /** Begins an event. For a frequent one, ask {@link Log#isEnabled} first. */
    public static LogEntry at(Log log, Level level) {
        return new LogEntry(log, level);
    }

    public static LogEntry info(Log log) {
        return at(log, Level.INFO);
    }

    public static LogEntry warn(Log log) {
        return at(log, Level.WARN);
    }

    public static LogEntry error(Log log) {
        return at(log, Level.ERROR);
    }

    /**
     * Adds a pair. A text cannot add a line, since its control characters are replaced. Another value must not change any more, since the log
     * thread reads it.
     */
    public LogEntry with(String key, @Nullable Object value) {
        keys.add(key);
        values.add(value instanceof String text ? LogText.onOneLine(text) : value);
        return this;
    }

    /** Sets the exception, which is logged as {@link Log} describes. */
    public LogEntry cause(@Nullable Throwable newCause) {
        cause = newCause;
        return this;
    }

    /** Sets an exception whose stack is logged even for an error of a disk or a connection. Only an {@link ExpectedFailure} gets one line. */
    public LogEntry causeWithStack(Throwable newCause) {
        needsStack = !(newCause instanceof ExpectedFailure);
        return cause(newCause);
    }

    /**
     * Sets the message for logs that always write the pairs into the line, such as slf4j-simple and all of slf4j 1.7. For an event whose
     * message repeats its pairs, as it must for logs that may hide them.
     */
    public LogEntry besidePairs(String message) {
        briefMessage = LogText.onOneLine(message);
        return this;
    }

    @Nullable
    String briefMessage() {
        return briefMessage;
    }

    @Nullable
    Throwable cause() {
        return cause;
    }

    boolean needsStack() {
        return needsStack;
    }

    List<String> keys() {
        return keys;
    }

    List<@Nullable Object> values() {
        return values;
    }

    /** Logs the event. */
    public void log(String message) {
        log.log(level, message, this);
    }

    void removeEmptyPairs() {
        for (int i = values.size() - 1; i >= 0; i--) {
            if ("".equals(values.get(i))) {
                keys.remove(i);
                values.remove(i);
            }
        }
    }

    String withPairs(String message) {
        StringBuilder text = new StringBuilder(message);
        for (int i = 0; i < keys.size(); i++) {
            text.append(' ')
                    .append(keys.get(i))
                    .append("=\"")
                    .append(values.get(i))
                    .append('"');
        }
        return text.toString();
    }
}
