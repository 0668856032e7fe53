package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.S3Location;
import dev.outrigger.backup.store.StoreFullException;
import dev.outrigger.text.IoCause;
import dev.outrigger.text.Sentences;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Says who has failed a request, why, and what to do. The message of the store is left to the log, since it may name accounts and keys.
 * It only helps to choose our words, because stores give one code for many causes.
 */
record S3Reasons(SdkException e, S3Operation operation, S3Location location) {

    private static final Pattern EXPECTED_REGION = Pattern.compile("expecting '([a-z0-9-]{1,32})'");
    private static final Pattern KMS_ACTION = Pattern.compile("(kms:[A-Z][A-Za-z]{1,40})");
    private static final String REGION_HEADER = "x-amz-bucket-region";

    /** Of Backblaze B2 and of Garage. Several words, since a message may quote the name of a bucket or user. */
    private static final Pattern QUOTA =
            Pattern.compile("(?i)(storage cap exceeded|quota (is reached|exceeded)|exceeded .{0,20}storage quota)");

    /** B2 also limits downloads and requests for each day. */
    private static final Pattern DAILY_CAP = Pattern.compile("(?i)(cap exceeded)");

    private static final Pattern LOCKED = Pattern.compile("(?i)(protected by object lock|WORM protected)");
    private static final Pattern EXPLICIT_DENY = Pattern.compile("(explicit deny)");

    /** Garage has no codes of its own for wrong keys. */
    private static final Pattern UNKNOWN_KEY = Pattern.compile("(Forbidden: No such key)");

    private static final Pattern WRONG_SIGNATURE = Pattern.compile("(Forbidden: Invalid signature)");
    private static final String CREDENTIALS = " or the AWS profile (or the application's own S3 keys)";
    private static final String RESTART = " A changed variable needs a restart.";
    private static final String PERMISSIONS = " A restore needs s3:ListBucket and s3:GetObject, and a backup also"
            + " s3:PutObject, s3:DeleteObject and s3:AbortMultipartUpload.";

    /** How the HTTP client reports that the other side has closed the connection. By name, since the SDK chooses that client. */
    private static final Set<String> CLOSED =
            Set.of("NoHttpResponseException", "ConnectionClosedException", "TruncatedChunkException", "EOFException");

    private static final String IN_LOG = "The log has its message.";

    /** Returns the whole reason. */
    String text() {
        String text = S3Errors.status(e) == 0 ? withoutAnswer() : answer() + explanation();
        return Sentences.join(text, route().hint());
    }

    /** Returns who has answered which request how, as a sentence without its end. */
    String answer() {
        String answer = " answered " + operation + " for " + location + " with "
                + (S3Errors.status(e) + " " + S3Errors.code(e)).strip();
        String server = (operation == S3Operation.ASSUME_ROLE ? "STS at " : "store at ") + route().endpoint();
        if (route().proxy().isEmpty() || !S3Errors.code(e).isEmpty()) {
            return "The " + server + answer;
        }
        // An answer without a code may be that of the proxy.
        return "The proxy " + route().proxy().get() + (S3Errors.status(e) == 407 ? "" : " or the " + server) + answer;
    }

    private FailedHost.Route route() {
        return FailedHost.routeOf(e).orElse(FailedHost.Route.UNKNOWN);
    }

    /** Returns the cause, if it is known, the end of the first sentence, and the remedy. */
    private String explanation() {
        String code = S3Errors.code(e);
        if (code.equals("StorageQuotaExceeded") || says(QUOTA)) {
            return ": the quota is used up. " + StoreFullException.remedyAt(location);
        }
        if (says(DAILY_CAP)) {
            return ": the account has reached its cap on downloads or requests. Raise that cap, or wait until it is reset.";
        }
        if (code.equals("ObjectLockedByBucketPolicy") || says(LOCKED)) {
            return ": a lock of the bucket protects the object. Wait until the lock ends. Backups need a bucket that lets them"
                    + " replace and delete files, such as one with versions, where a lock keeps the old version.";
        }
        return byCode(
                says(UNKNOWN_KEY) ? "InvalidAccessKeyId" : says(WRONG_SIGNATURE) ? "SignatureDoesNotMatch" : code);
    }

    private String byCode(String code) {
        return switch (code) {
            case "AccessDenied" -> denial();
            case "InvalidAccessKeyId" ->
                ": it does not know the access key. Check the key in AWS_ACCESS_KEY_ID" + CREDENTIALS
                        + ", and that s3-endpoint names the right store." + RESTART;
            case "SignatureDoesNotMatch" ->
                ": the secret key is wrong, or a proxy has changed the request. Check the key in AWS_SECRET_ACCESS_KEY"
                        + CREDENTIALS + "." + RESTART;
            case "InvalidToken", "ExpiredToken", "TokenRefreshRequired" ->
                ": the session token has expired or is invalid. Renew the credentials in AWS_SESSION_TOKEN"
                        + CREDENTIALS + "." + RESTART;
            case "InvalidIdentityToken", "ExpiredTokenException" ->
                ": it does not accept the identity token. Check that the token in AWS_WEB_IDENTITY_TOKEN_FILE is renewed,"
                        + " and the identity provider of the role.";
            case "RequestTimeTooSkewed" ->
                ": its clock and that of this machine differ too much. Set the one that is wrong, for example with NTP.";
            case "AccountProblem", "AllAccessDisabled", "NotEntitled", "UserSuspended" ->
                ": the account is suspended or has no subscription. Ask the provider of the store.";
            case "NoSuchBucket" -> ": the bucket does not exist. Create it, or correct the location or s3-endpoint.";
            case "NoSuchUpload" ->
                ": the unfinished upload is gone. If that recurs, let the bucket's lifecycle rule abort incomplete uploads later.";
            case "InvalidStorageClass" -> ": it does not have that storage class. Correct or remove s3-storage-class.";
            case "InvalidObjectState" ->
                ": the object is archived. Thaw it with RestoreObject, and wait until that is done.";
            case "BadDigest", "IncompleteBody", "XAmzContentSHA256Mismatch", "RequestTimeout" ->
                ": the request was cut or damaged on its way. If that recurs, check the network and any proxy.";
            case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" -> region();
            case "SlowDown", "KMS.ThrottlingException", "RequestRateLimitExceeded" -> throttling();
            default ->
                code.startsWith("KMS.")
                        ? ": it cannot use the KMS key. Check that the key in s3-kms-key, or the bucket's default key, exists and is enabled."
                        : byStatus();
        };
    }

    private String byStatus() {
        boolean hasCode = !S3Errors.code(e).isEmpty();
        return switch (S3Errors.status(e)) {
            case 301, 307 -> region();
            case 401, 403 ->
                ". Check that the credentials are valid and have the permission " + operation.permission()
                        + (hasCode ? ". " + IN_LOG : ", and that no proxy refuses the request.");
            case 404 ->
                ". Check that the bucket exists, and that s3-endpoint is the S3 address of the store, without the bucket's name.";
            case 405, 501 ->
                ": it does not support or allow this request. Check that s3-endpoint is the S3 address of the store. "
                        + IN_LOG;
            case 407 ->
                ": it needs a user and password that it accepts. Set them in HTTPS_PROXY or HTTP_PROXY, or in the"
                        + " system properties of the proxy.";
            case 409, 412 -> ": another request may have changed the object. Try again. " + IN_LOG;
            case 413 ->
                ": the request is too large. Raise the limit on request bodies in the store, or in the proxy in front of it.";
            case 429 -> throttling();
            case 502, 503, 504 ->
                ": the store is down or overloaded, or a proxy cannot reach it. Check the store, and any proxy in front of it.";
            default ->
                S3Errors.status(e) >= 500
                        ? ": the store has an error of its own. If that lasts, look into the log or the status page of the store."
                        : ". " + IN_LOG + " Check s3-endpoint and the other s3- settings against it.";
        };
    }

    private static String throttling() {
        return ": it gets too many requests. If that lasts, raise its rate limit, or lower the load on it.";
    }

    private String denial() {
        Optional<String> kms = inMessage(KMS_ACTION);
        if (kms.isPresent()) {
            return ": the credentials may not use the KMS key. Give them the permission " + kms.get() + " on that key.";
        }
        String encryption = operation.choosesEncryption()
                ? " If the bucket's policy demands encryption, set s3-kms-key or s3-encryption."
                : "";
        if (says(EXPLICIT_DENY)) {
            return ": a policy explicitly denies the request. Check the Deny statements for " + operation.permission()
                    + " in the policies of bucket, user and organization." + encryption;
        }
        // Some stores give no hint of a quota.
        return ". Give the credentials the permission " + operation.permission() + "."
                + (operation == S3Operation.ASSUME_ROLE
                        ? ""
                        : PERMISSIONS
                                + " If they have these, check the bucket's policy, and whether a quota is used up.")
                + encryption;
    }

    /** Includes the region that the store has named, if it has. */
    private String region() {
        return ": the region is wrong. Set s3-region to "
                + S3Errors.details(e)
                        .map(AwsErrorDetails::sdkHttpResponse)
                        .flatMap(response -> response.firstMatchingHeader(REGION_HEADER))
                        .or(() -> inMessage(EXPECTED_REGION))
                        .orElse("the region of the bucket")
                + ".";
    }

    private boolean says(Pattern words) {
        return inMessage(words).isPresent();
    }

    private Optional<String> inMessage(Pattern wanted) {
        return S3Errors.details(e)
                .map(AwsErrorDetails::errorMessage)
                .flatMap(message -> wanted.matcher(message).results().findFirst())
                .map(match -> match.group(1));
    }

    private String withoutAnswer() {
        IoCause cause = causeWithoutAnswer();
        String failed = operation + " for " + location + " has failed at " + route() + ": ";
        return switch (cause) {
            case REFUSED, UNKNOWN_HOST, UNREACHABLE -> withoutConnection(cause);
            case TIMEOUT ->
                failed + cause.clause()
                        + ". Check s3-endpoint, that the store is running and not overloaded, and that no firewall drops the traffic.";
            case UNTRUSTED ->
                failed + cause.clause() + ". It must name that host and must not have expired. If it is self-signed or"
                        + " from your own authority, add it or the authority to the trust store of the JVM"
                        + " (javax.net.ssl.trustStore), and restart.";
            case TLS ->
                failed + cause.clause() + ". Check that the scheme and port in s3-endpoint are those of the store.";
            case BROKEN ->
                failed + cause.clause()
                        + ". The store may have stopped or restarted, so check first that it is running."
                        + " If it is and this recurs, check any proxy in front of it, and the scheme and port in s3-endpoint.";
            case UNKNOWN ->
                failed + "the answer is not understood, and may not be that of an S3 store."
                        + " Check the scheme and port in s3-endpoint, and any proxy in front of the store.";
            default -> failed + cause.clause() + ". " + cause.remedy(); // A fault of this machine.
        };
    }

    private IoCause causeWithoutAnswer() {
        if (S3Errors.isUntrusted(e)) {
            return IoCause.UNTRUSTED;
        }
        IoCause cause = e instanceof ApiCallAttemptTimeoutException ? IoCause.TIMEOUT : IoCause.of(e);
        boolean isClosed = S3Errors.causes(e)
                .anyMatch(one -> CLOSED.contains(one.getClass().getSimpleName()));
        return cause == IoCause.UNKNOWN && isClosed ? IoCause.BROKEN : cause;
    }

    /** With a proxy, this process never connects to the store, and does not look up its name. */
    private String withoutConnection(IoCause cause) {
        String check = cause == IoCause.UNKNOWN_HOST ? "DNS" : "that it is running and can be reached";
        return route().proxy()
                .map(proxy -> "Cannot connect to the proxy " + proxy + " on the way to " + route().endpoint() + " for "
                        + location + ": " + cause.clause() + ". Check the proxy's address (HTTPS_PROXY, HTTP_PROXY or"
                        + " the system properties), and " + check
                        + ". If the store needs no proxy, add it to NO_PROXY.")
                .orElse("Cannot connect to " + route().endpoint() + " for " + location + ": " + cause.clause()
                        + (cause == IoCause.UNKNOWN_HOST
                                ? ". Check s3-endpoint, s3-region and DNS."
                                : ". Check s3-endpoint, and that the store is running."));
    }
}
