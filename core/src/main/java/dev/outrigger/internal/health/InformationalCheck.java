package dev.outrigger.internal.health;

/** A check that runs in the background and affects no verdict. Safe for use by any thread. */
public final class InformationalCheck implements AutoCloseable {

    private final HealthMonitor monitor;
    private final ScheduledCheck check;

    InformationalCheck(HealthMonitor monitor, ScheduledCheck check) {
        this.monitor = monitor;
        this.check = check;
    }

    /** Returns the current report of the check. Waits for the monitor's lock, so never call it on an event loop. */
    public CheckReport report() {
        return monitor.reportOf(check);
    }

    /** Stops the check: no new call starts, and a running call is left to finish. */
    @Override
    public void close() {
        monitor.stopBackgroundCheck(check);
    }
}
