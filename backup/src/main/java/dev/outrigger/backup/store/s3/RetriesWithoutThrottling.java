package dev.outrigger.backup.store.s3;

import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.api.AcquireInitialTokenRequest;
import software.amazon.awssdk.retries.api.AcquireInitialTokenResponse;
import software.amazon.awssdk.retries.api.RecordSuccessRequest;
import software.amazon.awssdk.retries.api.RecordSuccessResponse;
import software.amazon.awssdk.retries.api.RefreshRetryTokenRequest;
import software.amazon.awssdk.retries.api.RefreshRetryTokenResponse;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.retries.api.TokenAcquisitionFailedException;

/** Lets the SDK repeat all failures except those that {@link ThrottledRequest} handles. The SDK would repeat them past the rate limiter. */
final class RetriesWithoutThrottling implements RetryStrategy {

    private final RetryStrategy others;

    /** @param others must have the SDK's conditions already, since a client cannot add them through this class */
    RetriesWithoutThrottling(RetryStrategy others) {
        this.others = others;
    }

    @Override
    public boolean useClientDefaults() {
        return false;
    }

    @Override
    public AcquireInitialTokenResponse acquireInitialToken(AcquireInitialTokenRequest request) {
        return others.acquireInitialToken(request);
    }

    @Override
    public RefreshRetryTokenResponse refreshRetryToken(RefreshRetryTokenRequest request) {
        if (request.failure() instanceof SdkException failure && S3Errors.mayBeThrottling(failure)) {
            throw new TokenAcquisitionFailedException("the caller repeats this request", request.token(), failure);
        }
        return others.refreshRetryToken(request);
    }

    @Override
    public RecordSuccessResponse recordSuccess(RecordSuccessRequest request) {
        return others.recordSuccess(request);
    }

    @Override
    public int maxAttempts() {
        return others.maxAttempts();
    }

    @Override
    public Builder<?, ?> toBuilder() {
        return others.toBuilder();
    }
}
