package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.outrigger.log.Log;
import dev.outrigger.log.LogQueue;
import dev.outrigger.testing.Timeouts;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** Captures the events of a logger as lines of text. Waits for the log thread by itself, and can block it. */
public final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    /** False with SLF4J 1.7, which gets them as text behind the message, with quotes. */
    private static final boolean HAS_PAIRS = hasPairs();

    private static final Set<Thread> IN_HOOK = ConcurrentHashMap.newKeySet();

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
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

    void level(Level level) {
        awaitWritten();
        logger.setLevel(level);
        Log.forgetLevels();
    }

    /** Sets a task to run before each line, on the thread that writes the log. */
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
        String text = event.getLevel() + " " + event.getFormattedMessage();
        lines.add(HAS_PAIRS ? text + pairs(event) : text.replace("\"", ""));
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

    public List<String> lines() {
        awaitWritten();
        return List.copyOf(lines);
    }

    @Override
    public void close() {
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
