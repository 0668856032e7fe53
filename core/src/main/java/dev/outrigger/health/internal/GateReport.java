package dev.outrigger.health.internal;

import java.util.Optional;

/**
 * The state of a gate at one moment. Immutable.
 *
 * @param open whether the gate is open now
 * @param hasBeenOpen whether the gate is open now or was open before
 * @param reason why the gate is closed, or was closed last; never shown to anonymous readers
 * @param progress the progress of the work that the gate waits for, while the gate is closed
 * @param libraryName the name that the library has declared, if the gate is one of its own
 * @param problem has the advice, if the library has closed the gate with one
 */
public record GateReport(
        String name,
        boolean open,
        boolean hasBeenOpen,
        String reason,
        Optional<StartupProgress> progress,
        Optional<String> libraryName,
        Optional<BuiltInProblem> problem) {

    /** The name that the library declares for the gate that operators close. */
    public static final String MAINTENANCE = "maintenance";

    /** Creates the report of a gate of the host. */
    public GateReport(
            String name, boolean open, boolean hasBeenOpen, String reason, Optional<StartupProgress> progress) {
        this(name, open, hasBeenOpen, reason, progress, Optional.empty(), Optional.empty());
    }

    /** Tells whether this is the library's gate of maintenance, under any name. */
    public boolean isMaintenance() {
        return MAINTENANCE.equals(libraryName.orElse(""));
    }

    GateReport ofLibrary(String declaredName) {
        return new GateReport(name, open, hasBeenOpen, reason, progress, Optional.of(declaredName), problem);
    }

    GateReport opened() {
        return new GateReport(name, true, true, reason, Optional.empty(), libraryName, problem);
    }

    GateReport closed(String newReason, Optional<BuiltInProblem> newProblem) {
        return new GateReport(name, false, hasBeenOpen, newReason, Optional.empty(), libraryName, newProblem);
    }

    GateReport named(String newName) {
        return new GateReport(newName, open, hasBeenOpen, reason, progress, libraryName, problem);
    }

    GateReport withProgress(StartupProgress newProgress) {
        return new GateReport(name, open, hasBeenOpen, reason, Optional.of(newProgress), libraryName, problem);
    }
}
