package dev.outrigger.internal.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The pauses of one node. A pause is a time in which a job of the library holds or awaits a write lock of the host, or has closed a table.
 * Pauses may overlap.
 *
 * <p>Jobs record them here, and the monitor reads them when a check fails, so a pause by itself publishes nothing. A job that closes a
 * table also {@linkplain #pauseCalls pauses the calls} of the host. Safe for use by any thread.
 */
public final class JobPauses {

    // Guarded by this.
    private final List<Pause> open = new ArrayList<>();
    private @Nullable Pause newestEnded;
    private long endCount;
    private LongSupplier clock = () -> 0;
    private @Nullable HostCalls calls;
    private boolean stopped;

    /** The pauses of calls that have begun before there was a monitor. */
    private final List<HostCalls.Pause> early = new ArrayList<>();

    /**
     * What pauses the host. Anybody who may call a probe can read it.
     *
     * @param kind such as {@code backup job}
     */
    public record Job(String kind, String id) {

        /** Returns the job as messages name it. */
        public String label() {
            return kind + " " + id;
        }

        /** Returns the reason that a node gives which is not ready for the sake of this job. */
        String reasonCode() {
            return "pause:" + id;
        }
    }

    /** One pause. */
    public final class Pause {

        final Job job;

        /** The {@linkplain JobPauses#now time} of the beginning. */
        volatile long beganAt;

        private Pause(Job job, long beganAt) {
            this.job = job;
            this.beganAt = beganAt;
        }

        /** Ends the pause. A second call does nothing. */
        public void end() {
            synchronized (JobPauses.this) {
                if (open.remove(this)) {
                    if (newestEnded == null || beganAt - newestEnded.beganAt >= 0) {
                        newestEnded = this;
                    }
                    endCount++;
                }
            }
        }
    }

    /** Begins a pause, which the caller ends. */
    public synchronized Pause begin(Job job) {
        Pause pause = new Pause(job, clock.getAsLong());
        open.add(pause);
        return pause;
    }

    /** Begins a pause of the calls of the host, which the caller ends. */
    public synchronized HostCalls.Pause pauseCalls(Job job, HostCalls.Scope scope) {
        HostCalls.Pause pause = new HostCalls.Pause(scope, Optional.of(job));
        if (calls == null) {
            early.removeIf(HostCalls.Pause::hasEnded);
            early.add(pause);
        } else {
            calls.begin(pause);
        }
        return pause;
    }

    /** Records that the node no longer waits for its jobs. The host may stop its engine now, so a job that still runs must leave it alone. */
    public synchronized void stop() {
        stopped = true;
    }

    public synchronized boolean isStopped() {
        return stopped;
    }

    /**
     * Lets the pauses take effect in a monitor. Jobs may run before there is one: their pauses count from now, and a table may be closed already.
     *
     * @param ofMonitor the calls that jobs pause
     */
    synchronized void attach(LongSupplier nanos, HostCalls ofMonitor) {
        clock = nanos;
        for (Pause pause : open) {
            pause.beganAt = clock.getAsLong();
        }
        newestEnded = null;
        calls = ofMonitor;
        early.forEach(ofMonitor::begin);
        early.clear();
    }

    /** Returns the time by which pauses excuse a check. It stands still while the engine is closed and not called. */
    synchronized long now() {
        return clock.getAsLong();
    }

    /** Returns the pause that began last among those that have not ended. */
    synchronized @Nullable Pause newestOpen() {
        return open.isEmpty() ? null : open.get(open.size() - 1);
    }

    /** Returns the pause that began last among those that have ended. An older one may be past the limit of the grace. */
    synchronized @Nullable Pause newestEnded() {
        return newestEnded;
    }

    /** Returns how many pauses have ended. */
    synchronized long endCount() {
        return endCount;
    }
}
