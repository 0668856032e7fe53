package dev.outrigger.internal.admin;

import dev.outrigger.http.Problem;
import dev.outrigger.internal.runtime.Log;
import dev.outrigger.internal.runtime.LogBackend;
import dev.outrigger.internal.runtime.LogBackend.TemporaryLevel;
import dev.outrigger.internal.runtime.LogLevel;
import dev.outrigger.ops.AuditLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The running changes of log levels, at most one for each logger.
 *
 * <p>A protected logger is pinned to its level before a logger above it changes, and released after the last such change has ended. So its
 * level is the same at every moment, also for the events that still wait in the queue of the log.
 *
 * <p>Safe for use by any thread but an event loop: the lock of this object is held while the backend is called.
 */
final class LevelChanges {

    static final int MAX_CHANGES = 32;

    /** A process has one log. With a list for each sidecar, one would take the other's change for the host's level, and return to it. */
    static final LevelChanges OF_PROCESS = new LevelChanges();

    /** The audit log, and the loggers that would write the credentials and data that this library sends to stores and to other members. */
    static final List<String> PROTECTED = List.of(
            "outrigger.audit",
            "org.apache.hc.client5.http.headers",
            "org.apache.hc.client5.http.wire",
            "org.apache.http.headers",
            "org.apache.http.wire",
            "software.amazon.awssdk.auth.signer",
            "software.amazon.awssdk.http.auth",
            "sun.net.www.protocol.http.HttpURLConnection");

    private static final String OPERATION = "log-level";

    private final Map<String, Change> changes = new TreeMap<>();
    private final Map<String, TemporaryLevel> pins = new HashMap<>();

    /** The sidecar that has made a change. */
    record Owner(AuditLog audit, InstantSource clock, BooleanSupplier isClosed) {}

    /** @param untilNanos the end by {@link System#nanoTime}, so that a clock that is set back does not prolong the change */
    record Change(String logger, LogLevel level, Instant until, long untilNanos, Owner owner, TemporaryLevel applied) {

        private Optional<String> reasonToEnd() {
            if (!applied.isInForce()) {
                return Optional.of("the host has configured the logger anew");
            } else if (owner.isClosed.getAsBoolean()) {
                return Optional.of("the sidecar closes");
            }
            boolean isOver = !owner.clock.instant().isBefore(until) || System.nanoTime() - untilNanos >= 0;
            return isOver ? Optional.of("its time is over") : Optional.empty();
        }
    }

    /** Tells whether a logger is another one, or lies below it. */
    static boolean isWithin(String logger, String other) {
        return other.equals(LogBackend.ROOT) || logger.equals(other) || logger.startsWith(other + ".");
    }

    /** Begins a change, in place of an earlier one of that logger. Throws a problem if it is refused. */
    synchronized Change begin(
            LogBackend backend, String logger, LogLevel level, Duration duration, Owner owner, String caller) {
        endDue();
        refuseIfForbidden(logger, owner);
        try {
            for (String name : PROTECTED) {
                if (isWithin(name, logger)) {
                    pins.computeIfAbsent(name, backend::pin);
                }
            }
            Change earlier = changes.get(logger);
            if (earlier != null) {
                end(earlier, "replaced by " + caller);
            }
            Instant until = owner.clock.instant().plus(duration).truncatedTo(ChronoUnit.MILLIS);
            long untilNanos = System.nanoTime() + duration.toNanos();
            Change change = new Change(logger, level, until, untilNanos, owner, backend.set(logger, level));
            changes.put(logger, change);
            Log.forgetLevels();
            owner.audit.log(
                    OPERATION, "begun", "by " + caller + ": " + logger + " at " + level.label() + " until " + until);
            return change;
        } finally {
            releasePins();
        }
    }

    /** Ends the change of a logger early. Returns false if it has none. */
    synchronized boolean end(String logger, String caller) {
        endDue();
        Change change = changes.get(logger);
        if (change != null) {
            end(change, "ended by " + caller);
            releasePins();
        }
        return change != null;
    }

    /** Ends the changes whose time is over, whose sidecar is closed, or that the host has replaced. Returns the others, sorted by logger. */
    synchronized List<Change> endDue() {
        for (Change change : List.copyOf(changes.values())) {
            change.reasonToEnd().ifPresent(reason -> end(change, reason));
        }
        releasePins();
        return List.copyOf(changes.values());
    }

    private void refuseIfForbidden(String logger, Owner owner) {
        if (owner.isClosed.getAsBoolean()) {
            throw Problem.of(503, "The sidecar closes. Send the request again after the restart.")
                    .asException();
        }
        if (PROTECTED.stream().anyMatch(name -> isWithin(logger, name))) {
            throw Problem.badRequest("The level of " + logger + " cannot change at run time, since that would affect"
                            + " the audit log or write credentials to the log. Set it in the host's configuration.")
                    .asException();
        }
        if (changes.size() >= MAX_CHANGES && !changes.containsKey(logger)) {
            throw Problem.of(409, MAX_CHANGES + " loggers are changed already. End one of these changes first.")
                    .asException();
        }
    }

    private void end(Change change, String reason) {
        String outcome = undo(change.logger, change.applied) ? "done" : "failed";
        changes.remove(change.logger);
        Log.forgetLevels();
        change.owner.audit.log(OPERATION, outcome, change.logger + " at " + change.level.label() + ": " + reason);
    }

    /** The backend calls the host's listeners, and one that throws must not keep the other changes from ending. */
    private static boolean undo(String logger, TemporaryLevel level) {
        try {
            level.undo();
            return true;
        } catch (RuntimeException e) {
            Log.of("outrigger.sidecar").error("Cannot undo the level of {} cleanly. Check its level.", logger, e);
            return false;
        }
    }

    private void releasePins() {
        pins.entrySet().removeIf(pin -> {
            boolean isNeeded = pin.getValue().isInForce()
                    && changes.keySet().stream().anyMatch(changed -> isWithin(pin.getKey(), changed));
            if (!isNeeded) {
                undo(pin.getKey(), pin.getValue());
            }
            return !isNeeded;
        });
    }
}
