package dev.outrigger.internal.runtime;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** The levels of {@code java.util.logging}, under the names that SLF4J has for them. */
final class JulBackend implements LogBackend {

    @Override
    public String name() {
        return "jul";
    }

    @Override
    public List<Levels> loggers() {
        LogManager manager = LogManager.getLogManager();
        return Collections.list(manager.getLoggerNames()).stream()
                .map(manager::getLogger)
                .filter(Objects::nonNull) // It was collected meanwhile.
                .map(JulBackend::levels)
                .toList();
    }

    @Override
    public TemporaryLevel set(String name, LogLevel level) {
        Logger logger = Logger.getLogger(name.equals(ROOT) ? "" : name);
        Change change = new Change(logger, toJul(level));
        logger.addHandler(change);
        logger.setLevel(change.level);
        return change;
    }

    @Override
    public TemporaryLevel pin(String name) {
        Logger logger = Logger.getLogger(name);
        Change change = new Change(logger, effectiveLevel(logger));
        logger.setLevel(change.level);
        return change;
    }

    private static Levels levels(Logger logger) {
        Level own = logger.getLevel();
        return new Levels(
                logger.getName().isEmpty() ? ROOT : logger.getName(),
                own == null ? null : label(own),
                label(effectiveLevel(logger)));
    }

    private static String label(Level level) {
        return LogLevel.parse(level.getName()).map(LogLevel::label).orElse(level.getName());
    }

    private static Level toJul(LogLevel level) {
        return switch (level) {
            case TRACE -> Level.FINEST;
            case DEBUG -> Level.FINE;
            case INFO -> Level.INFO;
            case WARN -> Level.WARNING;
            case ERROR -> Level.SEVERE;
            case OFF -> Level.OFF;
        };
    }

    private static Level effectiveLevel(Logger logger) {
        for (Logger each = logger; each != null; each = each.getParent()) {
            Level level = each.getLevel();
            if (level != null) {
                return level;
            }
        }
        return Level.INFO;
    }

    /** A level with the name of another. */
    private static final class Alias extends Level {

        private static final long serialVersionUID = 1;

        Alias(Level named, int value) {
            super(named.getName(), value, named.getResourceBundleName());
        }
    }

    /**
     * A level, and the handler that gets its records written. Handlers have levels of their own, and that of the console is INFO by default.
     * Lowering it would let the records of other loggers through too. So a record that no handler accepts goes to the most verbose ones, with
     * their level under its own name.
     */
    @SuppressWarnings("ReferenceEquality") // Only the identity tells our level from an equal one that the host has set.
    private static final class Change extends Handler implements TemporaryLevel {

        /** The log manager holds a logger weakly, and would forget its level with it. */
        private final Logger logger;

        private final Level level;
        private final Level before;
        private final Map<List<Level>, Level> aliases = new ConcurrentHashMap<>();

        Change(Logger logger, Level level) {
            this.logger = logger;
            this.level = new Alias(level, level.intValue());
            this.before = logger.getLevel();
        }

        @Override
        public boolean isInForce() {
            return logger.getLevel() == level;
        }

        @Override
        public void undo() {
            if (isInForce()) {
                logger.setLevel(before);
            }
            logger.removeHandler(this);
        }

        @Override
        public void publish(LogRecord event) {
            String name = event.getLoggerName();
            Logger source = name == null ? null : LogManager.getLogManager().getLogger(name);
            if (source == null || effectiveLevel(source) != level) {
                return;
            }
            List<Handler> handlers = handlersOf(source);
            Level lowest = Level.OFF;
            for (Handler handler : handlers) {
                lowest = handler.getLevel().intValue() < lowest.intValue() ? handler.getLevel() : lowest;
            }
            if (event.getLevel().intValue() < lowest.intValue() && !lowest.equals(Level.OFF)) {
                LogRecord raised = raised(event, lowest);
                handlers.stream().filter(each -> each.isLoggable(raised)).forEach(each -> each.publish(raised));
            }
        }

        private static List<Handler> handlersOf(Logger source) {
            List<Handler> handlers = new ArrayList<>();
            for (Logger each = source; each != null; each = each.getUseParentHandlers() ? each.getParent() : null) {
                Collections.addAll(handlers, each.getHandlers());
            }
            handlers.removeIf(Change.class::isInstance);
            return handlers;
        }

        private LogRecord raised(LogRecord event, Level to) {
            Level alias = aliases.computeIfAbsent(
                    List.of(event.getLevel(), to), key -> new Alias(event.getLevel(), to.intValue()));
            LogRecord copy = new LogRecord(alias, event.getMessage());
            copy.setLoggerName(event.getLoggerName());
            copy.setInstant(event.getInstant());
            copy.setParameters(event.getParameters());
            copy.setResourceBundle(event.getResourceBundle());
            copy.setSourceClassName(event.getSourceClassName());
            copy.setSourceMethodName(event.getSourceMethodName());
            copy.setThrown(event.getThrown());
            return copy;
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
