package dev.outrigger.internal.runtime;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/**
 * The levels of the library that writes the host's log. Each implementation is the only class that names its library, and is loaded only if
 * SLF4J is bound to that library. Any call may block, so none is for an event loop.
 */
public interface LogBackend {

    /** The name of the root logger, whatever the backend calls it. */
    String ROOT = "ROOT";

    /**
     * A logger with its levels, which are kept in lower case.
     *
     * @param configured null if the logger inherits its level
     */
    record Levels(String logger, @Nullable String configured, String effective) {

        /** Converts the levels to lower case. */
        public Levels {
            configured = configured == null ? null : configured.toLowerCase(Locale.ROOT);
            effective = effective.toLowerCase(Locale.ROOT);
        }
    }

    /** A level that was set in place of the host's. */
    interface TemporaryLevel {

        /** Returns false once the host has set another level, or has loaded its configuration again. */
        boolean isInForce();

        /** Gives the logger its earlier level if this one is still in force, and releases all that it holds. */
        void undo();
    }

    /**
     * Returns the backend that SLF4J is bound to, if it is one of ours. That a library is on the class path does not show that it writes the
     * log.
     *
     * @throws LinkageError if a part of the backend is missing, or this module cannot read it
     */
    @SuppressWarnings("LockOnNonEnclosingClassLiteral")
    static Optional<LogBackend> bound() {
        ILoggerFactory factory;
        synchronized (LoggerFactory.class) { // While another thread initialises slf4j, it gives out a substitute.
            factory = LoggerFactory.getILoggerFactory();
        }
        return switch (factory.getClass().getName()) {
            case "ch.qos.logback.classic.LoggerContext" -> Optional.of(new LogbackBackend(factory));
            case "org.apache.logging.slf4j.Log4jLoggerFactory" -> Log4jBackend.current();
            case "org.slf4j.jul.JDK14LoggerFactory", "org.slf4j.impl.JDK14LoggerFactory" ->
                Optional.of(new JulBackend());
            default -> Optional.empty();
        };
    }

    /** Returns {@code logback}, {@code log4j2} or {@code jul}. */
    String name();

    /** Returns the loggers that are in use or configured, in any order. */
    List<Levels> loggers();

    /** Sets the level of a logger, which need not exist yet. */
    TemporaryLevel set(String logger, LogLevel level);

    /** Gives a logger the level that it has now as its own, so that a change above it does not reach it. */
    TemporaryLevel pin(String logger);
}
