package dev.outrigger.backup.store;

/** A store that can show that it answers during one long call, such as a listing of a million files of which none is wanted. */
public interface ReportingStore extends ObjectStore {

    /**
     * Returns a store that takes the place of this one.
     *
     * @param answered called after each step of such a call, also by the store of the pieces
     */
    ObjectStore reportingTo(Runnable answered);
}
