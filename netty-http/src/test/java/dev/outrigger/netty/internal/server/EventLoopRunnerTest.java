package dev.outrigger.netty.internal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.outrigger.testing.LogCapture;
import io.netty.channel.EventLoop;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A task of the event loop fails, and there is no memory to log it. Without an {@link EventLoopRunner} the event loop ends. */
final class EventLoopRunnerTest {

    private final LogCapture nettyLog = LogCapture.of("io.netty.util.concurrent", Level.WARN);
    private final LogCapture log = LogCapture.of("outrigger.http", Level.WARN);

    @AfterEach
    void closeLogs() {
        nettyLog.close();
        log.close();
    }

    private void throwOutOf(EventLoop eventLoop) {
        nettyLog.beforeAppend(() -> {
            throw new OutOfMemoryError("while logging");
        });
        eventLoop.execute(() -> {
            throw new OutOfMemoryError("in a task");
        });
    }

    @ParameterizedTest
    @EnumSource
    void clientsGetAnswersAfterAnErrorHasLeftTheEventLoop(EventLoopTransport transport) {
        try (TestServer server = TestServer.withTransport(transport, TestServer.PING_ROUTE);
                RawClient connected = server.connect()) {
            for (int i = 1; i <= 3; i++) {
                int errors = i;
                throwOutOf(server.eventLoop());
                await().until(() -> log.lines().size() == errors);
                assertThat(server.exchange(TestServer.LAST_PING)).endsWith("pong");
            }
            assertThat(connected.send(TestServer.LAST_PING).readToEnd()).endsWith("pong");
        }
        assertThat(log.lines()).containsOnly("ERROR A task of the server failed");
    }

    /** Netty pauses after an error, and needs memory for the timer that ends the pause. */
    @ParameterizedTest
    @EnumSource
    void aListenerThatHasStoppedToAcceptConnectionsContinues(EventLoopTransport transport) {
        try (TestServer server = TestServer.withTransport(transport, TestServer.PING_ROUTE)) {
            server.listener().config().setAutoRead(false);
            assertThat(server.exchange(TestServer.LAST_PING)).endsWith("pong");
        }
    }

    @Test
    void anErrorDoesNotCloseAListener() {
        try (TestServer server = TestServer.withTransport(EventLoopTransport.NIO)) {
            EventLoopTransport.NioListenerChannel listener = (EventLoopTransport.NioListenerChannel) server.listener();
            assertThat(listener.closeOnReadError(new OutOfMemoryError("test"))).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatClosesAfterAnErrorLeavesNoThread(EventLoopTransport transport) {
        TestServer server = TestServer.withTransport(transport);
        throwOutOf(server.eventLoop());
        server.close();
        assertThat(server.eventLoop().isTerminated()).isTrue();
    }

    @Test
    void whatAnErrorMayHaveEndedIsStartedAgain() {
        EventLoopHolder holder = EventLoopHolder.owned(EventLoopTransport.NIO);
        EventLoop eventLoop = holder.eventLoop();
        AtomicInteger starts = new AtomicInteger();
        eventLoop.execute(new EventLoopRunner(eventLoop, () -> {
            if (starts.incrementAndGet() == 2) {
                throw new OutOfMemoryError("test");
            }
        }));
        throwOutOf(eventLoop);
        await().until(() -> starts.get() == 3);
        assertThat(eventLoop.submit(() -> 1).awaitUninterruptibly().getNow()).isEqualTo(1);
        holder.close();
    }
}
