package dev.outrigger.internal.health;

import dev.outrigger.internal.runtime.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Passes health reports to their listeners. Guarded by the lock of the monitor. */
final class ReportPublisher {

    private static final Log LOG = Log.of("outrigger.health");

    private final List<Consumer<HealthReport>> listeners = new ArrayList<>();

    /** Adds a listener, and passes a report to it. Returns whether the listener has taken the report. */
    boolean add(Consumer<HealthReport> listener, HealthReport latest) {
        listeners.add(listener);
        return notify(listener, latest);
    }

    /** Returns whether all listeners have taken the report. */
    boolean publish(HealthReport report) {
        boolean taken = true;
        for (Consumer<HealthReport> listener : listeners) {
            taken &= notify(listener, report);
        }
        return taken;
    }

    private static boolean notify(Consumer<HealthReport> listener, HealthReport report) {
        try {
            listener.accept(report);
            return true;
        } catch (RuntimeException | Error failure) {
            LOG.error(
                    "A listener of health reports failed, so an answer may be out of date until the next report.",
                    failure);
            return false;
        }
    }
}
