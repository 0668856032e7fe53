package dev.outrigger.backup;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.MemoryStore;
import dev.outrigger.backup.internal.store.MemoryStore.Hook;
import dev.outrigger.backup.internal.store.MemoryStore.Operation;
import dev.outrigger.backup.internal.store.StoreException;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/** Faults of stores for tests of jobs. */
final class StoreHooks {

    /** No fault. */
    static final Hook NONE = new Hook() {};

    private StoreHooks() {}

    /** Blocks reads of all objects whose names have a prefix. */
    static Hook blockingReads(String prefix, CountDownLatch release) {
        return blocking(Operation.READ, prefix, release);
    }

    /** Blocks one kind of operation for all objects whose names have a prefix. */
    static Hook blocking(Operation blocked, String prefix, CountDownLatch release) {
        return new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == blocked && name.startsWith(prefix)) {
                    awaitLatch(release);
                }
            }
        };
    }

    /** One kind of operation fails for all objects whose names have a suffix. */
    static Hook failing(Operation failing, String suffix) {
        return new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == failing && (name.endsWith(".pieces") ? PlainNames.of(name) : name).endsWith(suffix)) {
                    throw new StoreException(
                            StoreException.Kind.WAIT,
                            new Diagnosis("no answer", ""),
                            "canary: /var/secret " + name,
                            null);
                }
            }
        };
    }

    /** Each read of one object fails. */
    static Hook unreadable(String object, StoreException failure) {
        return new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                if (operation == Operation.READ && name.equals(object)) {
                    throw failure;
                }
            }
        };
    }

    /** All operations fail. */
    static Hook failingAlways() {
        return new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                throw new StoreException(
                        StoreException.Kind.WAIT, new Diagnosis("no answer", ""), "canary: /var/secret " + name, null);
            }
        };
    }

    /** The store refuses all operations. */
    static Hook refusing(String reason) {
        return new Hook() {
            @Override
            public void before(Operation operation, String name) throws IOException {
                throw MemoryStore.refusal(reason);
            }
        };
    }

    /** Waits for a latch within an operation. */
    static void awaitLatch(CountDownLatch release) throws IOException {
        try {
            release.await();
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }
}
