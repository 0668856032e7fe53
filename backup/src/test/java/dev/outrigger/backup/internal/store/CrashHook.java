package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulates a process that dies after a number of operations on its store. Nothing that the process does later reaches the store, not even
 * its cleanup.
 */
public final class CrashHook implements MemoryStore.Hook {

    /** Thrown to simulate the death of the process. An error, so that no code treats it as a failure of the store. */
    public static final class SimulatedCrash extends Error {

        private static final long serialVersionUID = 1L;

        SimulatedCrash(String when) {
            super(when);
        }
    }

    private final int operationLimit;
    private final AtomicInteger operations = new AtomicInteger();

    /**
     * @param operationLimit the number of operations before the process dies; 0 if it dies before the first
     */
    public CrashHook(int operationLimit) {
        this.operationLimit = operationLimit;
    }

    @Override
    public void before(Operation operation, String name) {
        if (operations.get() >= operationLimit) {
            throw new SimulatedCrash("before " + operation + " of " + name);
        }
    }

    @Override
    public void after(Operation operation, String name) {
        if (operations.incrementAndGet() == operationLimit) {
            throw new SimulatedCrash("after " + operation + " of " + name);
        }
    }

    /** Returns the number of completed operations. If it is below the limit, the process has not died. */
    public int operations() {
        return operations.get();
    }
}
