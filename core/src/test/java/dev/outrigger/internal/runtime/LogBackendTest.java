package dev.outrigger.internal.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.outrigger.internal.runtime.LogBackend.Levels;
import dev.outrigger.internal.runtime.LogBackend.TemporaryLevel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.config.builder.api.ConfigurationBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Each real backend keeps the same contract. */
final class LogBackendTest {

    abstract static class Contract {

        final List<String> written = new ArrayList<>();

        abstract LogBackend backend();

        /** Loads a configuration in which the root is at INFO, and {@code acme.db} at this level. */
        abstract void configure(LogLevel level) throws IOException;

        /** Sets the level of {@code acme.db} to ERROR, as code of the host does. */
        abstract void setErrorInCode();

        abstract void debug(String logger, String message);

        @BeforeEach
        void configureWarn() throws IOException {
            configure(LogLevel.WARN);
        }

        @Test
        void aLevelReachesTheOutputOfTheLoggersThatInheritItUntilItIsUndone() {
            debug("acme.web.Server", "before");
            TemporaryLevel change = backend().set("acme", LogLevel.DEBUG);
            debug("acme.web.Server", "during");
            debug("acme.db.Pool", "has a level of its own");
            debug("other", "is elsewhere");
            assertThat(change.isInForce()).isTrue();
            assertThat(backend().loggers()).contains(new Levels("acme", "debug", "debug"));

            change.undo();
            debug("acme.web.Server", "after");

            assertThat(written).containsExactly("during");
            assertThat(backend().loggers()).doesNotContain(new Levels("acme", "info", "info"));
        }

        @Test
        void twoLevelsAboveALoggerWriteItsEventOnce() {
            TemporaryLevel root = backend().set(LogBackend.ROOT, LogLevel.TRACE);
            TemporaryLevel web = backend().set("acme.web", LogLevel.DEBUG);
            debug("acme.web.Server", "once");
            root.undo();
            web.undo();

            assertThat(written).containsExactly("once");
            assertThat(backend().loggers()).contains(new Levels("ROOT", "info", "info"));
        }

        @Test
        void aConfiguredLoggerGetsItsLevelBack() {
            backend().set("acme.db", LogLevel.OFF).undo();

            assertThat(backend().loggers()).contains(new Levels("acme.db", "warn", "warn"));
        }

        @Test
        void aChangeAboveAPinnedLoggerDoesNotReachIt() {
            TemporaryLevel pin = backend().pin("acme.audit");
            TemporaryLevel root = backend().set(LogBackend.ROOT, LogLevel.DEBUG);
            debug("acme.audit", "pinned");
            pin.undo();
            debug("acme.audit", "released");
            root.undo();

            assertThat(written).containsExactly("released");
        }

        @Test
        void theUndoKeepsALevelThatTheHostHasSet() {
            TemporaryLevel change = backend().set("acme.db", LogLevel.DEBUG);
            setErrorInCode();

            assertThat(change.isInForce()).isFalse();
            change.undo();
            assertThat(backend().loggers()).contains(new Levels("acme.db", "error", "error"));
        }

        @Test
        void theUndoKeepsAReloadedConfigurationThatHasTheSameLevel() throws IOException {
            TemporaryLevel change = backend().set("acme.db", LogLevel.DEBUG);
            configure(LogLevel.DEBUG);

            assertThat(change.isInForce()).isFalse();
            change.undo();
            assertThat(backend().loggers()).contains(new Levels("acme.db", "debug", "debug"));
        }
    }

    @Nested
    final class Logback extends Contract {

        private final ch.qos.logback.classic.LoggerContext context = new ch.qos.logback.classic.LoggerContext();

        @Test
        void aListenerThatThrowsLeavesNoLevelBehind() {
            context.addListener(new LevelChangePropagator() {
                @Override
                public void onLevelChange(ch.qos.logback.classic.Logger logger, ch.qos.logback.classic.Level level) {
                    throw new IllegalStateException("listener");
                }
            });

            assertThatThrownBy(() -> backend().set("acme.db", LogLevel.TRACE)).hasMessage("listener");
            assertThat(backend().loggers()).contains(new Levels("acme.db", "warn", "warn"));
        }

        @Override
        LogBackend backend() {
            return new LogbackBackend(context);
        }

        @Override
        void configure(LogLevel level) {
            context.reset();
            AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
                @Override
                protected void append(ILoggingEvent event) {
                    written.add(event.getMessage());
                }
            };
            appender.start();
            context.getLogger("ROOT").addAppender(appender);
            context.getLogger("ROOT").setLevel(ch.qos.logback.classic.Level.INFO);
            context.getLogger("acme.db").setLevel(ch.qos.logback.classic.Level.toLevel(level.name()));
        }

        @Override
        void setErrorInCode() {
            context.getLogger("acme.db").setLevel(ch.qos.logback.classic.Level.ERROR);
        }

        @Override
        void debug(String logger, String message) {
            context.getLogger(logger).debug(message);
        }
    }

    @Nested
    final class Log4j extends Contract {

        private final LoggerContext context = new LoggerContext("test");

        @AfterEach
        void stop() {
            context.stop();
        }

        @Override
        LogBackend backend() {
            return new Log4jBackend(context);
        }

        @Override
        void configure(LogLevel level) {
            var builder = ConfigurationBuilderFactory.newConfigurationBuilder().setShutdownHook("disable");
            Configuration configuration = builder.add(builder.newRootLogger("INFO")
                            .addComponent(builder.newComponent("Property")
                                    .addAttribute("name", "zone")
                                    .addAttribute("value", "a")))
                    .add(builder.newLogger("acme.db", level.name()))
                    .build(false);
            context.start(configuration);
            AbstractAppender appender = new AbstractAppender("list", null, null, false, Property.EMPTY_ARRAY) {
                @Override
                public void append(LogEvent event) {
                    assertThat(event.getContextData().toMap()).containsEntry("zone", "a");
                    written.add(event.getMessage().getFormattedMessage());
                }
            };
            appender.start();
            configuration.getRootLogger().addAppender(appender, null, null);
        }

        @Override
        void setErrorInCode() {
            context.getConfiguration().getLoggerConfig("acme.db").setLevel(org.apache.logging.log4j.Level.ERROR);
            context.updateLoggers();
        }

        @Override
        void debug(String logger, String message) {
            context.getLogger(logger).debug(message);
        }
    }

    /** The handler is at INFO, as that of the console is by default. */
    @Nested
    final class Jul extends Contract {

        private final Logger database = Logger.getLogger("acme.db");
        private final List<String> levels = new ArrayList<>();

        @AfterEach
        void restore() throws IOException {
            LogManager.getLogManager().readConfiguration();
        }

        @Test
        void aLevelOutlivesAGarbageCollectionAndItsEventsKeepTheirName() {
            TemporaryLevel change = backend().set("acme.unused", LogLevel.DEBUG);
            System.gc();
            debug("acme.unused.Later", "kept");
            change.undo();

            assertThat(levels).containsExactly("FINE");
        }

        @Test
        void aHandlerThatAcceptsTheEventIsTheOnlyOneThatGetsIt() {
            database.addHandler(handler(Level.ALL));
            TemporaryLevel change = backend().set("acme.db", LogLevel.DEBUG);
            debug("acme.db", "once");
            change.undo();

            assertThat(written).containsExactly("once");
            assertThat(database.getHandlers()).hasSize(1);
        }

        @Override
        LogBackend backend() {
            return new JulBackend();
        }

        @Override
        void configure(LogLevel level) throws IOException {
            String file = ".level=INFO\nacme.db.level=" + (level == LogLevel.DEBUG ? "FINE" : "WARNING");
            LogManager.getLogManager().readConfiguration(new ByteArrayInputStream(file.getBytes(UTF_8)));
            Logger.getLogger("").addHandler(handler(Level.INFO));
        }

        private Handler handler(Level level) {
            Handler handler = new Handler() {
                @Override
                public void publish(LogRecord event) {
                    if (isLoggable(event)) {
                        written.add(event.getMessage());
                        levels.add(event.getLevel().getName());
                    }
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };
            handler.setLevel(level);
            return handler;
        }

        @Override
        void setErrorInCode() {
            database.setLevel(Level.SEVERE);
        }

        @Override
        void debug(String logger, String message) {
            Logger.getLogger(logger).fine(message);
        }
    }
}
