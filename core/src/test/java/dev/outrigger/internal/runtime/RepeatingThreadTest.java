package dev.outrigger.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.outrigger.testing.OtherProcess;
import dev.outrigger.testing.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class RepeatingThreadTest {

    private static final Log LOG = Log.of("outrigger.test");
    private static final Duration LONG = Duration.ofDays(1);
    private static final Duration SHORT = Duration.ofMillis(1);

    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void anActionThatFailsRunsAgain() {
        RepeatingThread thread = new RepeatingThread("test-repeating", LOG, SHORT, () -> {
            runs.incrementAndGet();
            throw new AssertionError("on purpose");
        });
        thread.start();
        await().untilAtomic(runs, count -> assertThat(count).isGreaterThan(2));
        thread.stop(LONG);
        assertThat(isAlive()).isFalse();
    }

    /** What woke it was lost, and a thread of a log that had blocked never ended. */
    @Test
    void aThreadIsWokenAlthoughItsActionWaitsForSomethingElse() throws InterruptedException {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        RepeatingThread thread = new RepeatingThread("test-repeating", LOG, SHORT, () -> {
            runs.incrementAndGet();
            started.countDown();
            try {
                proceed.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return LONG.toNanos();
        });
        thread.start();
        assertThat(started.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        thread.wake();
        proceed.countDown();
        await().untilAtomic(runs, count -> assertThat(count).isEqualTo(2));
        thread.stop(LONG);
        assertThat(isAlive()).isFalse();
    }

    /** In such a moment the JVM throws one shared error again and again, which cannot even be suppressed by itself. */
    @Test
    void anActionThatFailsWithoutMemoryToLogItRunsAgain() throws Exception {
        assertThat(OtherProcess.errorOf(FullHeap.class, Path.of("."))).isEmpty();
    }

    /** The heap is full from the first run of an action to the second. */
    static final class FullHeap {

        private static final CountDownLatch SECOND_RUN = new CountDownLatch(1);
        private static final Object[] EMPTY = {};
        private static final Thread MAIN = Thread.currentThread();
        private static Object[] content = EMPTY;

        private FullHeap() {}

        public static void main(String[] arguments) throws InterruptedException {
            new RepeatingThread("test-repeating", LOG, SHORT, FullHeap::run).start();
            if (!SECOND_RUN.await(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("the action has not run again");
            }
        }

        private static long run() {
            if (content.length > 0) {
                content = EMPTY;
                SECOND_RUN.countDown();
                return LONG.toNanos();
            }
            if (MAIN.getState() != Thread.State.TIMED_WAITING) {
                return SHORT.toNanos(); // It still needs memory.
            }
            int size = 64 * 1024;
            while (true) {
                try {
                    Object[] next = new Object[size];
                    next[0] = content;
                    content = next;
                } catch (OutOfMemoryError e) {
                    if (size == 1) {
                        throw e;
                    }
                    size /= 2;
                }
            }
        }
    }

    @Test
    void wakingEndsTheDelay() {
        RepeatingThread thread = new RepeatingThread("test-repeating", LOG, LONG, () -> {
            runs.incrementAndGet();
            return LONG.toNanos();
        });
        thread.start();
        await().untilAtomic(runs, count -> assertThat(count).isEqualTo(1));
        thread.wake();
        await().untilAtomic(runs, count -> assertThat(count).isEqualTo(2));
        thread.stop(LONG);
    }

    @Test
    void withAnIntervalTheFirstRunWaitsToo() {
        RepeatingThread thread = RepeatingThread.withInterval("test-repeating", LOG, LONG, runs::incrementAndGet);
        thread.start();
        thread.stop(LONG);
        assertThat(runs).hasValue(0);
        assertThat(isAlive()).isFalse();
    }

    @Test
    void theActionMayStopItsOwnThread() {
        AtomicReference<RepeatingThread> self = new AtomicReference<>();
        CountDownLatch ready = new CountDownLatch(1);
        self.set(RepeatingThread.withInterval("test-repeating", LOG, SHORT, () -> {
            self.get().stop(LONG);
            ready.countDown();
        }));
        self.get().start();
        await().until(() -> ready.getCount() == 0 && !isAlive());
    }

    private static boolean isAlive() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("test-repeating"));
    }
}
