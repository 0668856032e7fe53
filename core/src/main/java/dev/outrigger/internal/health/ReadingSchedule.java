package dev.outrigger.internal.health;

import dev.outrigger.health.HealthResult;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the readings of one of the {@link JvmChecks}, also during a pause.
 *
 * <p>Waking the monitor costs more than most readings. So it is woken neither when a call is due nor when one ends, as long as it has a
 * heartbeat soon afterwards.
 *
 * <p>Guarded by the lock of the monitor, except for {@link #reading}.
 *
 * @param <T> a reading
 */
final class ReadingSchedule<T> extends CallSchedule<T> {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** How late the monitor may start a call or take its result. A little longer than the time between two heartbeats. */
    static final long MAX_DELAY_NANOS = 2_000_000_000;

    private final Source<T> source;
    private final Supplier<Duration> interval;

    /** Elapsed time. */
    private long dueAt;

    private volatile boolean absent;
    private volatile @Nullable T reading;
    private @Nullable CheckOutcome last;
    private long lastElapsedNanos;

    /** Called by one thread at a time. */
    @FunctionalInterface
    interface Source<T> {

        /**
         * Returns a reading, or null if there is none this time.
         *
         * @throws UnsupportedOperationException if there will never be one
         */
        @Nullable
        T read() throws Exception;
    }

    /** @param interval returns the time from the end of a call to the next useful one */
    ReadingSchedule(String name, Source<T> source, Supplier<Duration> interval, PauseAwareClock clock) {
        super("The check " + name, TIMEOUT.toNanos(), clock, HostCalls.NEVER_PAUSED, StartGrace.none());
        this.source = source;
        this.interval = interval;
        this.dueAt = clock.elapsedNanos();
    }

    /** Returns the last reading, even if later calls have failed. Any thread may call this. */
    @Nullable
    T reading() {
        return reading;
    }

    /** Returns how the last call has ended. It has a code if the call has failed. Its result means nothing. */
    @Nullable
    CheckOutcome last() {
        return last;
    }

    long lastElapsedNanos() {
        return lastElapsedNanos;
    }

    /** Tells whether the last call has ended, and found that there will never be a reading. */
    boolean isAbsent() {
        return absent && !isRunning();
    }

    @Override
    long untilDue() {
        return dueAt - clock.elapsedNanos();
    }

    @Override
    void makeDue() {
        dueAt = clock.elapsedNanos();
    }

    @Override
    long timeoutNanos() {
        return TIMEOUT.toNanos();
    }

    @Override
    Callable<T> newCall() {
        return this::read;
    }

    private @Nullable T read() throws Exception {
        try {
            return source.read();
        } catch (UnsupportedOperationException | SecurityException | LinkageError e) {
            absent = true;
            return null;
        }
    }

    @Override
    Runnable atEnd(Runnable batch) {
        return () -> {};
    }

    @Override
    void onStart(TimedCall<T> started) {}

    @Override
    boolean isSpoiled(TimedCall<T> ended) {
        return false;
    }

    @Override
    boolean onResult(TimedCall<T> ended, TimedCall.Result<T> result, boolean wasOverdue, long now) {
        reading = result.value().isPresent() ? result.value().get() : reading;
        dueAt = result.elapsedNanos() + interval.get().toNanos();
        if (result.value().isPresent()) {
            note(Optional.empty(), ended, result.elapsedNanos());
        } else if (ended.wasOutOfMemory()) {
            return false; // A full heap must not raise the checks of other faults.
        } else if (result.redactedFailure().isPresent()) {
            note(Optional.of(FailureCode.ERROR), ended, result.elapsedNanos());
        } else {
            return absent; // There was no reading this time, or no thread for the call.
        }
        return true;
    }

    @Override
    boolean onTimeout(TimedCall<T> running, boolean wasOverdue, long now) {
        note(Optional.of(FailureCode.TIMEOUT), running, clock.elapsedNanos());
        return true;
    }

    private void note(Optional<FailureCode> code, TimedCall<T> call, long elapsedNanos) {
        Duration duration = Duration.ofNanos(elapsedNanos - call.startElapsedNanos());
        last = new CheckOutcome(HealthResult.healthy(), code, clock.instant(), duration);
        lastElapsedNanos = elapsedNanos;
    }

    @Override
    void onPause(Optional<CallPause> before, long pausedNanos) {}
}
