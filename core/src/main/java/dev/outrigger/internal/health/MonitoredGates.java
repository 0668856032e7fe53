package dev.outrigger.internal.health;

import java.util.ArrayList;
import java.util.List;

/** The gates of a monitor, in the order of their registration. Safe for use by any thread. */
record MonitoredGates(List<MonitoredGate> gates) {

    /** Attaches all gates or none, so that after a failure the gates can be used by another monitor. */
    void attach(Runnable onChange) {
        List<MonitoredGate> attached = new ArrayList<>();
        try {
            for (MonitoredGate gate : gates) {
                gate.attach(onChange);
                attached.add(gate);
            }
        } catch (IllegalArgumentException alreadyAttached) {
            attached.forEach(MonitoredGate::detach);
            throw alreadyAttached;
        }
    }

    void detach() {
        gates.forEach(MonitoredGate::detach);
    }

    List<GateReport> reports() {
        List<GateReport> reports = new ArrayList<>();
        for (MonitoredGate gate : gates) {
            reports.add(gate.report());
        }
        return List.copyOf(reports);
    }

    boolean isAnyClosed() {
        for (MonitoredGate gate : gates) {
            if (!gate.isOpen()) {
                return true;
            }
        }
        return false;
    }

    /** A gate does not tell the monitor of its progress, which may change in a tight loop. */
    @SuppressWarnings("ReferenceEquality") // Each change replaces the report of the gate.
    boolean haveChangedSince(HealthReport report) {
        for (int i = 0; i < gates.size(); i++) {
            if (gates.get(i).report() != report.gates().get(i)) {
                return true;
            }
        }
        return false;
    }
}
