package dev.outrigger.backup.simulator;

import dev.outrigger.backup.internal.context.ParallelCalls;
import dev.outrigger.backup.internal.context.StoreWaitTracker;
import dev.outrigger.backup.internal.store.MemoryStore.Step;
import dev.outrigger.backup.simulator.Coverage.Event;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Interleaves the calls that one process gives to its scheduler. Only one of these branches runs at a time. Before and after each
 * operation on the store it may give way to another one, so a seed decides the order of requests and of replies. Only the branch that runs
 * reads and writes the fields.
 */
final class Branches implements ParallelCalls.Scheduler {

    static final int MAX_AT_ONCE = 4;

    /** Frequent switches mix the requests. Rare ones let a branch fall far behind. */
    private static final List<Integer> SWITCH_ONCE_IN = List.of(2, 6, 40);

    private static final int STUCK_SECONDS = 15;

    private final StoreWaitTracker storeWaits = StoreWaitTracker.scheduledBy(this);
    private final Random random;
    private final Executor threads;
    private final Coverage coverage;
    private final int switchOnceIn;

    /** Each lets a branch begin or go on. */
    private List<Runnable> ready = new ArrayList<>();

    private final List<Waiter> waiters = new ArrayList<>();

    private boolean isInOperation;
    private int failures;

    /** A first request is often overtaken, so that rare switches still reverse whole branches. */
    private boolean hasJustBegun;

    private volatile Thread running;

    /** A branch that joins the ready ones of its time when a condition holds. */
    private record Waiter(BooleanSupplier condition, List<Runnable> ready, Semaphore turn) {}

    Branches(long seed, Executor threads, Coverage coverage) {
        this.random = new Random(seed);
        this.threads = threads;
        this.coverage = coverage;
        this.switchOnceIn = SWITCH_ONCE_IN.get(random.nextInt(SWITCH_ONCE_IN.size()));
    }

    /** Runs the work of the process. */
    void run(SimulatedProcess.Work work) throws Exception {
        storeWaits.run(() -> {
            work.run();
            return true;
        });
    }

    @Override
    public void runAll(List<? extends FutureTask<?>> calls) {
        List<Runnable> outer = ready;
        if (!(outer.isEmpty() && waiters.isEmpty()) && HeldLocks.inThisBranch()) {
            ready = new ArrayList<>();
        }
        Fork fork = new Fork(calls);
        ready.addAll(Collections.nCopies(Math.min(MAX_AT_ONCE, calls.size()) - 1, fork));
        hasJustBegun = true;
        fork.work();
        runUntil(() -> fork.helpers == 0);
        ready = outer;
        if (fork.error != null) {
            throw fork.error;
        }
    }

    @Override
    public void start(Runnable work) {
        coverage.add(Event.SUBTASKS, 1);
        hasJustBegun = true;
        ready.add(() -> begin(work));
    }

    private void begin(Runnable work) {
        threads.execute(() -> {
            running = Thread.currentThread();
            work.run();
            takeNext().run();
        });
    }

    @Override
    public void runUntil(BooleanSupplier condition) {
        if (!condition.getAsBoolean()) {
            Semaphore turn = new Semaphore(0);
            waiters.add(new Waiter(condition, ready, turn));
            takeNext().run();
            await(turn);
        }
    }

    private void wake() {
        waiters.removeIf(
                waiter -> waiter.condition().getAsBoolean() && waiter.ready().add(waiter.turn()::release));
    }

    /** Runs an operation. The checks around it see no operation of another branch. */
    <T> T operate(Step<T> operation) throws IOException {
        if (isInOperation) {
            return operation.run();
        }
        int failuresBefore = failures;
        coverage.add(Event.OVERTAKEN_REQUESTS, mayGiveWay() ? 1 : 0);
        isInOperation = true;
        try {
            T result = operation.run();
            coverage.add(Event.REQUESTS_AFTER_A_FAILED_BRANCH, failures > failuresBefore ? 1 : 0);
            return result;
        } finally {
            isInOperation = false;
            mayGiveWay();
        }
    }

    /** Returns whether a write still arrives that was on its way when another branch met the death of the process. */
    boolean outlivesProcess() {
        boolean arrives = random.nextInt(4) > 0;
        coverage.add(Event.LATE_WRITES_OF_KILLED_BRANCHES, arrives ? 1 : 0);
        return arrives;
    }

    private boolean mayGiveWay() {
        wake();
        int onceIn = hasJustBegun ? 2 : switchOnceIn;
        hasJustBegun = false;
        if (ready.isEmpty() || random.nextInt(onceIn) > 0 || HeldLocks.inThisBranch()) {
            return false;
        }
        Runnable next = takeNext();
        Semaphore turn = new Semaphore(0);
        ready.add(turn::release);
        next.run();
        await(turn);
        return true;
    }

    private Runnable takeNext() {
        wake();
        return ready.remove(random.nextInt(ready.size()));
    }

    private void await(Semaphore turn) {
        try {
            if (!turn.tryAcquire(STUCK_SECONDS, TimeUnit.SECONDS)) {
                HeldLocks.explainIfBlocked(running);
                turn.acquireUninterruptibly();
            }
        } catch (InterruptedException e) {
            turn.acquireUninterruptibly();
        }
        running = Thread.currentThread();
    }

    /** The calls of one {@link #runAll}. They begin in their order, as in a pool. A further thread starts only when it gets a turn. */
    final class Fork implements Runnable {

        private final Deque<FutureTask<?>> calls;
        private int helpers;

        /** A death or a violation, which must not hide behind the earlier failure of another branch. */
        private Error error;

        Fork(List<? extends FutureTask<?>> calls) {
            this.calls = new ArrayDeque<>(calls);
        }

        @Override
        public void run() {
            helpers++;
            begin(() -> {
                work();
                helpers--;
            });
        }

        void work() {
            while (!calls.isEmpty()) {
                FutureTask<?> call = calls.remove();
                if (calls.isEmpty()) {
                    ready.removeIf(this::equals);
                }
                call.run();
                try {
                    call.get();
                } catch (ExecutionException | InterruptedException e) {
                    failures++;
                    if (error == null && e.getCause() instanceof Error first) {
                        error = first;
                    }
                }
            }
        }
    }
}
