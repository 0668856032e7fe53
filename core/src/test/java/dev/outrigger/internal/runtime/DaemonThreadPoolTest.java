package dev.outrigger.internal.runtime;

import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class DaemonThreadPoolTest {

    @Test
    void aThreadThatTheSystemCouldNotStartIsForgotten() {
        DaemonThreadPool pool = DaemonThreadPool.unbounded("test");
        WeakReference<Thread> neverStarted = new WeakReference<>(pool.newThread(() -> {}));
        await().until(() -> {
            System.gc();
            return neverStarted.get() == null;
        });
        pool.shutdown();
    }
}
