package dev.outrigger.example.raft;

import dev.outrigger.testing.Http;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Calls the liveness probe of some nodes repeatedly, as the kubelet does, and records failures. */
final class LivenessWatch implements AutoCloseable {

    private static final int PACE_MILLIS = 50;

    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger rounds = new AtomicInteger();
    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();

    private LivenessWatch() {}

    static LivenessWatch start(List<Integer> opsPorts) {
        LivenessWatch watch = new LivenessWatch();
        watch.pace.scheduleWithFixedDelay(() -> watch.ask(opsPorts), 0, PACE_MILLIS, TimeUnit.MILLISECONDS);
        return watch;
    }

    /** Stops the probes, and returns all answers other than 200. */
    List<String> failures() {
        close();
        return rounds.get() > 0 ? List.copyOf(failures) : List.of("no probe was sent");
    }

    private void ask(List<Integer> opsPorts) {
        for (int port : opsPorts) {
            int status = Http.status(port, "/health");
            if (status != 200) {
                failures.add("port " + port + ": " + status);
            }
        }
        rounds.incrementAndGet();
    }

    @Override
    public void close() {
        pace.shutdown();
        try {
            if (!pace.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("a question is not answered");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
