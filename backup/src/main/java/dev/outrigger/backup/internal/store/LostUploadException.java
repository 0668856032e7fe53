package dev.outrigger.backup.internal.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if an object cannot be completed any more, because the store no longer has what was written of it. The next attempt of the job
 * begins a new one.
 */
public final class LostUploadException extends StoreException {

    private static final long serialVersionUID = 1L;

    public LostUploadException(Diagnosis diagnosis, Location location, @Nullable Throwable cause) {
        super(Kind.WAIT, diagnosis, location, cause);
    }

    @Override
    public boolean isWorthRepeating() {
        return false;
    }
}
