package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.internal.store.StoreFaultException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The files that the store does not return, for a while or for ever. Their content stays intact. Used by one thread at a time. */
final class UnreadableFiles {

    private static final int MAX_STEPS = 20;
    private static final int FOR_EVER = Integer.MAX_VALUE;

    /** By the name that the hook of a store sees. An entry stays when its file can be read again. */
    private final Map<String, Failure> failures = new HashMap<>();

    private int step;

    private record Failure(int untilStep, boolean refused) {}

    /** Makes a file unreadable, and returns what has happened, for people. */
    String add(String name, Choices choices) {
        failures.putIfAbsent(
                name, new Failure(choices.oneIn(2) ? FOR_EVER : step + 1 + choices.next(MAX_STEPS), choices.oneIn(2)));
        return name + (isForEver(name) ? " for ever" : " for a while");
    }

    void nextStep() {
        step++;
    }

    boolean wasEver(String name) {
        return failures.containsKey(name);
    }

    boolean isForEver(String name) {
        return wasEver(name) && failures.get(name).untilStep() == FOR_EVER;
    }

    boolean areNone() {
        return failures.isEmpty();
    }

    boolean isNow(String name) {
        return wasEver(name) && step < failures.get(name).untilStep();
    }

    /** Otherwise a job may fail for a file that is readable again when the job looks closer. */
    boolean areAllForEver() {
        return failures.keySet().stream().allMatch(this::isForEver);
    }

    /** Returns the hook of a process, whose reads of these files fail. */
    MemoryStore.Hook watching(MemoryStore.Hook process) {
        return new MemoryStore.Hook() {
            @Override
            public <T> T run(Operation operation, String name, Step<T> read) throws IOException {
                return process.run(
                        operation,
                        name,
                        operation != Operation.READ
                                ? read
                                : () -> {
                                    Failure failure = failures.get(name);
                                    if (failure != null && step < failure.untilStep()) {
                                        throw failure.refused()
                                                ? MemoryStore.refusal("the key is disabled")
                                                : new StoreFaultException(new Diagnosis("bad sector", ""), name, null);
                                    }
                                    return read.run();
                                });
            }
        };
    }
}
