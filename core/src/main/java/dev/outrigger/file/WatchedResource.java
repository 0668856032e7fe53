package dev.outrigger.file;

/**
 * An object that is created from files, and created again when their content changes.
 *
 * <p>One thread calls {@link #refresh()}; any thread may call the other methods.
 */
public interface WatchedResource {

    /** Returns the name for logs and metrics; never a file path. */
    String name();

    /**
     * Reads the files, and creates the object again if they have changed. May block. If the files are unusable,
     * {@link #isStale()} returns true, and the error is logged once.
     */
    void refresh();

    /** Returns whether the files are unusable, as a whole or in part. */
    boolean isStale();

    /** Returns how many times the files became unusable since the process started. */
    long failures();
}
