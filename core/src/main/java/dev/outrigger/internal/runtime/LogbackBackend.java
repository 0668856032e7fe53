package dev.outrigger.internal.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.List;
import java.util.Objects;
import org.slf4j.ILoggerFactory;

/** The levels of Logback 1.2 and newer. */
final class LogbackBackend implements LogBackend {

    private final LoggerContext context;

    LogbackBackend(ILoggerFactory context) {
        this.context = (LoggerContext) context;
    }

    @Override
    public String name() {
        return "logback";
    }

    @Override
    public List<Levels> loggers() {
        return context.getLoggerList().stream()
                .map(logger -> new Levels(
                        logger.getName(),
                        Objects.toString(logger.getLevel(), null),
                        logger.getEffectiveLevel().toString()))
                .toList();
    }

    @Override
    public TemporaryLevel set(String logger, LogLevel level) {
        return set(context.getLogger(logger), Level.toLevel(level.name()));
    }

    @Override
    public TemporaryLevel pin(String name) {
        Logger logger = context.getLogger(name);
        return set(logger, logger.getEffectiveLevel());
    }

    private TemporaryLevel set(Logger logger, Level level) {
        Level before = logger.getLevel();
        // A reload empties the objects of the context. So it shows also if the new file has the very level that is set
        // here.
        String marker = "outrigger-level:" + logger.getName();
        context.putObject(marker, level);
        TemporaryLevel temporary = new TemporaryLevel() {
            @Override
            public boolean isInForce() {
                return context.getObject(marker) != null && level.equals(logger.getLevel());
            }

            @Override
            public void undo() {
                if (isInForce()) {
                    logger.setLevel(before);
                }
                context.removeObject(marker);
            }
        };
        try {
            logger.setLevel(level);
        } catch (RuntimeException | Error e) { // Logback calls the host's listeners after it has set the level.
            temporary.undo();
            throw e;
        }
        return temporary;
    }
}
