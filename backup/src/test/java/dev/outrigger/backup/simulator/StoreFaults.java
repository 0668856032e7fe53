package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The faults at operations on the store. Used by one thread at a time. */
final class StoreFaults {

    private static final Set<Operation> WRITES =
            EnumSet.of(Operation.PUT_IF_ABSENT, Operation.REPLACE, Operation.COMMIT, Operation.DELETE);

    private final Fault.Counts counts;
    private final List<Step<?>> lateWrites = new ArrayList<>();
    private boolean unreachable;
    private Optional<Fault> planned = Optional.empty();
    private Optional<Fault> atRecord = Optional.empty();
    private Optional<Fault> besideWrite = Optional.empty();
    private int operationsBefore;
    private int delay;

    StoreFaults(Fault.Counts counts) {
        this.counts = counts;
    }

    /**
     * Plans a fault for the next turn of a process.
     *
     * @param operationsBefore the number of operations before it
     * @param delay the number of turns by which a reply is delayed
     */
    void plan(Fault fault, int operationsBefore, int delay) {
        this.planned = Optional.of(fault);
        this.operationsBefore = operationsBefore;
        this.delay = delay;
    }

    /** Plans a fault for the next write of a change record, whichever process writes it. Random faults rarely meet one. */
    void planAtRecord(Fault fault) {
        atRecord = Optional.of(fault);
    }

    /** Plans a fault for the first operation of the next turn that overtakes a write of its own process. Random faults rarely meet one. */
    void planBesideWrite(Fault fault) {
        besideWrite = Optional.of(fault);
    }

    /** Called before an operation while a write of another branch is on its way. */
    void overtakesWrite() {
        besideWrite.ifPresent(fault -> plan(fault, 0, 0));
        besideWrite = Optional.empty();
    }

    void planNone() {
        besideWrite = Optional.empty();
        planned = Optional.empty();
    }

    void setUnreachable(boolean unreachable) {
        this.unreachable = unreachable;
    }

    static boolean writes(Operation operation) {
        return WRITES.contains(operation);
    }

    /** Returns whether an operation creates an object if its name is free. */
    static boolean creates(Operation operation) {
        return operation == Operation.COMMIT || operation == Operation.PUT_IF_ABSENT;
    }

    /** Returns the fault that occurs at the next operation, if there is one. */
    Optional<Fault> next(Operation operation, String object) {
        if (unreachable) {
            return Optional.of(Fault.UNREACHABLE_STORE);
        }
        if (atRecord.isPresent() && ChangeChecks.isRecord(object) && WRITES.contains(operation)) {
            Fault fault = atRecord.get();
            atRecord = Optional.empty();
            counts.add(fault);
            return Optional.of(fault);
        }
        if (planned.isEmpty() || operationsBefore-- > 0) {
            return Optional.empty();
        }
        Fault fault = possible(planned.get(), operation, object);
        planned = Optional.empty();
        counts.add(fault);
        return Optional.of(fault);
    }

    private static Fault possible(Fault planned, Operation operation, String object) {
        if (planned == Fault.FULL_STORE && (!WRITES.contains(operation) || operation == Operation.DELETE)) {
            return Fault.FAILED_OPERATION;
        }
        if (!WRITES.contains(operation)) {
            if (planned == Fault.KILLED_WRITER) {
                return Fault.KILLED_PROCESS;
            }
            if (planned == Fault.LATE_WRITE) {
                return Fault.FAILED_OPERATION;
            }
        }
        return planned == Fault.FAILED_OPERATION && operation == Operation.LIST && object.contains(" after ")
                ? Fault.TRUNCATED_LISTING
                : planned;
    }

    int delay() {
        return delay;
    }

    void addLateWrite(Step<?> write) {
        lateWrites.add(write);
    }

    boolean hasLateWrites() {
        return !lateWrites.isEmpty();
    }

    /** Executes the writes that were late, in their order. */
    void runLateWrites() {
        lateWrites.forEach(StoreFaults::runWithoutReply);
        lateWrites.clear();
    }

    /** Executes an operation whose result nobody learns. */
    static void runWithoutReply(Step<?> step) {
        try {
            step.run();
        } catch (IOException e) {
            // The process gets another exception.
        }
    }
}
