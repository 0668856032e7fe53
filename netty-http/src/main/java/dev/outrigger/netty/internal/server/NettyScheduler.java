package dev.outrigger.netty.internal.server;

import dev.outrigger.internal.runtime.Log;
import dev.outrigger.ops.EventLoopScheduler;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs tasks of the built-in routes on the server's event loop. */
public record NettyScheduler(Supplier<EventLoop> eventLoop) implements EventLoopScheduler {

    private static final Log LOG = Log.of("outrigger.sidecar");

    @Override
    public void execute(Runnable task) {
        try {
            eventLoop.get().execute(new GuardedTask(task));
        } catch (RejectedExecutionException e) {
            LOG.debug("A task was discarded, because the event loop has ended");
        }
    }

    @Override
    public Timer schedule(Runnable task, Duration delay) {
        try {
            ScheduledFuture<?> scheduled =
                    eventLoop.get().schedule(new GuardedTask(task), delay.toNanos(), TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException e) {
            LOG.debug("A task was discarded, because the event loop has ended");
            return () -> {};
        }
    }
}
