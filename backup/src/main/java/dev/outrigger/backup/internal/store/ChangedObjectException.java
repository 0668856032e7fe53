package dev.outrigger.backup.internal.store;

/** Thrown if an object is replaced or deleted while it is read, and the rest of the old one cannot be read any more. */
public final class ChangedObjectException extends StoreException {

    private static final long serialVersionUID = 1L;

    public ChangedObjectException(ObjectName name) {
        super(
                Kind.WAIT,
                "The file " + name + " was replaced or deleted while it was read.",
                "Try again. If that recurs, find out what else changes files at the location.");
    }

    @Override
    public boolean isWorthRepeating() {
        return false;
    }
}
