package dev.outrigger.internal.probe;

import static java.util.Objects.requireNonNull;

import dev.outrigger.internal.health.HealthMonitor;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.health.MonitorState;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the responses for the latest report. A new verdict is encoded on the thread that publishes it. New results and
 * ages with the same verdict are encoded for the probes that ask for them. After any probe, {@code /ready} is encoded
 * with the next report, which shows that the node still has memory. If the {@link MonitorWatchdog} finds that the monitor has
 * stopped working, the responses show that too.
 *
 * <p>If no memory is left, a probe gets the last body that was encoded for its route. Its verdict is current, but its
 * details may be old. A large report is encoded when it is published, and again after each tick, so its times may be a
 * few seconds old.
 */
final class ProbeResponseCache {

    private final HealthMonitor monitor;
    private final HealthJson healthJson;
    private final AtomicReference<ProbeResponses> latest;
    private final Runnable onChange;

    /** The detail level of the first probe since the last report; null if none has come. */
    private volatile @Nullable DetailLevel probed;

    /** The responses for a dead monitor. */
    private volatile @Nullable ProbeResponses dead;

    /** @param onChange runs after each change of the responses, on any thread */
    ProbeResponseCache(HealthMonitor monitor, HealthJson healthJson, Runnable onChange) {
        this.monitor = monitor;
        this.healthJson = healthJson;
        this.onChange = onChange;
        this.latest = new AtomicReference<>(ProbeResponses.first(monitor.report(), healthJson));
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

    /** Asks for a report if the times in large responses are old, since only a new report renews them. Called on the event loop. */
    void tick() {
        ProbeResponses responses = latest();
        long ageNanos = monitor.uptimeNanos() - responses.report().uptime().toNanos();
        if (responses.large() && ageNanos >= DetailLevelResponses.MAX_AGE_NANOS) {
            monitor.requestReport();
        }
    }

    /** Shows that the monitor has stopped after the report with this heartbeat, unless it has published another one since. Takes no lock. */
    void showStoppedMonitor(MonitorState state, long heartbeat) {
        replace(previous ->
                previous.report().heartbeat() == heartbeat ? withStoppedMonitor(previous, state) : previous);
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
    void onReport(HealthReport report) {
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
