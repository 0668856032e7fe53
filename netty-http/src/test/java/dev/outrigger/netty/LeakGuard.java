package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test that leaves a thread of the sidecar running, and a test class that leaves a buffer unreleased. Registered for
 * the whole module, because Netty creates its leak detector with the first buffer and never replaces it.
 */
public final class LeakGuard implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    private static final Queue<String> LEAKS = new ConcurrentLinkedQueue<>();
    private static final Set<Thread> REPORTED = ConcurrentHashMap.newKeySet();

    static {
        ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new ResourceLeakDetectorFactory() {
            @Override
            public <T> ResourceLeakDetector<T> newResourceLeakDetector(
                    Class<T> resource, int sampling, long maxActive) {
                return new Recording<>(resource, sampling);
            }
        });
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        assertThat(ResourceLeakDetector.getLevel()).isEqualTo(ResourceLeakDetector.Level.PARANOID);
        LEAKS.clear();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (ourThreads().isEmpty()) {
            return;
        }
        try {
            await("threads to end")
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(5))
                    .untilAsserted(() -> assertThat(ourThreads()).isEmpty());
        } finally {
            REPORTED.addAll(ourThreads()); // The next test must not fail for the same threads.
        }
    }

    private static List<Thread> ourThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("outrigger-") && !REPORTED.contains(thread))
                .toList();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        assertThat(leaks()).as("unreleased buffers").isEmpty();
    }

    /** Returns the leaks that have been detected so far, after a garbage collection. */
    static List<String> leaks() {
        collectGarbage();
        // The detector reports leaks when the next buffer is allocated.
        ByteBuf next = ByteBufAllocator.DEFAULT.directBuffer(1);
        next.release();
        return List.copyOf(LEAKS);
    }

    static void forgetLeaks() {
        LEAKS.clear();
    }

    private static void collectGarbage() {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        Reference<Object> collected = new PhantomReference<>(new Object(), queue);
        System.gc();
        // Another thread fills the queues, ours and the detector's, shortly after the collection.
        await("a collection of garbage").pollInterval(Duration.ofMillis(20)).until(() -> {
            if (queue.poll() == collected) {
                return true;
            }
            System.gc();
            return false;
        });
    }

    /** Records the leaks that Netty's own detector would log. */
    private static final class Recording<T> extends ResourceLeakDetector<T> {

        Recording(Class<T> resource, int sampling) {
            super(resource, sampling);
        }

        @Override
        protected boolean needReport() {
            return true;
        }

        @Override
        protected void reportTracedLeak(String resource, String records) {
            LEAKS.add(resource + records);
        }

        @Override
        protected void reportUntracedLeak(String resource) {
            LEAKS.add(resource);
        }
    }
}
