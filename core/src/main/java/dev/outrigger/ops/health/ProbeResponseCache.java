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
 * Holds the responses for the latest report. A new verdict is encoded on the thread that publishes it. New results and
 * ages with the same verdict are encoded for the probes that ask for them. After any probe, {@code /ready} is encoded
 * with the next report, which shows that the node still has memory. Also detects on the event loop that the monitor has
 * stopped working, and publishes that itself, without a lock.
 *
 * <p>If no memory is left, a probe gets the last body that was encoded for its route. Its verdict is current, but its
 * details may be old. A large report is encoded when it is published, and again after each tick, so its times may be a
 * few seconds old.
 */
final class ProbeResponseCache {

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
    private final HealthJson healthJson;
    private final AtomicReference<ProbeResponses> latest;
    private volatile Runnable onChange = () -> {};

    /** The detail level of the first probe since the last report; null if none has come. */
    private volatile @Nullable DetailLevel probed;

    /** The responses for a dead monitor. */
    private volatile @Nullable ProbeResponses dead;

    /** Used on the event loop only. */
    private long lastHeartbeat;

    /** The heartbeat of the last report that was seen. Used on the event loop only. */
    private long lastReported;

    /** How long the event loop has run since the monitor last worked. Used on the event loop only. */
    private long silenceNanos;

    /** The number of ticks for which a request for a heartbeat has been unanswered. Used on the event loop only. */
    private long unansweredTicks;

    /** Whether the JVM was paused since the monitor last worked. Used on the event loop only. */
    private boolean paused;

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

    /** Encodes the responses for a dead monitor in advance, because the monitor may stop when no memory is left to encode them. */
    void prepareForDeadMonitor() {
        dead = ProbeResponses.first(HealthReport.ofDeadMonitor(), healthJson);
    }

    ProbeResponses latest() {
        return requireNonNull(latest.get());
    }

    /** Returns the latest responses. Also records the probe, so that {@code /ready} is encoded as soon as the next report is published. */
    ProbeResponses latestForProbe(DetailLevel detailLevel) {
        if (probed == null) {
            probed = detailLevel;
        }
        return latest();
    }

    /** Returns the latest report with the present uptime and ages. The report of a stalled monitor is returned unchanged. */
    HealthReport currentReport() {
        HealthReport report = latest().report();
        return report.monitor() == MonitorState.RUNNING ? report.at(Duration.ofNanos(monitor.uptimeNanos())) : report;
    }

    /**
     * Returns responses that answer a query with the latest results, and with times that are less than a second old. Large ones are
     * returned as they are, since the monitor renews them after each tick. Called on the event loop.
     */
    ProbeResponses renewed(ProbeResponses published, Probe probe, ProbeQuery query) {
        if (!probe.showsTimes(published)
                || published.large()
                || published.report().monitor() != MonitorState.RUNNING) {
            return published;
        }
        try {
            long uptimeNanos = monitor.uptimeNanos();
            return probe.renew(published, query, uptimeNanos) ? published : published.at(Duration.ofNanos(uptimeNanos));
        } catch (OutOfMemoryError e) {
            return published; // The verdict is still true.
        }
    }

    private boolean isOld(ProbeResponses responses) {
        return monitor.uptimeNanos() - responses.report().uptime().toNanos() >= DetailLevelResponses.MAX_AGE_NANOS;
    }

    /**
     * Watches the monitor. Called on the event loop.
     *
     * @param runNanos how long the event loop has run since the last call; pauses count as 2.25 seconds at most
     * @return whether a request for a heartbeat is still unanswered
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

    /** Publishes a report. A stalled monitor stays stalled if another thread has made the report, which then has no new heartbeat. */
    private void onReport(HealthReport report) {
        replace(previous -> {
            boolean sameHeartbeat = report.heartbeat() == previous.report().heartbeat();
            HealthReport next =
                    sameHeartbeat ? report.withMonitor(previous.report().monitor()) : report;
            ProbeResponses responses = previous.nextOnRequest(next, healthJson);
            DetailLevel detailLevel = probed;
            if (detailLevel != null) {
                // Without the memory for a response the publication fails, and the node soon gets no traffic.
                responses.at(detailLevel).renewReady(next, next.uptime().toNanos());
            }
            return responses;
        });
        probed = null;
    }

    private void replace(UnaryOperator<ProbeResponses> change) {
        latest.updateAndGet(change);
        onChange.run();
    }
}
