package dev.outrigger.health.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The pauses of one node. A pause is a time in which a job of the library holds or awaits a write lock of the host, or has closed a table.
 * Pauses may overlap.
 *
 * <p>Jobs record them here, and the monitor reads them when a check fails, so a pause by itself publishes nothing. Safe for use by any thread.
 */
public final class JobPauses {

    // Guarded by this.
    private final List<Pause> open = new ArrayList<>();
    private @Nullable Pause newestEnded;
    private long endCount;
    private LongSupplier clock = () -> 0;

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
    }

    /** One pause. */
    public final class Pause {

        final Job job;

        /** Elapsed time. */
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

    /** Sets the clock of a monitor. Jobs may run before there is one, and their pauses count from now. */
    synchronized void useClock(LongSupplier elapsedNanos) {
        clock = elapsedNanos;
        for (Pause pause : open) {
            pause.beganAt = clock.getAsLong();
        }
        newestEnded = null;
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
