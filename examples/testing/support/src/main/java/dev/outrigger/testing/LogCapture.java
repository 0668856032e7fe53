package dev.outrigger.testing;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;
import org.slf4j.LoggerFactory;

/**
 * Captures the events of a logger until it is closed, or until the end of the test that registers it as an extension.
 *
 * <p>The library writes its log on a thread of its own. A capture waits for that thread before it answers, and a test can block the thread
 * with {@link #beforeAppend}.
 */
public final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable, AfterEachCallback {

    /** Whether events have key-value pairs. SLF4J 1.7 gets the pairs as text behind the message, with quotes. */
    private static final boolean HAS_PAIRS = hasPairs();

    private static final Set<Thread> IN_HOOK = ConcurrentHashMap.newKeySet();

    private final Queue<ILoggingEvent> events = new ConcurrentLinkedQueue<>();
    private final Logger logger;
    private final @Nullable Level levelBefore;
    private volatile Runnable beforeAppend = () -> {};

    private LogCapture(String name) {
        this.logger = (Logger) LoggerFactory.getLogger(name);
        this.levelBefore = logger.getLevel();
    }

    /** Captures the root logger at all levels. */
    public static LogCapture ofRoot() {
        return of(Logger.ROOT_LOGGER_NAME, Level.TRACE);
    }

    /** Captures a logger and those below it. Their events no longer reach the loggers above. */
    public static LogCapture of(String logger, Level level) {
        awaitWritten(); // First, because SLF4J gives out substitutes while the log thread initializes it.
        LogCapture log = new LogCapture(logger);
        log.setContext(log.logger.getLoggerContext());
        log.start();
        log.logger.setLevel(level);
        log.logger.setAdditive(false);
        log.logger.addAppender(log);
        forgetLevels();
        return log;
    }

    /** Changes the level of the captured logger. */
    public void level(Level level) {
        awaitWritten();
        logger.setLevel(level);
        forgetLevels();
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
        event.prepareForDeferredProcessing(); // Otherwise the event would name the thread that reads it.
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

    /** Returns everything that a log file could show of the events, including their exceptions. */
    public String text() {
        PatternLayout layout = new PatternLayout();
        layout.setContext(getContext());
        layout.setPattern("%level %logger %thread %msg %kvp %mdc %ex{full}%n");
        layout.start();
        return events().stream().map(layout::doLayout).collect(Collectors.joining());
    }

    public void clear() {
        awaitWritten();
        events.clear();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close();
    }

    @Override
    public void close() {
        awaitWritten();
        logger.detachAppender(this);
        logger.setLevel(levelBefore);
        logger.setAdditive(true);
        forgetLevels();
    }

    /** Waits until the log thread has written all events so far, unless the test holds it up. */
    private static void awaitWritten() {
        long deadline = System.nanoTime() + Timeouts.WAIT.toNanos();
        while (!isHeldUp() && !flush(Duration.ofMillis(10))) {
            assertThat(System.nanoTime() - deadline).as("the log is written").isNegative();
        }
    }

    private static boolean isHeldUp() {
        return IN_HOOK.contains(Thread.currentThread())
                || IN_HOOK.stream().anyMatch(thread -> thread.getState().name().endsWith("WAITING"));
    }

    private static boolean flush(Duration timeout) {
        return Boolean.TRUE.equals(
                ReflectionSupport.invokeMethod(methodOfCore("LogQueue", "flush", Duration.class), null, timeout));
    }

    /** The library caches the levels of its loggers. */
    private static void forgetLevels() {
        ReflectionSupport.invokeMethod(methodOfCore("Log", "forgetLevels"), null);
    }

    /** Finds a public method by its name. This module cannot depend on core, because the tests of core depend on it. */
    private static Method methodOfCore(String type, String name, Class<?>... parameters) {
        try {
            return Class.forName("dev.outrigger.internal.runtime." + type).getMethod(name, parameters);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("LogCapture needs " + type + "." + name + " of outrigger-core", e);
        }
    }
}
