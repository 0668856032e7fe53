package dev.outrigger.internal.runtime;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.MessageFormatter;

/**
 * The thread {@code outrigger-log}, and all calls of slf4j. Any of them can block or throw, even the question whether a level is enabled.
 * Only code that runs on this thread has an instance to call.
 */
final class LogThread extends Thread {

    private static final boolean HAS_KEY_VALUE_PAIRS = isPresent("org.slf4j.spi.LoggingEventBuilder");

    private final Map<String, Logger> loggers = new HashMap<>();

    /** Inherits no thread locals, since the context of the caller that happens to start it is not that of later events. */
    LogThread(Runnable task) {
        super(null, task, "outrigger-log", 0, false);
        setDaemon(true);
    }

    boolean isEnabled(String name, Level level) {
        Logger logger = logger(name);
        return switch (level) {
            case ERROR -> logger.isErrorEnabled();
            case WARN -> logger.isWarnEnabled();
            case INFO -> logger.isInfoEnabled();
            case DEBUG -> logger.isDebugEnabled();
            case TRACE -> logger.isTraceEnabled();
        };
    }

    void write(String name, Level level, String fullMessage, LogEntry entry) {
        String message = messageFor(name, level, fullMessage, entry);
        entry.values().replaceAll(LogText::valueOnOneLine);
        Throwable cause = entry.cause();
        Optional<String> line = cause == null || entry.needsStack() ? Optional.empty() : FailureLine.of(message, cause);
        Throwable stack = cause == null || line.isPresent() ? null : LogText.onOneLine(cause);
        if (HAS_KEY_VALUE_PAIRS) {
            KeyValueLogger.log(logger(name), level, line.orElse(message), entry.keys(), entry.values(), stack);
        } else {
            send(name, level, "{}", entry.withPairs(line.orElse(message)), stack);
        }
        if (line.isPresent()) {
            sendStack(name, cause);
        }
    }

    void write(String name, Level level, String format, @Nullable Object... arguments) {
        if (level != Level.DEBUG
                && arguments.length > 0
                && arguments[arguments.length - 1] instanceof Throwable cause) {
            Optional<String> line = FailureLine.of(
                    MessageFormatter.arrayFormat(format, arguments).getMessage(), cause);
            if (line.isPresent()) {
                send(name, level, "{}", line.get());
                sendStack(name, cause);
                return;
            }
        }
        send(name, level, format, arguments);
    }

    /** Returns the message for this logger, and removes the pairs from the entry that would be misread beside it. */
    private String messageFor(String name, Level level, String full, LogEntry entry) {
        String brief = entry.briefMessage();
        if (brief == null) {
            return full;
        } else if (!HAS_KEY_VALUE_PAIRS) {
            return brief;
        } else if (!KeyValueLogger.writesPairsIntoLine(logger(name), level)) {
            return full;
        }
        // slf4j quotes no value, and puts only a space between the last one and the message. After a key without a
        // value, the
        // message would read as that value.
        entry.removeEmptyPairs();
        return "(" + brief + ")";
    }

    private void sendStack(String name, @Nullable Throwable expected) {
        if (isEnabled(name, Level.DEBUG)) {
            send(name, Level.DEBUG, "This is the stack trace of the failure above.", expected);
        }
    }

    private void send(String name, Level level, String anyFormat, @Nullable Object... arguments) {
        String format = LogText.onOneLine(anyFormat);
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = LogText.valueOnOneLine(arguments[i]);
        }
        Logger logger = logger(name);
        switch (level) {
            case ERROR -> logger.error(format, arguments);
            case WARN -> logger.warn(format, arguments);
            case INFO -> logger.info(format, arguments);
            case DEBUG -> logger.debug(format, arguments);
            case TRACE -> logger.trace(format, arguments);
        }
    }

    private Logger logger(String name) {
        return loggers.computeIfAbsent(name, key -> factory().getLogger(key));
    }

    /** Another thread that initialises slf4j holds this lock. Without waiting for it, slf4j would warn that it has to replay our events. */
    @SuppressWarnings("LockOnNonEnclosingClassLiteral")
    private static ILoggerFactory factory() {
        synchronized (LoggerFactory.class) {
            return LoggerFactory.getILoggerFactory();
        }
    }

    private static boolean isPresent(String className) {
        try {
            Class.forName(className, false, LogThread.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
