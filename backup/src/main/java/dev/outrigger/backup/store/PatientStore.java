package dev.outrigger.backup.store;

import java.util.function.BooleanSupplier;

/** A store whose calls wait while it is throttled, and repeat the requests that it has refused. */
public interface PatientStore extends ObjectStore {

    /**
     * Returns a store that takes the place of this one, for a caller that may have to stop.
     *
     * @param mustStop asked only while the store throttles: after each refusal, and throughout a wait that the store has demanded. While it
     *     holds, a refused request gets no more attempts than any other that fails
     */
    ObjectStore hurriedBy(BooleanSupplier mustStop);
}
