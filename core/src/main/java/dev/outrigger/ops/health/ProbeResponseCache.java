package dev.outrigger.ops.health;

import static java.util.Objects.requireNonNull;

import dev.outrigger.health.internal.HealthMonitor;
import dev.outrigger.health.internal.HealthReport;
import dev.outrigger.health.internal.MonitorState;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the responses for the latest report. They are encoded on the thread that publishes the report, and a request
 * reads them with one volatile read. Also detects on the event loop that the monitor has stopped working, and
 * publishes that itself, without a lock.
 */
final class ProbeResponseCache {

    /** After this time the monitor is asked for a heartbeat. */
    private static final long ASK_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** So many ticks must find a request unanswered before the monitor counts as stalled. They always fit into its five seconds. */
    private static final int UNANSWERED_TICKS = 3;

    /** The same after a pause, in which the monitor could not answer: the late tick, and two seconds of fast ones. */
    private static final int UNANSWERED_TICKS_AFTER_PAUSE = 9;

    /** So long a time between two ticks shows a pause of the JVM. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2_250);

    /** Long enough that no busy machine is the cause, since the event loop works all that time. */
    private static final long DEAD_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How old the uptime and the ages of checks in a response may be. */
    private static final long MAX_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private final HealthMonitor monitor;
    private final HealthJson healthJson;
    private final AtomicReference<ProbeResponses> latest;
    private volatile Runnable onChange = () -> {};

    /** Whether a probe has come since the last report. */
    private volatile boolean probed = true;

    /** The responses for a dead monitor. */
    private volatile @Nullable ProbeResponses dead;

    /** Used on the event loop only. */
    private long lastHeartbeat;

    /** The heartbeat of the last report that was seen. Used on the event loop only. */
    private long lastReported;

    /** How long the event loop has run since the monitor last worked. Used on the event loop only. */
    private long silenceNanos;

    /** The ticks since the monitor was asked for a heartbeat in vain. Used on the event loop only. */
    private long unansweredTicks;

    /** Whether the JVM was paused since the monitor last worked. Used on the event loop only. */
    private boolean paused;

    /** By the ordinal of the detail level. Used on the event loop only. */
    private final @Nullable Aged[] aged = new Aged[DetailLevel.values().length];

    /** Responses that were encoded again after their publication. */
    private record Aged(ProbeResponses published, ProbeResponses responses) {}

    ProbeResponseCache(HealthMonitor monitor, HealthJson healthJson) {
        this.monitor = monitor;
        this.healthJson = healthJson;
        this.latest = new AtomicReference<>(ProbeResponses.first(monitor.report(), healthJson));
    }

    /**
     * Subscribes to the reports of the monitor.
     *
     * @param newOnChange runs after each change of the responses, on any thread
     */
    void subscribe(Runnable newOnChange) {
        onChange = newOnChange;
        monitor.addListener(this::onReport);
    }

    /** Encodes what the probes say if the monitor stops for lack of memory, as long as there is some. */
    void prepareForDeadMonitor() {
        dead = ProbeResponses.first(HealthReport.ofDeadMonitor(), healthJson);
    }

    ProbeResponses latest() {
        return requireNonNull(latest.get());
    }

    /** Returns the latest responses, and has those of the next report encoded in advance. */
    ProbeResponses latestForProbe() {
        if (!probed) {
            probed = true;
        }
        return latest();
    }

    /** Returns the latest report with the present uptime and ages. That of a stalled monitor stays as it was. */
    HealthReport currentReport() {
        HealthReport report = latest().report();
        return report.monitor() == MonitorState.RUNNING ? report.at(Duration.ofNanos(monitor.uptimeNanos())) : report;
    }

    /**
     * Returns responses whose uptime and ages are less than a second old. The monitor publishes only changes, so this encodes them
     * again, about once a second, and after a report that was not encoded. Large ones are returned as they are, since the
     * monitor renews them after each tick. Called on the event loop.
     */
    @SuppressWarnings("ReferenceEquality") // Each publication has its own responses.
    ProbeResponses withCurrentTimes(ProbeResponses published, DetailLevel detailLevel) {
        if (published.large()) {
            return published;
        }
        Aged known = aged[detailLevel.ordinal()];
        ProbeResponses responses = known != null && known.published() == published ? known.responses() : published;
        if ((!isOld(responses) && responses.encoded()) || published.report().monitor() != MonitorState.RUNNING) {
            return responses;
        }
        try {
            responses = published.at(Duration.ofNanos(monitor.uptimeNanos()), detailLevel, healthJson);
            aged[detailLevel.ordinal()] = new Aged(published, responses);
        } catch (OutOfMemoryError e) {
            // The verdict is still true.
        }
        return responses;
    }

    private boolean isOld(ProbeResponses responses) {
        return monitor.uptimeNanos() - responses.report().uptime().toNanos() >= MAX_AGE_NANOS;
    }

    /**
     * Watches the monitor. Called on the event loop.
     *
     * @param runNanos how long the event loop has run since the last call; pauses count as 2.25 seconds at most
     * @return whether the monitor was asked for a heartbeat in vain
     */
    boolean tick(long runNanos) {
        ProbeResponses responses = latest();
        HealthReport report = responses.report();
        boolean asked = silenceNanos >= ASK_AFTER_NANOS;
        long heartbeat = monitor.lastHeartbeat();
        // A heartbeat does not count if the latest report could not be encoded.
        boolean works = report.heartbeat() != lastReported
                || (heartbeat != lastHeartbeat
                        && lastReported >= monitor.report().heartbeat());
        lastHeartbeat = heartbeat;
        lastReported = report.heartbeat();
        silenceNanos = works ? Math.min(runNanos, monitor.nanosSinceHeartbeat()) : silenceNanos + runNanos;
        unansweredTicks = asked && !works ? unansweredTicks + 1 : 0;
        paused = !works && (paused || runNanos >= PAUSE_NANOS);
        // Only a new report ends a stall, or renews the times in large responses.
        boolean recovered = works && report.monitor() != MonitorState.RUNNING;
        if (recovered || (responses.large() && isOld(responses))) {
            monitor.requestReport();
        }
        if (recovered || silenceNanos >= ASK_AFTER_NANOS) {
            monitor.requestHeartbeat();
        }
        MonitorState state = monitorState();
        if (state.compareTo(report.monitor()) > 0) {
            replace(previous ->
                    previous.report().heartbeat() == lastReported ? withStoppedMonitor(previous, state) : previous);
        }
        return asked && !works;
    }

    private MonitorState monitorState() {
        if (unansweredTicks < (paused ? UNANSWERED_TICKS_AFTER_PAUSE : UNANSWERED_TICKS)) {
            return MonitorState.RUNNING;
        }
        if (silenceNanos >= DEAD_NANOS) {
            return MonitorState.DEAD;
        }
        return silenceNanos >= STALLED_NANOS ? MonitorState.STALLED : MonitorState.RUNNING;
    }

    private ProbeResponses withStoppedMonitor(ProbeResponses previous, MonitorState state) {
        ProbeResponses prepared = dead;
        if (previous.large() && prepared != null) {
            return previous.withStoppedMonitor(state, prepared);
        }
        try {
            Duration uptime = Duration.ofNanos(monitor.uptimeNanos());
            return previous.next(previous.report().at(uptime).withMonitor(state), healthJson);
        } catch (RuntimeException | Error e) {
            // There may be no memory, which may also be why the monitor has stopped.
            if (prepared == null) {
                throw e;
            }
            return previous.withStoppedMonitor(state, prepared);
        }
    }

    /** A report that another thread than the monitor's has published does not show that the monitor works again. */
    private void onReport(HealthReport report) {
        replace(previous -> {
            boolean sameHeartbeat = report.heartbeat() == previous.report().heartbeat();
            HealthReport next =
                    sameHeartbeat ? report.withMonitor(previous.report().monitor()) : report;
            return probed ? previous.next(next, healthJson) : previous.nextOnRequest(next, healthJson);
        });
        probed = false;
    }

    private void replace(UnaryOperator<ProbeResponses> change) {
        latest.updateAndGet(change);
        onChange.run();
    }
}
