package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.LostUploadException;
import dev.outrigger.backup.internal.store.ObjectStore;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreException;
import dev.outrigger.backup.internal.store.StoreException.Kind;
import dev.outrigger.backup.internal.store.StoreFaultException;
import dev.outrigger.backup.internal.store.StoreFullException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.SdkException;

/** Interprets the errors of an object store, by the list of codes in the reference of S3. */
final class S3Errors {

    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int NOT_ALLOWED = 405;
    private static final int CONFLICT = 409;
    private static final int PRECONDITION_FAILED = 412;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int INTERNAL_ERROR = 500;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int UNAVAILABLE = 503;
    private static final int INSUFFICIENT_STORAGE = 507;

    private static final Set<String> STORAGE_FULL =
            Set.of("QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded");

    /**
     * Amazon S3, Ceph and Backblaze B2 throttle with 503 SlowDown, and Cloudflare R2 and Google Cloud Storage with the status 429. MinIO's
     * SlowDownRead and SlowDownWrite are left out, because they mean that too few of its drives are online.
     */
    private static final Set<String> THROTTLING_CODES =
            Set.of("SlowDown", "TooManyRequests", "RequestRateLimitExceeded", "KMS.ThrottlingException");

    /** Transient statuses: a timeout, conflicting writes, and a proxy's answer to a request that broke off. */
    private static final Set<Integer> PASSING_STATUS = Set.of(408, CONFLICT, PRECONDITION_FAILED, 499);

    /** The codes of client errors that may be transient, whatever their status. */
    private static final Set<String> PASSING_CODES = Set.of(
            // The request was damaged or cut in transit.
            "RequestTimeout",
            "BadDigest",
            "IncompleteBody",
            "XAmzContentSHA256Mismatch",
            "ConnectionClosed",
            "ConnectionClosedByRequester",
            // These end when the credentials are renewed or a clock is corrected.
            "ExpiredToken",
            "ExpiredTokenException",
            "RequestExpired",
            "RequestTimeTooSkewed",
            "TokenRefreshRequired",
            "IDPCommunicationError",
            "InvalidIdentityToken",
            // The next attempt begins a new upload.
            "NoSuchUpload");

    /** The code is shown to clients, so any other text in its place is dropped. */
    private static final Pattern CODE = Pattern.compile("[\\w.]{1,64}");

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

    /** Returns whether the store knows the caller, and does not let it do this. */
    static boolean isDenied(SdkException e) {
        return (status(e) == FORBIDDEN && code(e).equals("AccessDenied")) || status(e) == NOT_ALLOWED;
    }

    static boolean isArchived(SdkException e) {
        return code(e).equals("InvalidObjectState");
    }

    /** Returns whether the store says that it gets too many requests. */
    static boolean isThrottling(SdkException e) {
        return status(e) == TOO_MANY_REQUESTS
                || THROTTLING_CODES.contains(code(e))
                || (e instanceof AwsServiceException service && service.isThrottlingException());
    }

    /** Returns whether the status is the one that stores and proxies use both for throttling and for an outage. */
    static boolean isUnavailable(SdkException e) {
        return status(e) == UNAVAILABLE;
    }

    /** Returns whether another attempt is worth it. STS also refuses a valid token if it cannot reach the issuer for a moment. */
    static boolean mayPassAtOnce(SdkException e) {
        return isThrottling(e) || code(e).equals("InvalidIdentityToken");
    }

    /** Returns whether the store has served the request, and the error only tells that an object exists or is missing. */
    static boolean isAnswer(SdkException e) {
        return isNotFound(e) || isPreconditionFailed(e);
    }

    /** Returns whether a request certainly had no effect, and no earlier attempt had one. */
    static boolean isRefused(SdkException e) {
        return Integer.valueOf(1).equals(e.numAttempts()) && isClientError(e) && !isAnswer(e);
    }

    static boolean isClientError(SdkException e) {
        return status(e) >= 400 && status(e) < 500 && !isThrottling(e);
    }

    /** Returns the status of the response; 0 if there is none. */
    static int status(SdkException e) {
        return e instanceof AwsServiceException service ? service.statusCode() : 0;
    }

    /** Returns the store's name of the error; empty if the response has none. */
    static String code(SdkException e) {
        return details(e)
                .map(AwsErrorDetails::errorCode)
                .filter(CODE.asMatchPredicate())
                .orElse("");
    }

    static Optional<AwsErrorDetails> details(SdkException e) {
        return Optional.of(e)
                .filter(AwsServiceException.class::isInstance)
                .map(service -> ((AwsServiceException) service).awsErrorDetails());
    }

    /** Converts an error to the exception that {@link ObjectStore} specifies. Keeps the interrupt flag of the thread. */
    static IOException translate(SdkException e, S3Operation operation, S3Location location) {
        if (e instanceof AbortedException || Thread.currentThread().isInterrupted()) {
            Thread.currentThread().interrupt();
            InterruptedIOException interrupted = new InterruptedIOException("interrupted while at " + location);
            interrupted.initCause(e);
            return interrupted;
        }
        Optional<StoreException> own = cause(e, StoreException.class);
        if (own.isPresent()) {
            return own.get();
        }
        Optional<NoCredentialsException> unsigned = cause(e, NoCredentialsException.class);
        if (unsigned.isPresent()) {
            return withoutCredentials(unsigned.get(), location);
        }
        S3Reasons reasons = new S3Reasons(e, operation, location);
        if (status(e) == INSUFFICIENT_STORAGE || STORAGE_FULL.contains(code(e))) {
            return new StoreFullException(reasons.answer() + ": it is full, or a quota is used up", location, e);
        }
        if (code(e).equals("NoSuchUpload")
                || (operation == S3Operation.COMPLETE_UPLOAD && isConflict(e) && kind(e) == Kind.WAIT)) {
            return new LostUploadException(reasons.diagnosis(), location, e);
        }
        return isFault(e)
                ? new StoreFaultException(reasons.diagnosis(), location, e)
                : new StoreException(kind(e), reasons.diagnosis(), location, e);
    }

    private static IOException withoutCredentials(NoCredentialsException e, S3Location location) {
        Optional<AwsServiceException> answer = cause(e, AwsServiceException.class);
        if (answer.isPresent() && e.isOfWebIdentity()) {
            return translate(answer.get(), S3Operation.ASSUME_ROLE, location);
        }
        Optional<FailedHostInterceptor.Route> route = FailedHostInterceptor.routeOf(e);
        String request =
                route.map(to -> ": the request to " + to + " has failed").orElse("");
        // STS, the machine's credential source and the host's secrets may all become available again.
        Kind kind = answer.map(S3Errors::kind).orElse(Kind.WAIT);
        Diagnosis diagnosis = e.diagnosisFor(location + request)
                .and(route.map(FailedHostInterceptor.Route::hint).orElse(""));
        if (e.isOfWebIdentity() || !request.isEmpty() || diagnosis.refersToLog()) {
            return new StoreException(kind, diagnosis, e);
        }
        // The SDK's error only lists where it has looked. As the cause, it would be repeated in each log line.
        StoreException brief = new StoreException(kind, diagnosis, null);
        brief.addSuppressed(new StoreException(kind, new Diagnosis("The AWS SDK has found no credentials.", ""), e));
        return brief;
    }

    /** Tells whether the store has had an internal error. Other statuses of servers and proxies mean throttling, a timeout or an outage. */
    private static boolean isFault(SdkException e) {
        return status(e) == INTERNAL_ERROR && !isThrottling(e) && !code(e).contains("Timeout");
    }

    private static Kind kind(SdkException e) {
        if (isArchived(e)) {
            return Kind.ARCHIVED;
        }
        if (status(e) == 0) {
            return isUntrusted(e) ? Kind.REFUSED : Kind.WAIT;
        }
        if (PASSING_CODES.contains(code(e))
                || isThrottling(e)
                || (PASSING_STATUS.contains(status(e)) && !code(e).equals("InvalidBucketState"))) {
            return Kind.WAIT;
        }
        // CompleteMultipartUpload can report an error with the status 200.
        return (status(e) >= 300 && status(e) < 500) || isNotImplemented(e) || isRefusalInBody(e)
                ? Kind.REFUSED
                : Kind.WAIT;
    }

    private static boolean isRefusalInBody(SdkException e) {
        return status(e) < 300 && code(e).matches("AccessDenied|EntityToo.*|Invalid.*|NoSuchBucket|KMS\\..*");
    }

    /** Returns whether the certificate of the store is not accepted. */
    static boolean isUntrusted(SdkException e) {
        return cause(e, CertificateException.class).isPresent()
                || cause(e, SSLPeerUnverifiedException.class).isPresent();
    }

    /** Returns the first exception of a type among an exception and its causes. */
    static <T extends Throwable> Optional<T> cause(Throwable e, Class<T> type) {
        return causes(e).filter(type::isInstance).map(type::cast).findFirst();
    }

    /** Returns an exception and its causes. */
    static Stream<Throwable> causes(Throwable e) {
        return Stream.iterate(e, Objects::nonNull, Throwable::getCause).limit(20); // Causes can form a cycle.
    }
}
