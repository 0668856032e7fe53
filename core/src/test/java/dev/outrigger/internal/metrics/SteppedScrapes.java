package dev.outrigger.internal.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.outrigger.http.AsyncResponse;
import dev.outrigger.http.CompleteResponse;
import dev.outrigger.http.Response;
import dev.outrigger.http.Route;
import dev.outrigger.metrics.MetricsSource;
import dev.outrigger.ops.FakeRequest;
import dev.outrigger.ops.LaneExecutor;
import dev.outrigger.ops.ManualScheduler;
import dev.outrigger.testing.ManualClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/**
 * The route {@code /metrics} with real threads and a manual clock. Only one thread runs at a time: until its task ends, or until the host's code
 * calls {@link #sleep}.
 */
final class SteppedScrapes implements LaneExecutor {

    private static final Duration LONGER_THAN_ANY_TEST = Duration.ofDays(365);

    final ManualClock clock = new ManualClock();
    final ManualScheduler timer = new ManualScheduler(clock);
    int spareThreads;
    boolean closed;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Sleeper> sleepers = new ArrayList<>();
    private final Semaphore turn = new Semaphore(0);
    private Route route;

    private record Sleeper(long until, Semaphore wake) {}

    void serve(MetricsSource... sources) {
        route = MetricsRoute.of(() -> MetricsCollector.of("x", List.of(sources)), this, timer, clock, Set.of());
    }

    /** Called by the host's code. */
    double sleep(Duration time) {
        Sleeper sleeper = new Sleeper(clock.getAsLong() + time.toNanos(), new Semaphore(0));
        sleepers.add(sleeper);
        turn.release();
        sleeper.wake.acquireUninterruptibly();
        return 1;
    }

    /** Called by the host's code. */
    double hang() {
        return sleep(LONGER_THAN_ANY_TEST);
    }

    int blockedThreads() {
        return sleepers.size();
    }

    /** Lets each call return that sleeps or hangs. */
    void wakeAll() {
        for (Sleeper sleeper : List.copyOf(sleepers)) {
            wake(sleeper);
        }
    }

    CompletableFuture<Response> send(FakeRequest request) throws Exception {
        return ((AsyncResponse) route.handler().handle(request)).stage().toCompletableFuture();
    }

    void sendAndDisconnect() throws Exception {
        ((AsyncResponse) route.handler().handle(FakeRequest.get("/metrics")))
                .onDisconnect()
                .run();
    }

    String scrape() throws Exception {
        return await(send(FakeRequest.get("/metrics")));
    }

    /** Lets time pass until there is a response, and returns its body. */
    String await(CompletableFuture<Response> response) {
        runTasks();
        while (!response.isDone()) {
            pass(CollectionRun.TICK);
        }
        return new String(((CompleteResponse) response.join()).body(), UTF_8);
    }

    void pass(Duration time) {
        long end = clock.getAsLong() + time.toNanos();
        runTasks();
        for (Optional<Sleeper> next = dueAt(end); next.isPresent(); next = dueAt(end)) {
            clock.advance(Duration.ofNanos(next.get().until - clock.getAsLong()));
            wake(next.get());
        }
        clock.advance(Duration.ofNanos(end - clock.getAsLong()));
        timer.runDue();
        runTasks();
    }

    private Optional<Sleeper> dueAt(long nanos) {
        return sleepers.stream().filter(each -> each.until <= nanos).min(Comparator.comparingLong(Sleeper::until));
    }

    private void wake(Sleeper sleeper) {
        sleepers.remove(sleeper);
        sleeper.wake.release();
        turn.acquireUninterruptibly();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            Runnable task = tasks.remove();
            Thread thread = new Thread(() -> {
                try {
                    task.run();
                } finally {
                    turn.release();
                }
            });
            thread.setDaemon(true);
            thread.start();
            turn.acquireUninterruptibly();
        }
    }

    @Override
    public void execute(Runnable task) {
        if (closed) {
            throw new RejectedExecutionException();
        }
        tasks.add(task);
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void addSpareThread() {
        spareThreads++;
    }

    @Override
    public void removeSpareThread() {
        spareThreads--;
    }
}
