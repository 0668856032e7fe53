package dev.outrigger.backup.internal.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.outrigger.log.LogQueue;
import dev.outrigger.testing.Timeouts;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Captures what the task queue logs during a test. */
public final class TaskLog extends AppenderBase<ILoggingEvent> implements BeforeEachCallback, AfterEachCallback {

    private final Logger logger = (Logger) LoggerFactory.getLogger("outrigger.task");
    private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();
    private final Level level;

    public TaskLog(Level level) {
        this.level = level;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        start();
        logger.setLevel(level);
        logger.addAppender(this);
        awaitWritten();
        events.clear();
    }

    @Override
    protected void append(ILoggingEvent event) {
        events.add(event);
    }

    public List<ILoggingEvent> events() {
        awaitWritten();
        return List.copyOf(events);
    }

    /** Returns level, message and key-value pairs of each event, the same with SLF4J 1.7 and 2. */
    public List<String> lines() {
        return events().stream().map(TaskLog::line).toList();
    }

    private static String line(ILoggingEvent event) {
        StringBuilder text = new StringBuilder(event.getLevel() + " " + event.getFormattedMessage());
        try {
            if (event.getKeyValuePairs() != null) {
                for (var pair : event.getKeyValuePairs()) {
                    text.append(' ').append(pair.key).append('=').append(pair.value);
                }
            }
            return text.toString();
        } catch (NoSuchMethodError e) { // SLF4J 1.7 gets them as text behind the message, with quotes.
            return text.toString().replace("\"", "");
        }
    }

    private void awaitWritten() {
        assertThat(LogQueue.flush(Timeouts.WAIT)).as("the log is written").isTrue();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        logger.detachAppender(this);
        logger.setLevel(null);
    }
}
