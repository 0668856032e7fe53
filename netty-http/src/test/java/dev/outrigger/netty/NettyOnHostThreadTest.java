package dev.outrigger.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.outrigger.http.Access;
import dev.outrigger.http.EventSink;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.http.ServerSentEvent;
import dev.outrigger.testing.Timeouts;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.internal.InternalThreadLocalMap;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A thread-local variable of Netty on a thread of the host keeps the class loader of Netty for as long as that thread lives. */
@SuppressWarnings("deprecation") // for Netty 4.1 too
final class NettyOnHostThreadTest {

    private final EventLoopGroup hostLoops = new NioEventLoopGroup(1, (ThreadFactory) Thread::new);

    @AfterEach
    void shutDown() {
        hostLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    private static OpsSidecarBuilder builder() {
        return OpsSidecar.builder("node-1").listen("127.0.0.1", 0).drainDelay(Duration.ZERO);
    }

    @Test
    void startAndCloseLeaveNothing() {
        assertLeavesNothing(() -> builder().start().close());
    }

    @Test
    void aSharedEventLoopLeavesNothing() {
        assertLeavesNothing(() -> builder().eventLoops(hostLoops).start().close());
    }

    @Test
    void aFailedStartLeavesNothing() {
        try (OpsSidecar other = builder().start()) {
            OpsSidecarBuilder clashing =
                    builder().listener(Listener.on("127.0.0.1", other.address().getPort()));
            assertLeavesNothing(() -> assertThatThrownBy(clashing::start).isInstanceOf(SidecarStartException.class));
        }
    }

    @Test
    void eventsAndTimersOfTheHostLeaveNothing() {
        CompletableFuture<EventSink> sink = new CompletableFuture<>();
        Route events = Route.get("/events")
                .access(Access.PROBE)
                .handledBy(request -> Response.events(opened -> {
                    sink.complete(opened);
                    return () -> {};
                }));
        OpsSidecarBuilder builder = builder()
                .route(events)
                .whenStarted(context ->
                        context.loop().schedule(() -> {}, Duration.ofHours(1)).cancel());
        assertLeavesNothing(() -> {
            try (OpsSidecar sidecar = builder.start()) {
                var response = CompletableFuture.supplyAsync(() -> SidecarClient.get(sidecar, "/events"));
                sink.join().send(ServerSentEvent.of("hello"));
                sink.join().end();
                assertThat(response.join().body()).contains("hello");
            }
        });
    }

    @Test
    void theEventLoopOfTheHostDoesNotBecomeADaemon() throws Exception {
        builder().eventLoops(hostLoops).start().close();

        assertThat(hostLoops.submit(() -> Thread.currentThread().isDaemon()).get())
                .isEqualTo(Thread.currentThread().isDaemon());
    }

    @Test
    void aStartOnTheSharedEventLoopFailsAndDoesNotWaitForItself() {
        assertThat(hostLoops.submit(builder().eventLoops(hostLoops)::start))
                .failsWithin(Timeouts.WAIT)
                .withThrowableThat()
                .withCauseInstanceOf(SidecarStartException.class);
    }

    private static void assertLeavesNothing(Runnable host) {
        FutureTask<InternalThreadLocalMap> left = new FutureTask<>(() -> {
            host.run();
            return InternalThreadLocalMap.getIfSet();
        });
        new Thread(left, "host").start();
        assertThat(left).succeedsWithin(Timeouts.WAIT).isNull();
    }
}
