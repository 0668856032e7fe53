package dev.outrigger.backup;

import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Injects a fault into one step of a process: a call of a store, the plan store, or the host's tables. Steps are numbered from 1 in the
 * order in which they start, so the process must do one thing at a time.
 */
public final class FaultInjector implements StepListener, MemoryStore.Hook {

    /** Simulates the death of the process. An error, so that no code handles it as a failure. */
    public static final class SimulatedCrash extends Error {

        private static final long serialVersionUID = 1L;

        SimulatedCrash(String when) {
            super(when);
        }
    }

    private enum Kind {
        NONE,
        CRASH_AFTER,
        FAILURE_BEFORE,
        FAILURE_AFTER
    }

    private final Kind kind;
    private final int at;
    private final List<String> startedSteps = new ArrayList<>(); // guarded by this
    private int completedSteps; // guarded by this

    private FaultInjector(Kind kind, int at) {
        this.kind = kind;
        this.at = at;
    }

    /** Injects nothing, and only counts steps. */
    public static FaultInjector none() {
        return new FaultInjector(Kind.NONE, 0);
    }

    /** The process dies after a step; with 0, before its first step. Nothing that it does later has an effect. */
    public static FaultInjector crashAfter(int step) {
        return new FaultInjector(Kind.CRASH_AFTER, step);
    }

    /** One step fails without an effect. */
    public static FaultInjector failAt(int step) {
        return new FaultInjector(Kind.FAILURE_BEFORE, step);
    }

    /** One step fails after it had its effect, as if a response was lost. */
    public static FaultInjector failAfter(int step) {
        return new FaultInjector(Kind.FAILURE_AFTER, step);
    }

    /** Returns the names of all started steps. */
    public synchronized List<String> startedSteps() {
        return List.copyOf(startedSteps);
    }

    @Override
    public synchronized void before(String step) throws IOException {
        if (kind == Kind.CRASH_AFTER && completedSteps >= at) {
            throw new SimulatedCrash("before " + step);
        }
        startedSteps.add(step);
        if (kind == Kind.FAILURE_BEFORE && startedSteps.size() == at) {
            throw new IOException("no effect: " + step);
        }
    }

    @Override
    public synchronized void after(String step) throws IOException {
        completedSteps++;
        if (kind == Kind.CRASH_AFTER && completedSteps == at) {
            throw new SimulatedCrash("after " + step);
        }
        if (kind == Kind.FAILURE_AFTER && startedSteps.size() == at) {
            throw new IOException("no reply: " + step);
        }
    }

    @Override
    public void before(MemoryStore.Operation operation, String name) throws IOException {
        try {
            before(operation + " " + name);
        } catch (IOException e) {
            throw StoreException.of(e);
        }
    }

    @Override
    public void after(MemoryStore.Operation operation, String name) throws IOException {
        try {
            after(operation + " " + name);
        } catch (IOException e) {
            throw StoreException.of(e);
        }
    }

    @Override
    public String toString() {
        return kind + " " + at;
    }
}
