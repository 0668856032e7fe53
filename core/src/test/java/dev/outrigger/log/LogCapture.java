package dev.outrigger.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.outrigger.testing.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Captures the events of a logger until the end of the test. Waits for the log thread by itself, and can block it. */
public final class LogCapture extends AppenderBase<ILoggingEvent> implements AfterEachCallback {

    /** False with SLF4J 1.7, which gets them as text behind the message, with quotes. */
    private static final boolean HAS_PAIRS = hasPairs();

    private static final Set<Thread> IN_HOOK = ConcurrentHashMap.newKeySet();

    private final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();
    private final Logger logger;
    private volatile Runnable beforeAppend = () -> {};

    private LogCapture(String name) {
        this.logger = (Logger) LoggerFactory.getLogger(name);
    }

    public static LogCapture of(String logger, Level level) {
        LogCapture log = new LogCapture(logger);
        awaitWritten();
        log.setContext(log.logger.getLoggerContext());
        log.start();
        log.logger.setLevel(level);
        log.logger.setAdditive(false);
        log.logger.addAppender(log);
        Log.forgetLevels();
        return log;
    }

    /** Sets an action that runs before each line, on the thread that writes it. */
    public void beforeAppend(Runnable task) {
        awaitWritten();
        beforeAppend = task;
    }

    @Override
    protected void append(ILoggingEvent event) {
        IN_HOOK.add(Thread.currentThread());
        try {
            beforeAppend.run();
        } finally {
            IN_HOOK.remove(Thread.currentThread());
        }
        events.add(event);
    }

    public List<ILoggingEvent> events() {
        awaitWritten();
        return List.copyOf(events);
    }

    /** Returns level, message and key-value pairs of each event. */
    public List<String> lines() {
        return events().stream().map(LogCapture::line).toList();
    }

    private static String line(ILoggingEvent event) {
        String text = event.getLevel() + " " + event.getFormattedMessage();
        return HAS_PAIRS ? text + pairs(event) : text.replace("\"", "");
    }

    private static String pairs(ILoggingEvent event) {
        return event.getKeyValuePairs() == null
                ? ""
                : event.getKeyValuePairs().stream()
                        .map(pair -> " " + pair.key + "=" + pair.value)
                        .collect(Collectors.joining());
    }

    private static boolean hasPairs() {
        try {
            ILoggingEvent.class.getMethod("getKeyValuePairs");
            return true;
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    /** Returns the lines without their key-value pairs, of which {@code member} is the first. */
    public List<String> messages() {
        return lines().stream().map(line -> line.replaceAll(" member=.*", "")).toList();
    }

    public void clear() {
        awaitWritten();
        events.clear();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        awaitWritten();
        logger.detachAppender(this);
        logger.setLevel(null);
        logger.setAdditive(true);
        Log.forgetLevels();
    }

    /** Waits until the log thread has written all events so far, unless the test holds it up. */
    private static void awaitWritten() {
        long deadline = System.nanoTime() + Timeouts.WAIT.toNanos();
        while (!isHeldUp() && !LogQueue.flush(Duration.ofMillis(10))) {
            assertThat(System.nanoTime() - deadline).as("the log is written").isNegative();
        }
    }

    private static boolean isHeldUp() {
        return IN_HOOK.contains(Thread.currentThread())
                || IN_HOOK.stream().anyMatch(thread -> thread.getState().name().endsWith("WAITING"));
    }
}
