package dev.outrigger.backup.internal.store;

/** Thrown if an object of that name exists already. The object was not changed. A later attempt of a job uses other names. */
public final class ObjectExistsException extends StoreException {

    private static final long serialVersionUID = 1L;

    public ObjectExistsException(ObjectName name) {
        super(
                Kind.WAIT,
                "The file " + name + " exists already, and was not replaced.",
                "Try again. If that recurs, check whether two nodes write backups with the same id there.");
    }

    @Override
    public boolean isWorthRepeating() {
        return false;
    }
}
