package dev.outrigger.netty;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.outrigger.health.CheckOptions;
import dev.outrigger.health.HealthResult;
import dev.outrigger.http.Access;
import dev.outrigger.http.Lane;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.netty.internal.http1.RequestSamples;
import dev.outrigger.shard.ShardProvider;
import dev.outrigger.shard.ShardState;
import dev.outrigger.shard.ShardStatus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/** A node with many shards, in a process of its own. Writes its port and what happens into a file, and ends with its
 * standard input. */
final class SmallHeapNode {

    static final int SHARDS = 65_536;

    /** More than the kernel buffers for a connection. */
    static final int LARGE_BYTES = 4 * 1024 * 1024;

    static final String LATE_BODY = "x".repeat(1024 * 1024);

    private static final CompletableFuture<Response> LATER = new CompletableFuture<>();
    private static final List<ByteBuf> USED = new ArrayList<>();

    private SmallHeapNode() {}

    private static void report(Path events, String event) throws IOException {
        Files.writeString(events, event + "\n", CREATE, APPEND);
    }

    /** Takes all direct memory that Netty may use, as a host with many clients can do for a moment. */
    private static void useUpDirectMemory() {
        for (int size = 1024 * 1024; size >= 1024; size /= 2) {
            try {
                while (true) {
                    USED.add(UnpooledByteBufAllocator.DEFAULT.directBuffer(size));
                }
            } catch (OutOfMemoryError e) {
                // The next smaller size may still fit.
            }
        }
    }

    /** Takes the whole heap for some seconds, so that nearly every allocation of any thread fails. */
    private static void useUpHeap() {
        Object[] last = {};
        int size = 64 * 1024;
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(6);
        while (System.nanoTime() - end < 0) {
            try {
                Object[] next = new Object[size];
                next[0] = last;
                last = next;
            } catch (OutOfMemoryError e) {
                size = Math.max(1, size / 2);
            }
        }
    }

    /** An allocation can still fail just after the heap is released, since other threads have run into the collector's overhead limit. */
    private static void reportFreeHeap(Path events) throws IOException {
        while (true) {
            try {
                report(events, "free again");
                return;
            } catch (OutOfMemoryError e) {
                // The next collection finds the free heap.
            }
        }
    }

    /** Also reports what the access log says. */
    private static void reportRequests(Path events) {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                try {
                    report(events, event.getFormattedMessage());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
        appender.start();
        Logger access = (Logger) LoggerFactory.getLogger("outrigger.access");
        access.addAppender(appender);
        access.setLevel(Level.WARN);
    }

    public static void main(String[] args) throws IOException {
        Path events = Path.of(args[0]);
        reportRequests(events);
        List<ShardState> shards = IntStream.range(0, SHARDS)
                .mapToObj(id -> ShardState.unreplicated(id, ShardStatus.HEALTHY))
                .toList();
        AtomicReference<HealthResult> engine = new AtomicReference<>(HealthResult.healthy());
        try (OpsSidecar sidecar = OpsSidecar.builder("node-1")
                .listen("127.0.0.1", 0)
                .drainDelay(Duration.ZERO)
                .hostNames("a")
                .shards(ShardProvider.of(SHARDS, () -> shards))
                .check("engine", CheckOptions.readiness().interval(Duration.ofMillis(200)), () -> engine.get())
                .metrics(MetricsSource.named("slow", () -> {
                    new CountDownLatch(1).await();
                    return List.of();
                }))
                .routes(context -> List.of(RequestSamples.routes()).subList(2, 4))
                .route(Route.get("/large")
                        .access(Access.PROBE)
                        .handledBy(r -> Response.of(200, "text/plain", new byte[LARGE_BYTES])))
                .route(Route.get("/lane").lane(Lane.OPS).handledBy(r -> Response.text(200, "")))
                .route(Route.get("/later").access(Access.PROBE).lane(Lane.LOOP).handledBy(r -> {
                    report(events, "waiting");
                    return Response.async(LATER, () -> {});
                }))
                .start()) {
            report(events, "port " + sidecar.address().getPort());
            int command = System.in.read();
            while (command >= 0) {
                if (command == 'm') {
                    useUpDirectMemory();
                    report(events, "used up");
                } else if (command == 'h') {
                    useUpHeap();
                    reportFreeHeap(events);
                } else if (command == 'u') {
                    engine.set(HealthResult.unhealthy("broken"));
                } else if (command == 'c') {
                    LATER.complete(Response.text(200, LATE_BODY));
                }
                command = System.in.read();
            }
        }
    }
}
