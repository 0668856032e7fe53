package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.Diagnosis;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Thrown if a request cannot be signed. Its cause may be an answer of STS or of single sign-on. */
final class NoCredentialsException extends SdkClientException {

    private static final long serialVersionUID = 1L;

    private final Diagnosis diagnosis;
    private final boolean webIdentity;

    NoCredentialsException(Diagnosis diagnosis, boolean webIdentity, Throwable cause) {
        super(SdkClientException.builder().message("no credentials").cause(cause));
        this.diagnosis = diagnosis;
        this.webIdentity = webIdentity;
    }

    /** Returns the diagnosis that a source of credentials gives if it fails. */
    static Diagnosis advise(String remedy) {
        return new Diagnosis("There are no credentials", remedy);
    }

    boolean isOfWebIdentity() {
        return webIdentity;
    }

    /** Returns the diagnosis with the location added, which the source of the credentials does not know. */
    Diagnosis diagnosisFor(String place) {
        return new Diagnosis(diagnosis.cause() + " for " + place, diagnosis.remedy(), false, diagnosis.refersToLog());
    }
}
