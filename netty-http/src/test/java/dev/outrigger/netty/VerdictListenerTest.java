package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.HealthVerdict;
import dev.outrigger.health.Lifecycle;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.internal.runtime.LogQueue;
import dev.outrigger.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VerdictListenerTest {

    private final ReadinessGate gate = ReadinessGate.opened("recovery");
    private final List<HealthVerdict> seen = new CopyOnWriteArrayList<>();

    private OpsSidecar start(Consumer<HealthVerdict> listener) {
        return OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .gate(gate)
                .onVerdict(listener)
                .start();
    }

    private HealthVerdict last() {
        return seen.get(seen.size() - 1);
    }

    @Test
    void aListenerGetsTheFirstVerdictEachChangeAndTheLast() {
        try (OpsSidecar sidecar = start(seen::add)) {
            await().until(() -> !seen.isEmpty());
            assertThat(seen.get(0).isReady()).isTrue();
            assertThat(seen.get(0).takesTraffic()).isTrue();

            gate.close("restoring");
            await().until(() -> last().notReadyReasons().equals(List.of("gate:recovery")));
            assertThat(last().isLive()).isTrue();
            assertThat(last().takesTraffic()).isFalse();
        }
        assertThat(last().lifecycle()).isEqualTo(Lifecycle.CLOSED);
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .doesNotContain("outrigger-verdict");
    }

    @Test
    void aVerdictThatStaysIsRepeated() {
        try (OpsSidecar sidecar = start(seen::add)) {
            await().until(() -> seen.size() >= 3);
            assertThat(seen).containsOnly(seen.get(0));
        }
    }

    @Test
    void aSlowListenerMissesVerdictsButNotTheLatest() {
        CountDownLatch proceed = new CountDownLatch(1);
        try (OpsSidecar sidecar = start(verdict -> {
            seen.add(verdict);
            awaitUninterruptibly(proceed);
        })) {
            await().until(() -> !seen.isEmpty());
            for (int i = 0; i < 100; i++) {
                gate.close("restoring " + i);
                gate.open();
            }
            gate.close("restoring");
            proceed.countDown();
            await().until(() -> !last().isReady());
            assertThat(seen).hasSizeLessThan(5);
        }
    }

    @Test
    void aListenerThatThrowsIsCalledAgainAndLoggedOnce() {
        LogCapture log = LogCapture.of("outrigger.health", Level.ERROR);
        try (log;
                OpsSidecar sidecar = start(verdict -> {
                    seen.add(verdict);
                    throw new AssertionError("the host's listener");
                })) {
            await().until(() -> !seen.isEmpty());
            gate.close("restoring");
            await().until(() -> !last().isReady());
        }
        assertThat(seen).hasSizeGreaterThan(2);
        assertThat(log.lines()).singleElement().asString().contains("The host's listener for health changes failed");
    }

    /** The listener may end the process, and with it the thread that would log why. */
    @Test
    void aVerdictThatIsNotLiveWaitsForTheLogButNotForEver() {
        CountDownLatch read = new CountDownLatch(1);
        try (LogCapture log = LogCapture.of("outrigger.health", Level.INFO)) {
            log.beforeAppend(() -> awaitUninterruptibly(read));
            try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                    .listen("127.0.0.1", 0)
                    .drainDelay(Duration.ZERO)
                    .check("engine", CheckOptions.liveness(), () -> HealthResult.unhealthy("the worker died"))
                    .onVerdict(seen::add)
                    .start()) {
                try {
                    await().until(VerdictListenerTest::notifierWaitsForTheLog);
                    await().until(() -> !seen.isEmpty() && !last().isLive());
                } finally {
                    read.countDown();
                }
            }
        }
    }

    private static boolean notifierWaitsForTheLog() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().equals("outrigger-verdict"))
                .flatMap(thread -> Stream.of(thread.getValue()))
                .anyMatch(frame -> frame.getClassName().equals(LogQueue.class.getName()));
    }

    @Test
    void aListenerMayCloseTheSidecar() {
        AtomicReference<OpsSidecar> sidecar = new AtomicReference<>();
        sidecar.set(start(verdict -> {
            seen.add(verdict);
            if (!verdict.isReady() && verdict.lifecycle() == Lifecycle.RUNNING) {
                sidecar.get().close();
            }
        }));
        gate.close("restoring");
        await().until(() -> last().lifecycle() == Lifecycle.CLOSED);
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
