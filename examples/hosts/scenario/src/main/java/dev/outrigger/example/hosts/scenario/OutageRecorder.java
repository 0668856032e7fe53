package dev.outrigger.example.hosts.scenario;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;

/** Looks at HAProxy ten times a second, and records when it has no server. Thread-safe. */
public final class OutageRecorder implements AutoCloseable {

    /** How long HAProxy may take to learn of a node: a poll of the sidecar and two checks, on a busy machine. */
    private static final Duration REACTION = Duration.ofSeconds(5);

    private final BooleanSupplier hasServer;
    private final BooleanSupplier aNodeCanServe;
    private final List<Sample> samples = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> recording;

    private record Sample(Instant time, boolean outage, boolean needless) {}

    private OutageRecorder(BooleanSupplier hasServer, BooleanSupplier aNodeCanServe) {
        this.hasServer = hasServer;
        this.aNodeCanServe = aNodeCanServe;
        this.recording = timer.scheduleWithFixedDelay(this::sample, 0, 100, MILLISECONDS);
    }

    static OutageRecorder start(BooleanSupplier hasServer, BooleanSupplier aNodeCanServe) {
        return new OutageRecorder(hasServer, aNodeCanServe);
    }

    /** Returns the moments since a time at which HAProxy had no server, for whatever reason. */
    public List<Instant> since(Instant start) {
        return samples().stream()
                .filter(sample -> sample.outage() && sample.time().isAfter(start))
                .map(Sample::time)
                .toList();
    }

    /** Returns the moments at which HAProxy had no server, although a node had been able to serve for 5 seconds. */
    public List<Instant> whileANodeCouldServe() {
        List<Instant> moments = new ArrayList<>();
        Instant excused = Instant.MAX;
        for (Sample sample : samples()) {
            if (!sample.needless()) {
                excused = Instant.MAX;
            } else if (excused.equals(Instant.MAX)) {
                excused = sample.time().plus(REACTION);
            } else if (sample.time().isAfter(excused)) {
                moments.add(sample.time());
            }
        }
        return moments;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private void sample() {
        boolean outage = !hasServer.getAsBoolean();
        samples.add(new Sample(Instant.now(), outage, outage && aNodeCanServe.getAsBoolean()));
    }

    private List<Sample> samples() {
        if (recording.isDone()) {
            throw new IllegalStateException("The recording has ended early, so it may lack outages.");
        }
        return samples;
    }
}
