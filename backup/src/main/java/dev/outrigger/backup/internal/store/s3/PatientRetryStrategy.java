package dev.outrigger.backup.internal.store.s3;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.api.AcquireInitialTokenRequest;
import software.amazon.awssdk.retries.api.AcquireInitialTokenResponse;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RecordSuccessRequest;
import software.amazon.awssdk.retries.api.RecordSuccessResponse;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenResponse;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.retries.api.RetryToken;
import software.amazon.awssdk.retries.api.TokenAcquisitionFailedException;

/**
 * The SDK's retry strategy, except that a throttled request uses up no attempt, and waits for the {@link AdaptiveRateLimiter} of its bucket.
 * The SDK repeats the requests, counts the attempts and reads {@code Retry-After}. The waiting is done here, because a caller could not
 * end a sleep of the SDK.
 *
 * <p>The status 503 alone may also mean that the store is down, which a caller must learn soon. So it counts as throttling only with a sign
 * that the store is up.
 */
record PatientRetryStrategy(RetryStrategy sdk) implements RetryStrategy {

    /** How long a request may be refused if the store says that it throttles. The limit of Ceph refuses reads for up to two minutes. */
    static final Duration MAX_THROTTLING = Duration.ofMinutes(3);

    /** The same if the store is up, and sends only the status 503. */
    static final Duration MAX_UNEXPLAINED = Duration.ofSeconds(30);

    private static final BackoffStrategy AFTER_FAILURE =
            BackoffStrategy.exponentialDelay(Duration.ofMillis(100), Duration.ofSeconds(20));
    private static final BackoffStrategy AFTER_REFUSAL =
            BackoffStrategy.exponentialDelayHalfJitter(Duration.ofMillis(50), Duration.ofSeconds(2));

    /**
     * The SDK tells a strategy nothing about a request. One without a caller is sent at once, and only once. Not a {@code ScopedValue},
     * since the tests on Windows compile for JDK 24.
     */
    private static final ThreadLocal<@Nullable Caller> CALLER = new ThreadLocal<>();

    /**
     * @param mustStop see {@link dev.outrigger.backup.internal.store.ObjectStore#forCaller}
     * @param witness asked for more patience when the status 503 has used up all attempts; zero if the store is down. May send a request
     */
    record Caller(AdaptiveRateLimiter limiter, BooleanSupplier mustStop, Supplier<Duration> witness) {

        /** Runs a call of a client with this strategy. */
        <T> T send(Supplier<T> request) {
            return callAs(this, request);
        }

        private Duration askStore() {
            return callAs(null, witness);
        }
    }

    /**
     * @param answers how many requests the bucket had served when this one last failed, or began
     * @param refusedAt the time of the first refusal
     * @param patience the most that any refusal has earned
     */
    private record Token(RetryToken ofSdk, long answers, int refusals, long refusedAt, Duration patience)
            implements RetryToken {}

    static PatientRetryStrategy of(int attempts) {
        return new PatientRetryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(attempts)
                .backoffStrategy(AFTER_FAILURE)
                .throttlingBackoffStrategy(AFTER_FAILURE)
                // After an outage, the circuit breaker would block retries until hundreds of requests have succeeded.
                .circuitBreakerEnabled(false)
                // A response without Content-Length has ended early.
                .retryOnExceptionOrCauseInstanceOf(XMLStreamException.class)
                .retryOnException(e -> e instanceof SdkException failure && S3Errors.mayPassAtOnce(failure))
                .build());
    }

    @Override
    public AcquireInitialTokenResponse acquireInitialToken(AcquireInitialTokenRequest request) {
        // A caller that must stop gets one try even before the time is up, so that it can clean up.
        caller().ifPresent(caller -> caller.limiter().awaitTurn(Duration.ZERO, caller.mustStop()));
        long answers = caller().map(caller -> caller.limiter().answers()).orElse(0L);
        return AcquireInitialTokenResponse.create(
                new Token(sdk.acquireInitialToken(request).token(), answers, 0, 0, Duration.ZERO), Duration.ZERO);
    }

    @Override
    public RefreshRetryTokenResponse refreshRetryToken(RefreshRetryTokenRequest request) {
        Caller caller = caller().orElseThrow(() -> end(request));
        AdaptiveRateLimiter limiter = caller.limiter();
        Token token = (Token) request.token();
        SdkException failure = (SdkException) request.failure();
        if (S3Errors.isAnswer(failure)) {
            limiter.answered();
        }
        long answers = limiter.answers();
        Duration retryAfter = request.suggestedDelay().orElse(Duration.ZERO);
        Optional<RefreshRetryTokenResponse> attempt = nextAttempt(token, failure);
        Duration patience = Duration.ZERO;
        if (S3Errors.isThrottling(failure) || (retryAfter.isPositive() && S3Errors.status(failure) >= 500)) {
            patience = MAX_THROTTLING;
        } else if (S3Errors.isUnavailable(failure) && answers != token.answers()) {
            patience = MAX_UNEXPLAINED;
        } else if (S3Errors.isUnavailable(failure) && attempt.isEmpty()) {
            patience = caller.askStore();
        }
        if (patience.isPositive()) {
            long refusedAt = token.refusals() == 0 ? limiter.now() : token.refusedAt();
            Duration refused = limiter.refused(token.refusals() == 0, refusedAt, retryAfter);
            patience = Collections.max(List.of(patience, token.patience()));
            token = new Token(token.ofSdk(), answers, token.refusals() + 1, refusedAt, patience);
            if (!caller.mustStop().getAsBoolean()) {
                if (refused.compareTo(patience) >= 0) {
                    throw end(request);
                }
                attempt = Optional.of(RefreshRetryTokenResponse.create(
                        token.ofSdk(), AFTER_REFUSAL.computeDelay(token.refusals() + 1)));
            }
        }
        RefreshRetryTokenResponse next = attempt.filter(it -> limiter.awaitTurn(it.delay(), caller.mustStop()))
                .orElseThrow(() -> end(request));
        return RefreshRetryTokenResponse.create(
                new Token(next.token(), answers, token.refusals(), token.refusedAt(), token.patience()), Duration.ZERO);
    }

    private Optional<RefreshRetryTokenResponse> nextAttempt(Token token, SdkException failure) {
        try {
            return Optional.of(sdk.refreshRetryToken(RefreshRetryTokenRequest.builder()
                    .token(token.ofSdk())
                    .failure(failure)
                    .build()));
        } catch (TokenAcquisitionFailedException e) {
            return Optional.empty();
        }
    }

    private static TokenAcquisitionFailedException end(RefreshRetryTokenRequest request) {
        return new TokenAcquisitionFailedException("the request is not repeated", request.token(), request.failure());
    }

    private static Optional<Caller> caller() {
        return Optional.ofNullable(CALLER.get());
    }

    private static <T> T callAs(@Nullable Caller caller, Supplier<T> request) {
        Caller outer = CALLER.get();
        CALLER.set(caller);
        try {
            return request.get();
        } finally {
            CALLER.set(outer);
        }
    }

    @Override
    public RecordSuccessResponse recordSuccess(RecordSuccessRequest request) {
        caller().ifPresent(caller -> caller.limiter().answered());
        return RecordSuccessResponse.create(request.token());
    }

    @Override
    public int maxAttempts() {
        return sdk.maxAttempts();
    }

    @Override
    public boolean useClientDefaults() {
        return false;
    }

    @Override
    public Builder<?, ?> toBuilder() {
        return sdk.toBuilder();
    }
}
