package dev.outrigger.backup.internal.store;

/** Thrown if a store has no conditional writes, which fail if the name is taken. Two backups with one id could then mix. */
public final class ConditionalPutUnsupportedException extends StoreException {

    private static final long serialVersionUID = 1L;

    /** The end of a remedy, after "or". */
    public static final String OVERRIDE = "set allow-unconditional-store"
            + " (or the application's code: allowUnconditionalStore). With that setting, two nodes that write the same backup id at once can damage it.";

    /** What to do about a bucket without conditional writes. */
    public static final String REMEDY = "Use a store that honours If-None-Match, or " + OVERRIDE;

    public ConditionalPutUnsupportedException(String cause, String remedy) {
        super(Kind.REFUSED, cause, remedy);
    }
}
