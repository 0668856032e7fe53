package dev.outrigger.backup.internal.operation.create;

import dev.outrigger.backup.internal.store.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Lets several processes take turns at one store, one operation each, in an order that a seed determines. Each process is a thread, and
 * only one of them runs at a time.
 */
final class SeededScheduler {

    private final Random random;
    private final boolean[] running;
    private int current; // guarded by this

    /**
     * @param processes the number of processes
     */
    SeededScheduler(long seed, int processes) {
        this.random = new Random(seed);
        this.running = new boolean[processes];
        for (int i = 0; i < processes; i++) {
            running[i] = true;
        }
        this.current = random.nextInt(processes);
    }

    /** Returns a hook that makes each operation of a process wait for its turn. */
    MemoryStore.Hook hookOf(int process) {
        return new MemoryStore.Hook() {
            @Override
            public void before(MemoryStore.Operation operation, String name) {
                switchProcess(process);
            }
        };
    }

    /** Runs all processes to their ends. Returns the result or the exception of each. */
    List<Object> run(List<? extends Callable<?>> processes) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(processes.size());
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < processes.size(); i++) {
                int process = i;
                running.add(threads.submit(() -> {
                    await(process);
                    try {
                        return processes.get(process).call();
                    } finally {
                        end(process);
                    }
                }));
            }
            List<Object> results = new ArrayList<>();
            for (Future<?> process : running) {
                results.add(result(process));
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    private static Object result(Future<?> process) throws InterruptedException {
        try {
            return process.get();
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    private synchronized void switchProcess(int process) {
        chooseNext();
        awaitTurn(process);
    }

    private synchronized void await(int process) {
        awaitTurn(process);
    }

    private synchronized void end(int process) {
        running[process] = false;
        chooseNext();
    }

    /** Guarded by this. */
    private void awaitTurn(int process) {
        try {
            while (current != process) {
                wait();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("a test was interrupted", e);
        }
    }

    /** Guarded by this. */
    private void chooseNext() {
        List<Integer> left = new ArrayList<>();
        for (int i = 0; i < running.length; i++) {
            if (running[i]) {
                left.add(i);
            }
        }
        if (!left.isEmpty()) {
            current = left.get(random.nextInt(left.size()));
            notifyAll();
        }
    }
}
