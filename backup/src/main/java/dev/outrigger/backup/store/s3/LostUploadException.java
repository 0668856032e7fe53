package dev.outrigger.backup.store.s3;

import dev.outrigger.backup.store.S3Location;
import dev.outrigger.backup.store.StoreException;

/** Thrown if a multipart upload cannot be completed any more. The next attempt of the job begins a new one. */
final class LostUploadException extends StoreException {

    private static final long serialVersionUID = 1L;

    LostUploadException(String reason, S3Location location, Throwable cause) {
        super(Kind.WAIT, reason, location, cause);
    }

    @Override
    public boolean isWorthRepeating() {
        return false;
    }
}
