package dev.outrigger.agent;

import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LoggingEventAware;

/** Writes one line for each event. slf4j-simple would add stack traces, and repeat each message as key-value pairs. */
final class StandardErrorLogger extends LegacyAbstractLogger implements LoggingEventAware {

    private static final long serialVersionUID = 1L;

    /** The stream from before the host started. The host may replace it by one that calls its own log. */
    private static final PrintStream OUT = System.err;

    StandardErrorLogger(String name) {
        this.name = name;
    }

    @Override
    public boolean isTraceEnabled() {
        return false;
    }

    @Override
    public boolean isDebugEnabled() {
        return false;
    }

    @Override
    public boolean isInfoEnabled() {
        return name.startsWith("outrigger.");
    }

    @Override
    public boolean isWarnEnabled() {
        return true;
    }

    @Override
    public boolean isErrorEnabled() {
        return true;
    }

    @Override
    public void log(LoggingEvent event) {
        handleNormalizedLoggingCall(
                event.getLevel(), null, event.getMessage(), event.getArgumentArray(), event.getThrowable());
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String format,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        String message =
                MessageFormatter.basicArrayFormat(format, arguments) + (cause == null ? "" : " [" + cause + "]");
        OUT.println(Launcher.PREFIX + Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + level + " " + message);
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return StandardErrorLogger.class.getName();
    }
}
