package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.internal.text.Sentences;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkClientException;

/** Thrown if a request cannot be signed. Its cause may be an answer of STS or of single sign-on. */
final class NoCredentialsException extends SdkClientException {

    private static final long serialVersionUID = 1L;

    private final Diagnosis diagnosis;
    private final boolean webIdentity;

    /** @param diagnosis its cause names the source and why it has failed, and may be empty */
    NoCredentialsException(Diagnosis diagnosis, boolean webIdentity, @Nullable Throwable cause) {
        super(SdkClientException.builder().message("no credentials").cause(cause));
        this.diagnosis = diagnosis;
        this.webIdentity = webIdentity;
    }

    /** Returns a diagnosis whose remedy says all. */
    static Diagnosis advise(String remedy) {
        return new Diagnosis("", remedy);
    }

    boolean isOfWebIdentity() {
        return webIdentity;
    }

    /** Returns the diagnosis with the location added, which the source of the credentials does not know. */
    Diagnosis diagnosisFor(String place) {
        String cause = Sentences.join("There are no credentials for " + place, diagnosis.cause());
        return new Diagnosis(cause, diagnosis.remedy(), false, diagnosis.refersToLog());
    }
}
