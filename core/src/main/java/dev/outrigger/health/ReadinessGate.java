package dev.outrigger.health;

import dev.outrigger.internal.health.MonitoredGate;

/**
 * Makes a node not ready while the host recovers, restores or migrates data. The host opens the gate when the work is
 * done. A node has not {@linkplain Lifecycle#RUNNING started} until each of its gates has been open once.
 *
 * <p>A reason or phase that is {@code null}, as the message of an exception may be, counts as empty.
 *
 * <p>Safe for use by any thread. A gate belongs to at most one sidecar at a time, until that sidecar is closed. A
 * sidecar accepts only gates that {@link #closed} or {@link #opened} returned.
 */
public interface ReadinessGate {

    /**
     * Creates a closed gate.
     *
     * @param name 1 to 63 letters, digits or {@code . _ -}, of which the first is a letter or a digit
     * @param reason why the gate is closed; never shown to anonymous readers
     * @throws IllegalArgumentException if the name is not allowed
     */
    static ReadinessGate closed(String name, String reason) {
        return new MonitoredGate(name, reason);
    }

    /**
     * Creates an open gate, which the host can close later.
     *
     * @param name as for {@link #closed}
     * @throws IllegalArgumentException if the name is not allowed
     */
    static ReadinessGate opened(String name) {
        ReadinessGate gate = closed(name, "");
        gate.open();
        return gate;
    }

    /** Returns the gate's name. */
    String name();

    /** Returns whether the gate is open. */
    boolean isOpen();

    /**
     * Opens the gate. When this method returns, probes already see it. When the last gate opens for the first time,
     * the node reads its shards again before it becomes ready.
     */
    void open();

    /**
     * Closes the gate. When this method returns, no probe reports the node as ready.
     *
     * @param reason why the gate is closed; never shown to anonymous readers
     */
    void close(String reason);

    /**
     * Reports the progress of the work that the gate waits for. Cheap enough for a tight loop: the progress is
     * published within a second.
     *
     * @param done the amount of work that is done, in any unit
     * @param total the total amount of work in the same unit, or a negative number while it is unknown
     * @param phase a description of the current work; everybody who reads {@code /startup} sees it
     */
    void progress(long done, long total, String phase);
}
