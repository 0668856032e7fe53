package dev.outrigger.internal.health;

import java.util.Optional;

/**
 * The state of a gate at one moment. Immutable.
 *
 * @param open whether the gate is open now
 * @param hasBeenOpen whether the gate is open now or was open before
 * @param reason why the gate is closed, or was closed last; never shown to anonymous readers
 * @param progress the progress of the work that the gate waits for, while the gate is closed
 * @param ofLibrary whether the gate is one of the library's own
 * @param problem has the advice, if the library has closed the gate with one
 */
public record GateReport(
        String name,
        boolean open,
        boolean hasBeenOpen,
        String reason,
        Optional<StartupProgress> progress,
        boolean ofLibrary,
        Optional<BuiltInProblem> problem) {

    /** The name of the gate that operators close. */
    public static final String MAINTENANCE = "maintenance";

    /** Creates the report of a gate of the host. */
    public GateReport(
            String name, boolean open, boolean hasBeenOpen, String reason, Optional<StartupProgress> progress) {
        this(name, open, hasBeenOpen, reason, progress, false, Optional.empty());
    }

    /** Tells whether this is the library's gate of maintenance. */
    public boolean isMaintenance() {
        return ofLibrary && name.equals(MAINTENANCE);
    }

    GateReport asLibraryGate() {
        return new GateReport(name, open, hasBeenOpen, reason, progress, true, problem);
    }

    GateReport opened() {
        return new GateReport(name, true, true, reason, Optional.empty(), ofLibrary, problem);
    }

    GateReport closed(String newReason, Optional<BuiltInProblem> newProblem) {
        return new GateReport(name, false, hasBeenOpen, newReason, Optional.empty(), ofLibrary, newProblem);
    }

    GateReport withProgress(StartupProgress newProgress) {
        return new GateReport(name, open, hasBeenOpen, reason, Optional.of(newProgress), ofLibrary, problem);
    }
}
