package dev.outrigger.internal.probe;

import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.MonitorState;
import java.util.concurrent.TimeUnit;

/** Detects that the monitor has stopped working, and has the probes show that. Used on the event loop only. */
final class MonitorWatchdog {

    /** After this time the monitor is asked for a heartbeat. */
    private static final long ASK_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The monitor counts as stalled only after this many ticks without the requested heartbeat. They always fit into the five seconds. */
    private static final int UNANSWERED_TICKS = 3;

    /** The number of such ticks after a JVM pause, in which the monitor could not answer: the delayed tick, and two seconds of fast ticks. */
    private static final int UNANSWERED_TICKS_AFTER_PAUSE = 9;

    /** A gap of this length between two ticks means that the JVM was paused. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2_250);

    /** After this time the monitor counts as dead. A busy machine cannot be the cause, since the event loop has run all that time. */
    static final long DEAD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final HealthMonitor monitor;
    private final ProbeResponseCache responses;

    private long lastHeartbeat;

    /** The heartbeat of the last report that was seen. */
    private long lastReported;

    /** How long the event loop has run since the monitor last worked. */
    private long silenceNanos;

    /** The number of ticks for which a request for a heartbeat has been unanswered. */
    private long unansweredTicks;

    /** Whether the JVM was paused since the monitor last worked. */
    private boolean paused;

    MonitorWatchdog(HealthMonitor monitor, ProbeResponseCache responses) {
        this.monitor = monitor;
        this.responses = responses;
    }

    /**
     * Looks whether the monitor still works.
     *
     * @param runNanos how long the event loop has run since the last call; pauses count as 2.25 seconds at most
     * @return whether a request for a heartbeat is still unanswered
     */
    boolean tick(long runNanos) {
        HealthReport report = responses.latest().report();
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
        // Only a new report ends a stall.
        boolean recovered = works && report.monitor() != MonitorState.RUNNING;
        if (recovered) {
            monitor.requestReport();
        }
        if (recovered || silenceNanos >= ASK_AFTER_NANOS) {
            monitor.requestHeartbeat();
        }
        MonitorState state = monitorState();
        if (state.compareTo(report.monitor()) > 0) {
            responses.showStoppedMonitor(state, lastReported);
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
}
