package dev.outrigger.backup;

import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiPredicate;
import org.awaitility.Awaitility;

/** A store that leaves some requests unanswered until it is closed. Safe for use by many threads. */
final class Hang implements Hook, AutoCloseable {

    private final BiPredicate<Operation, String> requests;
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile boolean hasBegun;

    Hang(BiPredicate<Operation, String> requests) {
        this.requests = requests;
    }

    static Hang at(Operation hanging, String prefix) {
        return new Hang((operation, name) -> operation == hanging && name.startsWith(prefix));
    }

    @Override
    public void before(Operation operation, String name) throws IOException {
        if (requests.test(operation, name)) {
            hasBegun = true;
            StoreHooks.awaitLatch(end);
        }
    }

    void awaitRequest() {
        Awaitility.await().until(() -> hasBegun);
    }

    @Override
    public void close() {
        end.countDown();
    }
}
