package dev.outrigger.backup.internal.store;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a store has tried a request and failed, as with a bad sector or the status 500. The failure may be transient. Unlike throttling or a
 * timeout, it may also be the fault of one object.
 */
public final class StoreFaultException extends StoreException {

    private static final long serialVersionUID = 1L;

    /** @param place such as a location; only the log shows it */
    public StoreFaultException(Diagnosis diagnosis, Object place, @Nullable Throwable cause) {
        super(Kind.WAIT, diagnosis, place, cause);
    }

    @Override
    public boolean mayConcernOneObject() {
        return true;
    }
}
