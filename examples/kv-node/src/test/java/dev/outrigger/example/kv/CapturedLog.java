package dev.outrigger.example.kv;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.outrigger.log.Log;
import dev.outrigger.log.LogQueue;
import dev.outrigger.testing.Timeouts;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** Captures all log events while it is open, with level, key-value pairs and exceptions. */
final class CapturedLog implements AutoCloseable {

    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private final Level before = root.getLevel();
    private final PatternLayout layout = new PatternLayout();
    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(layout.doLayout(event));
        }
    };

    CapturedLog() {
        layout.setContext(root.getLoggerContext());
        layout.setPattern("%level %logger %thread %msg %kvp %mdc %ex{full}%n");
        layout.start();
        appender.setContext(root.getLoggerContext());
        appender.start();
        root.addAppender(appender);
        root.setLevel(Level.TRACE);
        Log.forgetLevels();
    }

    String text() {
        LogQueue.flush(Timeouts.WAIT);
        return String.join("", lines);
    }

    @Override
    public void close() {
        LogQueue.flush(Timeouts.WAIT);
        root.setLevel(before);
        root.detachAppender(appender);
        appender.stop();
    }
}
