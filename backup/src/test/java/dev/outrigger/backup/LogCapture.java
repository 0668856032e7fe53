package dev.outrigger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.outrigger.log.LogQueue;
import dev.outrigger.testing.Timeouts;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.LoggerFactory;

/** Captures the events of {@code outrigger.backup} until it is closed. Waits for the log thread by itself. */
public final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    private final Logger logger;
    private final Level before;
    private final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();

    private LogCapture(String name) {
        logger = (Logger) LoggerFactory.getLogger(name);
        before = logger.getLevel();
    }

    public static LogCapture at(Level level) {
        return of("outrigger.backup", level);
    }

    /** Captures another logger instead. */
    public static LogCapture of(String name, Level level) {
        awaitWritten();
        LogCapture log = new LogCapture(name);
        log.start();
        log.logger.setLevel(level);
        log.logger.addAppender(log);
        return log;
    }

    @Override
    protected void append(ILoggingEvent event) {
        events.add(event);
    }

    public List<ILoggingEvent> events() {
        awaitWritten();
        return List.copyOf(events);
    }

    @Override
    public void close() {
        awaitWritten();
        logger.detachAppender(this);
        logger.setLevel(before);
    }

    private static void awaitWritten() {
        assertThat(LogQueue.flush(Timeouts.WAIT)).as("the log is written").isTrue();
    }
}
