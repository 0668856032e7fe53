package dev.outrigger.backup.store.s3;

import software.amazon.awssdk.core.exception.SdkClientException;

/** Thrown if a request cannot be signed. Its cause may be an answer of STS or of single sign-on. */
final class NoCredentialsException extends SdkClientException {

    private static final long serialVersionUID = 1L;

    private final String remedy;
    private final boolean webIdentity;

    /** @param remedy whole sentences for clients */
    NoCredentialsException(String remedy, boolean webIdentity, Throwable cause) {
        super(SdkClientException.builder().message("no credentials").cause(cause));
        this.remedy = remedy;
        this.webIdentity = webIdentity;
    }

    boolean isOfWebIdentity() {
        return webIdentity;
    }

    String remedy() {
        return remedy;
    }
}
