package dev.outrigger.internal.runtime;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.config.Property;

/** The levels of Log4j 2. They belong to the entries of its configuration, which a reload replaces as a whole. */
final class Log4jBackend implements LogBackend {

    private final LoggerContext context;

    Log4jBackend(LoggerContext context) {
        this.context = context;
    }

    /** Returns nothing if the API of Log4j hands its events to another library than Log4j Core. */
    static Optional<LogBackend> current() {
        return LogManager.getContext(false) instanceof LoggerContext context
                ? Optional.of(new Log4jBackend(context))
                : Optional.empty();
    }

    @Override
    public String name() {
        return "log4j2";
    }

    @Override
    public List<Levels> loggers() {
        Configuration configuration = context.getConfiguration();
        Set<String> names = new HashSet<>(configuration.getLoggers().keySet());
        names.add(LogManager.ROOT_LOGGER_NAME);
        context.getLoggers().forEach(logger -> names.add(logger.getName()));
        return names.stream()
                .map(name -> {
                    LoggerConfig nearest = configuration.getLoggerConfig(name);
                    return new Levels(
                            name.isEmpty() ? ROOT : name,
                            nearest.getName().equals(name) ? Objects.toString(nearest.getExplicitLevel(), null) : null,
                            nearest.getLevel().name());
                })
                .toList();
    }

    @Override
    public TemporaryLevel set(String logger, LogLevel level) {
        return set(logger.equals(ROOT) ? LogManager.ROOT_LOGGER_NAME : logger, Level.valueOf(level.name()));
    }

    @Override
    public TemporaryLevel pin(String logger) {
        return set(logger, context.getConfiguration().getLoggerConfig(logger).getLevel());
    }

    private TemporaryLevel set(String name, Level level) {
        Configuration configuration = context.getConfiguration();
        LoggerConfig nearest = configuration.getLoggerConfig(name);
        boolean exists = nearest.getName().equals(name);
        LoggerConfig entry = exists ? nearest : new Child(name, level, nearest, configuration);
        Level before = entry.getExplicitLevel();
        entry.setLevel(level);
        if (!exists) {
            configuration.addLogger(name, entry);
        }
        context.updateLoggers();
        return new TemporaryLevel() {
            @Override
            public boolean isInForce() {
                return entry.equals(context.getConfiguration().getLoggerConfig(name))
                        && level.equals(entry.getExplicitLevel());
            }

            @Override
            public void undo() {
                if (!isInForce()) {
                    return;
                }
                if (exists) {
                    entry.setLevel(before);
                } else {
                    configuration.removeLogger(name);
                }
                context.updateLoggers();
            }
        };
    }

    /** An entry that differs from its parent only in the level. Log4j takes the properties of an event from the nearest entry alone. */
    private static final class Child extends LoggerConfig {

        Child(String name, Level level, LoggerConfig parent, Configuration configuration) {
            super(name, List.of(), null, level, true, propertiesOf(parent), configuration, parent.isIncludeLocation());
        }

        private static Property[] propertiesOf(LoggerConfig parent) {
            List<Property> properties = parent.getPropertyList();
            return properties == null ? new Property[0] : properties.toArray(Property[]::new);
        }
    }
}
