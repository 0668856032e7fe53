package dev.outrigger.backup.store.s3;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Sends one request at the rate that its bucket allows, and repeats it while the bucket throttles. Such a refusal uses up no attempt. The
 * request fails only if the bucket is {@linkplain AdaptiveRateLimiter#MAX_SILENCE silent}, or keeps refusing just this request.
 *
 * <p>The status 503 without a code of throttling may also mean that the store is down, which a caller must learn soon. So it counts as
 * throttling only with a sign that the store is up. Otherwise it uses up an attempt. Used once, by one thread.
 */
final class ThrottledRequest {

    /** Ends a request whose object is refused while others are served. The pauses add up to more than the longest silence. */
    static final int MAX_REFUSALS = 60;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(1);

    /** The backoff of failures that use up attempts is that of the SDK. */
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(20);

    private final AdaptiveRateLimiter limiter;
    private final int maxAttempts;
    private final BooleanSupplier mustStop;
    private final BooleanSupplier isStoreUp;

    private long answersBefore;
    private int attempts;
    private int refusals;

    /**
     * @param mustStop while it holds, a refusal uses up an attempt
     * @param isStoreUp asked when the status 503 has used up all attempts; may send a request
     */
    ThrottledRequest(
            AdaptiveRateLimiter limiter, int maxAttempts, BooleanSupplier mustStop, BooleanSupplier isStoreUp) {
        this.limiter = limiter;
        this.maxAttempts = maxAttempts;
        this.mustStop = mustStop;
        this.isStoreUp = isStoreUp;
    }

    /** Returns the answer, or throws the last failure with the one before it suppressed. */
    <T> T send(Supplier<T> request) {
        try {
            return repeat(request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw AbortedException.create("interrupted while waiting for the store", e);
        }
    }

    private <T> T repeat(Supplier<T> request) throws InterruptedException {
        answersBefore = limiter.answers();
        Optional<SdkException> earlier = Optional.empty();
        while (true) {
            limiter.awaitTurn();
            try {
                T answer = request.get();
                limiter.answered();
                return answer;
            } catch (SdkException e) {
                if (S3Errors.isAnswer(e)) {
                    limiter.answered();
                }
                if (!S3Errors.mayBeThrottling(e) || !awaitRepetition(e)) {
                    earlier.ifPresent(e::addSuppressed);
                    throw e;
                }
                earlier = Optional.of(e);
            }
        }
    }

    /** Returns false if the request is not repeated. */
    private boolean awaitRepetition(SdkException e) throws InterruptedException {
        long answers = limiter.answers();
        boolean isThrottled = S3Errors.isThrottling(e) || answers != answersBefore;
        answersBefore = answers;
        boolean isPatient = !mustStop.getAsBoolean();
        // The SDK may have repeated other failures before this one.
        int sent = Objects.requireNonNullElse(e.numAttempts(), 1);
        if (isThrottled || (isPatient && attempts + sent >= maxAttempts && isStoreUp.getAsBoolean())) {
            Duration left = limiter.refused(refusals == 0);
            long longest = doubled(FIRST_PAUSE, refusals++, MAX_PAUSE);
            if (isPatient) {
                // Ends before the time is up, so that a route reports the answer of the store instead of its own
                // timeout.
                return refusals < MAX_REFUSALS
                        && left.toNanos() > longest
                        && limiter.pause(ThreadLocalRandom.current().nextLong(longest / 2, longest));
            }
        }
        attempts += sent;
        return attempts < maxAttempts
                && limiter.pause(
                        ThreadLocalRandom.current().nextLong(doubled(FIRST_BACKOFF, attempts - 1, MAX_BACKOFF)));
    }

    private static long doubled(Duration first, int times, Duration max) {
        return (long) Math.min(Math.scalb((double) first.toNanos(), times), (double) max.toNanos());
    }
}
