package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.internal.text.IoCause;
import java.io.FileNotFoundException;
import java.nio.file.FileSystemException;
import java.security.cert.CertificateException;
import java.util.Optional;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkServiceException;

/**
 * The words for the failures of one source of credentials.
 *
 * @param source begins a sentence, such as "The container endpoint"
 * @param usualCause follows a colon, if the failure is neither an answer of a server nor an error of the system
 * @param remedy whole sentences
 */
record CredentialAdvice(String source, String usualCause, String remedy, Client client) {

    /** What sends the requests of a source. */
    enum Client {
        /** The HTTP client of the store. */
        OWN,
        /** The same, and only for {@link S3Operation#ASSUME_ROLE}, whose answers {@link S3Reasons} explains. */
        OWN_WEB_IDENTITY,
        /** A client of the SDK, if any. It trusts only the authorities of the JVM. */
        SDK
    }

    NoCredentialsException explain(RuntimeException e) {
        return isMalformedJson(e)
                ? explainWithoutError(e)
                : new NoCredentialsException(diagnose(e).andLogHas("the error"), client == Client.OWN_WEB_IDENTITY, e);
    }

    /** For a source whose errors do not deserve a line in the log. */
    NoCredentialsException explainBriefly(RuntimeException e) {
        return isMalformedJson(e) ? explainWithoutError(e) : new NoCredentialsException(diagnose(e), false, e);
    }

    /** For an error that may quote a secret, and so must not reach the log. */
    NoCredentialsException explainWithoutError(RuntimeException e) {
        return new NoCredentialsException(diagnose(e), false, null);
    }

    /** The parser quotes what it cannot read. Its classes are internal to the SDK, so only their names are used. */
    private static boolean isMalformedJson(RuntimeException e) {
        return S3Errors.causes(e).anyMatch(one -> one.getClass().getName().contains(".jackson.core."));
    }

    private Diagnosis diagnose(RuntimeException e) {
        String cause = source + " has failed: " + causeOf(e) + ".";
        if (IoCause.of(e) != IoCause.UNTRUSTED
                && S3Errors.cause(e, CertificateException.class).isEmpty()) {
            return new Diagnosis(cause, remedy);
        }
        return new Diagnosis(
                cause,
                client == Client.SDK
                        ? IoCause.UNTRUSTED.remedy() + " AWS_CA_BUNDLE applies only to the store and to STS."
                        : S3Reasons.TRUST);
    }

    private String causeOf(RuntimeException e) {
        if (isMalformedJson(e)) {
            return "its output is not JSON";
        }
        Optional<SdkServiceException> answer = S3Errors.cause(e, SdkServiceException.class);
        if (answer.isPresent()) {
            return (client == Client.SDK ? "the server" : "STS") + " answered with "
                    + (answer.get().statusCode() + " " + S3Errors.code(answer.get())).strip();
        }
        IoCause cause = e instanceof ApiCallAttemptTimeoutException ? IoCause.TIMEOUT : IoCause.of(e);
        if (S3Errors.causes(e)
                .anyMatch(one -> one instanceof FileSystemException || one instanceof FileNotFoundException)) {
            return "its token file cannot be read, since " + cause.clause();
        }
        return cause == IoCause.UNKNOWN ? usualCause : cause.clause();
    }
}
