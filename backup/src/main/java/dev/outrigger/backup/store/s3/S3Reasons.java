package dev.outrigger.backup.store.s3;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Says why a request has failed and what is expected: {@code PutObject: 403 AccessDenied (expected: the permission s3:PutObject)}. The message
 * of the store is left to the log, since it may name accounts and keys.
 */
final class S3Reasons {

    private static final Pattern EXPECTED_REGION = Pattern.compile("expecting '([a-z0-9-]{1,32})'");
    private static final Pattern KMS_ACTION = Pattern.compile("(kms:[A-Z][A-Za-z]{1,40})");
    private static final String REGION_HEADER = "x-amz-bucket-region";

    private S3Reasons() {}

    static String of(SdkException e, S3Operation operation) {
        String reason = S3Errors.status(e) == 0
                ? operation + ": " + withoutAnswer(e)
                : answer(e, operation) + " (expected: " + expected(e, operation) + ")";
        return reason + FailedHost.suffix(e);
    }

    /** Returns operation, status and code. */
    static String answer(SdkException e, S3Operation operation) {
        return (operation + ": " + S3Errors.status(e) + " " + S3Errors.code(e)).strip();
    }

    private static String expected(SdkException e, S3Operation operation) {
        String code = S3Errors.code(e);
        return switch (code) {
            case "AccessDenied" -> permission(e, operation);
            case "InvalidAccessKeyId" -> "an access key that the store knows";
            case "SignatureDoesNotMatch" -> "the secret key that belongs to the access key";
            case "InvalidToken", "ExpiredToken", "TokenRefreshRequired" -> "a valid session token";
            case "InvalidIdentityToken", "ExpiredTokenException" ->
                "a token that the identity provider of the role accepts";
            case "RequestTimeTooSkewed" -> "a clock on this node that is right";
            case "NoSuchBucket" -> "a bucket that is there";
            case "NoSuchUpload" -> "an upload that no lifecycle rule aborts so soon";
            case "InvalidStorageClass" -> "a storage class that this store has, in s3-storage-class";
            case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" -> region(e);
            default ->
                code.startsWith("KMS.") ? "a KMS key that is enabled and answers" : expectedByStatus(e, operation);
        };
    }

    private static String expectedByStatus(SdkException e, S3Operation operation) {
        return switch (S3Errors.status(e)) {
            case 301, 307 -> region(e);
            case 401, 403 ->
                "valid credentials with the permission " + operation.permission()
                        + (S3Errors.code(e).isEmpty() ? ", and no proxy that refuses" : "");
            case 404 -> "a bucket that is there, and an endpoint without its name";
            case 405, 501 -> "a store that can do this";
            case 407 -> "the right user and password for the proxy";
            default -> "success; the log has the message of the store";
        };
    }

    private static String permission(SdkException e, S3Operation operation) {
        return "the permission "
                + inMessage(e, KMS_ACTION)
                        .map(action -> action + " on the KMS key")
                        .orElse(operation.permission()
                                + (operation.choosesEncryption()
                                        ? ", and s3-kms-key or s3-encryption if the bucket's policy demands encryption"
                                        : ""));
    }

    /** Includes the region that the store has named, if it has. */
    private static String region(SdkException e) {
        return "the region of the bucket in s3-region"
                + S3Errors.details(e)
                        .map(AwsErrorDetails::sdkHttpResponse)
                        .flatMap(response -> response.firstMatchingHeader(REGION_HEADER))
                        .or(() -> inMessage(e, EXPECTED_REGION))
                        .map(region -> ", " + region)
                        .orElse("");
    }

    private static Optional<String> inMessage(SdkException e, Pattern wanted) {
        return S3Errors.details(e)
                .map(AwsErrorDetails::errorMessage)
                .flatMap(message -> wanted.matcher(message).results().findFirst())
                .map(match -> match.group(1));
    }

    private static String withoutAnswer(SdkException e) {
        if (e instanceof ApiCallAttemptTimeoutException || has(e, SocketTimeoutException.class)) {
            return "no answer in time (expected: one within the time limits of S3Settings)";
        }
        if (has(e, UnknownHostException.class)) {
            return "unknown host (expected: an endpoint, region and proxy whose names DNS resolves)";
        }
        if (has(e, ConnectException.class)) {
            return "no connection (expected: a store or proxy that listens at its address)";
        }
        if (S3Errors.isUntrusted(e)) {
            return "the certificate is not accepted (expected: a valid one for this host, from an authority that the JVM trusts)";
        }
        if (has(e, SSLException.class)) {
            return "TLS has failed (expected: an endpoint that speaks TLS, or one with http://)";
        }
        Throwable cause = e;
        while (cause instanceof SdkException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getClass().getSimpleName() + " (expected: a complete answer of an object store)";
    }

    private static boolean has(SdkException e, Class<? extends Throwable> cause) {
        return S3Errors.cause(e, cause).isPresent();
    }
}
