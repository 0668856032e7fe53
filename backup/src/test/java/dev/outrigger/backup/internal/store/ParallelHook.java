package dev.outrigger.backup.internal.store;

import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Delays the first operation on an archive until there is a second one at the same time, but not for ever. */
public final class ParallelHook implements MemoryStore.Hook {

    private final Operation operation;
    private final MemoryStore place;
    private final boolean written;
    private final CountDownLatch both = new CountDownLatch(2);
    private volatile boolean alone;

    /**
     * @param place another client of the store
     * @param written whether to look at archives that exist, or at those that do not
     */
    public ParallelHook(Operation operation, MemoryStore place, boolean written) {
        this.operation = operation;
        this.place = place;
        this.written = written;
    }

    @Override
    public void before(Operation next, String name) throws IOException {
        if (next == operation
                && name.startsWith("shard-")
                && place.stat(new ObjectName(name)).isPresent() == written) {
            both.countDown();
            try {
                alone |= !both.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }
    }

    /** Returns whether two operations have run at the same time. */
    public boolean hasSeenTwoAtOnce() {
        return both.getCount() == 0 && !alone;
    }
}
