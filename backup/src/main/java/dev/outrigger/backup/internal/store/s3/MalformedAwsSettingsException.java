package dev.outrigger.backup.internal.store.s3;

import dev.outrigger.backup.internal.store.Diagnosis;
import dev.outrigger.backup.internal.store.StoreException;
import org.jspecify.annotations.Nullable;

/** Thrown if the profile files, or an endpoint, a role or a file of authorities that they or a variable name, cannot be used. No request was sent. */
public final class MalformedAwsSettingsException extends StoreException {

    private static final long serialVersionUID = 1L;

    MalformedAwsSettingsException(Diagnosis diagnosis, @Nullable Throwable cause) {
        super(Kind.REFUSED, diagnosis, cause);
    }
}
