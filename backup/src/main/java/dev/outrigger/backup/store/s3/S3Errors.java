package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.ObjectStore;
import dev.outrigger.backup.store.S3Location;
import dev.outrigger.backup.store.StoreException;
import dev.outrigger.backup.store.StoreFullException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/** Interprets the errors of an object store. */
final class S3Errors {

    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int PRECONDITION_FAILED = 412;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int INSUFFICIENT_STORAGE = 507;

    private static final Set<String> STORAGE_FULL =
            Set.of("QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded");
    private static final Set<String> WRONG_REGION = Set.of("PermanentRedirect", "AuthorizationHeaderMalformed");
    private static final Set<Integer> REDIRECTS = Set.of(301, 307);
    private static final Set<Integer> PERMANENT = Set.of(401, 403, NOT_FOUND, NOT_IMPLEMENTED);
    private static final Set<String> TEMPORARY_REFUSALS = Set.of(
            "ExpiredToken", "ExpiredTokenException", "RequestExpired", "RequestTimeTooSkewed", "TokenRefreshRequired");

    /** The beginning of the SDK's message. */
    static final String NO_CREDENTIALS = "Unable to load credentials";

    private static final Pattern EXPECTED_REGION = Pattern.compile("expecting '([a-z0-9-]+)'");
    private static final String REGION_HEADER = "x-amz-bucket-region";

    private S3Errors() {}

    static boolean isNotFound(SdkException e) {
        return status(e) == NOT_FOUND && !code(e).equals("NoSuchBucket");
    }

    /** Returns whether a write failed because an object of that name exists. */
    static boolean isPreconditionFailed(SdkException e) {
        return status(e) == PRECONDITION_FAILED;
    }

    /** Returns whether a write failed because another write to the same name was in progress. The outcome of that write is unknown. */
    static boolean isConflict(SdkException e) {
        return status(e) == CONFLICT;
    }

    static boolean isNotImplemented(SdkException e) {
        return status(e) == NOT_IMPLEMENTED || code(e).equals("NotImplemented");
    }

    /** Returns whether a request certainly had no effect, and no earlier attempt had one. */
    static boolean isRefused(SdkException e) {
        boolean first = Integer.valueOf(1).equals(e.numAttempts());
        return first && isClientError(e) && !isPreconditionFailed(e) && !isNotFound(e);
    }

    static boolean isClientError(SdkException e) {
        return status(e) >= 400 && status(e) < 500;
    }

    private static int status(SdkException e) {
        return e instanceof AwsServiceException service ? service.statusCode() : 0;
    }

    private static String code(SdkException e) {
        return details(e).map(AwsErrorDetails::errorCode).orElse("");
    }

    private static Optional<AwsErrorDetails> details(SdkException e) {
        return Optional.of(e)
                .filter(AwsServiceException.class::isInstance)
                .map(service -> ((AwsServiceException) service).awsErrorDetails());
    }

    /** Converts an error to the exception that {@link ObjectStore} specifies. Keeps the interrupt flag of the thread. */
    static IOException translate(SdkException e, S3Location location) {
        if (e instanceof AbortedException || Thread.currentThread().isInterrupted()) {
            Thread.currentThread().interrupt();
            InterruptedIOException interrupted = new InterruptedIOException("interrupted while at " + location);
            interrupted.initCause(e);
            return interrupted;
        }
        String prefix = "location: " + location + ": ";
        if (status(e) == INSUFFICIENT_STORAGE || STORAGE_FULL.contains(code(e))) {
            return new StoreFullException(prefix + code(e) + " (expected: space left)", e);
        }
        return new StoreException(prefix + reason(e), reason(e), isPermanent(e), e);
    }

    /** Returns whether another attempt would fail too. Expired credentials are renewed, and a client error may also be one of the clock. */
    private static boolean isPermanent(SdkException e) {
        boolean isAboutTime = TEMPORARY_REFUSALS.contains(code(e));
        return WRONG_REGION.contains(code(e))
                || REDIRECTS.contains(status(e))
                || (PERMANENT.contains(status(e)) && !isAboutTime);
    }

    private static String reason(SdkException e) {
        String response = (status(e) + " " + code(e)).strip();
        if (WRONG_REGION.contains(code(e)) || REDIRECTS.contains(status(e))) {
            return response + " (expected: the region of the bucket" + region(e) + ")";
        }
        return switch (status(e)) {
            case 0 -> noResponseReason(e);
            case 401, 403 -> response + " (expected: credentials that may read, write, list and delete here)";
            case NOT_FOUND -> response + " (expected: a bucket that is there)";
            case NOT_IMPLEMENTED -> response + " (expected: a store that can do this)";
            default -> response + " (expected: success)";
        };
    }

    /** Returns the region that the store has named, if it has. */
    private static String region(SdkException e) {
        return details(e)
                .map(AwsErrorDetails::sdkHttpResponse)
                .flatMap(response -> response.firstMatchingHeader(REGION_HEADER))
                .or(() -> details(e)
                        .flatMap(details -> EXPECTED_REGION
                                .matcher(String.valueOf(details.errorMessage()))
                                .results()
                                .map(match -> match.group(1))
                                .findFirst()))
                .map(region -> ", " + region)
                .orElse("");
    }

    private static String noResponseReason(SdkException e) {
        if (e instanceof ApiCallAttemptTimeoutException) {
            return "no answer in time (expected: one within the time limit of requests)";
        }
        Throwable cause = e;
        while (cause instanceof SdkException && cause.getCause() != null && !isWithoutCredentials(cause)) {
            cause = cause.getCause();
        }
        if (isWithoutCredentials(cause)) {
            return "no credentials (expected: some in the settings, or where the AWS SDK looks for them)";
        }
        return cause.getClass().getSimpleName() + " (expected: an object store that answers, and credentials for it)";
    }

    private static boolean isWithoutCredentials(Throwable e) {
        return String.valueOf(e.getMessage()).startsWith(NO_CREDENTIALS);
    }
}
