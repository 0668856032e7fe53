package dev.outrigger.backup.store.s3;

import software.amazon.awssdk.core.exception.SdkClientException;

/** Thrown if a request cannot be signed. Its cause may be an answer of STS or of single sign-on. */
final class NoCredentialsException extends SdkClientException {

    private static final long serialVersionUID = 1L;

    private final String expected;
    private final boolean webIdentity;

    /** @param expected where the credentials should have come from, for clients */
    NoCredentialsException(String expected, boolean webIdentity, Throwable cause) {
        super(SdkClientException.builder().message("no credentials").cause(cause));
        this.expected = expected;
        this.webIdentity = webIdentity;
    }

    boolean isOfWebIdentity() {
        return webIdentity;
    }

    String expected() {
        return expected;
    }
}
