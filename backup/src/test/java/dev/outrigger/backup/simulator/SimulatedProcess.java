package dev.outrigger.backup.simulator;

import dev.outrigger.backup.TestRepository;
import dev.outrigger.backup.internal.context.JobStoppedException;
import dev.outrigger.backup.internal.context.RejectedRequestException;
import dev.outrigger.backup.internal.operation.create.BackupConflictException;
import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.internal.store.StoreFullException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.BiPredicate;

/**
 * A process that runs one attempt of a job on a thread. It executes some operations on the store each time it gets a turn, and then waits. So
 * it is paused between any two operations, for as long as the simulation wants.
 */
final class SimulatedProcess implements MemoryStore.Hook {

    /** The work of a process. */
    @FunctionalInterface
    interface Work {

        void run() throws Exception;
    }

    /** Simulates the death of the process. An error, so that no code handles it as a failure. */
    private static final class Death extends Error {

        private static final long serialVersionUID = 1L;

        private Death() {
            super("killed", null, false, false);
        }
    }

    private static final BiPredicate<Operation, String> NOWHERE = (operation, object) -> false;

    final SimulatedNode node;
    private final String name;
    private final StoreFaults faults;
    private final Work work;
    private final Optional<Branches> branches;
    private final Semaphore turn = new Semaphore(0);
    private final Semaphore waiting = new Semaphore(0);

    // Only the process that has its turn, or the simulation between two turns, reads and writes these fields.
    private boolean begun;
    private int operationsLeft;
    private boolean runsToEnd;
    private boolean dead;
    private boolean ended;
    private boolean hadFault;
    private Throwable failure;
    private Boot boot;

    /** Whether the process has died in another branch while the present operation was on its way. */
    private boolean isCutOff;

    private int writesOnTheirWay;

    /** The number of further turns of others for which the process is paused. */
    private int pausedFor;

    /** The number of further operations that an outage fails. */
    private int failingFor;

    /** Chooses one operation before which the process ends its turn. */
    private BiPredicate<Operation, String> stop = NOWHERE;

    /** Creates a process that executes nothing before its first turn. */
    SimulatedProcess(SimulatedNode node, String name, StoreFaults faults, Work work, Optional<Branches> branches) {
        this.node = node;
        this.name = name;
        this.faults = faults;
        this.work = work;
        this.branches = branches;
    }

    /** Returns the boot in which the process writes shards; null if it writes none. */
    Boot boot() {
        return boot;
    }

    /** Returns whether the process verifies all backups. */
    boolean verifiesAll() {
        return name.endsWith(VerifyAllJob.NAME);
    }

    void writesIn(Boot own) {
        boot = own;
    }

    /** Lets the process execute some operations. */
    void run(int operations, ExecutorService threads) {
        operationsLeft = operations;
        runsToEnd = false;
        if (begun) {
            turn.release();
        } else {
            begun = true;
            threads.execute(() -> {
                execute();
                waiting.release();
            });
        }
        waiting.acquireUninterruptibly();
    }

    /** Lets the process run to its end. */
    void runToEnd() {
        operationsLeft = Integer.MAX_VALUE;
        runsToEnd = true;
        if (begun) {
            turn.release();
            waiting.acquireUninterruptibly();
        } else {
            begun = true;
            execute(); // Needs no thread, which is much faster.
        }
    }

    private void execute() {
        try {
            if (branches.isPresent()) {
                branches.get().run(work);
            } else {
                work.run();
            }
        } catch (Throwable e) {
            failure = e;
        } finally {
            ended = true;
        }
    }

    boolean runsToEnd() {
        return runsToEnd;
    }

    /** Ends the turn of the process. Called by its work. */
    void endTurn() {
        waiting.release();
        turn.acquireUninterruptibly();
        if (dead) {
            throw new Death();
        }
    }

    /** Kills the process. */
    void kill() {
        dead = true;
        runToEnd();
    }

    /** Ends the next turn before an operation, at the latest. */
    void stopBefore(BiPredicate<Operation, String> operation) {
        stop = operation;
    }

    void pause(int turns) {
        pausedFor = turns;
    }

    /** Returns whether the process can run now. Called once for each turn. */
    boolean isAwake() {
        return pausedFor-- <= 0;
    }

    boolean isPaused() {
        return pausedFor > 0;
    }

    boolean hadFault() {
        return hadFault;
    }

    boolean isEnded() {
        return ended;
    }

    /** Returns whether the process was killed. */
    boolean isDead() {
        return dead;
    }

    /** Returns why the work has failed; null if it has not. */
    Throwable failure() {
        return dead ? null : failure;
    }

    /** Checks that the process has not failed in a way that no fault explains. */
    void requireExpectedEnd() {
        Throwable cause = failure();
        if (cause instanceof Violation violation) {
            throw violation;
        }
        boolean expected = cause == null
                || cause instanceof IOException
                || cause instanceof RejectedRequestException
                || cause instanceof JobStoppedException
                || cause instanceof BackupConflictException;
        if (!expected) {
            Violation violation = new Violation("a process fails unexpectedly", this + ": " + cause);
            violation.initCause(cause);
            throw violation;
        }
    }

    String state() {
        if (!ended) {
            return "continues";
        }
        return dead ? "killed" : failure == null ? "done" : String.valueOf(failure);
    }

    /** Returns a hook before and after which other branches of the process may run. */
    MemoryStore.Hook interleaving(MemoryStore.Hook hook) {
        if (branches.isEmpty()) {
            return hook;
        }
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String object, Step<T> step) throws IOException {
                boolean wasAlive = !dead;
                int writes = StoreFaults.writes(operation) ? 1 : 0;
                writesOnTheirWay += writes;
                return branches.get().operate(() -> {
                    writesOnTheirWay -= writes;
                    if (writesOnTheirWay > 0) {
                        faults.overtakesWrite();
                    }
                    isCutOff = wasAlive && dead;
                    return hook.run(operation, object, step);
                });
            }
        };
    }

    @Override
    public <T> T run(Operation operation, String object, Step<T> step) throws IOException {
        if ((operationsLeft == 0 || (!runsToEnd && stop.test(operation, object))) && !dead) {
            stop = NOWHERE;
            endTurn();
        }
        if (dead) {
            if (isCutOff
                    && StoreFaults.writes(operation)
                    && branches.orElseThrow().outlivesProcess()) {
                faults.addLateWrite(step);
            }
            throw new Death();
        }
        operationsLeft--;
        if (failingFor > 0) {
            failingFor--;
            throw new StoreFaultException(new Diagnosis("the status 500", ""), object, null);
        }
        Optional<Fault> fault = faults.next(operation, object);
        hadFault |= fault.isPresent();
        return fault.isEmpty() ? step.run() : runWithFault(fault.get(), operation, object, step);
    }

    private <T> T runWithFault(Fault fault, Operation operation, String object, Step<T> step) throws IOException {
        switch (fault) {
            case KILLED_PROCESS, KILLED_WRITER -> {
                if (fault == Fault.KILLED_WRITER) {
                    faults.addLateWrite(step);
                }
                dead = true;
                throw new Death();
            }
            case DELAYED_REPLY -> {
                T result = step.run();
                operationsLeft = 0;
                pausedFor = faults.delay();
                return result;
            }
            case FULL_STORE ->
                throw new StoreFullException(operation + " " + object, TestRepository.MEMORY, new IOException("full"));
            case SHORT_OUTAGE -> {
                failingFor = 1 + faults.delay() / 2;
                throw new StoreFaultException(new Diagnosis("the status 500", ""), object, null);
            }
            case LOST_REPLY -> StoreFaults.runWithoutReply(step);
            case LATE_WRITE -> faults.addLateWrite(step);
            default -> {}
        }
        throw new StoreException(StoreException.Kind.WAIT, fault + ": " + operation + " " + object);
    }

    @Override
    public String toString() {
        return name;
    }
}
