package dev.outrigger.internal.runtime;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.DefaultLoggingEventBuilder;
import org.slf4j.spi.LoggingEventAware;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs by the fluent API of slf4j 2. A class of its own, since it cannot be loaded beside slf4j 1.7. */
final class KeyValueLogger {

    private KeyValueLogger() {}

    /** slf4j puts the pairs before the message if a log neither takes whole events, as Logback does, nor builds its own, as Log4j does. */
    static boolean writesPairsIntoLine(Logger logger, Level level) {
        return !(logger instanceof LoggingEventAware)
                && logger.makeLoggingEventBuilder(level).getClass() == DefaultLoggingEventBuilder.class;
    }

    static void log(
            Logger logger,
            Level level,
            String message,
            List<String> keys,
            List<@Nullable Object> values,
            @Nullable Throwable cause) {
        LoggingEventBuilder event = logger.makeLoggingEventBuilder(level);
        for (int i = 0; i < keys.size(); i++) {
            event = event.addKeyValue(keys.get(i), values.get(i));
        }
        (cause == null ? event : event.setCause(cause)).log(message);
    }
}
