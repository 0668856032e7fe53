package dev.outrigger.internal.probe;

import dev.outrigger.health.HealthVerdict;
import dev.outrigger.internal.health.HealthReport;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.internal.runtime.RepeatingThread;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the verdict to a listener of the host: at once, after each change, every second, and a last time when it closes. The
 * listener has a thread of its own. If it is slow, it misses verdicts, but never the latest.
 *
 * <p>Safe for use by any thread.
 */
public final class VerdictNotifier implements AutoCloseable {

    private static final Log LOG = Log.of("outrigger.health");
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration LOG_TIMEOUT = Duration.ofMillis(250);

    private final Supplier<HealthReport> latest;
    private final Consumer<? super HealthVerdict> listener;
    private final RepeatingThread thread =
            new RepeatingThread("outrigger-verdict", LOG, INTERVAL, this::notifyListener);

    /** The verdict that was passed last. Written by the thread. */
    private volatile @Nullable HealthVerdict known;

    /** Used by the thread only. */
    private boolean hasFailed;

    /**
     * @param latest returns the report that the probes show
     */
    public VerdictNotifier(Supplier<HealthReport> latest, Consumer<? super HealthVerdict> listener) {
        this.latest = latest;
        this.listener = listener;
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    /** Must be called after each new report. Returns at once. */
    public void onReport() {
        if (!latest.get().verdict().equals(known)) {
            thread.wake();
        }
    }

    /** Waits up to a second for the listener to receive the last verdict. */
    @Override
    public void close() {
        thread.stopAfterLastRun(CLOSE_TIMEOUT);
    }

    private long notifyListener() {
        try {
            known = null; // So that a report which comes after the next line wakes this thread in any case.
            HealthVerdict verdict = latest.get().verdict();
            known = verdict;
            if (!verdict.isLive()) {
                LogQueue.flush(LOG_TIMEOUT); // The listener may end the process before the log says why.
            }
            listener.accept(verdict);
        } catch (RuntimeException | Error e) {
            if (!hasFailed) {
                hasFailed = true;
                LOG.error(
                        "The host's listener for health changes failed. It is called again, and further failures are not"
                                + " logged. Report this error to the developers of the host.",
                        e);
            }
        }
        return INTERVAL.toNanos();
    }
}
