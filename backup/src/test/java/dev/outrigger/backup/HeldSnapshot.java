package dev.outrigger.backup;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Holds up one snapshot of a host until a test releases it. */
final class HeldSnapshot implements StepListener {

    private final AtomicInteger left;
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile boolean fails;

    /** @param number of the snapshot, from 1 */
    HeldSnapshot(int number) {
        left = new AtomicInteger(number);
    }

    @Override
    public void before(String step) throws IOException {
        if (step.equals("snapshot") && left.decrementAndGet() == 0) {
            StoreHooks.awaitLatch(released);
            if (fails) {
                throw new IOException("no snapshot");
            }
        }
    }

    void awaitReached() {
        await().until(() -> left.get() <= 0);
    }

    void release() {
        released.countDown();
    }

    void fail() {
        fails = true;
        release();
    }
}
