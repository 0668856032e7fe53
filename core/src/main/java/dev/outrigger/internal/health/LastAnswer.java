package dev.outrigger.internal.health;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A call of the host that repeats its last answer while {@linkplain HostCalls calls are paused}, and knows its age. Safe for use by any thread. */
public final class LastAnswer<T> implements Callable<T> {

    /** The age from which readers are told that an answer is old. */
    private static final Duration OLD = HostCalls.BRIEF;

    private final HostCalls calls;
    private final LongSupplier nanoTime;
    private final Callable<T> host;

    private volatile @Nullable Answer<T> last;

    /** Whether the last call has thrown. A pause must not bring back the answer from before that. */
    private volatile boolean failed;

    /** @param nanoTime monotonic, in nanoseconds */
    public LastAnswer(HostCalls calls, LongSupplier nanoTime, Callable<T> host) {
        this.calls = calls;
        this.nanoTime = nanoTime;
        this.host = host;
    }

    private record Answer<T>(T value, long nanos) {}

    /**
     * Asks the host, or returns its last answer of any age.
     *
     * @throws HostCalls.PausedException if calls are paused, and the last one had no answer
     */
    @Override
    public T call() throws Exception {
        return call(Duration.ofNanos(Long.MAX_VALUE));
    }

    /**
     * Asks the host, or returns its last answer.
     *
     * @throws HostCalls.PausedException if calls are paused, and the last one had no answer, or an older one
     */
    public T call(Duration maxAge) throws Exception {
        try {
            return calls.call(this::ask);
        } catch (HostCalls.PausedException paused) {
            Answer<T> kept = last;
            if (kept == null || failed || ageOf(kept).compareTo(maxAge) > 0) {
                throw paused;
            }
            return kept.value();
        }
    }

    /** Returns the time since the host has last answered; empty if it never has. */
    public Optional<Duration> age() {
        return Optional.ofNullable(last).map(this::ageOf);
    }

    /** Returns the age if it is at least {@link #OLD}. */
    public Optional<Duration> ageIfOld() {
        return age().filter(age -> age.compareTo(OLD) >= 0);
    }

    private T ask() throws Exception {
        boolean answered = false;
        try {
            T value = host.call();
            answered = value != null;
            if (answered) {
                last = new Answer<>(value, nanoTime.getAsLong());
            }
            return value;
        } finally {
            failed = !answered;
        }
    }

    private Duration ageOf(Answer<T> answer) {
        return Duration.ofNanos(nanoTime.getAsLong() - answer.nanos());
    }
}
