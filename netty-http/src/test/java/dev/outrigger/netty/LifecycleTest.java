package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.health.ReadinessGate;
import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.testing.FreePorts;
import dev.outrigger.testing.LogCapture;
import dev.outrigger.testing.Timeouts;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class LifecycleTest {

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    @Test
    void aNodeIsLiveBeforeItIsReadyAndReadyOnceItsGatesAreOpen() {
        ReadinessGate recovery = ReadinessGate.closed("recovery", "replaying the log");
        try (OpsSidecar sidecar = builder().gate(recovery).start()) {
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/startup")).isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(503);
            recovery.open();
            assertThat(SidecarClient.statusCode(sidecar, "/startup")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(200);
            recovery.close("restoring");
            assertThat(SidecarClient.statusCode(sidecar, "/startup")).isEqualTo(200);
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
        }
    }

    @Test
    void idleThreadsOfChecksAndLanesAreGoneAfterClose() {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        OpsSidecarBuilder builder = builder().check("disk", CheckOptions.readiness(), () -> {
            threads.add(Thread.currentThread());
            return HealthResult.healthy();
        });
        for (Lane lane : Lane.values()) {
            builder.route(Route.get("/" + lane).access(Access.PROBE).lane(lane).handledBy(request -> {
                threads.add(Thread.currentThread());
                return Response.text(200, "ok");
            }));
        }
        try (OpsSidecar sidecar = builder.start()) {
            await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 200);
            for (Lane lane : Lane.values()) {
                assertThat(SidecarClient.statusCode(sidecar, "/" + lane)).isEqualTo(200);
            }
            assertThat(threads).hasSizeGreaterThan(Lane.values().length).allMatch(Thread::isAlive);
        }
        assertThat(threads).noneMatch(Thread::isAlive);
    }

    @Test
    void optionsDoNotWaitForAChange() {
        try (OpsSidecar sidecar = builder().start()) {
            String tag = SidecarClient.get(sidecar, "/startup")
                    .headers()
                    .firstValue("ETag")
                    .orElseThrow();
            HttpResponse<String> answer =
                    SidecarClient.send(sidecar, "OPTIONS", "/startup", "If-None-Match", tag, "Prefer", "wait=60");
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Allow")).hasValue("GET, HEAD, OPTIONS");
        }
    }

    @Test
    void aDrainTakesTheNodeOutOfTrafficAndLeavesItAlive() {
        ReadinessGate gate = ReadinessGate.opened("recovery");
        try (OpsSidecar sidecar = builder().gate(gate).start()) {
            sidecar.drain();
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/health/quick")).isEqualTo(503);
            assertThat(SidecarClient.statusCode(sidecar, "/livez")).isEqualTo(200);
            assertThat(SidecarClient.get(sidecar, "/ping").headers().firstValue("connection"))
                    .hasValue("close");
            gate.close("again");
            gate.open();
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
        }
    }

    @Test
    void thePortIsOpenThroughoutTheDrainAndTheHostsShutdownAndClosesLast() throws Exception {
        List<String> order = new CopyOnWriteArrayList<>();
        CountDownLatch proceed = new CountDownLatch(1);
        CountDownLatch shuttingDown = new CountDownLatch(1);
        OpsSidecar sidecar = builder()
                .whenDrained(() -> order.add("first added"))
                .whenDrained(() -> {
                    order.add("last added");
                    shuttingDown.countDown();
                    proceed.await();
                })
                .start();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(sidecar::close);
        assertThat(shuttingDown.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(503);
        assertThat(SidecarClient.statusCode(sidecar, "/ping")).isEqualTo(200);
        proceed.countDown();
        closed.get(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
        assertThat(order).containsExactly("last added", "first added");
        assertThatThrownBy(() -> SidecarClient.statusCode(sidecar, "/ping")).hasCauseInstanceOf(ConnectException.class);
    }

    @Test
    void aFailingShutdownHookDoesNotStopTheOthers() {
        List<String> done = new CopyOnWriteArrayList<>();
        OpsSidecar sidecar = builder()
                .whenDrained(() -> done.add("the other"))
                .whenDrained(() -> {
                    throw new IllegalStateException("cannot");
                })
                .start();
        sidecar.close();
        assertThat(done).containsExactly("the other");
    }

    @Test
    void anErrorInAShutdownHookDoesNotStopTheOthers() {
        List<String> done = new CopyOnWriteArrayList<>();
        OpsSidecar sidecar = builder()
                .whenDrained(() -> done.add("the other"))
                .whenDrained(() -> {
                    throw new NoClassDefFoundError("gone with its class loader");
                })
                .start();
        sidecar.close();
        assertThat(done).containsExactly("the other");
        assertThatThrownBy(() -> SidecarClient.statusCode(sidecar, "/ping")).hasCauseInstanceOf(ConnectException.class);
    }

    @Test
    void anInterruptOnlyEndsTheDelay() throws Exception {
        CountDownLatch working = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        CompletableFuture<Boolean> interruptedInWork = new CompletableFuture<>();
        CompletableFuture<Boolean> interruptedAfterwards = new CompletableFuture<>();
        OpsSidecar sidecar = builder()
                .whenDrained(
                        () -> interruptedInWork.complete(Thread.currentThread().isInterrupted()))
                .route(Route.get("/slow").access(Access.PROBE).handledBy(request -> {
                    working.countDown();
                    proceed.await();
                    return Response.text(200, "done");
                }))
                .start();
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(
                () -> SidecarClient.get(sidecar, "/slow").body());
        assertThat(working.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        Thread closer = new Thread(() -> {
            sidecar.close(Duration.ofHours(1));
            interruptedAfterwards.complete(Thread.currentThread().isInterrupted());
        });
        closer.start();
        closer.interrupt();
        assertThat(interruptedInWork.get(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS))
                .isFalse();
        assertThat(SidecarClient.statusCode(sidecar, "/ping")).isEqualTo(200);
        proceed.countDown();
        assertThat(answer.get(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("done");
        assertThat(interruptedAfterwards.get(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS))
                .isTrue();
    }

    @Test
    void aRequestInProgressIsAnsweredBeforeThePortCloses() throws Exception {
        CountDownLatch working = new CountDownLatch(1);
        CountDownLatch proceed = new CountDownLatch(1);
        OpsSidecar sidecar = builder()
                .route(Route.get("/slow").access(Access.PROBE).handledBy(request -> {
                    working.countDown();
                    proceed.await();
                    return Response.text(200, "done");
                }))
                .start();
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(
                () -> SidecarClient.get(sidecar, "/slow").body());
        assertThat(working.await(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(sidecar::close);
        await().until(() -> SidecarClient.statusCode(sidecar, "/ready") == 503);
        proceed.countDown();
        assertThat(answer.get(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("done");
        closed.get(Timeouts.WAIT_SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void closingTwiceIsClosingOnce() {
        List<String> done = new CopyOnWriteArrayList<>();
        OpsSidecar sidecar = builder().whenDrained(() -> done.add("once")).start();
        sidecar.close();
        sidecar.close();
        assertThat(done).containsExactly("once");
    }

    @Tag("newest")
    @Test
    void aSharedEventLoopIsNotClosed() {
        EventLoopGroup hosts = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        try {
            try (OpsSidecar sidecar = builder().eventLoops(hosts).start()) {
                assertThat(SidecarClient.statusCode(sidecar, "/ping")).isEqualTo(200);
            }
            assertThat(hosts.isShuttingDown()).isFalse();
        } finally {
            hosts.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    @ParameterizedTest
    @EnumSource(Lane.class)
    void aHandlerCanCloseTheSidecar(Lane lane) throws Exception {
        AtomicReference<OpsSidecar> self = new AtomicReference<>();
        Route route = Route.get("/close").access(Access.PROBE).lane(lane).handledBy(request -> {
            self.get().close();
            return Response.text(200, "closing");
        });
        self.set(builder().route(route).start());
        int port = self.get().address().getPort();
        assertThat(SidecarClient.get(self.get(), "/close").body()).isEqualTo("closing");
        self.get().close(); // waits for the other thread
        assertThat(canListen(port)).isTrue();
    }

    @Test
    void aDelayOfAnyLengthEndsWithAnInterrupt() {
        OpsSidecar sidecar = builder().start();
        int port = sidecar.address().getPort();
        Thread.currentThread().interrupt();
        sidecar.close(Duration.ofSeconds(Long.MAX_VALUE));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(canListen(port)).isTrue();
    }

    @Test
    @Tag("slow")
    void aShutdownHookThatClosesTheSidecarTooDoesNotWaitForItself() {
        AtomicReference<OpsSidecar> self = new AtomicReference<>();
        self.set(builder().whenDrained(() -> self.get().close()).start());
        assertThat(CompletableFuture.runAsync(self.get()::close)).succeedsWithin(Duration.ofSeconds(5));
    }

    /** Even an error, such as that no thread can be created, leaves no port open, also on an event loop that runs on. */
    @SuppressWarnings("deprecation") // for Netty 4.1 too
    @Test
    void aStartThatFailsLeavesNothingBehind() throws Exception {
        EventLoopGroup hosts = new NioEventLoopGroup(1);
        try {
            for (int succeeding = 0; succeeding < 100; succeeding++) {
                int port = FreePorts.next();
                AtomicInteger calls = new AtomicInteger(succeeding);
                InstantSource failingClock = () -> {
                    if (calls.getAndDecrement() == 0) {
                        throw new OutOfMemoryError("on purpose");
                    }
                    return Instant.EPOCH;
                };
                OpsSidecarBuilder builder =
                        builder().listen("127.0.0.1", port).eventLoops(hosts).clocks(System::nanoTime, failingClock);
                boolean started = false;
                try {
                    builder.start().close();
                    started = true;
                } catch (OutOfMemoryError e) {
                    assertThat(e).hasMessage("on purpose");
                }
                await().until(() -> canListen(port)); // The loop releases a closed socket when it selects again.
                if (started) {
                    return;
                }
            }
        } finally {
            hosts.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        }
    }

    private static boolean canListen(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress("127.0.0.1", port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void withoutChecksTheSidecarHasThreeThreads() {
        try (OpsSidecar sidecar = builder().start()) {
            assertThat(SidecarClient.statusCode(sidecar, "/ready")).isEqualTo(200);
            assertThat(threads()).containsExactly("outrigger-log", "outrigger-loop", "outrigger-monitor");
        }
    }

    /** The event loop is still opening on another thread when the routes fail. */
    @Test
    void aStartThatFailsEarlyLeavesNoThread() {
        OpsSidecarBuilder builder = builder().routes(context -> {
            throw new OutOfMemoryError("on purpose");
        });
        assertThatThrownBy(builder::start).hasMessage("on purpose");
        await().until(() -> threads().isEmpty());
    }

    private static List<String> threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(Thread::isDaemon)
                .map(Thread::getName)
                .filter(name -> name.startsWith("outrigger-"))
                .sorted()
                .toList();
    }

    @Test
    void startLogsTheAddressAndCloseTheDrain() {
        try (LogCapture log = LogCapture.of("outrigger.sidecar", Level.INFO);
                OpsSidecar sidecar = builder().start()) {
            int port = sidecar.address().getPort();
            assertThat(log.lines()).containsExactly("INFO node-1: the sidecar listens on 127.0.0.1:" + port);
            sidecar.close(Duration.ofMillis(20));
            assertThat(log.lines()).contains("INFO node-1: the sidecar drains for 20 ms");
        }
    }

    @Test
    void theLastLineSaysOnceThatTheSidecarIsClosed() {
        try (LogCapture log = LogCapture.of("outrigger.sidecar", Level.INFO)) {
            OpsSidecar sidecar = builder().start();
            sidecar.close();
            sidecar.close();

            String closed = "INFO node-1: the sidecar is closed";
            assertThat(log.lines()).endsWith(closed).containsOnlyOnce(closed);
        }
    }
}
