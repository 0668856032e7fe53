package dev.outrigger.backup.internal.store;

/** Thrown if a store has no space left. */
public final class StoreFullException extends StoreException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception that names the location in the log.
     *
     * @param failure a sentence that says what was refused, and that there is no space
     */
    public StoreFullException(String failure, Location location, Throwable cause) {
        super(
                Kind.REFUSED,
                new Diagnosis(failure, remedyAt(location)),
                location instanceof FileLocation file ? file.directory() : location,
                cause);
    }

    /** Returns the remedy for a full store. It does not advise deleting backups: a deletion first writes records, so it would fail too. */
    public static String remedyAt(Location location) {
        return (location instanceof S3Location
                        ? "Raise the quota, add space, or expire old versions if the bucket keeps them."
                        : "Enlarge the disk or its quota, or remove other files from it.")
                + " Even the deletion of a backup needs a little free space.";
    }
}
