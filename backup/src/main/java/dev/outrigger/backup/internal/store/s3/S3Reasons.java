package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.S3Location;
import dev.outrigger.backup.internal.store.StoreFullException;
import dev.outrigger.internal.text.IoCause;
import java.security.InvalidAlgorithmParameterException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Explains which server has failed a request, why, and what to do. Only the log shows the store's own message, since it may name accounts and keys.
 * That message does help to choose the explanation, because stores use one code for many causes.
 */
public record S3Reasons(SdkException e, S3Operation operation, S3Location location) {

    // These phrases are true only on a node, so forTool exchanges them.
    private static final String OWN_KEYS = " (or the application's own S3 keys)";
    private static final String NEEDS_RESTART = " A changed variable needs a restart.";
    private static final String AND_RESTART = ", and restart.";
    private static final String OTHER_SETTINGS = " and the other s3- settings";
    private static final String KMS_KEY = "the key in s3-kms-key, or the bucket's default key,";
    private static final String CREATE_OR_CORRECT = "Create it, or correct";

    /** What to do about a certificate that is not accepted. */
    static final String TRUST =
            "It must name that host and must not have expired. If it is self-signed or from your own"
                    + " authority, name a PEM file with it or the authority in AWS_CA_BUNDLE" + AND_RESTART;

    private static final Pattern EXPECTED_REGION = Pattern.compile("expecting '([a-z0-9-]{1,32})'");
    private static final Pattern KMS_ACTION = Pattern.compile("(kms:[A-Z][A-Za-z]{1,40})");
    private static final String REGION_HEADER = "x-amz-bucket-region";

    /** How Backblaze B2 and Garage report a quota. Each phrase has several words, since a message may quote the name of a bucket or user. */
    private static final Pattern QUOTA =
            Pattern.compile("(?i)(storage cap exceeded|quota (is reached|exceeded)|exceeded .{0,20}storage quota)");

    /** B2 also limits downloads and requests for each day. */
    private static final Pattern DAILY_CAP = Pattern.compile("(?i)(cap exceeded)");

    private static final Pattern LOCKED = Pattern.compile("(?i)(protected by object lock|WORM protected)");
    private static final Pattern EXPLICIT_DENY = Pattern.compile("(explicit deny)");

    /** Garage has no codes of its own for wrong keys. */
    private static final Pattern UNKNOWN_KEY = Pattern.compile("(Forbidden: No such key)");

    private static final Pattern WRONG_SIGNATURE = Pattern.compile("(Forbidden: Invalid signature)");
    private static final String CREDENTIALS = " or the AWS profile" + OWN_KEYS;
    private static final String PERMISSIONS = " A restore needs s3:ListBucket and s3:GetObject, and a backup also"
            + " s3:PutObject, s3:DeleteObject and s3:AbortMultipartUpload.";

    /** The exceptions for a connection that the other side has closed. They are matched by name, since the SDK chooses the HTTP client. */
    private static final Set<String> CLOSED =
            Set.of("NoHttpResponseException", "ConnectionClosedException", "TruncatedChunkException", "EOFException");

    Diagnosis diagnosis() {
        Diagnosis found = (S3Errors.status(e) == 0 ? withoutAnswer() : byMessage()).and(route().hint());
        // Services behind the store, such as KMS, have this code for a missing permission.
        return S3Errors.code(e).endsWith("AccessDeniedException") ? found.asDenied() : found;
    }

    /** Returns a sentence, without its period, that names the server, the request and the status of the response. */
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

    private FailedHostInterceptor.Route route() {
        return FailedHostInterceptor.routeOf(e).orElse(FailedHostInterceptor.Route.UNKNOWN);
    }

    private Diagnosis because(String clause, String remedy) {
        return new Diagnosis(answer() + ": " + clause, remedy);
    }

    private Diagnosis unexplained(String remedy) {
        return new Diagnosis(answer(), remedy);
    }

    private Diagnosis byMessage() {
        String code = S3Errors.code(e);
        if (code.equals("StorageQuotaExceeded") || says(QUOTA)) {
            return because("the quota is used up", StoreFullException.remedyAt(location));
        }
        if (says(DAILY_CAP)) {
            return because(
                    "the account has reached its cap on downloads or requests",
                    "Raise that cap, or wait until it is reset.");
        }
        if (code.equals("ObjectLockedByBucketPolicy") || says(LOCKED)) {
            return because(
                    "a lock of the bucket protects the object",
                    "Wait until the lock ends. Backups need a bucket that lets them"
                            + " replace and delete files, such as one with versions, where a lock keeps the old version.");
        }
        return byCode(
                says(UNKNOWN_KEY) ? "InvalidAccessKeyId" : says(WRONG_SIGNATURE) ? "SignatureDoesNotMatch" : code);
    }

    private Diagnosis byCode(String code) {
        return switch (code) {
            case "AccessDenied" -> denial();
            case "InvalidAccessKeyId" ->
                because(
                        "it does not know the access key",
                        "Check the key in AWS_ACCESS_KEY_ID" + CREDENTIALS
                                + ", and that s3-endpoint names the right store." + NEEDS_RESTART);
            case "SignatureDoesNotMatch" ->
                because(
                        "the secret key is wrong, or a proxy has changed the request",
                        "Check the key in AWS_SECRET_ACCESS_KEY" + CREDENTIALS + "." + NEEDS_RESTART);
            case "InvalidToken", "ExpiredToken", "TokenRefreshRequired" ->
                because(
                        "the session token has expired or is invalid",
                        "Renew the credentials in AWS_SESSION_TOKEN" + CREDENTIALS + "." + NEEDS_RESTART);
            case "InvalidIdentityToken", "ExpiredTokenException" ->
                because(
                        "it does not accept the identity token",
                        "Check that the token in AWS_WEB_IDENTITY_TOKEN_FILE is renewed,"
                                + " and the identity provider of the role.");
            case "RequestTimeTooSkewed" ->
                because(
                        "its clock and that of this machine differ too much",
                        "Set the one that is wrong, for example with NTP.");
            case "AccountProblem", "AllAccessDisabled", "NotEntitled", "UserSuspended" ->
                because("the account is suspended or has no subscription", "Ask the provider of the store.");
            case "NoSuchBucket" ->
                because("the bucket does not exist", CREATE_OR_CORRECT + " the location or s3-endpoint.");
            case "NoSuchUpload" ->
                because(
                        "the unfinished upload is gone",
                        "If that recurs, let the bucket's lifecycle rule abort incomplete uploads later.");
            case "InvalidStorageClass" ->
                because("it does not have that storage class", "Correct or remove s3-storage-class.");
            case "InvalidObjectState" ->
                because("the object is archived", "Thaw it with RestoreObject, and wait until that is done.");
            case "BadDigest", "IncompleteBody", "XAmzContentSHA256Mismatch", "RequestTimeout" ->
                because(
                        "the request was cut or damaged on its way",
                        "If that recurs, check the network and any proxy.");
            case "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" -> region();
            case "SlowDown", "KMS.ThrottlingException", "RequestRateLimitExceeded" -> Diagnosis.ofThrottling(answer());
            default ->
                code.startsWith("KMS.")
                        ? because("it cannot use the KMS key", "Check that " + KMS_KEY + " exists and is enabled.")
                        : byStatus();
        };
    }

    private Diagnosis byStatus() {
        return switch (S3Errors.status(e)) {
            case 301, 307 -> region();
            case 401, 403 -> {
                String check = "Check that the credentials are valid and have the permission " + operation.permission();
                yield S3Errors.code(e).isEmpty()
                        ? unexplained(check + ", and that no proxy refuses the request.")
                        : unexplained(check).andLogHas("its message");
            }
            case 404 ->
                unexplained(
                        "Check that the bucket exists, and that s3-endpoint is the S3 address of the store, without the bucket's name.");
            case 405, 501 ->
                because(
                                "it does not support or allow this request",
                                "Check that s3-endpoint is the S3 address of the store.")
                        .andLogHas("its message");
            case 407 ->
                because(
                        "it needs a user and password that it accepts",
                        "Set them in HTTPS_PROXY or HTTP_PROXY, or in the system properties of the proxy.");
            case 409, 412 ->
                because("another request may have changed the object", "Try again.")
                        .andLogHas("its message");
            case 413 ->
                because(
                        "the request is too large",
                        "Raise the limit on request bodies in the store, or in the proxy in front of it.");
            case 429 -> Diagnosis.ofThrottling(answer());
            case 502, 503, 504 ->
                because(
                        "the store is down or overloaded, or a proxy cannot reach it",
                        "Check the store, and any proxy in front of it.");
            default ->
                S3Errors.status(e) >= 500
                        ? because(
                                "the store has an error of its own",
                                "If that lasts, look into the log or the status page of the store.")
                        : unexplained("")
                                .andLogHas("its message")
                                .and("Check s3-endpoint" + OTHER_SETTINGS + " against it.");
        };
    }

    private Diagnosis denial() {
        Optional<String> kms = inMessage(KMS_ACTION);
        if (kms.isPresent()) {
            return because(
                    "the credentials may not use the KMS key",
                    "Give them the permission " + kms.get() + " on that key.");
        }
        String encryption = operation.choosesEncryption()
                ? " If the bucket's policy demands encryption, set s3-kms-key or s3-encryption."
                : "";
        if (says(EXPLICIT_DENY)) {
            return because(
                            "a policy explicitly denies the request",
                            "Check the Deny statements for " + operation.permission()
                                    + " in the policies of bucket, user and organization." + encryption)
                    .asDenied();
        }
        // Some stores report an exhausted quota as a plain AccessDenied.
        String more = operation == S3Operation.ASSUME_ROLE
                ? ""
                : PERMISSIONS + " If they have these, check the bucket's policy, and whether a quota is used up.";
        return unexplained("Give the credentials the permission " + operation.permission() + "." + more + encryption)
                .asDenied();
    }

    /** Explains that the region is wrong. Names the right one if the store has sent it. */
    private Diagnosis region() {
        String region = S3Errors.details(e)
                .map(AwsErrorDetails::sdkHttpResponse)
                .flatMap(response -> response.firstMatchingHeader(REGION_HEADER))
                .or(() -> inMessage(EXPECTED_REGION))
                .orElse("the region of the bucket");
        return because("the region is wrong", "Set s3-region to " + region + ".");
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

    private Diagnosis withoutAnswer() {
        IoCause cause = causeWithoutAnswer();
        String failed = operation + " for " + location + " has failed at " + route();
        String what = failed + ": " + cause.clause();
        return switch (cause) {
            case REFUSED, UNKNOWN_HOST, UNREACHABLE -> withoutConnection(cause);
            case TIMEOUT ->
                new Diagnosis(
                        what,
                        "Check s3-endpoint, that the store is running and not overloaded, and that no firewall drops the traffic.");
            case UNTRUSTED -> new Diagnosis(what, TRUST);
            case TLS ->
                // The JVM throws this if it has no authority at all, as when it reads a trust store without its
                // password.
                S3Errors.cause(e, InvalidAlgorithmParameterException.class).isPresent()
                        ? new Diagnosis(
                                failed + ": the trust store of the JVM has no authority that can be read.",
                                "Set javax.net.ssl.trustStorePassword, or name a PEM file with the store's authority in AWS_CA_BUNDLE"
                                        + AND_RESTART)
                        : new Diagnosis(what, "Check that the scheme and port in s3-endpoint are those of the store.");
            case BROKEN ->
                new Diagnosis(
                        what,
                        "The store may have stopped or restarted, so check first that it is running."
                                + " If it is and this recurs, check any proxy in front of it, and the scheme and port in s3-endpoint.");
            case UNKNOWN ->
                new Diagnosis(
                        failed + ": the answer is not understood, and may not be that of an S3 store.",
                        "Check the scheme and port in s3-endpoint, and any proxy in front of the store.");
            default -> Diagnosis.of(failed, cause); // A fault of this machine.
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

    /** Explains a failure to connect. A proxy gets the blame if there is one, since this process then neither resolves nor contacts the store. */
    private Diagnosis withoutConnection(IoCause cause) {
        String check = cause == IoCause.UNKNOWN_HOST ? "DNS" : "that it is running and can be reached";
        return route().proxy()
                .map(proxy -> new Diagnosis(
                        "Cannot connect to the proxy " + proxy + " on the way to " + route().endpoint() + " for "
                                + location + ": " + cause.clause(),
                        "Check the proxy's address (HTTPS_PROXY, HTTP_PROXY or"
                                + " the system properties), and " + check
                                + ". If the store needs no proxy, add it to NO_PROXY."))
                .orElse(new Diagnosis(
                        "Cannot connect to " + route().endpoint() + " for " + location + ": " + cause.clause(),
                        cause == IoCause.UNKNOWN_HOST
                                ? "Check s3-endpoint, s3-region and DNS."
                                : "Check s3-endpoint, and that the store is running."));
    }

    /** Words the remedies in a message for the backup tool, which only reads and has fewer settings. */
    public static String forTool(String message) {
        return message.replace(OWN_KEYS, "")
                .replace(NEEDS_RESTART, "")
                .replace(AND_RESTART, ".")
                .replace(OTHER_SETTINGS, " and s3-region")
                .replace(KMS_KEY, "the key in which the backup is encrypted")
                .replace(CREATE_OR_CORRECT, "Correct");
    }
}
