package dev.outrigger.internal.health;

import dev.outrigger.health.ReadinessGate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The only implementation of {@link ReadinessGate}: keeps the state of a gate and reports changes to its monitor. */
public final class MonitoredGate implements ReadinessGate {

    /** Written while holding the lock of this gate, read without it. */
    private volatile GateReport state;

    /** Written while holding the lock of this gate. */
    private volatile @Nullable Runnable onChange;

    /**
     * Creates a closed gate.
     *
     * @param reason why the gate is closed; never shown to anonymous readers
     * @throws IllegalArgumentException if the name is not allowed
     */
    public MonitoredGate(String name, String reason) {
        state = new GateReport(
                Preconditions.requireName(name), false, false, DetailSanitizer.truncate(reason), Optional.empty());
    }

    @Override
    public String name() {
        return state.name();
    }

    @Override
    public boolean isOpen() {
        return state.open();
    }

    @Override
    public void open() {
        synchronized (this) {
            if (state.open()) {
                return;
            }
            state = state.opened();
        }
        notifyMonitor();
    }

    @Override
    public void close(String reason) {
        close(reason, Optional.empty());
    }

    /** Closes the gate for a problem that has advice of its own. */
    public void close(String reason, BuiltInProblem problem) {
        close(reason, Optional.of(problem));
    }

    private void close(String reason, Optional<BuiltInProblem> problem) {
        String newReason = DetailSanitizer.truncate(reason);
        synchronized (this) {
            state = state.closed(newReason, problem);
        }
        notifyMonitor();
    }

    @Override
    public void progress(long done, long total, String phase) {
        StartupProgress progress = StartupProgress.of(done, total, phase);
        synchronized (this) {
            state = state.withProgress(progress);
        }
    }

    /** Marks the gate as the library's. While a feature is off, the host may use the name of its gate for something else. */
    public synchronized void markAsLibraryGate() {
        state = state.asLibraryGate();
    }

    GateReport report() {
        return state;
    }

    /**
     * Connects the gate to a monitor.
     *
     * @param listener called when the gate opens or closes, on the thread that opens or closes it
     */
    synchronized void attach(Runnable listener) {
        if (onChange != null) {
            throw new IllegalArgumentException(
                    "The gate '" + name() + "' already belongs to another sidecar. Create one gate for each sidecar.");
        }
        onChange = listener;
    }

    /** Disconnects the gate from its monitor. Another monitor can use it then, for example after a failed start. */
    synchronized void detach() {
        onChange = null;
    }

    private void notifyMonitor() {
        Runnable listener = onChange;
        if (listener != null) {
            listener.run();
        }
    }
}
