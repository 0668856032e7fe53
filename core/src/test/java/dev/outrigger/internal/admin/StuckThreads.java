package dev.outrigger.internal.admin;

import static org.awaitility.Awaitility.await;

import dev.outrigger.internal.runtime.Waits;
import dev.outrigger.testing.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;

/** Real threads that hang until this is closed. */
final class StuckThreads implements AutoCloseable {

    private final List<Thread> threads = new ArrayList<>();

    /** What a thread does. */
    interface Work {
        void run() throws InterruptedException;
    }

    void start(String name, Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    /** Starts two threads, and waits until they are in a deadlock. */
    void deadlock(String one, String other) {
        ReentrantLock first = new ReentrantLock();
        ReentrantLock second = new ReentrantLock();
        CountDownLatch bothHold = new CountDownLatch(2);
        start(one, () -> cross(first, second, bothHold));
        start(other, () -> cross(second, first, bothHold));
        await().until(() -> first.hasQueuedThreads() && second.hasQueuedThreads());
        awaitStuck();
    }

    void awaitStuck() {
        await().until(() -> threads.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING));
    }

    static void forever() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    static void holding(ReentrantLock lock, Work work) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    private static void cross(ReentrantLock mine, ReentrantLock other, CountDownLatch bothHold)
            throws InterruptedException {
        holding(mine, () -> {
            bothHold.countDown();
            bothHold.await();
            holding(other, () -> {});
        });
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
        Waits.join(threads, Timeouts.WAIT);
    }
}
